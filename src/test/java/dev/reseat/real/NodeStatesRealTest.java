package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.SharedCluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What single nodes say is part of the picture, whoever caused it.
@SharedCluster
class NodeStatesRealTest {
    private static final String RELOAD = "sys/plugins/reload/backend";
    private static final MountPath LAME = new MountPath("lame/");

    private static MountState state(Operator operator) {
        return Assessment.of(operator.read()).mount(LAME).orElseThrow().state();
    }

    @Test
    void aMountThatSomebodyElseBrokeAndRepairedAtOneStandbyIsDownInBetween(RaftCluster cluster) {
        PluginFile next = LabPlugins.engineWithoutSharing("v1.1.0");
        ServerNode standby = cluster.standbys().getFirst();
        cluster.mount("lame", LabPlugins.engineWithoutSharing("v1.0.0"));
        try (Operator operator = Operator.at(cluster)) {
            Await.until(
                    "it is in order at first", () -> state(operator) instanceof MountState.InOrder);

            next.removeFrom(standby.pluginDirectory());
            // From OpenBao 2.7 this alone takes the standby's mount down.
            cluster.setUp().tune("lame", "v1.1.0");
            cluster.api().post(RELOAD, Map.of("mounts", List.of("lame/"), "scope", "global")).ok();
            Await.until(
                    "the standby's mount is down",
                    () -> state(operator) instanceof MountState.Down);
            MountState.Down down = assertInstanceOf(MountState.Down.class, state(operator));
            assertEquals(1, down.nodes().size());
            String port = ":" + standby.address().getPort();
            assertTrue(down.nodes().getFirst().endsWith(port), down.toString());

            next.installInto(standby.pluginDirectory());
            cluster.settled();
            cluster.api(standby).post(RELOAD, Map.of("mounts", List.of("lame/"))).ok();
            Await.until(
                    "it is in order again", () -> state(operator) instanceof MountState.InOrder);
        } finally {
            next.installInto(standby.pluginDirectory());
        }
    }

    @Test
    void whenTheEnteredNodeDiesTheClusterIsReadThroughAnother(RaftCluster cluster) {
        ServerNode entered = cluster.active();
        NodeAddress gone = new NodeAddress(entered.address().toString());
        try (Operator operator = Operator.at(cluster)) {
            assertEquals(3, Operator.known(operator.cluster().readNodes()).size());
            cluster.kill(entered);
            Await.until("another node leads", () -> leads(operator));

            List<Node> nodes = Operator.known(operator.read().nodes());
            assertEquals(3, nodes.size(), "the dead one stays in sight");
            Node dead =
                    nodes.stream()
                            .filter(n -> n.apiAddress().equals(gone))
                            .findFirst()
                            .orElseThrow();
            assertTrue(dead.failure().isPresent());
            assertFalse(dead.active());
            assertFalse(operator.read().mounts().isEmpty());
        } finally {
            cluster.revive();
        }
    }

    private static boolean leads(Operator operator) {
        return operator.cluster().readNodes().known().orElse(List.of()).stream()
                .anyMatch(Node::active);
    }
}
