package dev.reseat.reload.advice;

import dev.reseat.reload.PlannedNode;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Joins the reloads that repair single mounts.
public final class Repair {
    private Repair() {}

    /// Returns the mounts that are down, and that a reload may cure.
    public static Stream<Assessed> curable(List<Assessed> mounts) {
        return mounts.stream().filter(a -> a.down() && a.needsReload());
    }

    /// Returns one reload that repairs all these mounts. Empty if they need different nodes, or the whole cluster.
    ///
    /// @param where selects the nodes to repair
    public static Optional<NextStep> of(
            Assessment now, List<Assessed> mounts, Predicate<PlannedNode> where) {
        List<List<PlannedNode>> nodes =
                mounts.stream()
                        .map(m ->
                                NextStep.heal(now, m).stream()
                                        .flatMap(s -> s.nodes().stream())
                                        .filter(where)
                                        .toList())
                        .distinct()
                        .toList();
        if (nodes.size() != 1 || nodes.getFirst().isEmpty()) {
            return Optional.empty();
        }
        NextStep one = NextStep.heal(now, mounts.getFirst()).orElseThrow();
        List<MountPath> paths = mounts.stream().map(m -> m.mount().path()).toList();
        return Optional.of(
                new NextStep(one.kind(), paths, one.scope(), nodes.getFirst(), one.version()));
    }
}
