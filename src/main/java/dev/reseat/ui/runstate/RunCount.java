package dev.reseat.ui.runstate;

import dev.reseat.reload.RunName;
import dev.reseat.reload.state.Cells;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.text.Messages;

/// The one counter of a run. It counts what the nodes' bars count: each mount once for each node.
public final class RunCount {
    private RunCount() {}

    /// Returns `13 of 18 done`, or the name of a run that reloads no mounts, such as a step-down.
    public static String progress(ReloadRun run) {
        if (run.plan().mounts().isEmpty()) {
            return RunName.of(run.plan());
        }
        Cells.Counts cells = run.cells().counts();
        int done = cells.verified() + cells.unverified() - AwaitedEngines.of(run).cells();
        return Messages.text("board.stage.done", done, cells.all());
    }
}
