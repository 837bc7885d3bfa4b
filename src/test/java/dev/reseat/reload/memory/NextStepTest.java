package dev.reseat.reload.memory;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.Answer;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What a verdict leads to.
class NextStepTest {
    private final SimulatedRun stage = new SimulatedRun();

    private static List<String> words(ReloadRun run) {
        return EndedRuns.nextSteps(run).stream()
                .map(s ->
                        s.kind()
                                + " "
                                + s.mounts()
                                + s.nodes().stream().map(n -> " on " + n.name()).collect(joining()))
                .toList();
    }

    @Test
    void whatIsDownIsHealedAtItsNodeBeforeTheRestGoesOn() throws Exception {
        ReloadPlan plan = Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 3);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .probes((node, _, since) ->
                                node.equals("bao-1") && since != null ? DOWN : SERVES);

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(
                List.of(Kind.HEAL + " [docs-0/] on bao-1", Kind.CONTINUE + " [docs-1/, docs-2/]"),
                words(run));
    }

    @Test
    void whatTheReloadBrokeIsHealedBeforeWhatWentDownBesideIt() throws Exception {
        ReloadPlan plan = Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 1);

        ScriptedCluster cluster =
                stage.cluster(plan)
                        .external(
                                Example.external(
                                        Example.running("bao-0", "", "beside/", Plans.OLD)))
                        .probes((node, mount, since) ->
                                mount.equals("beside/")
                                        ? (node.equals("bao-0") ? DOWN : SERVES)
                                        : (node.equals("bao-1") && since != null ? DOWN : SERVES));

        assertEquals(
                List.of(Kind.HEAL + " [docs-0/] on bao-1", Kind.HEAL + " [beside/] on bao-0"),
                words(stage.run(cluster, plan)));
    }

    @Test
    void whatFailedAndStillServesIsTriedAgain() throws Exception {
        ReloadPlan plan = Plans.changing(BAO_2_6, ReloadScope.LOCAL, Pace.CAREFUL, 1);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .reads((_, _, _) -> ScriptedCluster.own(Plans.OLD))
                        .answers(new Answer.Failed(500, "no database", List.of()));

        assertEquals(List.of(Kind.RETRY + " [docs-0/]"), words(stage.run(cluster, plan)));
    }

    @Test
    void aGoodRunNeedsNothing() throws Exception {
        ReloadPlan plan = Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 2);
        assertEquals(List.of(), words(stage.run(stage.cluster(plan), plan)));
    }
}
