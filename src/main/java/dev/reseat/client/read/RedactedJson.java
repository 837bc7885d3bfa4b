package dev.reseat.client.read;

import dev.reseat.client.http.TokenRedactor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/// Formats a server's object for display without values that may be secrets:
///
/// - a plugin's `args` and `env`
/// - a mount's `options` except `version`
/// - fields whose names end in password, token, secret, private key or similar
///
/// @param json indented, with the server's field order
/// @param paths fields whose values were removed
record RedactedJson(String json, List<String> paths) {
    private static final String INSTEAD = "(not shown)";
    private static final Set<String> WHOLE = Set.of("args", "env", "connection_details");
    private static final List<String> ENDS =
            List.of("password", "token", "secret", "private_key", "passphrase", "credentials");
    private static final DefaultIndenter INDENT = new DefaultIndenter("  ", "\n");
    private static final JsonMapper JSON = new JsonMapper();

    static RedactedJson of(JsonNode object, TokenRedactor redactor) {
        // Launch values are withheld by their fields. In an address or a name they stand by chance.
        JsonNode copy = redacted(object, redactor.withoutLaunchValues());
        List<String> paths = new ArrayList<>();
        withhold("", copy, paths);
        DefaultPrettyPrinter lines =
                new DefaultPrettyPrinter().withObjectIndenter(INDENT).withArrayIndenter(INDENT);
        return new RedactedJson(
                JSON.writer().with(lines).writeValueAsString(copy), List.copyOf(paths));
    }

    /// Copies a value, with each of its texts redacted.
    private static JsonNode redacted(JsonNode node, TokenRedactor redactor) {
        return switch (node) {
            case ObjectNode object -> {
                ObjectNode copy = object.objectNode();
                object.forEachEntry((name, value) -> copy.set(name, redacted(value, redactor)));
                yield copy;
            }
            case ArrayNode array ->
                    array.arrayNode()
                            .addAll(
                                    array.valueStream()
                                            .map(item -> redacted(item, redactor))
                                            .toList());
            case StringNode text -> StringNode.valueOf(redactor.out(text.asString()));
            default -> node;
        };
    }

    private static void withhold(String at, JsonNode node, List<String> paths) {
        switch (node) {
            case ObjectNode object -> fields(at, object, paths);
            case ArrayNode array -> array.forEach(item -> withhold(at, item, paths));
            default -> {}
        }
    }

    private static void fields(String at, ObjectNode object, List<String> paths) {
        boolean options = at.equals("options") || at.endsWith(".options");
        for (String name : List.copyOf(object.propertyNames())) {
            String path = at.isEmpty() ? name : at + "." + name;
            JsonNode value = object.path(name);
            boolean secret =
                    WHOLE.contains(name) || secret(name) || (options && !name.equals("version"));
            if (secret && hasContent(value)) {
                object.put(name, INSTEAD);
                paths.add(path);
            } else {
                withhold(path, value, paths);
            }
        }
    }

    private static boolean secret(String name) {
        String small = name.toLowerCase(Locale.ROOT);
        return ENDS.stream().anyMatch(small::endsWith);
    }

    /// Returns true if the value contains anything to redact.
    private static boolean hasContent(JsonNode value) {
        return !(value.isNull()
                || value.isBoolean()
                || (value.isContainer() && value.isEmpty())
                || (value.isString() && value.asString("").isEmpty()));
    }
}
