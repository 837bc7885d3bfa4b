package dev.reseat.reload.adviser;

import dev.reseat.reload.FailoverCandidates;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.advice.WayBack;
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
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Proposes steps for mounts without a run, by their state.
public final class StateRules {

    private StateRules() {}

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
                .map(version ->
                        NextStep.back(
                                paths, new WayBack.To(version, Pinning.KEEP), now.snapshot()));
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

    /// Returns one reload that repairs all these mounts. Empty if they need different nodes, or the whole cluster.
    ///
    /// @param where selects the nodes to repair
    public static Optional<NextStep> heal(
            Assessment now, List<Assessed> mounts, Predicate<PlannedNode> where) {
        List<List<PlannedNode>> nodes =
                mounts.stream()
                        .map(m ->
                                heal(now, m).stream()
                                        .flatMap(s -> s.nodes().stream())
                                        .filter(where)
                                        .toList())
                        .distinct()
                        .toList();
        if (nodes.size() != 1 || nodes.getFirst().isEmpty()) {
            return Optional.empty();
        }
        NextStep one = heal(now, mounts.getFirst()).orElseThrow();
        List<MountPath> paths = mounts.stream().map(m -> m.mount().path()).toList();
        return Optional.of(
                new NextStep(one.kind(), paths, one.scope(), nodes.getFirst(), one.version()));
    }
}
