package dev.reseat.client.http;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Parses the nodes in the answer to `sys/ha-status`.
public final class HaStatusParser {
    private HaStatusParser() {}

    /// Measures each echo's age from the newest one, because the answer doesn't tell the time. The true age is no less.
    static List<Node> parse(JsonNode rows) {
        Instant newest =
                rows.valueStream()
                        .flatMap(row -> lastEcho(row).stream())
                        .max(Comparator.naturalOrder())
                        .orElse(Instant.EPOCH);
        List<Node> named = new ArrayList<>();
        for (JsonNode n : rows) {
            String address = n.path("api_address").asString("");
            if (!address.isEmpty() && ServerJson.whole(address)) {
                named.add(
                        Node.listed(
                                n.path("hostname").asString(address),
                                new NodeAddress(address),
                                n.path("active_node").asBoolean(false)
                                        ? NodeRole.ACTIVE
                                        : NodeRole.STANDBY,
                                n.path("version").asString(""),
                                lastEcho(n).map(echo -> ServerTime.of(echo, newest)).orElse(null),
                                hostAndPort(n.path("cluster_address").asString(""))));
            }
        }
        // Servers shuffle nodes that publish the same address, which would outdate a plan.
        named.sort(
                Comparator.comparing(Node::name)
                        .thenComparing(n -> n.apiAddress().value())
                        .thenComparing(Node::clusterAddress));
        return named;
    }

    private static Optional<Instant> lastEcho(JsonNode row) {
        return Optional.ofNullable(ReadResponse.instant(row.path("last_echo").asString("")));
    }

    public static String hostAndPort(String url) {
        return url.replaceFirst("^https?://", "");
    }
}
