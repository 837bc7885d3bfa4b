package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The nodes show their cluster before a wave of readings carries the token.
class IdentifyTest {
    private static final String HEALTH = "/v1/sys/health";

    @AutoClose private final PlayedCluster played = new PlayedCluster();
    @AutoClose private final Replay standby = new Replay();
    @AutoClose private final Cluster cluster = played.cluster(Namespace.ROOT);

    IdentifyTest() {
        played.list(standby.address());
        health(played.server(), "\"sealed\":false,\"standby\":false,\"cluster_id\":\"ours\"");
        health(standby, "\"sealed\":false,\"standby\":true,\"cluster_id\":\"ours\"");
        assertEquals(2, cluster.readNodes().known().orElseThrow().size());
    }

    private static void health(Replay node, String fields) {
        node.play("GET", HEALTH, 200, "{\"initialized\":true," + fields + "}");
    }

    @Test
    void oneHealthOfEachNodeServesTheWholeWave() {
        List<Long> before = List.of(played.server().count(HEALTH), standby.count(HEALTH));

        Cluster.Identified nodes = cluster.identify();

        assertTrue(nodes.includes(standby.address()));
        assertTrue(nodes.readToken().known().isPresent());
        assertEquals(2, nodes.readNodes().known().orElseThrow().size());
        assertFalse(nodes.outdated());
        assertEquals(
                before.stream().map(n -> n + 1).toList(),
                List.of(played.server().count(HEALTH), standby.count(HEALTH)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"sealed\":true",
                "\"sealed\":false,\"cluster_id\":\"theirs\"",
                "\"hello\":1"
            })
    void onlyAnUnsealedNodeOfThisClusterIsIdentified(String fields) {
        health(standby, fields);

        Cluster.Identified nodes = cluster.identify();

        assertTrue(nodes.includes(played.server().address()));
        assertFalse(nodes.includes(standby.address()));
    }

    @Test
    void aForwardThatNowLeadsToAnotherClusterGetsNoToken() {
        health(played.server(), "\"sealed\":false,\"cluster_id\":\"theirs\"");
        int before = played.server().asked().size();

        Cluster.Identified nodes = cluster.identify();

        assertTrue(nodes.readToken().known().isEmpty());
        assertTrue(nodes.readNodes().known().isEmpty());
        assertTrue(
                played.server().asked().stream()
                        .skip(before)
                        .allMatch(r -> r.getHeaders().get("X-Vault-Token") == null));
    }

    @Test
    void aHandoverBetweenTheHealthAndTheListIsSeen() {
        Cluster.Identified nodes = cluster.identify();
        PlayedCluster.health(played.server(), true);
        PlayedCluster.health(standby, false);
        played.answer(
                "sys/ha-status",
                PlayedCluster.nodes(
                        PlayedCluster.node("one", played.server().address(), false),
                        PlayedCluster.node("two", standby.address(), true)));

        assertEquals(
                List.of("two"),
                nodes.readNodes().known().orElseThrow().stream()
                        .filter(Node::active)
                        .map(Node::name)
                        .toList());
    }

    @Test
    void goingOnThroughAnotherNodeOutdatesTheWave() {
        played.server().close();

        Cluster.Identified nodes = cluster.identify();
        var _ = nodes.readNodes();

        assertTrue(nodes.outdated());
    }
}
