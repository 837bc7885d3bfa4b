package dev.reseat.ui.reload.model;

import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.MoveAlong;
import dev.reseat.session.ChoiceBuilder;
import dev.reseat.session.Scope;
import dev.reseat.session.Session;
import dev.reseat.session.VersionOptions;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The user's selection and options. Planning sorts and searches thousands of mounts, so it runs in the background.
///
/// @param byPlugin true to reload the whole plugin if exactly its mounts are selected
/// @param scope empty for the usual one
/// @param nodes those that the user has named
/// @param change of the catalog, of connections or of the active node, instead of a reload
/// @param earlier as in [ReloadChoice]
record PlanInput(
        Set<MountPath> mounts,
        boolean byPlugin,
        Optional<Scope> scope,
        Pace pace,
        List<NodeAddress> nodes,
        VersionOptions.Wanted version,
        Optional<ReloadTarget> change,
        List<PlannedMount> earlier) {
    /// The plan for a request.
    ///
    /// @param number increases with each request
    /// @param wholePlugin the plugin whose mounts are exactly the selected ones
    /// @param alarming as in [Session#alarming]
    /// @param needsAllNodes true if it may go node by node, or spreads
    /// @param along the move that also has the mounts which the plan would leave down
    record Planned(
            long number,
            Optional<ReloadTarget.OfPlugin> wholePlugin,
            Optional<VersionOptions> versions,
            ReloadPlan plan,
            boolean alarming,
            boolean needsAllNodes,
            Optional<MoveAlong> along) {}

    /// @param recommended true if this is the recommended step, unaltered
    Planned plan(long number, Assessment now, Session session, boolean recommended) {
        Optional<ReloadTarget.OfPlugin> whole = ChoiceBuilder.wholePlugin(now, mounts);
        Optional<VersionOptions> versions = VersionOptions.of(now, mounts);
        VersionOptions.Wanted to = VersionOptions.possible(versions, version);
        ReloadTarget target =
                byPlugin && whole.isPresent() && to.equals(VersionOptions.Wanted.AS_SET)
                        ? whole.get()
                        : new ReloadTarget.OfMounts(mounts.stream().sorted().toList());
        Scope used = scope.orElseGet(() -> Scope.usual(now, target, to.version(), nodes));
        ReloadChoice choice =
                change.isPresent()
                        ? new ReloadChoice(change.get(), ReloadScope.LOCAL, pace)
                        : new ReloadChoice(
                                target,
                                used.field(),
                                pace,
                                used.nodes(nodes, now.snapshot()),
                                to.version(),
                                to.byBatch(),
                                to.pinning(),
                                earlier);
        ReloadPlan draft =
                session.draft(now, scope.isEmpty() ? Scope.byDefault(choice, now) : choice);
        boolean needsAllNodes =
                draft.spreads()
                        || (change.isEmpty()
                                && Scope.mayGoNodeByNode(
                                        now, target, to.version(), scope, nodes.size()));
        ReloadPlan plan = needsAllNodes ? session.untilNodesSettle(draft, now) : draft;
        return new Planned(
                number,
                whole,
                versions,
                plan,
                session.alarming(plan, recommended),
                needsAllNodes,
                session.along(now, plan));
    }
}
