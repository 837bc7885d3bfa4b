package dev.reseat.session;

import dev.reseat.reload.RunId;
import dev.reseat.reload.adviser.PastRuns;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Answers the adviser from the journal, for one reading of the cluster. A journal that can't be read tells nothing, because the
/// reading and each plan report that. Not thread-safe. All methods block.
final class JournaledPast implements PastRuns {
    /// Limits the runs that are searched for the builds of a mount, or for a repair at a node.
    private static final int RUNS = 20;

    private final Session session;
    private final Runs runs;
    private final Assessment now;
    private final boolean addressNamed;
    private final Map<RunId, List<ReloadRun>> read = new HashMap<>();
    private @Nullable Map<MountLocation, Set<String>> revived;

    /// @param addressNamed as in [Session#mayFollow]
    JournaledPast(Session session, Runs runs, Assessment now, boolean addressNamed) {
        this.session = session;
        this.runs = runs;
        this.now = now;
        this.addressNamed = addressNamed;
    }

    private Ledger memory() {
        try {
            return runs.memory(session.connection().site(now.snapshot()));
        } catch (JournalException _) {
            return Ledger.of();
        }
    }

    @Override
    public List<ReloadRun> recent() {
        Set<String> failed =
                now.failures().open().map(FailedReload::run).collect(Collectors.toSet());
        Instant since = now.snapshot().begunAt().minus(FailedReload.RECENT);
        return memory().runs().reversed().stream()
                .filter(run -> run.plan().origin().namespace().equals(now.snapshot().namespace()))
                .filter(run ->
                        failed.contains(run.plan().id().value())
                                || run.endedAt().filter(since::isBefore).isPresent())
                .toList();
    }

    @Override
    public List<PluginBuild> ranWell(MountPath mount) {
        RunHistory history = runs.history().orElse(null);
        if (history == null) {
            return List.of();
        }
        Connection on = session.connection();
        TouchedItem item =
                TouchedItem.mount(on.address().value(), now.snapshot().namespace(), mount)
                        .in(on.where().context());
        try {
            return history.touching(item, on.site(), RUNS).stream()
                    .flatMap(row -> read(row, history))
                    .flatMap(run -> run.ranWell(mount).stream())
                    .distinct()
                    .toList();
        } catch (JournalException _) {
            return List.of();
        }
    }

    @Override
    public List<String> leftSet(List<Assessed> due) {
        return memory().leftSet(due, now.snapshot());
    }

    @Override
    public Map<MountLocation, Set<String>> revived() {
        if (revived == null) {
            // The memory skips good runs. A repair after the standbys' restart is one, if its mount
            // can save.
            ServerTraits.Hazards hazards = now.snapshot().traits().hazards();
            boolean endsWell = hazards.standbyReloadsActive() && !hazards.revivedCannotSave();
            Ledger ledger = endsWell ? newestRuns() : memory();
            revived = ledger.revivedSince(now.snapshot().begunAt().minus(FailedReload.RECENT));
        }
        return revived;
    }

    private Ledger newestRuns() {
        RunHistory history = runs.history().orElse(null);
        if (history == null) {
            return memory();
        }
        Connection on = session.connection();
        Instant since = now.snapshot().begunAt().minus(FailedReload.RECENT);
        Set<Journal.Summary> rows = new LinkedHashSet<>();
        try {
            for (Node node : now.snapshot().nodes().known().orElse(List.of())) {
                rows.addAll(
                        history.touching(
                                        TouchedItem.node(on.address().value(), node.asked())
                                                .in(on.where().context()),
                                        on.site(),
                                        RUNS)
                                .reversed());
            }
        } catch (JournalException _) {
            return Ledger.of();
        }
        return Ledger.of(
                rows.stream()
                        .filter(row -> row.begunAt().isAfter(since))
                        .sorted(Comparator.comparing(Journal.Summary::begunAt))
                        .flatMap(row -> read(row, history))
                        .filter(run -> run.verdict().isPresent())
                        .toArray(ReloadRun[]::new));
    }

    private Stream<ReloadRun> read(Journal.Summary row, RunHistory history) {
        return read.computeIfAbsent(row.run(), _ -> history.runs(List.of(row)).toList()).stream();
    }

    @Override
    public RunSeries series(ReloadRun last) {
        return session.series(session.withCheck(last));
    }

    @Override
    public Optional<ReloadRun> overtaking(RunSeries series) {
        return session.overtaking(series);
    }

    @Override
    public boolean mayFollow(ReloadRun run) {
        return session.mayFollow(run.plan(), addressNamed);
    }
}
