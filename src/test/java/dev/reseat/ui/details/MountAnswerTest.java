package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.text.ErrorText;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.reasons.Reasoning;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MountAnswerTest {
    private static final String LONG = "It usually has several causes. ".repeat(10) + "no license.";

    /// Explains a mount that responds, although its last reload has failed with this error.
    private static MountAnswer after(String error) {
        FakeRuns runs = FakeRuns.willing();
        runs.start(
                Plans.changing(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.TOGETHER, 1), _ -> {});
        runs.sent(0).answered(0, new Answer.Failed(500, error, List.of())).closed();
        List<FailedReload> open = Ledger.of(runs.run()).open();
        return MountAnswer.of(
                new Reasoning(
                        "Why?", FailedReloads.sentence(open) + " Remove the cause.", "", List.of()),
                new FailedReloads(open, List.of(), List.of(), List.of(), List.of(), "", ""));
    }

    @Test
    void aLongErrorIsQuotedShortenedBetweenWhatHappenedAndTheStep() {
        MountAnswer answer = after(LONG);
        List<String> lines = Stream.of(answer.lines()).map(TextLine::text).toList();

        assertTrue(lines.getFirst().endsWith("UTC:"), lines::toString);
        assertEquals(List.of(ErrorText.shortened(LONG), "Remove the cause."), lines.subList(1, 3));
        assertEquals(LONG, answer.wholeError().text());
    }

    @Test
    void aShortErrorIsQuotedOnlyOnce() {
        assertEquals("", after("no license").wholeError().text());
    }
}
