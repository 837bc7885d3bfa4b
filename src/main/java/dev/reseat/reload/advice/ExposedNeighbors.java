package dev.reseat.reload.advice;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepFacts.FormerError;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.ProcessKey;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Mounts that work, but share their process with one that has just failed in it. They started before the failure, and nothing
/// shows that they would start again. Any reload of the failed mount ends that process, also the one that goes back. Pure.
///
/// @param besideUnread the failed mounts whose process may have neighbors that weren't read
public record ExposedNeighbors(Set<MountLocation> mounts, Set<MountLocation> besideUnread) {
    /// @param node null if only the active node runs plugins
    private record PluginProcess(@Nullable NodeAddress node, ProcessKey key) {}

    /// A mount that has failed at a node, and may still hold its process there.
    private record Holder(MountLocation mount, String node, PluginProcess process) {}

    public static ExposedNeighbors of(RunSeries series, Assessment now) {
        boolean standbysRun = now.snapshot().traits().othersRunPlugins();
        Set<PluginProcess> failed = new HashSet<>();
        Set<PluginProcess> restarted = new HashSet<>();
        Set<MountLocation> culprits = new HashSet<>();
        Set<Holder> holders = new HashSet<>();
        for (ReloadRun run : series.runs()) {
            for (ReloadRun.Placed at : run.placedCells().toList()) {
                PlannedMount mount = at.mount();
                NodeAddress node = standbysRun ? at.node().asked() : null;
                CellState state = at.cell().state();
                if (neverStarted(run, at) || hasMigrated(run, at, now)) {
                    continue;
                }
                boolean bad =
                        (state.bad() && !run.cannotSave(at.place()))
                                || (run.mayHideFailure(at.place())
                                        && !(state instanceof CellState.Verified
                                                && !run.activeChanged()));
                PluginProcess joined =
                        process(node, mount, ReloadPlan.starts(run.plan().choice(), mount));
                if (!bad) {
                    if (state instanceof CellState.Verified
                            || state instanceof CellState.Unverified) {
                        restarted.add(joined);
                    }
                    continue;
                }
                culprits.add(run.plan().locate(mount));
                Optional<PluginProcess> ended =
                        Optional.ofNullable(mount.before())
                                .filter(before -> !run.plan().traits().failed(before))
                                .map(before -> process(node, mount, before));
                Optional<String> error = error(run, at);
                if (error.isEmpty()) {
                    // A lost answer counts only for a new process, and only for neighbors that were
                    // seen.
                    if (!ended.equals(Optional.of(joined))) {
                        failed.add(joined);
                    }
                    continue;
                }
                failed.add(joined);
                if (mayHold(joined, at.cell(), run.plan().traits())) {
                    holders.add(new Holder(run.plan().locate(mount), at.node().name(), joined));
                }
                // The neighbors that still work have outlived the end of this process. But if the
                // mount may respond uninitialized, so may they.
                if (state instanceof CellState.Down
                        || !PluginErrorGuide.mayBePluginsOwn(error.get())) {
                    ended.ifPresent(restarted::add);
                }
            }
        }
        failed.removeAll(restarted);
        return new ExposedNeighbors(
                seenBeside(culprits, failed, now.snapshot()),
                holders.stream()
                        .filter(h -> failed.contains(h.process()))
                        .filter(h -> !allRead(h.node(), now.snapshot(), series.last()))
                        .map(Holder::mount)
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /// Finds the words with which a mount has failed. Empty after a lost answer.
    private static Optional<String> error(ReloadRun run, ReloadRun.Placed at) {
        CellState state = at.cell().state();
        return state.bad()
                ? Optional.of(state.detail())
                : run.errorBeforeFailover(at.place()).map(FormerError::words);
    }

    /// A standby that has refused a migration has no fault left, once the active node has done that.
    private static boolean hasMigrated(ReloadRun run, ReloadRun.Placed at, Assessment now) {
        ReloadPlan plan = run.plan();
        return at.cell().state().bad()
                && run.touched(at.place())
                && run.answer(run.stepOf(at.place())).orElse(null) instanceof Answer.Failed failed
                && failed.redirected()
                && now.failures().writing().stream()
                        .anyMatch(w ->
                                w.build().equals(ReloadPlan.starts(plan.choice(), at.mount()))
                                        && w.migrated().contains(plan.locate(at.mount())));
    }

    /// A standby that reports that it couldn't start a program has no such process, whatever its replicated list says.
    private static boolean neverStarted(ReloadRun run, ReloadRun.Placed at) {
        return run.reports()
                .of(run.stepOf(at.place()))
                .flatMap(reports -> reports.errorOf(at.place().node()))
                .filter(error -> !PluginErrorGuide.mayBePluginsOwn(error))
                .isPresent();
    }

    private static Set<MountLocation> seenBeside(
            Set<MountLocation> culprits, Set<PluginProcess> failed, ClusterSnapshot now) {
        boolean standbysRun = now.traits().othersRunPlugins();
        List<Row> rows =
                now.external().rows().stream()
                        .filter(r -> failed.contains(process(r, standbysRun)))
                        .filter(r -> !now.traits().failed(r.running()))
                        .toList();
        // A mount that never started holds no process.
        Set<PluginProcess> held =
                rows.stream()
                        .filter(r -> culprits.contains(r.mount()))
                        .map(r -> process(r, standbysRun))
                        .collect(Collectors.toSet());
        return rows.stream()
                .filter(r -> r.down().isEmpty() && !culprits.contains(r.mount()))
                .filter(r -> held.contains(process(r, standbysRun)))
                .map(Row::mount)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Returns false only if the node has shown that the mount isn't in the process, or that the process isn't to blame.
    private static boolean mayHold(PluginProcess process, Cell cell, ServerTraits traits) {
        PluginBuild seen = cell.seen();
        if (cell.probe() instanceof Probe.Down down
                && (down.noBackend() || Probe.Down.tainted(down.words()))) {
            return false;
        }
        return seen == null
                || (!traits.failed(seen) && seen.version().equals(process.key().version()));
    }

    /// Returns true if the mounts of all namespaces have been read at a node since a run has ended.
    private static boolean allRead(String node, ClusterSnapshot now, ReloadRun run) {
        return now.everywhere() instanceof Part.Known<ExternalMounts>(var read, Instant at)
                && run.endedAt().filter(at::isBefore).isEmpty()
                && read.gaps().stream()
                        .noneMatch(gap -> read.nodeByGap().getOrDefault(gap, node).equals(node));
    }

    private static PluginProcess process(
            @Nullable NodeAddress node, PlannedMount mount, PluginBuild build) {
        return new PluginProcess(node, ProcessKey.of(mount.path(), mount.plugin(), build));
    }

    private static PluginProcess process(Row row, boolean standbysRun) {
        return new PluginProcess(
                standbysRun ? row.node() : null,
                ProcessKey.of(row.mount().path(), row.plugin(), row.running()));
    }

    /// Returns those that a plan may restart.
    public List<MountLocation> restartedBy(ReloadPlan plan) {
        return plan.interrupted().stream().filter(mounts::contains).toList();
    }

    /// Returns true if a plan may restart some that Reseat doesn't know.
    public boolean restartsUnread(ReloadPlan plan) {
        return Stream.concat(plan.mounts().stream().map(plan::locate), plan.interrupted().stream())
                .anyMatch(besideUnread::contains);
    }
}
