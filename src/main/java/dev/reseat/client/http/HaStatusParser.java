package dev.reseat.client.http;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Parses the nodes in the answer to `sys/ha-status`.
public final class HaStatusParser {
    private HaStatusParser() {}

    static List<Node> parse(JsonNode rows) {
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
                                ReadResponse.instant(n.path("last_echo").asString("")),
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

    public static String hostAndPort(String url) {
        return url.replaceFirst("^https?://", "");
    }
}
