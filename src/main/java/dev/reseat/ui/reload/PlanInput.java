package dev.reseat.ui.reload;

import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.session.Session;
import dev.reseat.vault.Assessment;
import dev.reseat.vault.MountPath;
import dev.reseat.vault.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// All input for a plan. Planning sorts and searches thousands of mounts, so it runs in the background.
///
/// @param number increases with each request

record PlanInput(long number, Assessment assessment, Wanted wanted, Session session) {
    /// The user's selection and options.
    ///
    /// @param byPlugin true to reload the whole plugin if exactly its mounts are selected
    /// @param change of the catalog, of connections or of the active node, instead of a reload
    /// @param earlier as in [ReloadChoice]

    record Wanted(
            Set<MountPath> mounts,
            boolean byPlugin,
            ReloadScope scope,
            Pace pace,
            List<NodeAddress> nodes,
            VersionOptions.Wanted version,
            Optional<ReloadTarget> change,
            List<PlannedMount> earlier) {}

    /// The plan for a request.
    ///
    /// @param wholePlugin the plugin whose mounts are exactly the selected ones
    record Planned(
            long number,
            Optional<ReloadTarget.OfPlugin> wholePlugin,
            Optional<VersionOptions> versions,
            ReloadPlan plan) {}

    Planned answer() {
        Optional<ReloadTarget.OfPlugin> whole =
                SelectionRules.wholePlugin(assessment, wanted.mounts());
        ReloadTarget mounts = new ReloadTarget.OfMounts(wanted.mounts().stream().sorted().toList());
        Optional<VersionOptions> versions = VersionOptions.of(assessment, wanted.mounts());
        VersionOptions.Wanted version = VersionOptions.possible(versions, wanted.version());
        boolean moves = !version.equals(VersionOptions.Wanted.AS_SET);
        ReloadTarget target =
                wanted.byPlugin() && !moves
                        ? whole.map(p -> (ReloadTarget) p).orElse(mounts)
                        : mounts;

        ReloadPlan plan = session.draft(assessment, choice(target, version));
        return new Planned(number, whole, versions, plan);
    }

    private ReloadChoice choice(ReloadTarget target, VersionOptions.Wanted version) {
        return wanted.change().isPresent()
                ? new ReloadChoice(wanted.change().get(), ReloadScope.LOCAL, wanted.pace())
                : new ReloadChoice(
                        target,
                        wanted.scope(),
                        wanted.pace(),
                        wanted.nodes(),
                        version.version(),
                        version.byBatch(),
                        version.pinning(),
                        wanted.earlier());
    }
}
