package dev.reseat.practice.routes;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.state.JsonAnswers;
import java.time.Duration;
import java.time.Instant;

final class TokenRoutes {
    /// The only write that a limited token may send.
    static final String CAPABILITIES = "sys/capabilities-self";

    private static final Duration LIFE = Duration.ofHours(6);

    private TokenRoutes() {}

    static Answer lookup(ApiCall call) {
        var token = call.cluster().token();
        boolean root = !token.readOnly();
        var data = JsonAnswers.object();
        data.put("accessor", token.accessor())
                .put("creation_time", token.issued().getEpochSecond());
        data.put("creation_ttl", root ? 0 : LIFE.toSeconds());
        data.put("display_name", token.toString()).put("entity_id", "");
        if (root) {
            data.putNull("expire_time");
        } else {
            data.put("expire_time", token.issued().plus(LIFE).toString());
            data.put("issue_time", token.issued().toString());
            data.put("renewable", true);
        }
        data.put("explicit_max_ttl", 0).put("id", token.id()).putNull("meta");
        data.put("num_uses", 0).put("orphan", root);
        data.put("path", root ? "auth/token/root" : "auth/token/create");
        token.policies().forEach(data.putArray("policies")::add);
        var left = Duration.between(Instant.now(), token.issued().plus(LIFE));
        data.put("ttl", root ? 0 : Math.max(0, left.toSeconds())).put("type", "service");
        return Replies.data(call, data);
    }

    static Answer capabilities(ApiCall call) {
        var data = JsonAnswers.object();
        for (var path : call.texts("paths")) {
            call.cluster().token().capabilities().forEach(data.putArray(path)::add);
        }
        return Replies.merged(call, data);
    }
}
