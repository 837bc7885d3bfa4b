package dev.reseat.reload.state;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The mounts of other plugins that were down before a run, and so are no result of it. Pure.
public final class OlderOutages {
    private final Map<MountLocation, Set<NodeAddress>> nodes = new HashMap<>();
    private final boolean followsActive;

    /// @param down as read before the run began
    public OlderOutages(ReloadPlan plan, List<ExternalMounts.Row> down) {
        this.followsActive = plan.followsActive();
        if (plan.stepsDown()) {
            // The next active node starts every mount, so each is a result.
            return;
        }
        Set<String> plugins =
                plan.mounts().stream().map(PlannedMount::plugin).collect(Collectors.toSet());
        for (ExternalMounts.Row row : down) {
            if (!plugins.contains(row.plugin())) {
                nodes.computeIfAbsent(row.mount(), _ -> new HashSet<>()).add(row.node());
            }
        }
    }

    /// Where only the active node runs plugins, an outage stays the same after a failover.
    public boolean has(MountLocation mount, PlannedNode node) {
        Set<NodeAddress> at = nodes.get(mount);
        return at != null && (followsActive || at.contains(node.asked()));
    }
}
