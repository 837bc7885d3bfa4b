package dev.reseat.reload.plan;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Recognizes a repair that leaves out only nodes which need no reload. Pure.
final class WholeRepair {

    private WholeRepair() {}

    /// Returns true if every mount needs attention, but responds with its planned build on all other nodes.
    static boolean is(ReloadPlan plan, Assessment now) {
        if (!(now.snapshot().nodes() instanceof Part.Known<List<Node>>(var nodes, _))) {
            return false;
        }
        Map<MountLocation, PluginBuild> planned = new HashMap<>();
        for (PlannedMount mount : plan.mounts()) {
            if (now.mount(mount.path()).filter(Assessment.Assessed::needsAttention).isEmpty()) {
                return false;
            }
            mount.expected().ifPresent(build -> planned.put(plan.locate(mount), build));
        }
        List<Node> others =
                nodes.stream().filter(n -> plan.nodes().stream().noneMatch(p -> p.is(n))).toList();
        boolean failedThere =
                now.failures().standing().stream()
                        .anyMatch(f ->
                                planned.containsKey(f.mount())
                                        && others.stream().anyMatch(f.node()::is));
        Set<NodeAddress> asked = others.stream().map(Node::asked).collect(Collectors.toSet());
        long well =
                now.snapshot().external().rows().stream()
                        .filter(row -> asked.contains(row.node()) && responds(row))
                        .filter(row -> row.running().equals(planned.get(row.mount())))
                        .count();
        return !failedThere && well == (long) others.size() * plan.mounts().size();
    }

    private static boolean responds(ExternalMounts.Row row) {
        return row.down().isEmpty() && row.unanswered().isEmpty();
    }
}
