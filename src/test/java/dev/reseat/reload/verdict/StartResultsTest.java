package dev.reseat.reload.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.snapshot.FileStart;
import dev.reseat.vault.snapshot.FileStart.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartResultsTest {
    private static List<Outcome> outcomesAfter(String error) {
        FakeRuns runs = FakeRuns.willing();
        runs.start(Plans.changing(Example.BAO_2_7, ReloadScope.LOCAL, Pace.CAREFUL, 1), _ -> {});
        Answer answer = new Answer.Failed(500, error, List.of(new Answer.Item("docs-0/", error)));
        runs.sent(0).answered(0, answer).down(0, 0).closed();
        return StartResults.of(runs.run()).stream().map(FileStart::outcome).toList();
    }

    @Test
    void theErrorOfAStartTellsWhetherTheFileHadItsBuild() {
        assertEquals(List.of(Outcome.WRONG_SUM), outcomesAfter("checksums did not match"));
        assertEquals(List.of(Outcome.RAN), outcomesAfter("schema 2 needs a migration"));
        assertEquals(
                List.of(), outcomesAfter("fork/exec /plugins/docs: no such file or directory"));
    }
}
