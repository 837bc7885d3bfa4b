package dev.reseat.ui.board;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.state.Progress;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.answer.Answer;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The line above the board during and after a reload.
class StageCardTest {
    @Test
    void aStepDownIsNamedAndCountsNoMounts() {
        FakeRuns runs = FakeRuns.willing();
        runs.start(Plans.stepDown(SampleCluster.reachable()), _ -> {});
        runs.sent(0);

        RunView view = RunView.of(new Progress(runs.run(), ""), List.of());
        StageCard line = new StageCard(Boards.of(SampleCluster.reachable()), () -> {}, () -> {});

        String text = line.of(view).title();
        assertTrue(text.startsWith("Step-down of bao-0 · "), text);
    }

    @Test
    void aLaterCheckStandsWithoutTheVerdictThatItMayContradict() {
        FakeRuns runs = FakeRuns.willing();
        runs.start(PastRun.partial().plan(), _ -> {});
        runs.sent(0).answered(0, new Answer.Lost("the connection broke"));
        runs.closed();
        runs.checkedAgain();

        RunView view = RunView.of(new Progress(runs.run(), ""), List.of());
        StageCard line = new StageCard(Boards.of(SampleCluster.reachable()), () -> {}, () -> {});

        assertEquals("The mounts of this reload respond now.", line.of(view).title());
    }

    @Test
    void aFailureStaysRedUntilAWholeCheckFindsAllWell() {
        assertEquals(Tone.DANGER, toneAfterCheck(List.of(), List.of("docs-0/ may have failed")));
        assertEquals(Tone.DANGER, toneAfterCheck(List.of("bao-0 gave no answer"), List.of()));
        assertEquals(Tone.NEUTRAL, toneAfterCheck(List.of(), List.of()));
    }

    private static Tone toneAfterCheck(List<String> untold, List<String> impaired) {
        FakeRuns runs = FakeRuns.willing();
        runs.start(
                Plans.sameBinary(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.TOGETHER, 2), _ -> {});
        runs.sent(0).answered(0, new Answer.Failed(500, "no license", List.of()));
        runs.seen(0, 0, Plans.OLD).seen(1, 0, Plans.OLD).closed();
        runs.then(n ->
                new ReloadEvent.CheckedAgain(n, Example.START, 2, List.of(), untold, impaired));
        StageCard line = new StageCard(Boards.of(SampleCluster.reachable()), () -> {}, () -> {});
        return line.of(RunView.of(new Progress(runs.run(), ""), List.of())).tone();
    }
}
