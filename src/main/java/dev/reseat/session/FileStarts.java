package dev.reseat.session;

import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.reload.verdict.StartResults;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.FileStart;
import dev.reseat.vault.snapshot.SharedFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Searches the history for starts from the files that versions share. Reads only until each node has one. Not thread-safe.
final class FileStarts {
    /// Limits the runs that are searched for one plugin.
    private static final int RUNS = 20;

    private final Connection connection;
    private final Runs runs;
    private final Map<RunId, List<FileStart>> read = new HashMap<>();

    FileStarts(Connection connection, Runs runs) {
        this.connection = connection;
        this.runs = runs;
    }

    /// Returns those of each plugin with the newest first. A history that can't be read shows none. Blocks.
    List<FileStart> of(ClusterSnapshot snapshot) {
        Set<Plugin> shared =
                snapshot.catalog().known().map(c -> c.sharedFiles().keySet()).orElse(Set.of());
        RunHistory history = shared.isEmpty() ? null : runs.history().orElse(null);
        if (history == null) {
            return List.of();
        }
        return shared.stream()
                .collect(Collectors.groupingBy(row -> List.of(row.type(), row.name())))
                .values()
                .stream()
                .flatMap(rows -> ofPlugin(rows, snapshot, history).stream())
                .toList();
    }

    private List<FileStart> ofPlugin(
            List<Plugin> rows, ClusterSnapshot snapshot, RunHistory history) {
        Plugin plugin = rows.getFirst();
        TouchedItem item =
                TouchedItem.plugin(connection.address().value(), plugin.type(), plugin.name())
                        .in(connection.where().context());
        List<FileStart> found = new ArrayList<>();
        try {
            for (Journal.Summary run : history.touching(item, connection.site(), RUNS)) {
                starts(run, history).stream()
                        .filter(s -> s.type() == plugin.type() && s.plugin().equals(plugin.name()))
                        .forEach(found::add);
                if (rows.stream()
                        .allMatch(
                                new SharedFiles(snapshot, FailedReloads.NONE.with(found))
                                        ::startedEverywhere)) {
                    break;
                }
            }
        } catch (JournalException _) {
            // The search for failures reports that.
        }
        return found;
    }

    private List<FileStart> starts(Journal.Summary summary, RunHistory history) {
        if (!read.containsKey(summary.run())) {
            history.runs(List.of(summary))
                    .filter(run -> run.verdict().isPresent())
                    .forEach(run -> read.put(summary.run(), StartResults.of(run)));
        }
        return read.getOrDefault(summary.run(), List.of());
    }
}
