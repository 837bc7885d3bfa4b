package dev.reseat.reload.advice;

import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.FailoverCandidates;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.RunningNodes;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A reload that the user can plan after a run, to repair or to finish it.
///
/// @param mounts the mounts to select for the new plan
/// @param scope the scope of the new plan
/// @param nodes the nodes to reload one after the other, or the one that steps down; empty for the active one or the whole
///     cluster
/// @param version the version to set; null to reload what is configured
/// @param byBatch as in `ReloadChoice`: true if it goes on with a move to a version that hasn't run yet
/// @param pinning how it changes the pin of the mounts' plugin
/// @param together true to reload all mounts in one request, because all are down and a canary would protect none
/// @param earlier as in `ReloadChoice`
/// @param allNodes true if `nodes` stands for the whole cluster
public record NextStep(
        Kind kind,
        List<MountPath> mounts,
        ReloadScope scope,
        List<PlannedNode> nodes,
        @Nullable String version,
        boolean byBatch,
        Pinning pinning,
        boolean together,
        List<PlannedMount> earlier,
        boolean allNodes)
        implements FollowUp {
    public enum Kind {
        /// Reloads what is down, at the nodes where it is, and nothing else.
        HEAL,
        /// Makes another node active, so that mounts can save again.
        STEP_DOWN,
        /// Reloads again what failed without being down, or what has no answer.
        RETRY,
        /// Sets the version that ran before, and reloads.
        GO_BACK,
        /// Reloads what the run didn't get to. Begins with the mounts that haven't succeeded.
        CONTINUE
    }

    public NextStep {
        mounts = List.copyOf(mounts);
        nodes = List.copyOf(nodes);
        earlier = List.copyOf(earlier);
    }

    /// Creates a step that follows no other run.
    public NextStep(
            Kind kind,
            List<MountPath> mounts,
            ReloadScope scope,
            List<PlannedNode> nodes,
            @Nullable String version,
            boolean byBatch,
            Pinning pinning) {
        this(kind, mounts, scope, nodes, version, byBatch, pinning, false, List.of(), false);
    }

    private NextStep following(List<PlannedMount> moved, Set<MountPath> down) {
        boolean allDown = kind == Kind.GO_BACK && mounts.size() > 1 && down.containsAll(mounts);
        return new NextStep(
                kind,
                mounts,
                scope,
                nodes,
                version,
                byBatch,
                pinning,
                allDown,
                kind == Kind.STEP_DOWN ? List.of() : moved,
                allNodes);
    }

    /// Returns the nodes that a button or command has to name.
    public List<PlannedNode> namedNodes() {
        return allNodes ? List.of() : nodes;
    }

    /// Returns a copy that takes all running nodes one after the other. Its plan stops if one of them doesn't answer.
    private NextStep walking(RunningNodes running) {
        List<PlannedNode> all = running.all().stream().map(PlannedNode::of).toList();
        return new NextStep(
                kind,
                mounts,
                ReloadScope.LOCAL,
                all,
                version,
                byBatch,
                pinning,
                together,
                earlier,
                true);
    }

    /// Creates a way back in the usual scope.
    private static NextStep back(List<MountPath> mounts, WayBack.To to, ClusterSnapshot now) {
        ReloadScope scope = now.traits().offersGlobal() ? ReloadScope.GLOBAL : ReloadScope.LOCAL;
        NextStep step =
                new NextStep(
                        Kind.GO_BACK, mounts, scope, List.of(), to.version(), false, to.pinning());
        RunningNodes running = new RunningNodes(now);
        return running.takeTurns() ? step.walking(running) : step;
    }

    /// Creates a step that sets a version on all mounts first, or none.
    public NextStep(
            Kind kind,
            List<MountPath> mounts,
            ReloadScope scope,
            List<PlannedNode> nodes,
            @Nullable String version) {
        this(kind, mounts, scope, nodes, version, false, Pinning.KEEP);
    }

    /// Returns what repairs a mount at single nodes: a reload, or a step-down if it can't save. Empty if the whole cluster needs a
    /// reload, or if it wouldn't help.
    public static Optional<NextStep> heal(Assessment now, Assessed mount) {
        ServerTraits traits = now.snapshot().traits();
        boolean unsaved = mount.state() instanceof MountState.CannotSave;
        List<String> names =
                switch (mount.state()) {
                    case MountState.Down d when !d.everywhere() && !d.tainted() -> d.nodes();
                    case MountState.Differs d when traits.standbyLearnsTune() -> d.nodes();
                    case MountState.LastReloadFailed _ ->
                            clearingNodes(now, now.failuresOf(mount.location()));
                    default -> List.of();
                };
        List<PlannedNode> nodes =
                now.snapshot().nodes().known().orElse(List.of()).stream()
                        .filter(n -> unsaved ? n.active() : names.contains(n.name()))
                        .map(PlannedNode::of)
                        .toList();
        return nodes.isEmpty()
                        || mount.elsewhere()
                        || (!unsaved && traits.standbys() == Standbys.SHOW_REPLICATED_STATE)
                        || (unsaved && !new FailoverCandidates(now.snapshot()).any())
                ? Optional.empty()
                : Optional.of(
                        new NextStep(
                                unsaved ? Kind.STEP_DOWN : Kind.HEAL,
                                List.of(mount.mount().path()),
                                ReloadScope.LOCAL,
                                nodes,
                                null));
    }

    /// Names the nodes whose reload ends these failures of one mount. Empty if the usual reload does that best.
    public static List<String> clearingNodes(Assessment now, List<FailedReload> failures) {
        ClusterSnapshot snapshot = now.snapshot();
        List<String> names =
                failures.stream()
                        .filter(f -> f.node().alone())
                        .flatMap(f -> f.node().in(snapshot).stream())
                        .map(Node::name)
                        .distinct()
                        .sorted()
                        .toList();
        boolean everywhere =
                failures.stream().noneMatch(FailedReload::hides)
                        && names.size() == snapshot.nodes().known().orElse(List.of()).size();
        return !snapshot.traits().offersNodeByNode()
                        || (everywhere && snapshot.traits().offersGlobal())
                ? List.of()
                : names;
    }

    /// Returns the way out of a mount that is down, or that can't start again because the catalog lacks its version. Whoever broke
    /// it: it returns to a version that it ran, or moves to one that is registered in place of its own. Skips builds that have failed on it.
    ///
    /// @param ranWell builds that it is known to have run, the newest first
    public static Optional<NextStep> revive(
            Assessment now, Assessed mount, List<PluginBuild> ranWell) {
        boolean gone = mount.next() instanceof NextStart.NoRow;
        Stream<PluginBuild> builds =
                Stream.concat(
                        ranWell.stream(),
                        gone ? versionsHighestFirst(now, mount.mount()).stream() : Stream.empty());
        if (!(mount.down() || gone) || mount.tainted() || mount.elsewhere()) {
            return Optional.empty();
        }
        List<MountPath> paths = List.of(mount.mount().path());

        List<FailedReload> failed =
                now.failures()
                        .ever()
                        .filter(f ->
                                f.mount().equals(mount.location())
                                        && f.isAbout(mount.mount().accessor()))
                        .toList();
        return builds.filter(build -> failed.stream().noneMatch(f -> f.tried(build)))
                .flatMap(build -> WayBack.to(now, mount.mount(), build).stream())
                .findFirst()
                .map(version -> back(paths, new WayBack.To(version, Pinning.KEEP), now.snapshot()));
    }

    /// The registered versions of a mount's plugin, the highest first.
    private static List<PluginBuild> versionsHighestFirst(Assessment now, Mount mount) {
        return now.snapshot().catalog().known().stream()
                .flatMap(c -> c.plugins().reversed().stream())
                .filter(p ->
                        p.type() == mount.path().type()
                                && p.name().equals(mount.plugin())
                                && !p.builtin())
                .map(Plugin::build)
                .toList();
    }

    /// Returns the steps that make sense after a series of runs, with what its earlier ones have left to do. The most
    /// urgent comes first.
    ///
    /// @param now the cluster as read since; without its catalog there is no way back
    public static List<NextStep> after(RunSeries series, Assessment now) {
        ReloadRun run = series.last();
        List<NextStep> steps = new ArrayList<>();
        Optional<PlannedNode> active = active(now, run);
        for (int n = 0; n < run.nodes().size(); n++) {
            if (canBeAsked(run, n)) {
                boolean follows = run.plan().followsActive();
                PlannedNode node = run.nodes().get(n);
                heal(steps, follows ? active.orElse(node) : node, down(run, node.name()));
            }
        }
        healOthers(steps, run, now);
        List<FailedReload> open = series.open(now).filter(f -> series.isHere(f.mount())).toList();
        // A repair looks only at its own nodes and mounts, so earlier runs may have left more.
        healNext(steps, now, open.stream().filter(f -> isStillDown(f, now)));
        healNext(steps, now, followers(series, now));
        // The plan's own mounts come first, then other mounts that went down.
        Set<MountPath> planned =
                run.plan().mounts().stream().map(PlannedMount::path).collect(Collectors.toSet());
        steps.sort(Comparator.comparing(s -> Collections.disjoint(s.mounts(), planned)));
        // Only a global reload brings reports, and reaches the standbys that a failed request has
        // missed.
        Set<MountPath> healGlobally = new TreeSet<>();
        if (run.plan().reporting().applies()
                || (run.plan().stepsDown()
                        && run.plan().traits().standbys() == Standbys.SHOW_REPLICATED_STATE)) {
            healGlobally.addAll(down(run, _ -> true));
            steps.forEach(s -> healGlobally.addAll(s.mounts()));
            steps.clear();
        }
        BitSet stuck = new BitSet();
        failed(run, run::cannotSave).forEach(stuck::or);
        if (!stuck.isEmpty()) {
            // A reload would bring mounts back only until they can't save either.
            steps.addFirst(
                    new NextStep(
                            Kind.STEP_DOWN,
                            paths(run.plan(), stuck),
                            ReloadScope.LOCAL,
                            List.of(active.orElseGet(() -> PlannedNode.activeOf(run.nodes()))),
                            null));
        }
        retry(steps, series, now);
        steps.forEach(s -> s.mounts().forEach(healGlobally::remove));
        if (!healGlobally.isEmpty()) {
            steps.add(
                    new NextStep(
                            Kind.HEAL,
                            List.copyOf(healGlobally),
                            ReloadScope.GLOBAL,
                            List.of(),
                            null));
        }
        List<NextStep> back = new ArrayList<>();
        goBack(back, series, now);
        List<NextStep> rest = new ArrayList<>();
        continueRest(rest, series, now);
        boolean unfinished = !rest.isEmpty() || (series.wentBack() && !back.isEmpty());
        // Other repairs come first, because they restart the same process. So does the rest of a
        // plan.
        healNext(steps, now, open.stream().filter(FailedReload::halfStarted));
        if (steps.isEmpty() && !unfinished) {
            healDoubted(open, run, now).ifPresent(steps::add);
        }
        steps.addAll(back);
        steps.addAll(rest);
        List<PlannedMount> moved = steps.isEmpty() ? List.of() : WayBack.moved(series);
        Set<MountPath> down = Set.copyOf(down(run, _ -> true));
        return steps.stream().map(s -> s.following(moved, down)).toList();
    }

    /// Returns the reload that opens the database connections again which a reload of their engines has left down or unanswered.
    public static Optional<NextStep> reopening(ReloadRun run) {
        return reopening(run, List.of());
    }

    /// Returns the same, also for connections that only the memory knows as failed. A check that finds their plugin starting
    /// doesn't end their failure.
    public static Optional<NextStep> reopening(ReloadRun run, List<FailedReload> remembered) {
        ReloadPlan plan = run.plan();
        Stream<MountPath> down =
                ConnectionResults.of(run).down().stream()
                        .map(d -> d.result().connection().engine());
        Stream<MountPath> lost =
                ConnectionResults.unanswered(run).stream().map(c -> c.config().engine());
        Stream<MountPath> known =
                remembered.stream()
                        .filter(f -> f.run().equals(plan.id().value()))
                        .map(f -> f.mount().path());
        List<MountPath> engines =
                Stream.concat(Stream.concat(down, lost), known).distinct().toList();
        return engines.isEmpty() || plan.changesSettings()
                ? Optional.empty()
                : Optional.of(
                        new NextStep(
                                Kind.RETRY,
                                engines,
                                plan.choice().scope(),
                                plan.choice().nodes().isEmpty() ? List.of() : plan.nodes(),
                                null));
    }

    /// Retries what the newest run with failures has left. Older runs follow once that is done.
    private static void retry(List<NextStep> steps, RunSeries series, Assessment now) {
        Set<MountPath> repaired = new HashSet<>();
        if (!series.last().plan().reporting().applies()) {
            repaired.addAll(down(series.last(), _ -> true));
        }
        steps.forEach(s -> repaired.addAll(s.mounts()));
        int before = steps.size();
        for (ReloadRun run : series.current().reversed()) {
            // The user may retry the run that they name, whatever has happened since.
            List<BitSet> named = failed(run, p -> series.isLast(run) && !run.cannotSave(p));
            List<BitSet> needed = worthReloading(named, run, series, now);
            List<FailedReload> left =
                    series.leftBy(run, now)
                            .filter(f -> !repaired.contains(f.mount().path()))
                            .toList();
            for (int n = 0; n < needed.size(); n++) {
                PlannedNode node = run.plan().nodes().get(n);
                Stream<FailedReload> here =
                        left.stream().filter(f -> f.node().covers(node.name(), node.asked()));
                needed.get(n).or(unsettled(run.plan(), now, here));
            }
            addAll(steps, Kind.RETRY, run, needed, now);
            if (steps.size() > before) {
                return;
            }
        }
    }

    /// Continues the newest run that has left mounts. Older runs follow once those are done.
    private static void continueRest(List<NextStep> steps, RunSeries series, Assessment now) {
        for (ReloadRun run : series.runs().reversed()) {
            List<BitSet> needed = worthReloading(series.stillPending(run), run, series, now);
            if (needed.stream().anyMatch(mounts -> !mounts.isEmpty())) {
                // After a way back, the mount that failed is still the canary.
                BitSet first =
                        unsettled(
                                run.plan(),
                                now,
                                Stream.concat(now.failures().open(), undone(run, now))
                                        .filter(series::causedOrLater));
                needed.stream()
                        .filter(mounts -> !mounts.isEmpty())
                        .forEach(mounts -> mounts.or(first));
                addAll(steps, Kind.CONTINUE, run, needed, now);
                return;
            }
        }
    }

    /// Finds the failures that a way back has ended. Only a move would set their build again.
    private static Stream<FailedReload> undone(ReloadRun run, Assessment now) {
        if (!run.plan().choice().changesVersions()) {
            return Stream.empty();
        }
        return now.failures().past().stream().filter(f -> !now.runsBuildOf(f));
    }

    /// Finds the mounts of a plan whose build has one of these failures.
    private static BitSet unsettled(
            ReloadPlan plan, Assessment now, Stream<FailedReload> failures) {
        Map<MountLocation, List<FailedReload>> open =
                failures.collect(Collectors.groupingBy(FailedReload::mount));
        BitSet found = new BitSet();
        for (int m = 0; m < plan.mounts().size() && !open.isEmpty(); m++) {
            PlannedMount then = plan.mounts().get(m);
            PluginBuild build = ReloadPlan.starts(plan.choice(), then);
            found.set(
                    m,
                    open.getOrDefault(plan.locate(then), List.of()).stream()
                                    .anyMatch(f -> f.tried(build))
                            && now.mount(then.path())
                                    .filter(is -> !is.tainted() && isAsLeft(plan, then, is.mount()))
                                    .isPresent());
        }
        return found;
    }

    /// Removes the tainted mounts, which no reload helps. For an earlier run, also removes those that have been moved or replaced
    /// since.
    private static List<BitSet> worthReloading(
            List<BitSet> needed, ReloadRun run, RunSeries series, Assessment now) {
        BitSet skipped = new BitSet();
        ReloadPlan plan = run.plan();
        for (int m = 0; m < plan.mounts().size(); m++) {
            PlannedMount then = plan.mounts().get(m);
            Optional<Assessed> is = now.mount(then.path());
            skipped.set(
                    m,
                    is.filter(Assessed::tainted).isPresent()
                            || (!series.isLast(run)
                                    && is.filter(a -> waits(plan, then, a)).isEmpty()));
        }
        needed.forEach(mounts -> mounts.andNot(skipped));
        return needed;
    }

    private static boolean waits(ReloadPlan plan, PlannedMount then, Assessed is) {
        Mount mount = is.mount();
        boolean arrived =
                then.expectation() instanceof ExpectedBuild.Changes(var to)
                        && to.equals(mount.running())
                        && is.state() instanceof MountState.InOrder;
        return !arrived && isAsLeft(plan, then, mount);
    }

    /// Returns false if somebody else has replaced a mount, or set it to a third version.
    private static boolean isAsLeft(ReloadPlan plan, PlannedMount then, Mount mount) {
        return mount.accessor().equals(then.accessor())
                && List.of(then.configuredVersion(), plan.startsAfter(then))
                        .contains(mount.configuredVersion());
    }

    /// Heals remembered failures at their nodes, unless a more urgent step is listed.
    private static void healNext(
            List<NextStep> steps, Assessment now, Stream<FailedReload> failures) {
        if (!steps.isEmpty()) {
            return;
        }
        List<FailedReload> curable =
                failures.filter(f -> isReloadable(f.mount().path(), now)).toList();
        boolean standbysRun = now.snapshot().traits().othersRunPlugins();
        for (Node node : now.snapshot().nodes().known().orElse(List.of())) {
            List<MountPath> mounts =
                    curable.stream()
                            .filter(f -> standbysRun ? f.node().is(node) : node.active())
                            .map(f -> f.mount().path())
                            .distinct()
                            .sorted()
                            .toList();
            heal(steps, PlannedNode.of(node), mounts);
        }
    }

    /// Reloads all doubted mounts in one step, because a doubt doesn't keep a series going.
    private static Optional<NextStep> healDoubted(
            List<FailedReload> open, ReloadRun run, Assessment now) {
        List<NextStep> each = new ArrayList<>();
        healNext(each, now, open.stream().filter(FailedReload::doubted));
        List<MountPath> mounts =
                each.stream().flatMap(s -> s.mounts().stream()).distinct().sorted().toList();
        if (mounts.isEmpty()) {
            return Optional.empty();
        }
        List<PlannedNode> nodes = each.stream().flatMap(s -> s.nodes().stream()).toList();
        return Optional.of(
                run.plan().reporting().applies()
                        ? new NextStep(Kind.HEAL, mounts, ReloadScope.GLOBAL, List.of(), null)
                        : new NextStep(Kind.HEAL, mounts, ReloadScope.LOCAL, nodes, null));
    }

    private static boolean isReloadable(MountPath path, Assessment now) {
        return now.mount(path).filter(a -> !a.tainted()).isPresent();
    }

    private static boolean isStillDown(FailedReload failure, Assessment now) {
        return failure.sign() == FailedReload.Sign.DOWN
                && now.mount(failure.mount().path()).filter(Assessed::down).isPresent();
    }

    /// Finds the failures of a repaired mount that still stand at other nodes, such as standbys that followed a failed
    /// initialization. Waits for that repair, because a failure would take the mount down there.
    private static Stream<FailedReload> followers(RunSeries series, Assessment now) {
        ReloadRun run = series.last();
        if (series.earlier().isEmpty() || AttentionNeeded.after(run)) {
            return Stream.empty();
        }
        return run.plan().mounts().stream()
                .flatMap(m -> now.failuresOf(run.plan().locate(m)).stream())
                .filter(f -> f.node().alone());
    }

    /// The node that is active by the cluster's own list. Empty if the run has seen a newer change.
    private static Optional<PlannedNode> active(Assessment now, ReloadRun run) {
        Part<List<Node>> nodes = now.snapshot().nodes();
        boolean old =
                run.takenOver()
                        .filter(t -> nodes.whenRead().filter(t.at()::isBefore).isEmpty())
                        .isPresent();
        return old
                ? Optional.empty()
                : nodes.known().orElse(List.of()).stream()
                        .filter(Node::active)
                        .map(PlannedNode::of)
                        .findFirst();
    }

    /// Heals mounts that are down at nodes outside the plan, for example after a step-down.
    private static void healOthers(List<NextStep> steps, ReloadRun run, Assessment now) {
        if (run.plan().followsActive()) {
            return;
        }
        boolean standbys = run.plan().traits().standbys() == Standbys.ANSWER_FOR_THEMSELVES;
        Set<NodeAddress> planned =
                run.plan().nodes().stream().map(PlannedNode::asked).collect(Collectors.toSet());
        for (Node node : now.snapshot().nodes().known().orElse(List.of())) {
            if ((standbys || node.active()) && !planned.contains(node.asked())) {
                heal(steps, PlannedNode.of(node), down(run, node.name()));
            }
        }
    }

    private static void heal(List<NextStep> steps, PlannedNode node, List<MountPath> mounts) {
        if (mounts.isEmpty()) {
            return;
        }
        List<PlannedNode> nodes = new ArrayList<>(List.of(node));
        // Nodes that need the same mounts share one node-by-node reload.
        steps.stream()
                .filter(s -> s.mounts().equals(mounts))
                .findFirst()
                .ifPresent(s -> {
                    steps.remove(s);
                    nodes.addAll(0, s.nodes());
                });
        steps.add(new NextStep(Kind.HEAL, mounts, ReloadScope.LOCAL, nodes, null));
    }

    private static void goBack(List<NextStep> steps, RunSeries series, Assessment now) {
        WayBack.after(series, now)
                .forEach((to, mounts) -> steps.add(back(List.copyOf(mounts), to, now.snapshot())));
    }

    /// Adds one step, or with chosen nodes one for all nodes that need the same mounts.
    ///
    /// @param needed the mounts that each node needs, by its index
    private static void addAll(
            List<NextStep> steps, Kind kind, ReloadRun run, List<BitSet> needed, Assessment now) {
        ReloadPlan plan = run.plan();
        RunningNodes running = new RunningNodes(now.snapshot());
        Map<BitSet, List<PlannedNode>> together = new LinkedHashMap<>();
        if (!plan.atChosenNodes()) {
            BitSet anywhere = new BitSet();
            needed.forEach(anywhere::or);
            together.put(anywhere, plan.walksAllNodes() ? plan.nodes() : List.of());
        } else {
            for (int n = 0; n < needed.size(); n++) {
                together.computeIfAbsent(needed.get(n), _ -> new ArrayList<>())
                        .add(plan.nodes().get(n));
            }
        }
        together.forEach((mounts, nodes) -> {
            if (!mounts.isEmpty()) {
                NextStep step =
                        new NextStep(
                                kind,
                                paths(plan, mounts),
                                plan.choice().scope(),
                                nodes,
                                plan.choice().version(),
                                plan.choice().byBatch(),
                                plan.choice().pinning());
                steps.add(walks(plan, mounts, running) ? step.walking(running) : step);
            }
        });
    }

    /// Returns true if a step after this plan takes all nodes in turn. It does after a global one too, because advice must not risk
    /// the quorum.
    private static boolean walks(ReloadPlan plan, BitSet mounts, RunningNodes running) {
        if (plan.walksAllNodes()) {
            return running.complete();
        }
        return plan.everywhere()
                && running.takeTurns()
                && mounts.stream().anyMatch(m -> plan.mounts().get(m).external());
    }

    private static List<MountPath> paths(ReloadPlan plan, BitSet mounts) {
        return mounts.stream().mapToObj(m -> plan.mounts().get(m).path()).toList();
    }

    /// A standby reloads by itself only if it runs plugins.
    private static boolean canBeAsked(ReloadRun run, int node) {
        return run.nodes().get(node).unseen() == null
                && (node == 0 || run.plan().traits().standbys() == Standbys.ANSWER_FOR_THEMSELVES);
    }

    /// Mounts of the plan and others of its namespace, if a reload may repair them.
    private static List<MountPath> down(ReloadRun run, String node) {
        return down(run, p -> run.plan().followsActive() || p.node().equals(node));
    }

    private static List<MountPath> down(ReloadRun run, Predicate<Damage.Place> where) {
        return Damage.of(run).places().stream()
                .filter(where)
                .filter(p -> !Probe.Down.tainted(p.words()))
                .map(Damage.Place::mount)
                .filter(m -> m.namespace().equals(run.plan().origin().namespace()))
                .map(MountLocation::path)
                .distinct()
                .toList();
    }

    /// Returns the failed mounts that pass the filter, by node.
    private static List<BitSet> failed(ReloadRun run, Predicate<CellRef> which) {
        List<BitSet> failed = new ArrayList<>();
        for (int n = 0; n < run.plan().nodes().size(); n++) {
            BitSet here = new BitSet();
            boolean any = run.cells().countsOf(n).failed() > 0;
            for (int m = 0; any && m < run.plan().mounts().size(); m++) {
                CellRef place = new CellRef(m, n);
                if (run.cells().at(place).state() instanceof CellState.Failed
                        && which.test(place)) {
                    here.set(m);
                }
            }
            failed.add(here);
        }
        return failed;
    }
}
