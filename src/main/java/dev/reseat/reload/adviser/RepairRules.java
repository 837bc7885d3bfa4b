package dev.reseat.reload.adviser;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.RunningNodes;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Proposes steps for mounts that don't work, or may not. Its rules are in the list of [Adviser].
final class RepairRules {

    private RepairRules() {}

    /// Makes another node active. A reload would bring mounts back only until they can't save either.
    static List<FollowUp> stepDown(Situation s) {
        // A mount that is also down on a standby has that as its state.
        Set<MountLocation> rows =
                s.now().snapshot().external().rows().stream()
                        .filter(ExternalMounts.Row::cannotSave)
                        .map(ExternalMounts.Row::mount)
                        .collect(Collectors.toSet());
        Stream<MountPath> shown =
                s.mounts().stream()
                        .filter(a ->
                                a.state() instanceof MountState.CannotSave
                                        || rows.contains(a.location()))
                        .map(a -> a.mount().path());
        Stream<MountPath> seen =
                unsavedCells(s).filter(p -> stillHolds(p, s)).map(p -> p.mount().path());
        List<MountPath> unsaved = Stream.concat(seen, shown).distinct().toList();
        Optional<PlannedNode> active =
                s.active().or(() -> s.watched().map(run -> PlannedNode.activeOf(run.nodes())));
        if (unsaved.isEmpty() || active.isEmpty()) {
            return List.of();
        }
        return List.of(
                new NextStep(
                        Kind.STEP_DOWN, unsaved, ReloadScope.LOCAL, List.of(active.get()), null));
    }

    /// The cells keep how the run ended, also after a restart or step-down has cured that.
    private static Stream<ReloadRun.Placed> unsavedCells(Situation s) {
        return s.watched().stream()
                .filter(run ->
                        run.checkedAgain().filter(ReloadEvent.CheckedAgain::allWell).isEmpty())
                .filter(run -> run.cells().counts().failed() > 0)
                .flatMap(run -> run.placedCells().filter(p -> run.cannotSave(p.place())));
    }

    /// Returns true if the result shows mounts that can't save, and only a check can tell that a failover has cured them.
    static boolean resultIsOutdated(Situation s) {
        return !s.checkedAgain() && unsavedCells(s).anyMatch(p -> !stillHolds(p, s));
    }

    /// A cell says nothing about a server without that hazard, another active node, or a mount that has gone down there since.
    private static boolean stillHolds(ReloadRun.Placed cell, Situation s) {
        if (!s.now().snapshot().traits().hazards().revivedCannotSave()) {
            return false;
        }
        Optional<Node> active = s.now().snapshot().active();
        if (active.isEmpty() || s.active().isEmpty()) {
            return true;
        }
        MountPath path = cell.mount().path();
        return cell.node().is(active.get())
                && s.mounts().stream()
                        .noneMatch(a -> a.mount().path().equals(path) && a.downAt(active.get()));
    }

    /// Reloads what has failed, by the strongest evidence that there is. Weaker evidence waits, because a repair restarts the
    /// same process.
    static List<FollowUp> reload(Situation s) {
        List<FollowUp> steps = ofSeries(s);
        if (!steps.isEmpty() || hasOtherRepair(s)) {
            return steps;
        }
        steps = halfStarted(s);
        if (steps.isEmpty()) {
            steps = StateRules.broken(s);
        }
        return steps.isEmpty() ? doubted(s) : steps;
    }

    /// Ends a repair with a reload of all nodes. A standby that has restarted before the active node could save may be uninitialized,
    /// and no reading shows that (seen on OpenBao 2.6.2 and 2.7.1).
    static List<FollowUp> finish(Situation s) {
        Set<MountPath> own = new HashSet<>(s.hasSeries() ? s.series().paths() : Set.of());
        s.mounts().forEach(a -> own.add(a.mount().path()));
        Map<PlannedNode, List<MountPath>> needed = unfinished(s.now(), s.past(), own);
        if (needed.isEmpty()) {
            return List.of();
        }
        List<MountPath> mounts =
                needed.values().stream().flatMap(List::stream).distinct().sorted().toList();
        return List.of(
                new NextStep(Kind.FINISH_REPAIR, mounts, ReloadScope.LOCAL, List.of(), null)
                        .walking(new RunningNodes(s.now().snapshot())));
    }

    /// Finds the standbys that lack only that reload, for some mounts.
    static Map<PlannedNode, List<MountPath>> unfinished(
            Assessment now, PastRuns past, Set<MountPath> among) {
        ClusterSnapshot snapshot = now.snapshot();
        Map<PlannedNode, List<MountPath>> needed = new LinkedHashMap<>();
        if (snapshot.traits().standbys() != Standbys.ANSWER_FOR_THEMSELVES) {
            return needed;
        }
        Map<MountLocation, Set<String>> revived = new TreeMap<>(past.revived());
        revived.keySet()
                .removeIf(m ->
                        !m.namespace().equals(snapshot.namespace())
                                || !among.contains(m.path())
                                || now.mount(m.path()).filter(a -> !a.needsAttention()).isEmpty());
        for (Node node : new RunningNodes(snapshot).all()) {
            revived.forEach((mount, reloaded) -> {
                if (!node.active() && !reloaded.contains(node.name())) {
                    needed.computeIfAbsent(PlannedNode.of(node), _ -> new ArrayList<>())
                            .add(mount.path());
                }
            });
        }
        return needed;
    }

    /// Returns true if something is left to repair.
    static boolean any(Situation s) {
        return hasOtherRepair(s) || !reload(s).isEmpty();
    }

    private static boolean hasOtherRepair(Situation s) {
        return !stepDown(s).isEmpty()
                || !ConnectionRules.retry(s).isEmpty()
                || !ConnectionRules.reopen(s).isEmpty();
    }

    /// Reloads what a series has left down at its nodes, and retries what has failed otherwise.
    private static List<FollowUp> ofSeries(Situation s) {
        if (!s.hasSeries()) {
            return List.of();
        }
        boolean global = needsGlobal(s);
        List<FollowUp> steps = new ArrayList<>(global ? List.of() : s.following(atTheirNodes(s)));
        Set<MountPath> covered = Situation.mountsOf(steps);
        covered.addAll(Situation.mountsOf(stepDown(s)));
        steps.addAll(MoveRules.retry(s, covered));
        if (global) {
            Set<MountPath> down = new TreeSet<>(s.down(_ -> true));
            down.addAll(Situation.mountsOf(atTheirNodes(s)));
            down.removeAll(covered);
            down.removeAll(Situation.mountsOf(steps));
            if (!down.isEmpty()) {
                steps.addAll(s.following(List.of(NextStep.healGlobally(List.copyOf(down)))));
            }
        }
        return List.copyOf(steps);
    }

    /// Only a global reload brings reports, and reaches the standbys that a failed request has missed.
    private static boolean needsGlobal(Situation s) {
        ReloadPlan plan = s.run().plan();
        return plan.reporting().applies()
                || (plan.stepsDown() && plan.traits().standbys() == Standbys.SHOW_REPLICATED_STATE);
    }

    /// Reloads the neighbors that respond, although a series has seen their start fail.
    private static List<FollowUp> halfStarted(Situation s) {
        return s.hasSeries()
                ? s.following(remembered(s, s.openHere().filter(FailedReload::halfStarted)))
                : List.of();
    }

    /// Reloads the neighbors that may have failed unseen, once the move is done. All share one step, because the series ends with it.
    private static List<FollowUp> doubted(Situation s) {
        List<NextStep> each = remembered(s, s.openHere().filter(FailedReload::doubted));
        if (each.isEmpty() || !MoveRules.rest(s).isEmpty()) {
            return List.of();
        }
        List<MountPath> mounts = Situation.mountsOf(each).stream().sorted().toList();
        if (s.lastRun()
                .map(run -> run.plan().reporting().applies())
                .orElse(s.traits().standbys() == Standbys.SHOW_REPLICATED_STATE)) {
            return s.following(List.of(NextStep.healGlobally(mounts)));
        }
        return s.following(
                List.of(
                        NextStep.heal(
                                mounts,
                                each.stream().flatMap(step -> step.nodes().stream()).toList())));
    }

    /// A repair looks only at its own nodes and mounts, so earlier runs may have left more. The plan's own mounts come first.
    private static List<NextStep> atTheirNodes(Situation s) {
        List<NextStep> steps = seenDown(s);
        if (steps.isEmpty()) {
            steps = remembered(s, s.openHere().filter(f -> isStillDown(f, s.now())));
        }
        if (steps.isEmpty()) {
            steps = remembered(s, failedAtOtherNodes(s));
        }
        Set<MountPath> planned =
                s.run().plan().mounts().stream()
                        .map(PlannedMount::path)
                        .collect(Collectors.toSet());
        return steps.stream()
                .sorted(Comparator.comparing(step -> Collections.disjoint(step.mounts(), planned)))
                .toList();
    }

    private static List<NextStep> seenDown(Situation s) {
        Map<PlannedNode, List<MountPath>> needed = new LinkedHashMap<>();
        boolean follows = s.run().plan().followsActive();
        boolean standbysReload = s.traits().standbys() == Standbys.ANSWER_FOR_THEMSELVES;
        List<PlannedNode> watched = s.watched().map(ReloadRun::nodes).orElse(List.of());
        for (int n = 0; n < watched.size(); n++) {
            PlannedNode node = watched.get(n);
            if (node.unseen() == null && follows) {
                needed.put(s.active().orElse(node), s.down(_ -> true));
            } else if (node.unseen() == null && (n == 0 || standbysReload)) {
                needed.put(node, s.down(p -> p.node().equals(node.name())));
            }
        }
        // Mounts can be down at nodes that the run hasn't watched, for example after a step-down.
        Set<NodeAddress> covered =
                watched.stream().map(PlannedNode::asked).collect(Collectors.toSet());
        for (Node node : s.nodes()) {
            if ((!follows || watched.isEmpty())
                    && (standbysReload || node.active())
                    && !node.unrouted()
                    && !covered.contains(node.asked())) {
                needed.put(PlannedNode.of(node), s.down(p -> p.node().equals(node.name())));
            }
        }
        return heal(needed);
    }

    /// Heals failures of the memory at their nodes.
    private static List<NextStep> remembered(Situation s, Stream<FailedReload> failures) {
        List<FailedReload> curable =
                failures.filter(f ->
                                s.now()
                                        .mount(f.mount().path())
                                        .filter(a -> !a.tainted())
                                        .isPresent())
                        .toList();
        boolean standbysRun = s.now().snapshot().traits().othersRunPlugins();
        Map<PlannedNode, List<MountPath>> needed = new LinkedHashMap<>();
        for (Node node : s.nodes()) {
            needed.put(
                    PlannedNode.of(node),
                    curable.stream()
                            .filter(f -> standbysRun ? f.node().is(node) : node.active())
                            .map(f -> f.mount().path())
                            .distinct()
                            .sorted()
                            .toList());
        }
        return heal(needed);
    }

    /// Nodes that need the same mounts share one reload, node by node.
    private static List<NextStep> heal(Map<PlannedNode, List<MountPath>> needed) {
        Map<List<MountPath>, List<PlannedNode>> nodes = new LinkedHashMap<>();
        needed.forEach(
                (node, mounts) -> nodes.computeIfAbsent(mounts, _ -> new ArrayList<>()).add(node));
        nodes.remove(List.<MountPath>of());
        return nodes.entrySet().stream().map(e -> NextStep.heal(e.getKey(), e.getValue())).toList();
    }

    private static boolean isStillDown(FailedReload failure, Assessment now) {
        return failure.sign() == FailedReload.Sign.DOWN
                && now.mount(failure.mount().path()).filter(Assessed::down).isPresent();
    }

    /// Finds the failures that a mount still has at other nodes, once its repair at one node has succeeded. Before that, a reload
    /// there could fail too, and take down a mount that responds.
    private static Stream<FailedReload> failedAtOtherNodes(Situation s) {
        if (s.series().earlier().isEmpty() || s.troubled()) {
            return Stream.empty();
        }
        ReloadPlan plan = s.run().plan();
        return plan.mounts().stream()
                .flatMap(m -> s.now().failuresOf(plan.locate(m)).stream())
                .filter(f -> f.node().alone());
    }
}
