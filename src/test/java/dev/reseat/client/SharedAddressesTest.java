package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Three nodes that all name their load balancer as their address, as the servers' documentation suggests.
class SharedAddressesTest {
    @AutoClose private final PlayedCluster balancer = new PlayedCluster();

    @BeforeEach
    void list() {
        balancer.server().play("GET", "/v1/sys/ha-status", 200, nodes(List.of(false, true, false)));
    }

    /// @param active whether each node is
    private String nodes(List<Boolean> active) {
        return IntStream.range(0, active.size())
                .mapToObj(i ->
                        """
                        {"hostname":"node-%1$d","api_address":"%2$s","cluster_address":"https://127.0.0.%1$d:8201",\
                        "active_node":%3$s,"version":"2.7.2"}\
                        """
                                .formatted(i + 1, balancer.server().address(), active.get(i)))
                .collect(Collectors.joining(",", "{\"data\":{\"nodes\":[", "]}}"));
    }

    @Test
    void rolesComeFromTheListWhoeverAnswers() {
        HttpCluster cluster = balancer.cluster(Namespace.ROOT);
        for (boolean standby : List.of(true, false, true)) {
            PlayedCluster.health(balancer.server(), standby);

            List<Node> nodes = cluster.readNodes().known().orElseThrow();

            assertEquals(
                    List.of(NodeRole.STANDBY, NodeRole.ACTIVE, NodeRole.STANDBY),
                    nodes.stream().map(Node::role).toList());
            assertEquals(3, nodes.stream().map(Node::apiAddress).distinct().count());
            nodes.forEach(n -> assertEquals(balancer.server().address(), n.published()));
            assertEquals(Node.Way.BALANCED, nodes.get(1).way());
            assertInstanceOf(VaultFailure.AddressShared.class, nodes.getFirst().trouble());
        }
    }

    @Test
    void aNodeAnswersForItselfAtItsOwnAddressOnceTheUserHasEnteredThat() throws IOException {
        try (Replay own = new Replay()) {
            PlayedCluster.health(own, true);
            PlayedCluster.says(own, "node-1", "127.0.0.2:8201", false);

            List<Node> nodes =
                    balancer.cluster(List.of(own.address())).readNodes().known().orElseThrow();

            Node first = nodes.getFirst();
            assertEquals("node-1", first.name());
            assertEquals(own.address(), first.asked());
            assertEquals(Node.Way.OWN, first.way());
            assertTrue(first.failure().isEmpty());
            assertInstanceOf(VaultFailure.AddressShared.class, nodes.getLast().trouble());
        }
    }

    /// Through the balancer, each refresh would show the mounts of another node.
    @Test
    void mountsAreReadAtTheActiveNodesOwnAddress() throws IOException {
        try (Replay own = new Replay()) {
            balancer.server().play("GET", "/v1/sys/ha-status", 200, nodes(List.of(true, false)));
            PlayedCluster.health(own, false);
            PlayedCluster.says(own, "node-1", "127.0.0.1:8201", true);
            own.play("GET", "/v1/sys/mounts", 200, "{\"request_id\":\"r\",\"data\":{}}");
            HttpCluster cluster = balancer.cluster(List.of(own.address()));
            assertTrue(cluster.readNodes().known().orElseThrow().getFirst().active());

            assertEquals(List.of(), PlayedCluster.last(cluster).secrets().known().orElseThrow());
        }
    }
}
