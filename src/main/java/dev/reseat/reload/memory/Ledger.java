package dev.reseat.reload.memory;

import dev.reseat.reload.journal.Journal.Outline;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.reload.verdict.ReloadResults.Success;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.WritingBuild;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Adds up the runs of one cluster, the oldest first, to the failures that no later reload has replaced. Knows nothing of how the
/// cluster is now. Not thread-safe while runs are added.
///
/// Example: `docs-0/` can't initialize with v2.0.0, so that failure is open. A good reload with v1.0.0 makes it past, because nothing
/// shows that v2.0.0 works. A good reload with v2.0.0 then removes it.
/// See `LedgerTest.aFailureIsPastAfterGoingBackAndGoneOnceItsBuildWorks`.
public final class Ledger {
    private static final Comparator<FailedReload> NEWEST_FIRST =
            Comparator.comparing(FailedReload::at)
                    .reversed()
                    .thenComparing(FailedReload::sign)
                    .thenComparing(FailedReload::mount)
                    .thenComparing(f -> f.node().name());

    private final Map<MountLocation, List<FailedReload>> open = new HashMap<>();
    private final Map<MountLocation, List<FailedReload>> past = new HashMap<>();

    private final LeftSet leftSet = new LeftSet();
    private final Migrations migrations = new Migrations();
    private final UnsavedMounts unsaved = new UnsavedMounts();
    private final List<ReloadRun> runs = new ArrayList<>();
    private final List<Outline> unreadable = new ArrayList<>();

    /// Adds up some runs, the oldest first.
    public static Ledger of(ReloadRun... runs) {
        Ledger ledger = new Ledger();
        List.of(runs).forEach(ledger::add);
        return ledger;
    }

    public void add(ReloadRun run) {
        ReloadResults results = ReloadResults.of(run);
        replaceBySuccesses(run, results.succeeded());
        results.failed().stream()
                .filter(Ledger::isCertainAndOwn)
                .map(Ledger::asReplacement)
                .forEach(this::replaceBy);
        results.failed().forEach(f -> at(open, f.mount()).add(f));
        results.rejected().forEach(f -> at(past, f.mount()).add(f));
        leftSet.add(run);
        migrations.add(run, results);
        unsaved.add(run, results);
        runs.add(run);
    }

    /// A reload ends no failure of its own build if its token is denied a test read that has to work again.
    private void replaceBySuccesses(ReloadRun run, List<Success> succeeded) {
        Set<MountLocation> readDenied = mountsWithDeniedRead(run);
        succeeded.stream()
                .filter(s -> !readDenied.contains(s.mount()) || !hasFailedWithItsBuild(s))
                .forEach(this::replaceBy);
    }

    /// Any other failure says less than the server's earlier words about the mount, so it is kept beside them.
    private static boolean isCertainAndOwn(FailedReload failure) {
        return !failure.suspected() && !failure.unanswered() && !failure.ofNeighbor();
    }

    /// A failure replaces the same earlier results as a success at its node would.
    private static Success asReplacement(FailedReload later) {
        return new Success(
                later.mount(),
                later.connection(),
                later.node(),
                false,
                later.hiddenByGlobal(),
                later.tried(),
                later.reports());
    }

    private static Set<MountLocation> mountsWithDeniedRead(ReloadRun run) {
        if (run.plan().mounts().stream().allMatch(m -> m.testRead() == null)) {
            return Set.of();
        }
        return run.placedCells()
                .filter(p -> p.cell().tests().lacksRight())
                .map(p -> run.plan().locate(p.mount()))
                .collect(Collectors.toSet());
    }

    private boolean hasFailedWithItsBuild(Success later) {
        return open.getOrDefault(later.mount(), List.of()).stream()
                .anyMatch(f -> later.reaches(f) && f.tried(later.build()));
    }

    public void addUnreadable(Outline run) {
        unreadable.add(run);
        leftSet.addUnreadable(run);
    }

    private void replaceBy(Success later) {
        if (open.containsKey(later.mount()) || past.containsKey(later.mount())) {
            List<FailedReload> openOfMount = at(open, later.mount());
            List<FailedReload> pastOfMount = at(past, later.mount());
            openOfMount.stream()
                    .filter(f -> later.reaches(f) && !f.ofNeighbor())
                    .forEach(pastOfMount::add);
            openOfMount.removeIf(later::reaches);
            pastOfMount.removeIf(f -> later.reaches(f) && f.tried(later.build()));
        }
    }

    private static List<FailedReload> at(
            Map<MountLocation, List<FailedReload>> all, MountLocation mount) {
        return all.computeIfAbsent(mount, _ -> new ArrayList<>());
    }

    /// Returns true if a good run could change anything here.
    public boolean waitsFor(Outline run) {
        return run.mounts().entrySet().stream()
                        .anyMatch(m ->
                                waitsFor(
                                        new MountLocation(run.namespace(), m.getKey()),
                                        m.getValue()))
                || leftSet.waitsFor(run);
    }

    private boolean waitsFor(MountLocation mount, String version) {
        return migrations.waitsFor(mount, version)
                || unsaved.waitsFor(mount)
                || !open.getOrDefault(mount, List.of()).isEmpty()
                || past.getOrDefault(mount, List.of()).stream()
                        .anyMatch(f -> version.isEmpty() || f.tried().version().equals(version));
    }

    /// Returns the failures and lost answers that no later reload has replaced. A mount can have several. The newest comes first.
    public List<FailedReload> open() {
        return sorted(open);
    }

    /// Returns the failures and lost answers of builds that their mount has left since.
    public List<FailedReload> past() {
        return sorted(past);
    }

    private static List<FailedReload> sorted(Map<MountLocation, List<FailedReload>> all) {
        return all.values().stream().flatMap(List::stream).sorted(NEWEST_FIRST).toList();
    }

    /// Names the newest bad run that can't be read, in a sentence. Empty if none has begun after this time.
    public String unreadSince(Instant since) {
        return unreadable.reversed().stream()
                .filter(run -> run.begunAt().isAfter(since))
                .map(run ->
                        "The reload %s can’t be read from the history, and may have failed."
                                .formatted(run.run()))
                .findFirst()
                .orElse("");
    }

    /// Returns a sentence for each run that has left some of these mounts due.
    public List<String> leftSet(List<Assessed> due, ClusterSnapshot now) {
        return leftSet.sentences(due, now);
    }

    public List<WritingBuild> writing() {
        return migrations.writing();
    }

    /// Finds the mounts that a repair has brought back on the active node since a time. Their standbys may have restarted before that repair.
    ///
    /// @return for each the nodes on which a reload has followed
    public Map<MountLocation, Set<String>> revivedSince(Instant since) {
        return migrations.revivedSince(since);
    }

    /// Returns the end of each mount's newest good reload among these runs, on servers where a revived mount can't save.
    public Map<MountLocation, Instant> goodReloads() {
        return unsaved.reloaded();
    }

    /// Returns the IDs of the runs without a verdict. A command gives one to those of a killed process before it reads them.
    public Set<String> running() {
        return runs.stream()
                .filter(run -> run.verdict().isEmpty())
                .map(run -> run.plan().id().value())
                .collect(Collectors.toSet());
    }

    /// Returns the runs that were read: those with trouble, and some good ones.
    public List<ReloadRun> runs() {
        return runs;
    }
}
