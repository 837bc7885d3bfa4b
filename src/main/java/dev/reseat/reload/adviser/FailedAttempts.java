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
/// as a failure.
final class FailedAttempts {

    /// @param node empty if the result is about whichever node serves
    private record Spot(PluginType type, String plugin, String version, String node) {}

    private record Place(MountLocation mount, String node) {}

    private final Map<Spot, FailedReload> once = new HashMap<>();
    private final Map<Spot, FailedReload> twice = new LinkedHashMap<>();

    /// The mounts that failed as neighbors, or stayed unseen. That was their first attempt.
    private final Set<Place> suspected = new HashSet<>();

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
        forgetSuccesses(
                run,
                results.succeeded(),
                own.stream().map(FailedAttempts::spot).collect(Collectors.toSet()));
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

    /// A success shows that the cause is gone, unless another mount of the same run has failed there.
    private void forgetSuccesses(
            ReloadRun run, List<ReloadResults.Success> succeeded, Set<Spot> failed) {
        Map<MountLocation, String> plugins = new HashMap<>();
        run.plan().mounts().forEach(m -> plugins.put(run.plan().locate(m), m.plugin()));
        for (ReloadResults.Success s : succeeded) {
            Spot spot =
                    new Spot(
                            s.mount().path().type(),
                            plugins.getOrDefault(s.mount(), ""),
                            s.build().version(),
                            name(s.node()));
            suspected.remove(new Place(s.mount(), name(s.node())));
            if (!failed.contains(spot)) {
                once.remove(spot);
                twice.remove(spot);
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
}
