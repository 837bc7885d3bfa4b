package dev.reseat.reload.verdict;

import static dev.reseat.fakes.Plans.NEW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.vault.answer.Answer;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReloadResultsTest {
    @Test
    void standbysThatLookWellAreSuspectedAfterAFailedInitialization() {
        Answer.Item error = new Answer.Item("docs-0/", "schema 2 needs a migration");
        FakeRuns runs = FakeRuns.willing();
        runs.start(Plans.changing(Example.BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 1), _ -> {});
        runs.sent(0).answered(0, new Answer.Failed(500, error.cause(), List.of(error)));
        runs.seen(0, 0, NEW).seen(0, 1, NEW).seen(0, 2, NEW).closed();

        ReloadResults results = ReloadResults.of(runs.run());

        assertEquals(
                List.of("bao-0 NAMED", "bao-1 SUSPECTED", "bao-2 SUSPECTED"),
                results.failed().stream().map(f -> f.node().name() + " " + f.sign()).toList());
        assertEquals(List.of(), results.succeeded());
    }
}
