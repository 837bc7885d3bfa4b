package dev.reseat.reload.adviser;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.plugins.Mount;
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
import dev.reseat.vault.snapshot.SharedFiles;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Proposes steps by the state of a mount, whoever has caused it. Its rules are in the list of [Adviser].
final class StateRules {

    /// Limits the mounts whose history is searched for a way back. Further ones whose version has left the catalog follow the first.
    private static final int SEARCHED = 50;

    private record Way(String version, boolean lastResort) {}

    private StateRules() {}

    /// Reloads what is down or has failed, unless the rest of a move reloads it anyway.
    static List<FollowUp> broken(Situation s) {
        if (s.mounts().isEmpty()) {
            return List.of();
        }
        Set<MountPath> rest = Situation.mountsOf(MoveRules.halfDone(s));
        return reload(
                Kind.HEAL,
                s,
                a ->
                        isBroken(a)
                                && !(a.next() instanceof NextStart.NoRow)
                                && !rest.contains(a.mount().path()));
    }

    private static boolean isBroken(Assessed mount) {
        return switch (mount.state()) {
            case MountState.Down down -> !down.tainted();
            case MountState.LastReloadFailed _ -> true;
            default -> mount.failed() && mount.unknown();
        };
    }

    /// Reloads what doesn't run its version, once nothing needs a repair. The rest of a move, or of its way back, has its own step.
    static List<FollowUp> due(Situation s) {
        if (s.mounts().isEmpty() || RepairRules.any(s)) {
            return List.of();
        }
        Set<MountPath> rest = MoveRules.rest(s);
        return reload(
                Kind.DUE,
                s,
                a ->
                        a.due()
                                && !rest.contains(a.mount().path())
                                && !isBroken(a)
                                && !s.now().onlyRestartHelps(a));
    }

    /// Moves mounts to the version that their file may hold instead of their own. A file holds one build, so all mounts of its other
    /// versions go along. The rest of a move, or its way back, may lead there already.
    static List<FollowUp> toReplacement(Situation s) {
        Assessment now = s.now();
        Set<NextStart> used = now.mounts().stream().map(Assessed::next).collect(Collectors.toSet());
        Set<Plugin> targets = new LinkedHashSet<>();
        Stream.concat(
                        s.mounts().stream(),
                        s.openHere().flatMap(f -> now.mount(f.mount().path()).stream()))
                .collect(
                        Collectors.groupingBy(
                                Assessed::next, LinkedHashMap::new, Collectors.toList()))
                .forEach((next, mounts) ->
                        now.files()
                                .doubtAtActive(next)
                                .or(() -> wrongSumAtStandby(next, mounts, s))
                                .map(SharedFiles.Doubt::other)
                                // A mount that is only due shows what its user wants, unless others
                                // are set otherwise.
                                .filter(other ->
                                        used.contains(new NextStart.Row(other, false))
                                                || mounts.stream()
                                                        .anyMatch(a ->
                                                                isBroken(a)
                                                                        || a.cannotStartAgain()))
                                .filter(other -> !other.build().version().isEmpty())
                                .ifPresent(targets::add));
        List<FollowUp> steps = new ArrayList<>();
        for (Plugin target : targets) {
            String version = target.build().version();
            List<Assessed> mounts =
                    now.mounts().stream()
                            .filter(a ->
                                    !a.elsewhere()
                                            && !a.tainted()
                                            && now.files().displaces(target, a))
                            .toList();
            List<MountPath> paths = mounts.stream().map(a -> a.mount().path()).toList();
            List<FollowUp> ofSeries = new ArrayList<>(MoveRules.back(s));
            // A way back that waits for a second failure replaces only a guess.
            if (now.files().hasRun(target) || mounts.stream().noneMatch(a -> isAbove(a, target))) {
                ofSeries.removeIf(step -> s.undoneBy(step).isPresent());
            }
            // The rest of a move isn't recommended while mounts are down.
            if (mounts.stream().noneMatch(Assessed::down)) {
                ofSeries.addAll(MoveRules.halfDone(s));
            }
            ofSeries.removeIf(
                    step -> !(step instanceof NextStep next && version.equals(next.version())));
            if (!Situation.mountsOf(ofSeries).containsAll(paths)) {
                steps.add(NextStep.move(paths, version, now.snapshot()));
            }
        }
        return steps;
    }

    /// The repair of mounts that are down everywhere stops at its first standby, so the active node shows no wrong sum. Without a
    /// move, [#otherVersion] offers what they have run.
    private static Optional<SharedFiles.Doubt> wrongSumAtStandby(
            NextStart next, List<Assessed> mounts, Situation s) {
        if (s.moved().isEmpty() || !mounts.stream().allMatch(Assessed::downEverywhere)) {
            return Optional.empty();
        }
        return s.now()
                .files()
                .doubt(next)
                .filter(doubt -> doubt.failed() != null && doubt.row().isHigherThan(doubt.other()));
    }

    private static boolean isAbove(Assessed mount, Plugin row) {
        return mount.next() instanceof NextStart.Row(Plugin next, _) && next.isHigherThan(row);
    }

    /// Mounts that need the same nodes share one reload.
    private static List<FollowUp> reload(Kind kind, Situation s, Predicate<Assessed> which) {
        Map<List<PlannedNode>, List<MountPath>> byNodes = new LinkedHashMap<>();
        for (Assessed mount : s.mounts()) {
            if (which.test(mount)) {
                byNodes.computeIfAbsent(nodes(mount, s), _ -> new ArrayList<>())
                        .add(mount.mount().path());
            }
        }
        List<NextStep> steps = new ArrayList<>();
        byNodes.forEach((nodes, mounts) ->
                steps.add(
                        nodes.isEmpty()
                                ? NextStep.everywhere(kind, mounts, s.now().snapshot())
                                : new NextStep(kind, mounts, ReloadScope.LOCAL, nodes, null)));
        return s.following(steps);
    }

    /// Finds the nodes at which a mount needs a reload. Empty if the usual reload does that best.
    private static List<PlannedNode> nodes(Assessed mount, Situation s) {
        if (s.traits().standbys() == Standbys.SHOW_REPLICATED_STATE) {
            return List.of();
        }
        List<String> names =
                switch (mount.state()) {
                    case MountState.Down down when !down.everywhere() -> down.nodes();
                    case MountState.Differs differs -> differs.nodes();
                    case MountState.LastReloadFailed _ -> failedNodes(mount, s.now());
                    default -> List.of();
                };
        return s.nodes().stream()
                .filter(n -> names.contains(n.name()))
                .map(PlannedNode::of)
                .toList();
    }

    private static List<String> failedNodes(Assessed mount, Assessment now) {
        ClusterSnapshot snapshot = now.snapshot();
        List<FailedReload> failures = now.failuresOf(mount.location());
        List<String> names =
                failures.stream()
                        .filter(f -> f.node().alone())
                        .flatMap(f -> f.node().in(snapshot).stream())
                        .map(Node::name)
                        .distinct()
                        .toList();
        boolean everywhere =
                failures.stream().noneMatch(FailedReload::hiddenByGlobal)
                        && names.size() == snapshot.nodes().known().orElse(List.of()).size();
        return !snapshot.traits().offersNodeByNode()
                        || (everywhere && snapshot.traits().offersGlobal())
                ? List.of()
                : names;
    }

    /// Returns true if a mount's version has left the catalog, or is down on all nodes and deserves no further reload.
    static boolean hasLostItsVersion(Assessed mount, Situation s) {
        return mount.next() instanceof NextStart.NoRow
                || (worksNowhere(mount) && !s.hasSeries() && !deservesReload(mount, s));
    }

    /// A build that has run well and has failed no reload isn't to blame yet. A new active node may only lack its file.
    private static boolean deservesReload(Assessed mount, Situation s) {
        return !mount.failed()
                && mount.next() instanceof NextStart.Row next
                && s.past().ranWell(mount.mount().path()).contains(next.plugin().build());
    }

    /// A mount that is set to another version than it shows may not have tried that yet.
    private static boolean worksNowhere(Assessed mount) {
        boolean untried =
                !mount.failed()
                        && mount.next() instanceof NextStart.Row next
                        && !next.plugin().build().equals(mount.mount().running());
        return mount.state() instanceof MountState.Down down && down.everywhere() && !untried;
    }

    /// Leads mounts that are down, have failed or can't start again to another version. A move has its own way back.
    static List<FollowUp> otherVersion(Situation s) {
        if (!s.moved().isEmpty() || !MoveRules.back(s).isEmpty()) {
            return List.of();
        }
        Set<MountPath> moving = Situation.mountsOf(toReplacement(s));
        List<Assessed> mounts =
                s.mounts().stream()
                        .filter(a -> a.down() || a.failed() || a.next() instanceof NextStart.NoRow)
                        .filter(a -> !a.tainted() && !moving.contains(a.mount().path()))
                        .toList();
        // Mounts that have no other way share no step with the rest.
        Map<Way, List<MountPath>> ways = new LinkedHashMap<>();
        Map<NextStart, Optional<String>> inPlaceOf = new HashMap<>();
        int searched = 0;
        for (Assessed mount : mounts) {
            Optional<String> version = inPlaceOf.getOrDefault(mount.next(), Optional.empty());
            if (searched++ < SEARCHED) {
                version = versionFor(mount, s);
            }
            if (mount.next() instanceof NextStart.NoRow) {
                inPlaceOf.putIfAbsent(mount.next(), version);
            }
            version.ifPresent(v ->
                    ways.computeIfAbsent(
                                    new Way(v, needsAnotherVersion(mount, s.now())),
                                    _ -> new ArrayList<>())
                            .add(mount.mount().path()));
        }
        return s.following(
                ways.entrySet().stream()
                        .map(way ->
                                NextStep.back(
                                        way.getValue(),
                                        new WayBack.To(way.getKey().version(), Pinning.KEEP),
                                        s.now().snapshot()))
                        .toList());
    }

    /// Returns true if a mount is down on the active node, or its version can't start again. Otherwise it has something to lose.
    static boolean needsAnotherVersion(Assessed mount, Assessment now) {
        boolean down =
                mount.state() instanceof MountState.Down d
                        && (d.everywhere()
                                || now.snapshot().active().filter(mount::downAt).isPresent());
        return down
                || mount.next() instanceof NextStart.NoRow
                || now.files().doubtAtActive(mount.next()).isPresent();
    }

    /// Lists the failures that speak against their version. A file that was missing or wrong says nothing about it.
    static Stream<FailedReload> failedVersions(Assessment now) {
        return now.failures()
                .ever()
                .filter(f -> !PluginErrorGuide.needsRegisteredFile(f.words()) && now.stillHas(f));
    }

    /// Finds a version that a mount has run, or one that is registered in place of its own. Skips builds that have failed on it, and
    /// prefers those that have failed on no other mount.
    private static Optional<String> versionFor(Assessed mount, Situation s) {
        Assessment now = s.now();
        List<PluginBuild> builds = new ArrayList<>();
        now.snapshot().external().rows().stream()
                .filter(row -> row.mount().equals(mount.location()))
                .forEach(row -> builds.add(row.running()));
        builds.addAll(s.past().ranWell(mount.mount().path()));
        if (mount.next() instanceof NextStart.NoRow) {
            builds.addAll(versionsHighestFirst(now, mount.mount()));
        }
        List<FailedReload> failed =
                failedVersions(now)
                        .filter(f ->
                                f.type() == mount.mount().path().type()
                                        && f.plugin().equals(mount.mount().plugin()))
                        .toList();
        // A mount that starts the builtin anyway has nothing to gain from being set to its version.
        if (mount.next() instanceof NextStart.Row(Plugin next, _) && next.builtin()) {
            builds.removeIf(PluginBuild::builtin);
        }
        return builds.stream()
                .filter(build ->
                        failed.stream()
                                .noneMatch(
                                        f -> f.tried(build) && f.mount().equals(mount.location())))
                .sorted(
                        Comparator.comparing(
                                build -> failed.stream().anyMatch(f -> f.tried(build))))
                .flatMap(build -> WayBack.to(now, mount.mount(), build).stream())
                .findFirst();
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
}
