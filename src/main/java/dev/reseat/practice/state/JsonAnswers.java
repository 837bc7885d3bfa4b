package dev.reseat.practice.state;

import dev.reseat.practice.http.Answer;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Builds answers from JSON as it is, without an envelope.
public final class JsonAnswers {
    public static final JsonMapper JSON = new JsonMapper();
    private static final Map<String, String> HEADERS = Map.of("Content-Type", "application/json");

    private JsonAnswers() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static Answer nothing() {
        return new Answer(204, Map.of(), "");
    }

    public static Answer raw(int status, ObjectNode body) {
        return new Answer(status, HEADERS, JSON.writeValueAsString(body) + "\n");
    }

    /// `{"errors": […]}`.
    public static Answer errors(int status, String... texts) {
        var body = object();
        var errors = body.putArray("errors");
        List.of(texts).forEach(errors::add);
        return raw(status, body);
    }
}
