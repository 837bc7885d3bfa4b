package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.advice.Repair;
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

/// Finds the builds that have failed twice at a node, the second time in one series, with no success there since. A crash or a lost answer counts
/// as a failure. The failures of neighbors have their own count.
final class FailedAttempts {

    /// @param node empty if the result is about whichever node serves
    private record Spot(PluginType type, String plugin, String version, String node) {
        boolean isIn(ReloadPlan plan) {
            return (node.isEmpty() || plan.nodes().stream().anyMatch(n -> n.name().equals(node)))
                    && plan.mounts().stream()
                            .filter(m -> m.path().type() == type && m.plugin().equals(plugin))
                            .map(m -> ReloadPlan.starts(plan.choice(), m).version())
                            .anyMatch(version::equals);
        }
    }

    private record Place(MountLocation mount, String node) {}

    private final Map<Spot, FailedReload> once = new HashMap<>();
    private final Map<Spot, FailedReload> twice = new LinkedHashMap<>();

    /// The mounts that failed as neighbors, or stayed unseen. That was their first attempt.
    private final Set<Place> suspected = new HashSet<>();

    /// Counts the runs in a row in which a build has started well at a node, and a neighbor has failed there.
    private final Map<Spot, Integer> harmful = new HashMap<>();

    private final Set<Place> worked = new HashSet<>();
    private final Set<MountLocation> reloaded = new HashSet<>();

    /// @param earlier the open failures from before the series, which were first attempts
    /// @param runs the oldest first
    FailedAttempts(List<FailedReload> earlier, List<ReloadRun> runs) {
        earlier.stream()
                .filter(f -> !f.ofNeighbor() && !f.unanswered() && !f.ofConnection())
                .forEach(f -> once.put(spot(f), f));
        runs.forEach(this::add);
    }

    private void add(ReloadRun run) {
        ReloadResults results = ReloadResults.of(run);
        List<FailedReload> own = results.failed().stream().filter(f -> !f.ofNeighbor()).toList();
        Set<Spot> failed = own.stream().map(FailedAttempts::spot).collect(Collectors.toSet());
        Set<Spot> started = started(run, results.succeeded());
        countHarm(started, results.failed());
        harmful.keySet().removeAll(failed);
        for (ReloadResults.Success s : results.succeeded()) {
            Place place = new Place(s.mount(), name(s.node()));
            suspected.remove(place);
            worked.add(place);
            reloaded.add(s.mount());
        }
        // A success shows that the cause is gone, unless another mount has failed there.
        started.removeAll(failed);
        once.keySet().removeAll(started);
        twice.keySet().removeAll(started);
        if (run.plan().choice().goesBack()) {
            suspected.clear();
        }
        for (FailedReload f : own) {
            FailedReload earlier = once.get(spot(f));
            if ((earlier != null && earlier.tried(f.tried())) || suspected.contains(place(f))) {
                twice.putIfAbsent(spot(f), f);
            }
        }
        own.forEach(f -> once.put(spot(f), f));
        results.failed().stream()
                .filter(f -> f.ofNeighbor() && !f.doubted())
                .forEach(f -> suspected.add(place(f)));
        run.placedCells()
                .filter(p -> p.cell().state() instanceof CellState.Unknown)
                .filter(p -> run.touched(p.place()) && !run.confirmed(p.place()))
                .forEach(p ->
                        suspected.add(new Place(run.plan().locate(p.mount()), p.node().name())));
    }

    private static Set<Spot> started(ReloadRun run, List<ReloadResults.Success> succeeded) {
        Map<MountLocation, String> plugins = new HashMap<>();
        run.plan().mounts().forEach(m -> plugins.put(run.plan().locate(m), m.plugin()));
        return succeeded.stream()
                .map(s ->
                        new Spot(
                                s.mount().path().type(),
                                plugins.getOrDefault(s.mount(), ""),
                                s.build().version(),
                                name(s.node())))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /// A neighbor that is found down may have been so before, unless this series has seen it working.
    private void countHarm(Set<Spot> started, List<FailedReload> failures) {
        Set<String> nodes =
                failures.stream()
                        .filter(f -> f.ofNeighbor() && !f.doubted())
                        .filter(f -> f.halfStarted() || worked.contains(place(f)))
                        .map(f -> name(f.node()))
                        .collect(Collectors.toSet());
        failures.forEach(f -> worked.remove(place(f)));
        for (Spot spot : started) {
            if (nodes.contains(spot.node())) {
                harmful.merge(spot, 1, Integer::sum);
            } else {
                harmful.remove(spot);
            }
        }
    }

    private static Spot spot(FailedReload f) {
        return new Spot(f.type(), f.plugin(), f.tried().version(), name(f.node()));
    }

    private static Place place(FailedReload f) {
        return new Place(f.mount(), name(f.node()));
    }

    private static String name(FailedReload.At node) {
        return node.alone() ? node.name() : "";
    }

    boolean any() {
        return !twice.isEmpty();
    }

    /// Finds the second failure of a build that a plan starts at its node again.
    Optional<FailedReload> repeatedBy(ReloadPlan plan) {
        return twice.values().stream()
                .filter(f ->
                        plan.nodes().stream().anyMatch(n -> f.node().covers(n.name(), n.asked())))
                .filter(f -> Repair.starts(plan, f))
                .findFirst();
    }

    /// Returns true if a plan reloads a mount again, at a node where two reloads of its build have each made a neighbor fail.
    boolean harmedNeighborsTwice(ReloadPlan plan) {
        return harmful.entrySet().stream().anyMatch(e -> e.getValue() > 1 && e.getKey().isIn(plan))
                && plan.mounts().stream().map(plan::locate).anyMatch(reloaded::contains);
    }
}
