package dev.reseat.reload.adviser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.vault.snapshot.Assessment;
import org.junit.jupiter.api.Test;

class SituationTest {

    @Test
    void aStepDownInVainDoesNotMeanThatAVersionWorksNowhere() {
        FakeRuns runs = FakeRuns.willing();
        runs.start(Plans.stepDown(SampleCluster.reachable()), _ -> {});
        assertEquals(Verdict.Word.FAILED, runs.sent(0).done(0).takenOver("bao-0").closed().word());

        assertFalse(
                Situation.after(
                                RunSeries.of(runs.run()),
                                Assessment.of(SampleCluster.reachable()),
                                PastRuns.NONE)
                        .failedEverywhere());
    }
}
