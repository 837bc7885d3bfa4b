package dev.reseat.real;

import dev.reseat.servers.ServerApi;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Creates tokens with few rights.
public final class Tokens {
    private Tokens() {}

    /// Creates a token with the policy `default` and another one.
    ///
    /// @param root a client with the root token
    /// @param policy its name
    /// @param rules in the servers' policy language; empty creates no policy
    public static String with(ServerApi root, String policy, String rules) {
        return with(root, policy, rules, Map.of());
    }

    /// Creates a token that may read one path.
    static String reading(ServerApi root, String path) {
        String policy = path.replaceAll("\\W+", "-");
        return with(root, policy, "path \"" + path + "\" { capabilities = [\"read\"] }");
    }

    /// Creates a token with additional settings, such as `num_uses` or `ttl`.
    static String with(ServerApi root, String policy, String rules, Map<String, ?> more) {
        if (!rules.isEmpty()) {
            root.put("sys/policies/acl/" + policy, Map.of("policy", rules)).ok();
        }
        Map<String, Object> body = new LinkedHashMap<>(more);
        body.put("policies", List.of(policy));
        return root.post("auth/token/create", body)
                .ok()
                .body()
                .path("auth")
                .path("client_token")
                .asString();
    }
}
