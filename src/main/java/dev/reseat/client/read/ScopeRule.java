package dev.reseat.client.read;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.snapshot.Capabilities;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Reads whether the token's policies require the parameter `scope` of a reload. Its only value is `global`. Keeps the answer for
/// as long as the other caches. Thread-safe.
public final class ScopeRule {

    private volatile @Nullable Boolean required;

    /// Returns false also if the server doesn't tell. The default policy allows the reading.
    boolean required(ReadClient client, NodeAddress at, Namespace namespace) {
        Boolean known = required;
        if (known != null) {
            return known;
        }
        try {
            ReadRequest q = ReadRequest.get(at, "sys/internal/ui/resultant-acl").in(namespace);
            boolean read = in(client.ask(q).data(), namespace);
            required = read;
            return read;
        } catch (RequestFailedException e) {
            if (!e.why().leavesOpen()) {
                required = false;
            }
            return false;
        }
    }

    /// Takes the rule for the exact path, or else the longest prefix, as servers do. Their paths begin with the namespace.
    static boolean in(JsonNode acl, Namespace namespace) {
        String path = (namespace.root() ? "" : namespace.path() + "/") + Capabilities.RELOAD;
        JsonNode rule = acl.path("exact_paths").path(path);
        if (rule.isMissingNode()) {
            rule =
                    acl.path("glob_paths")
                            .propertyStream()
                            .filter(glob -> path.startsWith(glob.getKey()))
                            .max(Comparator.comparingInt(glob -> glob.getKey().length()))
                            .map(Map.Entry::getValue)
                            .orElse(rule);
        }
        return ReadResponse.texts(rule.path("required_parameters")).stream()
                .anyMatch("scope"::equalsIgnoreCase);
    }
}
