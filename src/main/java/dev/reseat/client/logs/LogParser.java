package dev.reseat.client.logs;

import dev.reseat.client.http.ServerJson;
import dev.reseat.client.http.TokenRedactor;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.LogLine;
import dev.reseat.vault.answer.LogLine.Kind;
import dev.reseat.vault.answer.LogLine.Level;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Parses the lines of `sys/monitor`. Keeps only a line's message and its cause, because other fields can hold anything.
record LogParser(TokenRedactor redactor) {
    /// Beginnings of the messages that come before a node waits for its open requests.
    private static final Pattern HANDOVER =
            Pattern.compile(
                    "stepping down|leadership lost|marked as sealed|shutdown called|pre-seal teardown"
                            + "|acquired lock|entering (candidate|leader|follower) state");

    /// The storage key before a plugin's own words.
    private static final Pattern INVALIDATION =
            Pattern.compile(
                    "^unable to invalidate mount for key \"[^\"]*\" in namespace \"[^\"]*\": ");

    private static final Pattern SPACE = Pattern.compile("\\s+");

    /// Returns empty if the line isn't JSON.
    Optional<LogLine> parse(byte[] line) {
        JsonNode json;
        try {
            json = ServerJson.readExactly(line);
        } catch (JacksonException _) {
            return Optional.empty();
        }
        Level level =
                switch (field(json, "@level")) {
                    case "error" -> Level.ERROR;
                    case "warn" -> Level.WARNING;
                    default -> Level.INFO;
                };
        String error = field(json, json.has("err") ? "err" : "error");
        ServerJson shown = new ServerJson(redactor);
        return Optional.of(
                new LogLine(
                        kind(json, level),
                        level,
                        List.of(shown.line(field(json, "@module")).split("\\.")),
                        shown.line(field(json, "plugin")),
                        shown.line(field(json, "path")),
                        json.path("namespace").isObject()
                                ? new Namespace(shown.line(field(json.path("namespace"), "path")))
                                : null,
                        text(field(json, "@message")),
                        text(INVALIDATION.matcher(error).replaceFirst(""))));
    }

    private static Kind kind(JsonNode json, Level level) {
        // A plugin's output can set any message and module. The server adds this field to it.
        if (json.has("timestamp")) {
            return Kind.OTHER;
        }
        String message = field(json, "@message");
        String module = field(json, "@module");
        if (module.equals("core") && message.equals("successfully reloaded plugin")) {
            return Kind.RELOADED;
        }
        // A plugin's plain output has no fields.
        if (message.equals("plugin process exited") && level == Level.INFO && json.has("plugin")) {
            return Kind.EXITED;
        }
        if (module.startsWith("core") && message.endsWith("; restarting core")) {
            return Kind.CORE_RESTART;
        }
        boolean node = module.equals("core") || module.endsWith(".raft");
        return node && HANDOVER.matcher(message).lookingAt() ? Kind.HANDOVER : Kind.OTHER;
    }

    private static String field(JsonNode json, String name) {
        JsonNode value = json.path(name);
        return value.isString() ? value.asString() : "";
    }

    private String text(String words) {
        String safe = redactor.out(words);
        return new ServerJson(redactor).line(SPACE.matcher(safe).replaceAll(" ").strip());
    }
}
