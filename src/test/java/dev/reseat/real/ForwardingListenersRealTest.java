package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.PluginInfo;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerNode;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A cluster whose standbys run plugins, but forward the requests of clients that know nothing about consistency.
@RealServer
@RealPlugins
class ForwardingListenersRealTest {
    @Test
    void aStandbyIsReadAndReloadedItself() {
        try (RaftCluster cluster =
                RaftCluster.start(
                        "forwarding-listeners",
                        BaoBinary.standard(),
                        RaftCluster.FORWARD_PLAIN_REQUESTS)) {
            PluginFile next = LabPlugins.engine("v1.1.0");
            cluster.install(LabPlugins.engine("v1.0.0"), next);
            cluster.mount("docs", LabPlugins.engine("v1.0.0"));
            ServerNode standby = cluster.standbys().getFirst();
            PluginInfo atActive = cluster.setUp().info("docs");
            cluster.setUp().tune("docs", "v1.1.0");
            try (Operator operator = Operator.at(standby.address(), cluster.rootToken())) {
                List<Node> nodes = Operator.known(operator.read().nodes());
                assertEquals(1, nodes.stream().filter(Node::active).count(), nodes::toString);
                ReloadPlan plan =
                        operator.plan(
                                new ReloadChoice(
                                        Operator.mounts("docs/"),
                                        ReloadScope.LOCAL,
                                        Pace.CAREFUL,
                                        List.of(new NodeAddress(standby.address().toString())),
                                        null));
                next.removeFrom(standby.pluginDirectory());

                Findings found = new Findings(operator.run(plan)).is(Verdict.Word.FAILED);

                assertInstanceOf(CellState.Down.class, found.cell("docs/", standby));
                assertEquals(atActive, cluster.setUp().info("docs"));
            }
        }
    }
}
