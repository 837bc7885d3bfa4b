package dev.reseat.session;

import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.verdict.StartResults;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.FileStart;
import dev.reseat.vault.snapshot.SharedFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Searches the history for starts from the files that versions share. Reads only until one has run on each node. Not thread-safe.
final class FileStarts {
    /// Limits the runs that are searched for one plugin.
    static final int RUNS = 20;

    private final Connection connection;
    private final Runs runs;
    private final Map<RunId, Seen> read = new HashMap<>();

    /// @param changed the builds whose catalog entries a run has registered or removed
    private record Seen(List<FileStart> starts, List<PluginBuild> changed) {}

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
        Set<PluginBuild> returned = new HashSet<>();
        try {
            for (Journal.Summary run : history.touching(item, connection.site(), RUNS)) {
                Seen seen = seen(run, history);
                rows.stream()
                        .map(Plugin::build)
                        .filter(seen.changed()::contains)
                        .forEach(returned::add);
                List<FileStart> starts =
                        seen.starts().stream()
                                .filter(s ->
                                        s.type() == plugin.type()
                                                && s.plugin().equals(plugin.name()))
                                .toList();
                // A build that is registered again may have come with its file, so only its own
                // older starts still count.
                if (!returned.stream()
                        .allMatch(build ->
                                starts.stream()
                                        .allMatch(s -> s.ran() && s.build().equals(build)))) {
                    break;
                }
                found.addAll(starts);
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

    private Seen seen(Journal.Summary summary, RunHistory history) {
        if (!read.containsKey(summary.run())) {
            history.runs(List.of(summary))
                    .filter(run -> run.verdict().isPresent())
                    .forEach(run ->
                            read.put(summary.run(), new Seen(StartResults.of(run), changed(run))));
        }
        return read.getOrDefault(summary.run(), new Seen(List.of(), List.of()));
    }

    private static List<PluginBuild> changed(ReloadRun run) {
        return run.plan().choice().target() instanceof ReloadTarget.CatalogEntry entry
                        && (entry.unchanged() || run.steps().stream().anyMatch(StepState::touched))
                ? List.of(entry.build())
                : List.of();
    }
}
