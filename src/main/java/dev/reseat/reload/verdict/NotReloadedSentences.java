package dev.reseat.reload.verdict;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Says which mounts and nodes a run left as they were.
public final class NotReloadedSentences {
    private NotReloadedSentences() {}

    /// Returns sentences for the verdict, none if everything was sent.
    public static List<String> of(ReloadRun run) {
        int mounts = run.plan().mounts().size();
        int nowhere = run.mountsNotTouched();
        if (run.plan().walksAllNodes()) {
            return ofWalk(run);
        }
        if (!run.plan().choice().nodeByNode() || nowhere == mounts) {
            return nowhere == 0
                    ? List.of()
                    : List.of(Plurals.of(nowhere, "mount") + " not reloaded.");
        }
        List<String> lines = new ArrayList<>();
        List<String> notReached = new ArrayList<>();
        List<String> restarts = new ArrayList<>();
        for (int n = 0; n < run.plan().nodes().size(); n++) {
            PlannedNode node = run.plan().nodes().get(n);
            int rest = mounts - run.mountsTouchedAt(n).cardinality();
            if (node.needsRestart()) {
                restarts.add(node.name());
            } else if (rest == mounts) {
                notReached.add(node.name());
            } else if (rest > 0) {
                lines.add(Plurals.of(rest, "mount") + " not reloaded on " + node.name() + ".");
            }
        }
        if (!notReached.isEmpty()) {
            lines.add("Not reached: " + Plurals.some(notReached) + ".");
        }
        if (!restarts.isEmpty()) {
            // The adviser decides on their restart, which may have to wait.
            lines.add(
                    "Left out %s, because no reload brings the changed version there."
                            .formatted(Plurals.some(restarts)));
        }
        return lines;
    }

    /// Names the mounts that only some nodes have got. Any node may have been the first.
    private static List<String> ofWalk(ReloadRun run) {
        List<String> lines = new ArrayList<>();
        int nowhere = run.mountsNotTouched();
        if (nowhere > 0) {
            lines.add(Plurals.of(nowhere, "mount") + " not reloaded.");
        }
        BitSet begun = new BitSet();
        IntStream.range(0, run.nodes().size()).forEach(n -> begun.or(run.mountsTouchedAt(n)));
        Map<List<String>, List<String>> behind = new LinkedHashMap<>();
        for (int n = 0; n < run.nodes().size(); n++) {
            BitSet touched = run.mountsTouchedAt(n);
            List<String> paths =
                    begun.stream()
                            .filter(m -> !touched.get(m))
                            .mapToObj(m -> run.plan().mounts().get(m).path().value())
                            .toList();
            if (!paths.isEmpty()) {
                behind.computeIfAbsent(paths, _ -> new ArrayList<>())
                        .add(run.nodes().get(n).name());
            }
        }
        behind.forEach((paths, nodes) ->
                lines.add(
                        "%s not reloaded on %s."
                                .formatted(Plurals.some(paths), Plurals.some(nodes))));
        return lines;
    }
}
