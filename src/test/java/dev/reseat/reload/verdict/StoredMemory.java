package dev.reseat.reload.verdict;

import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.history.SqliteJournal;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.JournaledRuns;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Keeps runs in SQLite, as the program does. Its search skips good and repeated runs, which must change nothing.
final class StoredMemory implements AutoCloseable {
    private final SqliteJournal journal;
    private final JournaledRuns stored;
    private final List<ReloadRun> all = new ArrayList<>();
    private Ledger searched = Ledger.of();

    StoredMemory(Path file, FakeClock clock) throws JournalException {
        journal = SqliteJournal.open(file, clock::now);
        stored =
                new JournaledRuns(() -> journal, clock, Runnable::run, new MemoryTemporaryMounts());
    }

    void add(ReloadRun run, List<ReloadEvent> events) throws JournalException {
        try (Journal.RunLog log = journal.begin(run.plan())) {
            for (ReloadEvent event : events) {
                log.append(event, false);
            }
        }
        all.add(run);
        searched = stored.memory(run.plan().origin().site());
    }

    /// Returns the number of runs that the search hasn't read.
    int skipped() {
        return all.size() - searched.runs().size();
    }

    void assertAgreesWithAllRuns(ClusterSnapshot now, String day) {
        Ledger whole = Ledger.of(all.toArray(ReloadRun[]::new));
        String what = day + " " + all.stream().map(r -> r.verdict().orElseThrow().shown()).toList();
        assertEquals(newest(whole.open()), newest(searched.open()), "open on " + what);
        assertEquals(newest(failedEver(whole)), newest(failedEver(searched)), "past on " + what);
        List<Assessment.Assessed> mounts = Assessment.of(now).mounts();
        assertEquals(
                whole.leftSet(mounts, now), searched.leftSet(mounts, now), "left set on " + what);
    }

    /// A past failure adds nothing while the same one is open again.
    private static List<FailedReload> failedEver(Ledger ledger) {
        return Stream.concat(ledger.open().stream(), ledger.past().stream()).toList();
    }

    /// Of failures that differ only in their run, the newest stands for all.
    private static Map<String, String> newest(List<FailedReload> newestFirst) {
        return newestFirst.stream()
                .collect(toMap(StoredMemory::withoutRun, FailedReload::run, (first, _) -> first));
    }

    private static String withoutRun(FailedReload f) {
        return "%s on %s: %s %s"
                .formatted(f.mount().fullPath(), f.node().name(), f.tried().version(), f.sign());
    }

    @Override
    public void close() {
        journal.close();
    }
}
