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
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.state.CellState;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.SharedCluster;
import dev.reseat.vault.address.NodeAddress;
import java.util.List;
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
            ReloadPlan plan = operator.plan(everywhere(cluster));
            ServerNode first = at(cluster, plan.nodes().getFirst());
            ServerNode second = at(cluster, plan.nodes().get(1));
            assertEquals(cluster.active(), at(cluster, plan.nodes().getLast()));
            next.removeFrom(first.pluginDirectory());
            long audited = second.audit().size();
            long auditedActive = cluster.active().audit().size();
            try {
                Findings found = new Findings(operator.run(plan)).is(Verdict.Word.FAILED);

                assertInstanceOf(CellState.Down.class, found.cell("walked/", first));
                assertTrue(found.verdict().beside().startsWith("Not reached: "), found::whole);
                for (ServerNode spared : List.of(second, cluster.active())) {
                    assertEquals(
                            before.at(spared, "walked/"),
                            new ServerSetUp(cluster.api(spared)).info("walked"));
                }
                assertEquals(0, second.audit().requestsSince(audited, RELOAD).size());
                assertEquals(
                        0, cluster.active().audit().requestsSince(auditedActive, RELOAD).size());

                next.installInto(first.pluginDirectory());
                operator.cluster().clearCaches();
                for (NextStep step : EndedRuns.nextSteps(found.run())) {
                    new Findings(operator.run(operator.plan(Plans.choice(step))))
                            .is(Verdict.Word.VERIFIED);
                }
            } finally {
                next.installInto(first.pluginDirectory());
            }
        }
        assertTrue(Insides.of(cluster, "walked/").allOf("v1.1.0"));
        // Other tests count what is down when this binary is missing.
        cluster.api().delete("sys/mounts/walked").ok();
    }

    private static ReloadChoice everywhere(RaftCluster cluster) {
        return new ReloadChoice(
                Operator.mounts("walked/"),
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
