package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.SimulatedRun.word;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Plans that are limited to a standby.
class OneNodePlanTest {
    private static final Node STANDBY = Example.threeNodes().get(1);

    private final SimulatedRun stage = new SimulatedRun();
    private final ReloadPlan plan = plan();

    private static ReloadPlan plan() {
        Mount mount = Example.mount("docs-0/", "docs", NEW.version(), OLD);
        return Plans.atNodes(
                Example.snapshot(BAO_2_7, List.of(mount), Plans.ROWS), List.of(STANDBY));
    }

    @Test
    void theStandbyItselfIsAsked() throws Exception {
        assertEquals(
                List.of(STANDBY.name()), plan.nodes().stream().map(PlannedNode::name).toList());
        assertEquals(STANDBY.asked(), plan.steps().getFirst().asked());
        ScriptedCluster cluster = stage.cluster(plan);

        assertEquals(Verdict.Word.VERIFIED, word(stage.run(cluster, plan)));
        assertEquals(1, cluster.sends().size());
    }

    @Test
    void nothingIsSentWhenItIsGone() throws Exception {
        ScriptedCluster cluster =
                stage.cluster(plan).nodes(() -> known(List.of(Example.threeNodes().getFirst())));

        assertEquals(Verdict.Word.REFUSED, word(stage.run(cluster, plan)));
        assertEquals(0, cluster.sends().size());
    }
}
