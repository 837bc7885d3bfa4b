package dev.reseat.reload.memory;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice.Pinning;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.RunningNodes;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.NextStart;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A reload that the user can plan to repair mounts, or to finish or undo a run.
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
        CONTINUE,
        /// Reloads what responds, but doesn't run what it is set to.
        DUE,
        /// Sets the version that the file of the present one may hold, and reloads.
        MOVE,
        /// Reloads all nodes after a repair for which standbys were restarted, because a restart hides a failed start.
        FINISH_REPAIR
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

    /// Returns a copy that knows its move so far, and the mounts that are down.
    public NextStep following(List<PlannedMount> moved, Set<MountPath> down) {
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

    /// Returns a copy for other mounts.
    public NextStep of(List<MountPath> others) {
        return new NextStep(
                kind, others, scope, nodes, version, byBatch, pinning, together, earlier, allNodes);
    }

    /// Returns a copy with a global reload in place of all nodes in turn.
    public NextStep global() {
        if (!allNodes) {
            return this;
        }
        return new NextStep(
                kind,
                mounts,
                ReloadScope.GLOBAL,
                List.of(),
                version,
                byBatch,
                pinning,
                together,
                earlier,
                false);
    }

    /// Returns true if it undoes no move, and a mount's version has left the catalog. Its own version may then be a newer one.
    public boolean movesOn(Assessment now) {
        return earlier.isEmpty()
                && mounts.stream()
                        .flatMap(path -> now.mount(path).stream())
                        .anyMatch(a -> a.next() instanceof NextStart.NoRow);
    }

    /// Returns the nodes that a button or command has to name.
    public List<PlannedNode> namedNodes() {
        return allNodes ? List.of() : nodes;
    }

    /// Returns a copy that takes all running nodes one after the other. Its plan stops if one of them doesn't answer.
    public NextStep walking(RunningNodes running) {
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
    public static NextStep back(List<MountPath> mounts, WayBack.To to, ClusterSnapshot now) {
        return usual(Kind.GO_BACK, mounts, to, now);
    }

    /// Creates a move in the usual scope.
    public static NextStep move(List<MountPath> mounts, String version, ClusterSnapshot now) {
        return usual(Kind.MOVE, mounts, new WayBack.To(version, Pinning.KEEP), now);
    }

    /// Creates a reload of mounts as they are set, in the usual scope.
    public static NextStep everywhere(Kind kind, List<MountPath> mounts, ClusterSnapshot now) {
        return usual(kind, mounts, new WayBack.To(null, Pinning.KEEP), now);
    }

    private static NextStep usual(
            Kind kind, List<MountPath> mounts, WayBack.To to, ClusterSnapshot now) {
        ReloadScope scope = now.traits().offersGlobal() ? ReloadScope.GLOBAL : ReloadScope.LOCAL;
        NextStep step =
                new NextStep(
                        kind,
                        mounts,
                        scope,
                        List.of(),
                        to.version(),
                        kind == Kind.MOVE,
                        to.pinning());
        RunningNodes running = new RunningNodes(now);
        Set<MountPath> paths = Set.copyOf(mounts);
        Stream<Mount> chosen = now.mounts().stream().filter(m -> paths.contains(m.path()));
        // Advice proposes no global reload where the nodes can take turns.
        boolean wanted = scope == ReloadScope.GLOBAL || running.needTurns(chosen, to.version());
        return wanted && running.takeTurns() ? step.walking(running) : step;
    }

    /// Creates a reload of mounts as they are set, at one node after the other.
    public static NextStep heal(List<MountPath> mounts, List<PlannedNode> nodes) {
        return new NextStep(Kind.HEAL, mounts, ReloadScope.LOCAL, nodes, null);
    }

    /// Creates a global reload of mounts as they are set.
    public static NextStep healGlobally(List<MountPath> mounts) {
        return new NextStep(Kind.HEAL, mounts, ReloadScope.GLOBAL, List.of(), null);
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
}
