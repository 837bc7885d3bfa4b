package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Insides;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerNode;
import dev.reseat.vault.address.NodeAddress;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// OpenBao 2.6.2, where a standby's reload reaches the active node and only a restart brings it a changed version.
@RealServer
@RealPlugins
class NodeByNodeOlderRealTest {
    private static final PluginFile OLD = LabPlugins.engineWithoutSharing("v1.0.0");
    private static final PluginFile NEW = LabPlugins.engineWithoutSharing("v1.1.0");

    @AutoClose private static RaftCluster cluster;

    @BeforeAll
    static void start() {
        cluster = RaftCluster.start("node-by-node-older", BaoBinary.version("2.6.2"), "");
        cluster.install(OLD, NEW);
    }

    private static ReloadPlan plan(Operator operator, String mount) {
        return operator.plan(
                new ReloadChoice(
                        Operator.mounts(mount),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        cluster.nodes().stream()
                                .map(n -> new NodeAddress(n.address().toString()))
                                .toList(),
                        null));
    }

    @Test
    void anotherBinaryOfTheSameVersionReachesTheActiveNodeFirst() {
        cluster.setUp().mount("again", OLD);
        Insides.of(cluster, "again/");
        String sha256 = "";
        for (ServerNode node : cluster.nodes()) {
            sha256 = OLD.installAlteredInto(node.pluginDirectory());
        }
        cluster.setUp().register(OLD, sha256);
        try (Operator operator = Operator.at(cluster)) {
            ReloadPlan plan = plan(operator, "again/");
            assertEquals(
                    cluster.active().address().toString(), plan.nodes().getFirst().asked().value());
            assertEquals(3, plan.steps().size());

            new Findings(operator.run(plan)).is(Verdict.Word.VERIFIED);
        }
    }

    @Test
    void aChangedVersionIsSentToTheActiveNodeOnly() {
        cluster.setUp().mount("tuned", OLD);
        Insides.of(cluster, "tuned/");
        cluster.setUp().tune("tuned", "v1.1.0");
        try (Operator operator = Operator.at(cluster)) {
            ReloadPlan plan = plan(operator, "tuned/");
            assertEquals(1, plan.steps().size());

            Findings found = new Findings(operator.run(plan)).is(Verdict.Word.ACCEPTED);

            assertTrue(
                    found.verdict().beside().contains("no reload brings the changed version"),
                    found::whole);
        }
        Insides after = Insides.of(cluster, "tuned/");
        assertEquals("v1.1.0", after.at(cluster.active(), "tuned/").version());
        for (ServerNode standby : cluster.standbys()) {
            assertEquals("v1.0.0", after.at(standby, "tuned/").version());
        }
    }
}
