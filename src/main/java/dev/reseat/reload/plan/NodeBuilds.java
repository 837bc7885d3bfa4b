package dev.reseat.reload.plan;

import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RestartedMounts;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The builds that each node runs, by its own mount table. A node without one counts as running the same as the active node.
final class NodeBuilds {
    private final ClusterSnapshot snapshot;
    private final Map<Place, PluginBuild> running = new HashMap<>();

    private record Place(NodeAddress node, MountLocation mount) {}

    NodeBuilds(ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
        for (ExternalMounts.Row r : snapshot.external().rows()) {
            running.putIfAbsent(new Place(r.node(), r.mount()), r.running());
        }
    }

    @Nullable PluginBuild at(PlannedNode node, Mount mount) {
        MountLocation here = new MountLocation(snapshot.namespace(), mount.path());
        return node.role() == NodeRole.ACTIVE
                ? mount.running()
                : running.getOrDefault(new Place(node.asked(), here), mount.running());
    }

    /// Returns true if a node can start another version only by restarting, since some standbys never learn a changed one.
    boolean needsRestart(PlannedNode node, Mount mount, NextStart next) {
        ServerTraits traits = snapshot.traits();
        PluginBuild now = at(node, mount);
        return !traits.standbyLearnsTune()
                && node.role() != NodeRole.ACTIVE
                && now != null
                && next instanceof NextStart.Row row
                && !row.plugin().build().version().equals(now.version());
    }

    /// Finds the mounts that run their build on the plan's first node, but not yet on all others.
    Set<MountPath> unfinished(List<PlannedMount> mounts, List<PlannedNode> nodes) {
        Set<MountPath> found = new HashSet<>();
        for (PlannedMount m : mounts) {
            MountLocation here = new MountLocation(snapshot.namespace(), m.path());
            if (m.expectation() instanceof ExpectedBuild.SameBinary(var build)
                    && nodes.stream()
                            .anyMatch(n ->
                                    !running.getOrDefault(new Place(n.asked(), here), build)
                                            .equals(build))) {
                found.add(m.path());
            }
        }
        return found;
    }

    /// Returns true if a standby's own request may start another binary than it runs by then.
    boolean givesStandbyAnotherBinary(ReloadPlan plan) {
        return plan.nodes().stream()
                .filter(n -> n.role() != NodeRole.ACTIVE && !n.needsRestart())
                .anyMatch(n -> getsAnotherBinary(n, plan));
    }

    private boolean getsAnotherBinary(PlannedNode standby, ReloadPlan plan) {
        boolean follows = RestartedMounts.restarts(standby, snapshot);
        return plan.mounts().stream()
                .filter(m -> !(follows && spreadsFirst(m, plan)))
                .anyMatch(m -> mayRunAnotherBinary(standby, m, plan));
    }

    /// Returns true if the active node changes a mount before any standby's turn.
    private static boolean spreadsFirst(PlannedMount mount, ReloadPlan plan) {
        return !plan.startsAfter(mount).equals(ReloadPlan.startsBefore(mount))
                || (mount.changes() && plan.nodes().getFirst().role() == NodeRole.ACTIVE);
    }

    private boolean mayRunAnotherBinary(PlannedNode node, PlannedMount mount, ReloadPlan plan) {
        PluginBuild now =
                running.getOrDefault(new Place(node.asked(), plan.locate(mount)), mount.before());
        return now == null
                || mount.expectation() instanceof ExpectedBuild.Unknown
                || !now.sha256().equals(ReloadPlan.starts(plan.choice(), mount).sha256());
    }

    /// Returns true if one of these mounts gets another build on one of these nodes.
    boolean changedBy(List<PlannedMount> mounts, List<PlannedNode> nodes) {
        return mounts.stream().anyMatch(PlannedMount::changes)
                || !unfinished(mounts, nodes).isEmpty();
    }
}
