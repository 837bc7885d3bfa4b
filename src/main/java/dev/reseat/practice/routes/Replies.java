package dev.reseat.practice.routes;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.state.JsonAnswers;
import dev.reseat.practice.state.Trait;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/// Builds answers in the servers' usual envelope.
final class Replies {
    private Replies() {}

    /// Status 200 with `data` in the usual envelope.
    static Answer data(ApiCall call, ObjectNode data) {
        return JsonAnswers.raw(200, frame(call, data));
    }

    /// Status 200 with the usual envelope and nothing in it.
    static Answer empty(ApiCall call) {
        var body = frame(call, JsonAnswers.object());
        body.putNull("data");
        return JsonAnswers.raw(200, body);
    }

    /// Status 200 with `data` in the usual envelope, and its fields again at the top level.
    static Answer merged(ApiCall call, ObjectNode data) {
        return merged(call, data, Optional.empty());
    }

    static Answer merged(ApiCall call, ObjectNode data, Optional<String> warning) {
        var body = frame(call, data);
        warning.ifPresent(text -> body.putArray("warnings").add(text));
        data.properties()
                .forEach(entry -> {
                    if (!body.has(entry.getKey())) {
                        body.set(entry.getKey(), entry.getValue());
                    }
                });
        return JsonAnswers.raw(200, body);
    }

    static ObjectNode frame(ApiCall call, ObjectNode data) {
        var body = JsonAnswers.object();
        body.put("request_id", UUID.randomUUID().toString());
        body.put("lease_id", "");
        body.put("renewable", false);
        body.put("lease_duration", 0);
        body.set("data", data);
        body.putNull("wrap_info");
        body.putNull("warnings");
        body.putNull("auth");
        if (call.behaviour().has(Trait.MOUNT_TYPE_IN_ANSWERS)) {
            body.put("mount_type", call.path().startsWith("auth/token/") ? "token" : "system");
        }
        return body;
    }
}
