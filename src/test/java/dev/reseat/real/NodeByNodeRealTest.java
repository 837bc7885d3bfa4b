package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Insides;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.PlainSuccess;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.SharedCluster;
import dev.reseat.servers.Steering;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Reloads one node after the other, each at its own address.
@SharedCluster
class NodeByNodeRealTest {
    private static final String RELOAD = "sys/plugins/reload/backend";

    @Test
    void aBinaryThatIsMissingAtTheFirstStandbyHurtsNoOtherNode(RaftCluster cluster) {
        PluginFile next = LabPlugins.engineWithoutSharing("v1.1.0");
        cluster.mount("walked", LabPlugins.engineWithoutSharing("v1.0.0"));
        Insides before = Insides.of(cluster, "walked/");
        cluster.setUp().tune("walked", "v1.1.0");
        try (Operator operator = Operator.at(cluster)) {
            ReloadPlan plan = operator.plan(everywhere(cluster, "walked/"));
            ServerNode first = at(cluster, plan.nodes().get(1));
            ServerNode second = at(cluster, plan.nodes().getLast());
            assertEquals(cluster.active(), at(cluster, plan.nodes().getFirst()));
            next.removeFrom(first.pluginDirectory());
            long audited = second.audit().size();

            try {
                Findings found = new Findings(operator.run(plan)).is(Verdict.Word.PARTIAL);

                assertInstanceOf(CellState.Down.class, found.cell("walked/", first));
                assertEquals(
                        before.at(second, "walked/"),
                        new ServerSetUp(cluster.api(second)).info("walked"));
                assertEquals(0, second.audit().requestsSince(audited, RELOAD).size());

                next.installInto(first.pluginDirectory());
                operator.cluster().clearCaches();
                for (NextStep step : EndedRuns.nextSteps(found.run(), operator.read())) {
                    if (step.kind() != NextStep.Kind.GO_BACK) {
                        Findings later =
                                new Findings(operator.run(operator.plan(Plans.choice(step))));
                        assertTrue(later.verdict().confirmed(), later::whole);
                    }
                }
            } finally {
                next.installInto(first.pluginDirectory());
            }
        }
        assertTrue(Insides.of(cluster, "walked/").allOf("v1.1.0"));
        // Other tests count what is down when this binary is missing.
        cluster.api().delete("sys/mounts/walked").ok();
    }

    @Test
    void theSameBinaryIsReloadedNodeByNodeButOnlyAcceptedGlobally(RaftCluster cluster) {
        cluster.mount("plain", LabPlugins.engineWithoutSharing("v1.0.0"));
        try (Operator operator = Operator.at(cluster)) {
            ReloadRun each = operator.run(operator.plan(everywhere(cluster, "plain/")));
            ReloadRun global =
                    operator.run(operator.plan(Operator.mounts("plain/"), ReloadScope.GLOBAL));

            assertEquals(Optional.of(PlainSuccess.RELOADED), PlainSuccess.of(each));
            assertEquals(Optional.of(PlainSuccess.ACCEPTED), PlainSuccess.of(global));
        } finally {
            cluster.api().delete("sys/mounts/plain").ok();
        }
    }

    @Test
    void aPluginMigratesOnTheActiveNodeAndOneThatAlwaysWritesFailsOnOneStandby(
            RaftCluster cluster) {
        PluginFile next = LabPlugins.engineWithoutSharing("v1.1.0");
        cluster.mount("migrated", LabPlugins.engineWithoutSharing("v1.0.0"));
        cluster.setUp().tune("migrated", "v1.1.0");
        ReloadChoice all = everywhere(cluster, "migrated/");
        try (Operator operator = Operator.at(cluster)) {
            try {
                steer(cluster, next, Steering.asBuilt().migrates());
                new Findings(operator.run(operator.plan(all))).is(Verdict.Word.VERIFIED);

                steer(cluster, next, Steering.asBuilt().writesAtEveryStart());
                operator.cluster().clearCaches();
                ReloadRun run = operator.run(operator.plan(all));

                assertEquals(
                        new CellState.Down(PluginErrorGuide.REDIRECTED),
                        run.cells().at(0, 1).state());
                assertEquals(new CellState.Waiting(), run.cells().at(0, 2).state());
                assertEquals(Optional.empty(), run.outage());
            } finally {
                // Disabling a mount that is down would crash the standby.
                steer(cluster, next, Steering.asBuilt());
                operator.run(operator.plan(all));
            }
        }
        cluster.api().delete("sys/mounts/migrated").ok();
    }

    private static void steer(RaftCluster cluster, PluginFile plugin, Steering how) {
        cluster.nodes().forEach(node -> plugin.steer(node.pluginDirectory(), how));
    }

    private static ReloadChoice everywhere(RaftCluster cluster, String mount) {
        return new ReloadChoice(
                Operator.mounts(mount),
                ReloadScope.LOCAL,
                Pace.CAREFUL,
                cluster.nodes().stream().map(n -> new NodeAddress(n.address().toString())).toList(),
                null);
    }

    private static ServerNode at(RaftCluster cluster, PlannedNode node) {
        return cluster.nodes().stream()
                .filter(n -> n.address().toString().equals(node.asked().value()))
                .findFirst()
                .orElseThrow();
    }
}
