package dev.reseat.ui.state;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountPath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds mounts and nodes in a plan. Identifies a node by name, because its address depends on where it was read. Uses the
/// address if two nodes have the same name.
public record PlanPlaces(Map<MountPath, Integer> mounts, Map<String, Integer> nodes) {
    public static PlanPlaces of(ReloadPlan plan) {
        Map<MountPath, Integer> mounts = HashMap.newHashMap(plan.mounts().size());
        for (int m = 0; m < plan.mounts().size(); m++) {
            mounts.put(plan.mounts().get(m).path(), m);
        }
        return new PlanPlaces(mounts, places(plan.nodes()));
    }

    /// Returns the places of a run, whose active node can change.
    PlanPlaces in(ReloadRun run) {
        return run.activeChanged() ? new PlanPlaces(mounts, places(run.nodes())) : this;
    }

    private static Map<String, Integer> places(List<PlannedNode> planned) {
        Map<String, Integer> nodes = new HashMap<>();
        for (int n = 0; n < planned.size(); n++) {
            String name = planned.get(n).name();
            nodes.put(planned.get(n).asked().value(), n);
            if (planned.stream().filter(p -> p.name().equals(name)).count() == 1) {
                nodes.put(name, n);
            }
        }
        return nodes;
    }

    /// Returns the number of a node, if it is part of the reload.
    public Optional<Integer> node(String name, NodeAddress address) {
        return Optional.ofNullable(nodes.get(name))
                .or(() -> Optional.ofNullable(nodes.get(address.value())));
    }
}
