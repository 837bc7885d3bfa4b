package dev.reseat.session;

import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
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
import java.util.stream.Stream;

/// Ends a rehearsal's wrong sum or missing file on each node where that build has started since. A mount that joins a running
/// process doesn't read the file, so that is no start. A wrong sum also ends where the running build has failed on the sum
/// of the same file. A good result ends where Reseat has started another build from that file. Asks no server. Thread-safe.
final class LaterStarts {
    private final Site site;
    private final Instant rehearsed;
    private final List<Finding> failed;
    private final List<Finding> good;
    private final Map<Plugin, List<Plugin>> sharedFiles;
    private final Set<Finding> ended = ConcurrentHashMap.newKeySet();
    private final Map<Finding, NoProcess> noProcess = new HashMap<>();
    private final Set<RunId> searched = new HashSet<>();

    /// The first reading in which a node had no process of the build.
    ///
    /// @param mounts the plugin's mounts in that reading; any other may have run the build unseen
    private record NoProcess(Instant at, Set<MountLocation> mounts) {}

    /// @param rehearsed the end of the rehearsal
    /// @param shown the newest snapshot at that time
    LaterStarts(List<Finding> findings, Site site, Instant rehearsed, ClusterSnapshot shown) {
        this.site = site;
        this.rehearsed = rehearsed;
        this.failed = findings.stream().filter(Finding::blamesFile).toList();
        this.good =
                findings.stream()
                        .filter(f -> f.outcome() instanceof RehearsalResult.Starts)
                        .toList();
        this.sharedFiles = shown.catalog().known().map(Catalog::sharedFiles).orElse(Map.of());
        failed.forEach(finding -> see(finding, shown, rehearsed));
    }

    /// Doesn't wait for an update, because the FX thread asks.
    boolean ended(Finding finding) {
        return ended.contains(finding);
    }

    /// Looks for starts in a snapshot and in the history. Blocks.
    synchronized void update(Connection on, ClusterSnapshot now, Runs runs) {
        Map<Plugin, List<Plugin>> shared =
                now.catalog().known().map(Catalog::sharedFiles).orElse(Map.of());
        List<PluginChange> open =
                Stream.concat(
                                failed.stream(),
                                good.stream().filter(f -> !rivals(f.change(), shared).isEmpty()))
                        .filter(finding -> !ended(finding))
                        .map(Finding::change)
                        .distinct()
                        .toList();
        if (open.isEmpty() || !site.isSameCluster(on.site(now))) {
            return;
        }
        if (now.begunAt().isAfter(rehearsed)) {
            failed.forEach(finding -> see(finding, now, now.begunAt()));
        }
        for (PluginChange build : open) {
            runs.history().ifPresent(history -> search(history, on, build, shared));
        }
    }

    /// Lists the other builds that are registered with the file of a new one.
    private static List<PluginBuild> rivals(PluginChange change, Map<Plugin, List<Plugin>> shared) {
        return shared.entrySet().stream()
                .filter(e ->
                        e.getKey().type() == change.type()
                                && e.getKey().name().equals(change.plugin())
                                && e.getKey().build().equals(change.to()))
                .flatMap(e -> e.getValue().stream().map(Plugin::build))
                .filter(build -> !build.sha256().equals(change.to().sha256()))
                .toList();
    }

    /// A snapshot also shows the starts that Reseat hasn't made.
    private void see(Finding finding, ClusterSnapshot now, Instant at) {
        PluginBuild build = finding.change().to();
        List<Row> rows = rows(finding, now);
        NoProcess before = noProcess.get(finding);
        if (before == null) {
            if (!rows.isEmpty() && rows.stream().noneMatch(row -> mayRun(row, build))) {
                Set<MountLocation> mounts =
                        rows.stream().map(Row::mount).collect(Collectors.toSet());
                noProcess.put(finding, new NoProcess(at, mounts));
            }
        } else if (at.isAfter(before.at())
                && rows.stream()
                        .anyMatch(row ->
                                before.mounts().contains(row.mount()) && serves(row, build))) {
            ended.add(finding);
        }
    }

    /// Lists the plugin's mounts at the node of a finding. Empty unless that node has listed all of them itself.
    private static List<Row> rows(Finding finding, ClusterSnapshot now) {
        Node node =
                new FailedReload.At(finding.node().name(), finding.node().asked(), true)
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
                .filter(row -> row.mount().path().type() == finding.change().type())
                .filter(row -> row.plugin().equals(finding.change().plugin()))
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

    private void search(
            RunHistory history,
            Connection on,
            PluginChange build,
            Map<Plugin, List<Plugin>> shared) {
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
                                see(run, row.begunAt(), shared);
                            });
                }
            }
        } catch (JournalException _) {
            // The search for failures reports that.
        }
    }

    private void see(ReloadRun run, Instant begun, Map<Plugin, List<Plugin>> shared) {
        for (FileStart start : StartResults.of(run)) {
            for (Finding finding : good) {
                if (isAtPlaceOf(start, finding)
                        && start.ran()
                        && rivals(finding.change(), shared).contains(start.build())) {
                    ended.add(finding);
                }
            }
            for (Finding finding : failed) {
                if (isAtPlaceOf(start, finding)
                        && (started(finding, start, run, begun) || replaced(finding, start))) {
                    ended.add(finding);
                }
            }
        }
    }

    /// Each node has its own files, also where only the active one runs plugins.
    private static boolean isAtPlaceOf(FileStart start, Finding finding) {
        return start.type() == finding.change().type()
                && start.plugin().equals(finding.change().plugin())
                && start.node().is(finding.node().name(), finding.node().asked());
    }

    private boolean started(Finding finding, FileStart start, ReloadRun run, Instant begun) {
        NoProcess before = noProcess.get(finding);
        boolean nothingToJoin = before != null && before.at().isBefore(begun);
        return start.ran()
                && start.build().equals(finding.change().to())
                && (nothingToJoin || StartResults.rulesOutJoin(run, start));
    }

    private boolean replaced(Finding finding, FileStart start) {
        PluginChange change = finding.change();
        return finding.failsOnSum()
                && !start.ran()
                && start.build().equals(change.from())
                && rivals(change, sharedFiles).contains(change.from());
    }
}
