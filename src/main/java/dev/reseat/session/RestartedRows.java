package dev.reseat.session;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the catalog rows that a run has started well, although a higher version was registered with their file. Reads the history
/// only while a mount needs such a row. Not thread-safe.
final class RestartedRows {
    /// Limits the runs that are searched for one plugin.
    private static final int RUNS = 20;

    private final Connection connection;
    private final Runs runs;
    private final Map<RunId, Set<Start>> read = new HashMap<>();

    private record Start(String plugin, PluginBuild started, PluginBuild despite) {}

    RestartedRows(Connection connection, Runs runs) {
        this.connection = connection;
        this.runs = runs;
    }

    /// Blocks. A history that can't be read shows no start.
    Set<Plugin> of(ClusterSnapshot snapshot) {
        Map<Plugin, Plugin> rivals =
                snapshot.catalog().known().map(Catalog::overwritten).orElse(Map.of());
        RunHistory history = rivals.isEmpty() ? null : runs.history().orElse(null);
        Set<Plugin> restarted = new HashSet<>();
        if (history != null) {
            for (Plugin row : snapshot.programs()) {
                Plugin higher = rivals.get(row);
                if (higher != null
                        && starts(row, history)
                                .contains(new Start(row.name(), row.build(), higher.build()))) {
                    restarted.add(row);
                }
            }
        }
        return restarted;
    }

    private Set<Start> starts(Plugin row, RunHistory history) {
        TouchedItem item =
                TouchedItem.plugin(connection.address().value(), row.type(), row.name())
                        .in(connection.where().context());
        Set<Start> starts = new HashSet<>();
        try {
            List<Journal.Summary> rows = history.touching(item, connection.site(), RUNS);
            history.runs(rows.stream().filter(summary -> !read.containsKey(summary.run())).toList())
                    .filter(run -> run.verdict().isPresent())
                    .forEach(run -> read.put(run.plan().id(), starts(run)));
            rows.forEach(summary -> starts.addAll(read.getOrDefault(summary.run(), Set.of())));
        } catch (JournalException _) {
            // The search for failures reports that.
        }
        return starts;
    }

    private static Set<Start> starts(ReloadRun run) {
        ReloadResults results = ReloadResults.of(run);
        Set<MountLocation> succeeded =
                results.succeeded().stream()
                        .map(ReloadResults.Success::mount)
                        .collect(Collectors.toCollection(HashSet::new));
        results.failed().forEach(f -> succeeded.remove(f.mount()));
        Set<Start> starts = new HashSet<>();
        for (PlannedMount mount : run.plan().mounts()) {
            PluginBuild rival = mount.rival();
            if (rival != null && succeeded.contains(run.plan().locate(mount))) {
                starts.add(
                        new Start(
                                mount.plugin(),
                                ReloadPlan.starts(run.plan().choice(), mount),
                                rival));
            }
        }
        return starts;
    }
}
