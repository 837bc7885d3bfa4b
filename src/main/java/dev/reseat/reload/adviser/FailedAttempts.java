package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.memory.Repair;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.FailedReload;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the builds that have failed twice at a node, with no success there since. The second failure has to be in the series. A crash
/// or a lost answer counts as a failure. So does a mount's earlier failure as a neighbor.
/// A separate count holds the runs in which a build starts well, but harms neighbors.
///
/// Example: `docs/` moves to v2.0.0, and goes down on `bao-2`. The next run starts v2.0.0 again, and `docs/` is down there again.
/// So v2.0.0 has failed twice on `bao-2`, and the adviser recommends the way back instead of a third attempt.
/// See `NextStepsTest.theWayBackIsRecommendedOnceTheRepairHasFailed`.
final class FailedAttempts {

    /// @param node empty if the result is about whichever node serves
    private record VersionAtNode(PluginType type, String plugin, String version, String node) {
        boolean isIn(ReloadPlan plan) {
            return (node.isEmpty() || plan.nodes().stream().anyMatch(n -> n.name().equals(node)))
                    && plan.mounts().stream()
                            .filter(m -> m.path().type() == type && m.plugin().equals(plugin))
                            .map(m -> ReloadPlan.starts(plan.choice(), m).version())
                            .anyMatch(version::equals);
        }
    }

    private record MountAtNode(MountLocation mount, String node) {}

    private final Map<VersionAtNode, FailedReload> lastFailures = new HashMap<>();
    private final Map<VersionAtNode, FailedReload> secondFailures = new LinkedHashMap<>();

    private Set<VersionAtNode> failedInLastRun = Set.of();

    /// The mounts that have failed as neighbors, or stayed unconfirmed. Their next failure counts as the second.
    private final Set<MountAtNode> attemptedOnce = new HashSet<>();

    /// A run is harmful if a version starts well at a node, and a neighbor fails there.
    private final Map<VersionAtNode, Integer> harmfulRunsInARow = new HashMap<>();

    private final Set<MountAtNode> seenWorking = new HashSet<>();
    private final Set<MountLocation> reloadedWell = new HashSet<>();

    /// @param earlier the open failures from before the series, which were first attempts
    /// @param runs the oldest first
    FailedAttempts(List<FailedReload> earlier, List<ReloadRun> runs) {
        earlier.stream()
                .filter(f -> !f.ofNeighbor() && !f.unanswered() && !f.ofConnection())
                .forEach(f -> lastFailures.put(versionAtNode(f), f));
        runs.forEach(this::add);
    }

    private void add(ReloadRun run) {
        ReloadResults results = ReloadResults.of(run);
        List<FailedReload> ofPlannedMounts =
                results.failed().stream().filter(f -> !f.ofNeighbor()).toList();
        Set<VersionAtNode> failed =
                ofPlannedMounts.stream()
                        .map(FailedAttempts::versionAtNode)
                        .collect(Collectors.toSet());
        failedInLastRun = failed;
        Set<VersionAtNode> startedWell = startedWell(run, results.succeeded());
        countHarm(startedWell, results.failed());
        harmfulRunsInARow.keySet().removeAll(failed);
        results.succeeded().forEach(this::addSuccess);
        forgetFailuresOf(startedWell, failed);
        if (run.plan().choice().goesBack()) {
            attemptedOnce.clear();
        }
        ofPlannedMounts.stream()
                .filter(this::isSecondAttempt)
                .forEach(f -> secondFailures.putIfAbsent(versionAtNode(f), f));
        ofPlannedMounts.forEach(f -> lastFailures.put(versionAtNode(f), f));
        addFailedNeighbors(results);
        addUnconfirmedMounts(run);
    }

    private void addSuccess(ReloadResults.Success success) {
        MountAtNode mount = new MountAtNode(success.mount(), nodeName(success.node()));
        attemptedOnce.remove(mount);
        seenWorking.add(mount);
        reloadedWell.add(success.mount());
    }

    /// A success shows that the cause is gone, unless another mount has failed there in the same run.
    private void forgetFailuresOf(Set<VersionAtNode> startedWell, Set<VersionAtNode> failed) {
        for (VersionAtNode version : startedWell) {
            if (!failed.contains(version)) {
                lastFailures.remove(version);
                secondFailures.remove(version);
            }
        }
    }

    /// A first lost answer shows nothing against its build, and only another reload ends the doubt about it.
    private boolean isSecondAttempt(FailedReload failure) {
        FailedReload earlier = lastFailures.get(versionAtNode(failure));
        return (earlier != null && earlier.tried(failure.tried()))
                || (!failure.unanswered() && attemptedOnce.contains(mountAtNode(failure)));
    }

    private void addFailedNeighbors(ReloadResults results) {
        results.failed().stream()
                .filter(f -> f.ofNeighbor() && !f.doubted())
                .forEach(f -> attemptedOnce.add(mountAtNode(f)));
    }

    private void addUnconfirmedMounts(ReloadRun run) {
        run.placedCells()
                .filter(p -> p.cell().state() instanceof CellState.Unknown)
                .filter(p -> run.touched(p.place()) && !run.confirmed(p.place()))
                .forEach(p ->
                        attemptedOnce.add(
                                new MountAtNode(run.plan().locate(p.mount()), p.node().name())));
    }

    private static Set<VersionAtNode> startedWell(
            ReloadRun run, List<ReloadResults.Success> succeeded) {
        Map<MountLocation, String> plugins = new HashMap<>();
        run.plan().mounts().forEach(m -> plugins.put(run.plan().locate(m), m.plugin()));
        return succeeded.stream()
                .map(s ->
                        new VersionAtNode(
                                s.mount().path().type(),
                                plugins.getOrDefault(s.mount(), ""),
                                s.build().version(),
                                nodeName(s.node())))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /// A neighbor that is found down may have been so before, unless this series has seen it working.
    private void countHarm(Set<VersionAtNode> startedWell, List<FailedReload> failures) {
        Set<String> nodes =
                failures.stream()
                        .filter(f -> f.ofNeighbor() && !f.doubted())
                        .filter(f -> f.halfStarted() || seenWorking.contains(mountAtNode(f)))
                        .map(f -> nodeName(f.node()))
                        .collect(Collectors.toSet());
        failures.forEach(f -> seenWorking.remove(mountAtNode(f)));
        for (VersionAtNode version : startedWell) {
            if (nodes.contains(version.node())) {
                harmfulRunsInARow.merge(version, 1, Integer::sum);
            } else {
                harmfulRunsInARow.remove(version);
            }
        }
    }

    private static VersionAtNode versionAtNode(FailedReload f) {
        return new VersionAtNode(f.type(), f.plugin(), f.tried().version(), nodeName(f.node()));
    }

    private static MountAtNode mountAtNode(FailedReload f) {
        return new MountAtNode(f.mount(), nodeName(f.node()));
    }

    private static String nodeName(FailedReload.At node) {
        return node.alone() ? node.name() : "";
    }

    boolean any() {
        return !secondFailures.isEmpty();
    }

    /// Finds the second failure of any build.
    Optional<FailedReload> first() {
        return secondFailures.values().stream().findFirst();
    }

    /// Returns true if the build of a failure has failed at its node in the last run.
    boolean inLastRun(FailedReload failure) {
        return failedInLastRun.contains(versionAtNode(failure));
    }

    /// Finds the second failure of a build that a plan starts at its node again.
    Optional<FailedReload> repeatedBy(ReloadPlan plan) {
        return secondFailures.values().stream()
                .filter(f ->
                        plan.nodes().stream().anyMatch(n -> f.node().covers(n.name(), n.asked())))
                .filter(f -> Repair.starts(plan, f))
                .findFirst();
    }

    /// Returns true if a plan reloads a mount again, and starts a version where its last two runs were harmful.
    boolean harmedNeighborsTwice(ReloadPlan plan) {
        return harmfulRunsInARow.entrySet().stream()
                        .anyMatch(e -> e.getValue() > 1 && e.getKey().isIn(plan))
                && plan.mounts().stream().map(plan::locate).anyMatch(reloadedWell::contains);
    }
}
