package dev.reseat.practice;

import dev.reseat.practice.http.Answer;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Builds answers from JSON as it is, without an envelope.
final class JsonAnswers {
    static final JsonMapper JSON = new JsonMapper();
    private static final Map<String, String> HEADERS = Map.of("Content-Type", "application/json");

    private JsonAnswers() {}

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    static Answer nothing() {
        return new Answer(204, Map.of(), "");
    }

    static Answer raw(int status, ObjectNode body) {
        return new Answer(status, HEADERS, JSON.writeValueAsString(body) + "\n");
    }

    /// `{"errors": […]}`.
    static Answer errors(int status, String... texts) {
        var body = object();
        var errors = body.putArray("errors");
        List.of(texts).forEach(errors::add);
        return raw(status, body);
    }
}
