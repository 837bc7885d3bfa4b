package dev.reseat.reload.verdict;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SharedProcess;
import dev.reseat.reload.SharedProcess.Failure;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.ReloadRun.Placed;
import dev.reseat.reload.verdict.ReloadResults.Success;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.FailedReload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the mounts that a run may have restarted with a version that can't initialize, without a known error. Only the first request
/// to such a mount gets the error, and a client can be faster than Reseat. Pure.
///
/// Example: `billing/` and `crm/` run v2.0.0. A reload of `billing/` ends their process, and the server answers that `billing/` can't
/// initialize. `crm/` restarts by itself and responds, so it is listed. If `billing/` comes from v1.0.0, it only joins the process, and
/// no mount is listed. See `SilentNeighborsTest.aFailureInARestartedProcessCastsDoubtOnItsOtherMounts` and
/// `aMountThatJoinsAProcessRestartsNobody`.
final class SilentNeighbors {
    private final ReloadRun run;
    private final List<FailedReload> failed;
    private final Set<MountLocation> failedMounts;
    private final List<Success> succeeded;
    private final Set<DownMount.Key> alreadyListed = new HashSet<>();
    private final List<DownMount> found = new ArrayList<>();

    private SilentNeighbors(ReloadRun run, List<FailedReload> failed, List<Success> succeeded) {
        this.run = run;
        this.failed = failed;
        this.failedMounts = failed.stream().map(FailedReload::mount).collect(Collectors.toSet());
        this.succeeded = succeeded;
        run.otherMounts().down().forEach(d -> alreadyListed.add(d.key()));
        run.otherMounts().halfStarted().forEach(d -> alreadyListed.add(d.key()));
    }

    /// Lists each such mount at each node, with the error of that version.
    ///
    /// @param failed the failures of the run's own mounts
    static List<DownMount> of(ReloadRun run, List<FailedReload> failed, List<Success> succeeded) {
        SilentNeighbors neighbors = new SilentNeighbors(run, failed, succeeded);
        run.plan().processes().forEach(neighbors::add);
        return neighbors.found;
    }

    private void add(SharedProcess process) {
        for (Failure failure : failures(process)) {
            run.nodes().stream()
                    .filter(n -> failure.node().covers(n.name(), n.asked()))
                    .findFirst()
                    // A node that has stopped starts all of its mounts anew.
                    .filter(n -> !run.hasStopped(n.name()))
                    .ifPresent(n -> addIfRestarted(process, n, failure.words()));
        }
    }

    private void addIfRestarted(SharedProcess process, PlannedNode node, String words) {
        List<Placed> cells = run.placedCells().filter(p -> p.node().equals(node)).toList();
        boolean restarted =
                cells.stream().anyMatch(p -> run.touched(p.place()) && wasIn(process, p));
        if (!restarted) {
            return;
        }
        Stream<MountLocation> planned =
                cells.stream()
                        .filter(p -> isInAfterRun(process, p))
                        .map(p -> run.plan().locate(p.mount()))
                        .filter(mount -> !failedMounts.contains(mount));
        Stream.concat(planned, process.others().stream())
                .map(mount -> new DownMount(mount, node.name(), words))
                .filter(d -> alreadyListed.add(d.key()))
                .forEach(found::add);
    }

    /// A mount that the run has reloaded well counts too, because each later reload restarts it again.
    private boolean isInAfterRun(SharedProcess process, Placed p) {
        return run.touched(p.place()) ? startsIn(process, p.mount()) : wasIn(process, p);
    }

    private boolean wasIn(SharedProcess process, Placed p) {
        return Optional.ofNullable(p.cell().before())
                .or(p.mount()::ran)
                .filter(build -> !run.plan().traits().failed(build))
                .filter(build -> process.holds(p.mount(), build))
                .isPresent();
    }

    /// Lists the run's own failures of a version. Adds the earlier ones, unless the run has started it well at their node.
    private List<Failure> failures(SharedProcess process) {
        Set<MountLocation> started =
                run.plan().mounts().stream()
                        .filter(m -> startsIn(process, m))
                        .map(run.plan()::locate)
                        .collect(Collectors.toSet());
        List<FailedReload.At> goodNodes =
                succeeded.stream()
                        .filter(s -> started.contains(s.mount()))
                        .map(Success::node)
                        .distinct()
                        .toList();
        List<Failure> all = new ArrayList<>(process.after(failed).failures());
        process.failures().stream()
                .filter(f ->
                        goodNodes.stream()
                                .noneMatch(node -> f.node().covers(node.name(), node.asked())))
                .forEach(all::add);
        return all;
    }

    private boolean startsIn(SharedProcess process, PlannedMount mount) {
        return process.holds(mount, ReloadPlan.starts(run.plan().choice(), mount));
    }
}
