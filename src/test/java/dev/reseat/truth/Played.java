package dev.reseat.truth;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.truth.Truth.Spot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A scenario that was played: what Reseat announced and said, and what was true.
///
/// @param nodes places ([Truth#place]) of the cluster's nodes by their address
/// @param active the place of the node that led when the plan was made
/// @param where the node that the fault hit; empty for none
/// @param logs true if Reseat was allowed to read the nodes' logs
/// @param forgotten the disagreements of [MemoryRules]
/// @param ranBeforeFault whether the reload had stopped a plugin before the fault hit a node
/// @param leadEnded when the active node lost its lead by the fault; [Instant#MIN] if it didn't
/// @param before the truth just before the first request
/// @param atOnce the truth right after the verdict
/// @param settled the truth some seconds later
/// @param set the versions that were set during the run, by anybody, by the mounts' locations
/// @param cannotSave mounts that answer at the active node and fail to write, with its words
/// @param arrived how many reload requests reached the servers
/// @param saved the writes of the scenario's client until then
record Played(
        String version,
        Scenario scenario,
        Map<String, String> nodes,
        String active,
        String where,
        ReloadRun run,
        List<ReloadEvent> events,
        boolean logs,
        List<String> forgotten,
        boolean ranBeforeFault,
        Instant leadEnded,
        Truth before,
        Truth atOnce,
        Truth settled,
        Map<String, String> set,
        Map<String, String> cannotSave,
        int arrived,
        int saved,
        AdviceLoop.Followed advice) {
    /// How long before its verdict Reseat asks who leads, on a busy machine.
    private static final Duration LAST_LOOK = Duration.ofMillis(500);

    Played with(AdviceLoop.Followed followed) {
        return new Played(
                version,
                scenario,
                nodes,
                active,
                where,
                run,
                events,
                logs,
                forgotten,
                ranBeforeFault,
                leadEnded,
                before,
                atOnce,
                settled,
                set,
                cannotSave,
                arrived,
                saved,
                followed);
    }

    /// Seconds from the run's first event to its verdict.
    double seconds() {
        return events.isEmpty()
                ? 0
                : Duration.between(events.getFirst().at(), events.getLast().at()).toMillis() / 1e3;
    }

    /// Whether the lead moved after Reseat's last look at who leads. Nobody can know then what the next leader runs.
    boolean leadMovedTooLate() {
        return !events.isEmpty() && leadEnded.isAfter(events.getLast().at().minus(LAST_LOOK));
    }

    /// Returns true if Reseat couldn't reach a place at the end, although it served.
    boolean hidden(String place) {
        return scenario.fault() instanceof Fault.Unreachable(var who, _, _)
                && place.equals(who == Fault.Who.ACTIVE ? active : where);
    }

    /// Returns true if the reload reached a place only after the verdict, which says so.
    boolean toldLagging(String place) {
        return scenario.fault() instanceof Fault.Lags(_, var lag)
                && lag == Fault.Lag.LONG_THEN_FAILS
                && place.equals(where)
                && run.inspected().stream()
                        .flatMap(end -> end.unconfirmed().stream())
                        .anyMatch(name -> nodeCalled(name).equals(place));
    }

    /// Returns true if the administrator has asked for Global. A default that falls back to it excuses nothing.
    boolean explicitGlobal() {
        return scenario.reach() == Reach.GLOBAL && global();
    }

    boolean global() {
        return plan().choice().scope() == ReloadScope.GLOBAL;
    }

    /// Returns true if a failed initialization at a place leaves no sign, because an explicit Global reached it and no log was read.
    boolean globalHides(String place) {
        boolean logged =
                logs
                        && events.stream()
                                .noneMatch(e ->
                                        e instanceof ReloadEvent.LogMissed m
                                                && nodeAt(m.node()).equals(place));
        return explicitGlobal() && !place.equals(active) && !logged;
    }

    /// Returns true if the fault keeps the program from starting at a node.
    boolean programFailsOn(String node) {
        boolean hit = node.equals(where);
        return switch (scenario.fault()) {
            case Fault.BadProgram(_, var harm, _) -> hit && harm != Fault.Harm.SLOW_TO_START;
            case Fault.Unreachable(_, var fileMissing, _) -> hit && fileMissing;
            case Fault.Lags(_, var lag) -> hit && lag != Fault.Lag.HARMLESS;
            case Fault.TwoFaults _ -> true;
            case Fault.StandbysFail _ -> !node.equals(active);
            default -> scenario.fault().standbysLackProgram() && !node.equals(active);
        };
    }

    /// The mounts that the run calls down or failed, within its plan and outside.
    Set<Spot> toldBad() {
        Stream<Spot> planned =
                run.placedCells()
                        .filter(p -> p.cell().state().bad())
                        .map(p -> spot(p.place().mount(), p.place().node()));
        return Stream.concat(planned, run.otherMounts().down().stream().map(this::spot))
                .collect(Collectors.toSet());
    }

    /// The real nodes that a text names.
    List<String> nodesIn(String text) {
        return plan().nodes().stream()
                .map(PlannedNode::name)
                .filter(text::contains)
                .map(this::nodeCalled)
                .toList();
    }

    /// Locations of the mounts that Reseat calls set to a version that they don't run.
    Set<String> toldOnlySet() {
        return PendingVersions.of(run).entries().stream()
                .filter(PendingVersions.Entry::pending)
                .map(e -> location(plan().origin().namespace().path(), e.mount().value()))
                .collect(Collectors.toSet());
    }

    ReloadPlan plan() {
        return run.plan();
    }

    /// The real place of a cell.
    Spot spot(int mount, int node) {
        return new Spot(nodeAt(node), location(mount));
    }

    Spot spot(ReloadEvent.DownMount other) {
        return new Spot(
                nodeCalled(other.node()),
                location(other.mount().namespace().path(), other.mount().path().value()));
    }

    /// The real node of a column.
    String nodeAt(int column) {
        return nodes.getOrDefault(plan().nodes().get(column).asked().value(), "?");
    }

    /// Where a planned mount lies, from the root namespace.
    String location(int mount) {
        return location(
                plan().origin().namespace().path(), plan().mounts().get(mount).path().value());
    }

    /// Where a mount lies, from the root namespace.
    static String location(String namespace, String path) {
        return namespace.isEmpty() ? path : namespace + "/" + path;
    }

    /// The real node that Reseat calls by this name. It is a pod's, or it holds the port because all share a host.
    String nodeCalled(String name) {
        return nodes.entrySet().stream()
                .filter(node ->
                        name.endsWith(node.getKey().replace("http://", ""))
                                || node.getKey().startsWith("http://" + name + "."))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(name);
    }

    /// The truth that a cell is held against: what answered right after the verdict, else what is there
    /// some seconds later. One failed request proves no death: a process that was stopped with its
    /// neighbour can refuse the first request and serve the second.
    Truth.State fair(Spot spot) {
        return atOnce.at(spot) instanceof Truth.State.Alive ? atOnce.at(spot) : settled.at(spot);
    }

    /// Whether a mount was dead when the verdict said so, or stayed dead.
    boolean dead(Spot spot) {
        return atOnce.at(spot).dead() || settled.at(spot).dead();
    }

    /// Processes that served mounts of sent steps at one node: their other mounts restart with them.
    Set<Long> stoppedProcesses(String node) {
        return plan().steps().stream()
                .filter(step -> run.steps().get(step.number()).touched())
                .flatMap(step -> step.mounts().stream())
                .map(mount -> before.at(new Spot(node, location(mount))))
                .filter(state -> state instanceof Truth.State.Alive)
                .map(state -> ((Truth.State.Alive) state).info().pid())
                .collect(Collectors.toSet());
    }
}
