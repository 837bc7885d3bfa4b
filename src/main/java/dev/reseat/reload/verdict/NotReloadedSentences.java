package dev.reseat.reload.verdict;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import java.util.ArrayList;
import java.util.List;

/// Says which mounts and nodes a run left as they were.
public final class NotReloadedSentences {
    private NotReloadedSentences() {}

    /// Returns sentences for the verdict, none if everything was sent.
    public static List<String> of(ReloadRun run) {
        int mounts = run.plan().mounts().size();
        int nowhere = run.mountsNotTouched();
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
}
