package dev.reseat.session;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Tells the removal of a version which mounts can no longer go back to it. Thread-safe.
final class EndedWaysBack {
    /// Limits the runs of a plugin that are searched for moves.
    private static final int RUNS = 200;

    private final Connection connection;
    private final Runs runs;

    /// The window plans again with each snapshot, and a run can be large.
    private volatile Moves cached = new Moves(List.of(), Map.of());

    /// The mounts that some runs have moved.
    ///
    /// @param before has each mount as it was before its newest move. Going back is no move
    private record Moves(List<Journal.Summary> rows, Map<MountLocation, PlannedMount> before) {}

    EndedWaysBack(Connection connection, Runs runs) {
        this.connection = connection;
        this.runs = runs;
    }

    /// Adds a note to a removal that can be sent, and returns any other plan as it is. Reads the history.
    ReloadPlan noted(ReloadPlan plan, Assessment now) {
        if (!(plan.choice().target() instanceof CatalogEntry entry)
                || !entry.removes()
                || !plan.sendable()) {
            return plan;
        }
        List<String> mounts =
                moved(entry).entrySet().stream()
                        .filter(m -> ran(m.getValue(), entry))
                        .filter(m -> mayExist(m.getKey(), m.getValue(), now))
                        .map(m -> m.getKey().seenFrom(plan.origin().namespace()))
                        .sorted()
                        .toList();
        String text =
                mounts.isEmpty()
                        ? "Afterwards, no mount can go back to %s until you register it again."
                                .formatted(entry.label())
                        : "This ends “Go back to %s” for %s, until you register it again."
                                .formatted(entry.build().label(), Plurals.some(mounts));
        Check ends = new Check(Check.Level.NOTE, Check.Code.NO_WAY_BACK, text);
        return plan.with(
                plan.origin(), Stream.concat(plan.checks().stream(), Stream.of(ends)).toList());
    }

    private static boolean ran(PlannedMount mount, CatalogEntry entry) {
        return mount.path().type() == entry.type()
                && mount.plugin().equals(entry.name())
                && entry.build().equals(mount.before());
    }

    /// The snapshot has all mounts only of its own namespace.
    private static boolean mayExist(MountLocation place, PlannedMount then, Assessment now) {
        return !place.namespace().equals(now.snapshot().namespace())
                || now.mount(place.path())
                        .filter(a -> a.mount().accessor().equals(then.accessor()))
                        .isPresent();
    }

    private Map<MountLocation, PlannedMount> moved(CatalogEntry entry) {
        Optional<RunHistory> history = runs.history();
        if (history.isEmpty()) {
            return Map.of();
        }
        TouchedItem plugin =
                TouchedItem.plugin(connection.address().value(), entry.type(), entry.name())
                        .in(connection.where().context());
        List<Journal.Summary> rows;
        try {
            rows =
                    history.get().touching(plugin, connection.site(), RUNS).stream()
                            .filter(row -> !row.versions().isEmpty())
                            .toList();
        } catch (JournalException _) {
            // The note holds without the names.
            return Map.of();
        }
        Moves moves = cached;
        if (!moves.rows().equals(rows)) {
            moves = read(history.get(), rows);
            cached = moves;
        }
        return moves.before();
    }

    /// @param rows the newest first
    private static Moves read(RunHistory history, List<Journal.Summary> rows) {
        Map<MountLocation, PlannedMount> before = new HashMap<>();
        history.runs(rows.reversed())
                .forEachOrdered(run -> {
                    ReloadPlan plan = run.plan();
                    if (!plan.choice().goesBack()) {
                        WayBack.moved(RunSeries.of(run))
                                .forEach(m -> before.put(plan.locate(m), m));
                    }
                });
        return new Moves(rows, before);
    }
}
