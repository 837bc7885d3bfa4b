package dev.reseat.session;

import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult.Trial;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.StartResults;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FileStart;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Ends a rehearsal's wrong sum or missing file on each node where that build has started since. A mount that joins a running
/// process doesn't read the file, so that is no start. A wrong sum also ends where the running build has failed on the sum
/// of the same file. Asks no server. Thread-safe.
final class LaterStarts {
    private final Site site;
    private final Instant rehearsed;
    private final List<Trial> failed;
    private final Map<Plugin, List<Plugin>> sharedFiles;
    private final Set<Trial> ended = ConcurrentHashMap.newKeySet();
    private final Map<Trial, NoProcess> noProcess = new HashMap<>();
    private final Set<RunId> searched = new HashSet<>();

    /// The first reading in which a node had no process of the build.
    ///
    /// @param mounts the plugin's mounts in that reading; any other may have run the build unseen
    private record NoProcess(Instant at, Set<MountLocation> mounts) {}

    /// @param rehearsed the end of the rehearsal
    /// @param shown the newest snapshot at that time
    LaterStarts(List<Trial> trials, Site site, Instant rehearsed, ClusterSnapshot shown) {
        this.site = site;
        this.rehearsed = rehearsed;
        this.failed = trials.stream().filter(Trial::blamesFile).toList();
        this.sharedFiles = shown.catalog().known().map(Catalog::sharedFiles).orElse(Map.of());
        failed.forEach(trial -> see(trial, shown, rehearsed));
    }

    /// Doesn't wait for an update, because the FX thread asks.
    boolean ended(Trial trial) {
        return ended.contains(trial);
    }

    /// Looks for starts in a snapshot and in the history. Blocks.
    synchronized void update(Connection on, ClusterSnapshot now, Runs runs) {
        if (ended.containsAll(failed) || !site.isSameCluster(on.site(now))) {
            return;
        }
        if (now.begunAt().isAfter(rehearsed)) {
            failed.forEach(trial -> see(trial, now, now.begunAt()));
        }
        for (PluginChange build : failed.stream().map(Trial::change).distinct().toList()) {
            runs.history().ifPresent(history -> search(history, on, build));
        }
    }

    /// A snapshot also shows the starts that Reseat hasn't made.
    private void see(Trial trial, ClusterSnapshot now, Instant at) {
        PluginBuild build = trial.change().to();
        List<Row> rows = rows(trial, now);
        NoProcess before = noProcess.get(trial);
        if (before == null) {
            if (!rows.isEmpty() && rows.stream().noneMatch(row -> mayRun(row, build))) {
                Set<MountLocation> mounts =
                        rows.stream().map(Row::mount).collect(Collectors.toSet());
                noProcess.put(trial, new NoProcess(at, mounts));
            }
        } else if (at.isAfter(before.at())
                && rows.stream()
                        .anyMatch(row ->
                                before.mounts().contains(row.mount()) && serves(row, build))) {
            ended.add(trial);
        }
    }

    /// Lists the plugin's mounts at the node of a trial. Empty unless that node has listed all of them itself.
    private static List<Row> rows(Trial trial, ClusterSnapshot now) {
        Node node =
                new FailedReload.At(trial.node().name(), trial.node().asked(), true)
                        .in(now)
                        .orElse(null);
        if (node == null
                || !(node.active() || now.traits().standbys() == Standbys.ANSWER_FOR_THEMSELVES)
                || now.external().hosts().stream()
                        .anyMatch(h -> h.name().equals(node.name()) && !h.unread().isEmpty())) {
            return List.of();
        }
        return now.external().rows().stream()
                .filter(row -> row.node().equals(node.asked()))
                .filter(row -> row.mount().path().type() == trial.change().type())
                .filter(row -> row.plugin().equals(trial.change().plugin()))
                .toList();
    }

    /// On some servers, a mount that has recovered from a failed reload shows no sha256.
    private static boolean mayRun(Row row, PluginBuild build) {
        return row.down().isEmpty()
                && (row.running().equals(build)
                        || row.running().equals(new PluginBuild(build.version(), "")));
    }

    private static boolean serves(Row row, PluginBuild build) {
        return row.running().equals(build) && row.down().isEmpty() && row.unanswered().isEmpty();
    }

    private void search(RunHistory history, Connection on, PluginChange build) {
        TouchedItem plugin =
                TouchedItem.plugin(on.address().value(), build.type(), build.plugin())
                        .in(on.where().context());
        try {
            for (Journal.Summary row : history.touching(plugin, site, FileStarts.RUNS)) {
                if (row.begunAt().isAfter(rehearsed)
                        && !row.verdict().isEmpty()
                        && !searched.contains(row.run())) {
                    history.runs(List.of(row))
                            .forEach(run -> {
                                searched.add(row.run());
                                see(run, row.begunAt());
                            });
                }
            }
        } catch (JournalException _) {
            // The search for failures reports that.
        }
    }

    private void see(ReloadRun run, Instant begun) {
        for (FileStart start : StartResults.of(run)) {
            for (Trial trial : failed) {
                if (isAtPlaceOf(start, trial)
                        && (started(trial, start, run, begun) || replaced(trial, start))) {
                    ended.add(trial);
                }
            }
        }
    }

    /// Each node has its own files, also where only the active one runs plugins.
    private static boolean isAtPlaceOf(FileStart start, Trial trial) {
        return start.type() == trial.change().type()
                && start.plugin().equals(trial.change().plugin())
                && start.node().is(trial.node().name(), trial.node().asked());
    }

    private boolean started(Trial trial, FileStart start, ReloadRun run, Instant begun) {
        NoProcess before = noProcess.get(trial);
        boolean nothingToJoin = before != null && before.at().isBefore(begun);
        return start.ran()
                && start.build().equals(trial.change().to())
                && (nothingToJoin || StartResults.rulesOutJoin(run, start));
    }

    private boolean replaced(Trial trial, FileStart start) {
        PluginChange change = trial.change();
        return trial.failsOnSum()
                && !start.ran()
                && start.build().equals(change.from())
                && !change.from().sha256().equals(change.to().sha256())
                && sharedFiles.values().stream()
                        .filter(rows ->
                                rows.getFirst().type() == change.type()
                                        && rows.getFirst().name().equals(change.plugin()))
                        .map(rows -> rows.stream().map(Plugin::build).toList())
                        .anyMatch(
                                builds -> builds.containsAll(List.of(change.from(), change.to())));
    }
}
