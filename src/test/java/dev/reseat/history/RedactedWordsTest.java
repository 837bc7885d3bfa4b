package dev.reseat.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Earlier releases stored errors with secrets that today's patterns find.
class RedactedWordsTest {
    private static final String STORED = "cannot use app/Secret-1@db:1521/svc";
    private static final String SHOWN = "cannot use ***@db:1521/svc";

    private static List<ReloadEvent> failedWith(String words) {
        Answer failed = new Answer.Failed(500, words, List.of(new Answer.Item("hello/", words)));
        return List.of(
                new ReloadEvent.Intended(1, Samples.AT, 0),
                new ReloadEvent.Sent(2, Samples.AT, 0),
                new ReloadEvent.Answered(3, Samples.AT, 0, failed),
                new ReloadEvent.Probed(4, Samples.AT, Samples.ROW0, new Probe.Down(500, words), 3),
                new ReloadEvent.Logged(5, Samples.AT, 0, 0, 0, ReloadEvent.Says.ERROR, words),
                new ReloadEvent.Closed(
                        6, Samples.AT, new Verdict(Verdict.Word.FAILED, words + ".", words), 15));
    }

    @Test
    void aStoredRunIsReadListedAndExportedWithoutThem(@TempDir Path folder) throws Exception {
        try (SqliteJournal journal = new JournalPlace(folder.resolve("journal.db")).open()) {
            try (Journal.RunLog log = journal.begin(Samples.plan())) {
                for (ReloadEvent event : failedWith(STORED)) {
                    log.append(event, true);
                }
            }

            Journal.Stored stored = journal.read(new RunId(Samples.RUN)).orElseThrow();

            assertEquals(Samples.plan(), stored.plan());
            assertEquals(failedWith(SHOWN), stored.events());
            assertEquals(SHOWN + ".", journal.recent(1).getFirst().sentence());
            for (ReportFormat format : ReportFormat.values()) {
                String report = new RunReports().render(stored, format);
                assertTrue(report.contains("cannot use"), report);
                assertFalse(report.contains("Secret-1"), report);
            }
        }
    }

    /// Fails for a new text field, which has to be listed either here or as one that quotes.
    @Test
    void onlyNamesAndCodesOfEventsStayAsTheyAre() {
        String names =
                "kind|at|requestId|reloadId|mount|version|sha256|participant|node|fields|asked|request"
                        + "|engine|name|plugin|path|namespace|code|says|state|word|detail|topic";
        for (ReloadEvent event : Samples.events()) {
            String quoting =
                    StoredJson.of(event)
                            .replaceAll(
                                    "\"(?!(?:%s)\")(\\w+)\":(\\[?)\"(?![A-Z_]+\")".formatted(names),
                                    "\"$1\":$2\"" + STORED + " ");

            assertFalse(StoredJson.event(quoting).toString().contains("Secret-1"), quoting);
        }
    }
}
