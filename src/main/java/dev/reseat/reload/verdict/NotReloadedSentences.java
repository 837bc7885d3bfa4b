package dev.reseat.reload.verdict;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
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
            lines.add(
                    "Restart %s too: no reload brings the changed version there."
                            .formatted(Plurals.some(restarts)));
        }
        return lines;
    }

    /// Each batch reaches all nodes before the next, so only one can be unfinished.
    private static List<String> ofWalk(ReloadRun run) {
        List<String> lines = new ArrayList<>();
        int nowhere = run.mountsNotTouched();
        if (nowhere > 0) {
            lines.add(Plurals.of(nowhere, "mount") + " not reloaded.");
        }
        BitSet unfinished = run.mountsTouchedAt(0);
        List<String> behind =
                IntStream.range(0, run.nodes().size())
                        .filter(n -> !run.mountsTouchedAt(n).equals(unfinished))
                        .mapToObj(n -> run.nodes().get(n).name())
                        .toList();
        unfinished.andNot(run.mountsTouchedAt(run.nodes().size() - 1));
        if (!behind.isEmpty()) {
            List<String> paths =
                    unfinished.stream()
                            .mapToObj(m -> run.plan().mounts().get(m).path().value())
                            .toList();
            lines.add(
                    "%s not reloaded on %s.".formatted(Plurals.some(paths), Plurals.some(behind)));
        }
        return lines;
    }
}
