package dev.reseat.reload.state;

import dev.reseat.reload.ReloadEvent.CellRef;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Finds the nodes that keep a run from being green: its requests reached them, and they haven't shown that the mounts work
/// since. Pure.
public final class UnconfirmedNodes {
    private UnconfirmedNodes() {}

    /// Returns their names.
    public static List<String> nodes(ReloadRun run) {
        Set<String> names = new LinkedHashSet<>();
        for (int n = 0; n < run.nodes().size(); n++) {
            int node = n;
            if (run.mountsTouchedAt(node).stream()
                    .anyMatch(m -> !run.confirmed(new CellRef(m, node)))) {
                names.add(run.nodes().get(node).listedName());
            }
        }
        run.plan().unseenNodeChecks().forEach(check -> names.addAll(check.nodes()));
        names.addAll(run.otherMounts().silent());
        run.inspected().ifPresent(end -> names.addAll(end.unconfirmed()));
        return List.copyOf(names);
    }

    /// Returns true if there is such a node, or there may be one that Reseat doesn't know, or the run ended without its `FinalCheck`.
    public static boolean any(ReloadRun run) {
        return run.inspected().isEmpty()
                || !run.plan().origin().unlisted().isEmpty()
                || !run.plan().unseenNodeChecks().isEmpty()
                || run.takenOver().filter(t -> t.asked() == null).isPresent()
                || !nodes(run).isEmpty();
    }
}
