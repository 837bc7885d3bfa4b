package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.SharedCluster;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// All nodes of a cluster on this computer are read without a question.
@SharedCluster
class NodeAddressesRealTest {
    @Test
    void everyNodeOnLoopbackGetsTheTokenAndNoneLiesElsewhere(RaftCluster cluster) {
        for (ServerNode entered : List.of(cluster.active(), cluster.standbys().getFirst())) {
            try (Operator operator = Operator.at(entered.address(), cluster.rootToken())) {
                Cluster read = operator.cluster();
                List<Node> nodes = Operator.known(read.readNodes());

                assertEquals(3, nodes.size());
                for (Node node : nodes) {
                    assertEquals(Optional.empty(), node.failure());
                    assertInstanceOf(
                            MountReading.Own.class,
                            read.readMount(node.asked(), new MountPath("cubbyhole/")));
                }
                assertEquals(Set.of(), read.unaccepted());
                assertTrue(read.named().size() >= 3);
                assertTrue(read.named().stream().allMatch(NodeAddress::local));
            }
        }
    }
}
