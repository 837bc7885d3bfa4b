package dev.reseat.ui.text;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunName;
import dev.reseat.reload.state.Cells;
import dev.reseat.reload.state.ReloadRun;

/// Progress of a run. Counts nodes if one request covers several of them or they take turns, otherwise mounts.
///
/// @param done how many are verified or unverified
/// @param words the unit
public record RunCount(int done, int all, String words) {
    /// Counts a run in linear time over its nodes.
    public static RunCount of(ReloadRun run) {
        int nodes = run.plan().nodes().size();
        if (nodes == 1 || goesByMounts(run.plan())) {

            int all = run.plan().mounts().size();

            return new RunCount(
                    run.cells().mountsDone(), all, Messages.text("reload.count.mounts", all));
        }

        int done = 0;
        for (int n = 0; n < nodes; n++) {
            Cells.Counts c = run.cells().countsOf(n);

            done += c.verified() + c.unverified() == c.all() ? 1 : 0;
        }

        return new RunCount(done, nodes, Messages.text("reload.count.nodes"));
    }

    /// Returns the number with its unit, or the name of a run that reloads no mounts, such as a step-down.
    public static String progress(ReloadRun run) {
        if (run.plan().mounts().isEmpty()) {
            return RunName.of(run.plan());
        }
        RunCount count = of(run);
        return count.number() + " " + count.words();
    }

    public String number() {
        return Messages.text("reload.count", done, all);
    }

    private static boolean goesByMounts(ReloadPlan plan) {
        if (plan.walksAllNodes()) {
            return plan.steps().getLast().mounts().size() < plan.mounts().size();
        }
        return plan.steps().size() > 1 && !plan.choice().nodeByNode();
    }
}
