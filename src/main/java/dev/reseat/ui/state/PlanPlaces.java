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
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Finds mounts and nodes in a plan. Identifies a node by name, because its address depends on where it was read. Uses the
/// address only if a name is missing or ambiguous, because a standby shares its address with the node to which it passes requests on.
public record PlanPlaces(Map<MountPath, Integer> mounts, List<PlannedNode> nodes) {
    public static PlanPlaces of(ReloadPlan plan) {
        Map<MountPath, Integer> mounts = HashMap.newHashMap(plan.mounts().size());
        for (int m = 0; m < plan.mounts().size(); m++) {
            mounts.put(plan.mounts().get(m).path(), m);
        }
        return new PlanPlaces(mounts, plan.nodes());
    }

    /// Returns the places of a run, whose active node can change.
    PlanPlaces in(ReloadRun run) {
        return run.activeChanged() ? new PlanPlaces(mounts, run.nodes()) : this;
    }

    /// Returns the number of a node, if it is part of the reload.
    public Optional<Integer> node(String name, NodeAddress address) {
        boolean unnamed = name.equals(address.value());
        return find(n -> n.name().equals(name) && hasOwnName(n))
                .or(() -> find(n -> n.asked().equals(address) && (unnamed || !hasOwnName(n))));
    }

    private boolean hasOwnName(PlannedNode node) {
        return !node.name().equals(node.asked().value())
                && nodes.stream().filter(n -> n.name().equals(node.name())).count() == 1;
    }

    private Optional<Integer> find(Predicate<PlannedNode> wanted) {
        return IntStream.range(0, nodes.size())
                .filter(n -> wanted.test(nodes.get(n)))
                .boxed()
                .findFirst();
    }
}
