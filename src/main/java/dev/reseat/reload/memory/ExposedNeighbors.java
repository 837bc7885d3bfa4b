package dev.reseat.reload.memory;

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

/// Finds the mounts that work, but share their process with a mount that has failed in it. Any reload of the failed mount ends that
/// process, also the way back. Nothing shows that the others would start again. Pure.
///
/// Example: `docs/` moves to v2.0.0, and goes down on `bao-2`. That node lists `docs/` with v2.0.0, so the mount is in that process.
/// `team/near/` works there with v2.0.0, but has started before the failure. So `team/near/` is exposed.
/// See `NextStepsTest.noStepIsRecommendedThatRestartsAWorkingNeighborWithTheVersionThatFails`.
///
/// @param besideUnread the failed mounts whose process may have neighbors that weren't read
public record ExposedNeighbors(Set<MountLocation> mounts, Set<MountLocation> besideUnread) {
    /// @param node null if only the active node runs plugins
    private record PluginProcess(@Nullable NodeAddress node, ProcessKey key) {}

    /// A mount that has failed with an error, and may still be in the process that it has started.
    private record FailureInProcess(MountLocation mount, String node, PluginProcess process) {}

    public static ExposedNeighbors of(RunSeries series, Assessment now) {
        ClusterSnapshot snapshot = now.snapshot();
        Evidence evidence = new Evidence(snapshot.traits().othersRunPlugins());
        for (ReloadRun run : series.runs()) {
            run.placedCells()
                    .filter(at -> !neverStarted(run, at) && !hasMigrated(run, at, now))
                    .forEach(at -> evidence.add(run, at));
        }
        Set<PluginProcess> unsafe = evidence.unsafeToRestart();
        return new ExposedNeighbors(
                workingNeighbors(evidence.failedMounts, unsafe, snapshot),
                evidence.failuresInProcess.stream()
                        .filter(f -> unsafe.contains(f.process()))
                        .filter(f -> !allRead(f.node(), snapshot, series.last()))
                        .map(FailureInProcess::mount)
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /// Collects the results of all runs by process. Their order doesn't matter.
    private static final class Evidence {
        private final boolean standbysRunPlugins;
        private final Set<PluginProcess> failedProcesses = new HashSet<>();
        private final Set<PluginProcess> safeToRestart = new HashSet<>();
        private final Set<MountLocation> failedMounts = new HashSet<>();
        private final Set<FailureInProcess> failuresInProcess = new HashSet<>();

        Evidence(boolean standbysRunPlugins) {
            this.standbysRunPlugins = standbysRunPlugins;
        }

        void add(ReloadRun run, ReloadRun.Placed at) {
            CellState state = at.cell().state();
            if (mayHaveFailed(run, at)) {
                failedMounts.add(run.plan().locate(at.mount()));
                error(run, at)
                        .ifPresentOrElse(
                                words -> addError(run, at, words), () -> addLostAnswer(run, at));
            } else if (state instanceof CellState.Verified
                    || state instanceof CellState.Unverified) {
                safeToRestart.add(processAfter(run, at));
            }
        }

        private void addLostAnswer(ReloadRun run, ReloadRun.Placed at) {
            PluginProcess after = processAfter(run, at);
            boolean changesProcess = !processBefore(run, at).equals(Optional.of(after));
            if (changesProcess) {
                failedProcesses.add(after);
            }
        }

        private void addError(ReloadRun run, ReloadRun.Placed at, String error) {
            PluginProcess after = processAfter(run, at);
            failedProcesses.add(after);
            if (mayHaveFailedIn(after, at.cell(), run.plan().traits())) {
                failuresInProcess.add(
                        new FailureInProcess(
                                run.plan().locate(at.mount()), at.node().name(), after));
            }
            if (!mayRespondUninitialized(at.cell().state(), error)) {
                addSurvivedRestart(run, at);
            }
        }

        /// The failed reload has ended the mount's earlier process. So the mounts that work in it now have survived a restart.
        private void addSurvivedRestart(ReloadRun run, ReloadRun.Placed at) {
            processBefore(run, at).ifPresent(safeToRestart::add);
        }

        /// A process can be in both sets, for example after a failed reload without a change of version. Then it is safe.
        Set<PluginProcess> unsafeToRestart() {
            Set<PluginProcess> unsafe = new HashSet<>(failedProcesses);
            unsafe.removeAll(safeToRestart);
            return unsafe;
        }

        private Optional<PluginProcess> processBefore(ReloadRun run, ReloadRun.Placed at) {
            return Optional.ofNullable(at.mount().before())
                    .filter(before -> !run.plan().traits().failed(before))
                    .map(before -> process(at, before));
        }

        private PluginProcess processAfter(ReloadRun run, ReloadRun.Placed at) {
            return process(at, ReloadPlan.starts(run.plan().choice(), at.mount()));
        }

        private PluginProcess process(ReloadRun.Placed at, PluginBuild build) {
            return new PluginProcess(
                    standbysRunPlugins ? at.node().asked() : null,
                    ProcessKey.of(at.mount().path(), at.mount().plugin(), build));
        }
    }

    private static boolean mayHaveFailed(ReloadRun run, ReloadRun.Placed at) {
        CellState state = at.cell().state();
        if (state.bad() && !run.cannotSave(at.place())) {
            return true;
        }
        boolean verifiedWithoutFailover =
                state instanceof CellState.Verified && !run.activeChanged();
        return run.mayHideFailure(at.place()) && !verifiedWithoutFailover;
    }

    /// The neighbors of such a mount may respond uninitialized too, so their responses prove no good restart.
    private static boolean mayRespondUninitialized(CellState state, String error) {
        return !(state instanceof CellState.Down) && PluginErrorGuide.mayBePluginsOwn(error);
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

    /// Lists the working mounts of each unsafe process in which a node lists a failed mount now.
    private static Set<MountLocation> workingNeighbors(
            Set<MountLocation> failedMounts, Set<PluginProcess> unsafe, ClusterSnapshot now) {
        boolean standbysRunPlugins = now.traits().othersRunPlugins();
        List<Row> inUnsafeProcess =
                now.external().rows().stream()
                        .filter(r -> unsafe.contains(process(r, standbysRunPlugins)))
                        .filter(r -> !now.traits().failed(r.running()))
                        .toList();
        Set<PluginProcess> withFailedMount =
                inUnsafeProcess.stream()
                        .filter(r -> failedMounts.contains(r.mount()))
                        .map(r -> process(r, standbysRunPlugins))
                        .collect(Collectors.toSet());
        return inUnsafeProcess.stream()
                .filter(r -> r.down().isEmpty() && !failedMounts.contains(r.mount()))
                .filter(r -> withFailedMount.contains(process(r, standbysRunPlugins)))
                .map(Row::mount)
                .collect(Collectors.toUnmodifiableSet());
    }

    /// Returns false only if the node has shown that the mount isn't in the process, or is only tainted.
    private static boolean mayHaveFailedIn(PluginProcess process, Cell cell, ServerTraits traits) {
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

    private static PluginProcess process(Row row, boolean standbysRunPlugins) {
        return new PluginProcess(
                standbysRunPlugins ? row.node() : null,
                ProcessKey.of(row.mount().path(), row.plugin(), row.running()));
    }

    /// Returns the exposed mounts that a plan may restart.
    public List<MountLocation> restartedBy(ReloadPlan plan) {
        return plan.interrupted().stream().filter(mounts::contains).toList();
    }

    /// Returns true if a plan may restart neighbors that Reseat hasn't read.
    public boolean restartsUnread(ReloadPlan plan) {
        return Stream.concat(plan.mounts().stream().map(plan::locate), plan.interrupted().stream())
                .anyMatch(besideUnread::contains);
    }
}
