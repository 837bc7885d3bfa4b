package dev.reseat.ui.runstate;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent.ConnectionsChecked;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.MountPath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The database engines that respond after their reload, and wait for the check of their connections. They count as
/// reloading, because every connection may still be down. Pure.
///
/// @param nodes the nodes at which each engine waits, by their number in the plan
public record AwaitedEngines(Map<MountPath, Set<Integer>> nodes) {
    public static AwaitedEngines of(ReloadRun run) {
        Map<MountPath, Set<Integer>> found = new HashMap<>();
        Set<MountPath> engines =
                run.verdict().isPresent() ? Set.of() : ConnectionResults.engines(run);
        if (engines.isEmpty()) {
            return new AwaitedEngines(found);
        }
        Map<MountPath, Set<String>> checked =
                run.connectionChecks().stream()
                        .collect(
                                Collectors.groupingBy(
                                        ConnectionsChecked::engine,
                                        Collectors.mapping(
                                                ConnectionsChecked::node, Collectors.toSet())));
        List<PlannedMount> mounts = run.plan().mounts();
        for (int m = 0; m < mounts.size(); m++) {
            MountPath path = mounts.get(m).path();
            for (int n = 0; engines.contains(path) && n < run.nodes().size(); n++) {
                if (CellStatus.of(run, m, n).done()
                        && !isChecked(run, n, checked.getOrDefault(path, Set.of()))) {
                    found.computeIfAbsent(path, _ -> new HashSet<>()).add(n);
                }
            }
        }
        return new AwaitedEngines(found);
    }

    /// Any check counts for a node that can't be asked, and for the one that stands for whichever node is active.
    private static boolean isChecked(ReloadRun run, int node, Set<String> checkedAt) {
        PlannedNode planned = run.nodes().get(node);
        if (planned.unseen() != null || run.plan().followsActive()) {
            return !checkedAt.isEmpty();
        }
        return checkedAt.contains(planned.name());
    }

    /// Counts each engine once for each node at which it waits.
    public int cells() {
        return nodes.values().stream().mapToInt(Set::size).sum();
    }

    public boolean has(MountPath engine) {
        return nodes.containsKey(engine);
    }

    public boolean has(MountPath engine, int node) {
        return nodes.getOrDefault(engine, Set.of()).contains(node);
    }

    /// Lists those that wait at a node.
    public List<MountPath> at(int node) {
        return nodes.keySet().stream().filter(engine -> has(engine, node)).toList();
    }
}
