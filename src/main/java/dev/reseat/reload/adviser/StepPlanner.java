package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.state.ReloadRun;

/// Tries steps out for the [Adviser]. Sends nothing.
@FunctionalInterface
public interface StepPlanner {

    ReloadPlan plan(FollowUp step);

    /// Returns what the nodes of a repair have answered about its programs since a run.
    default ProgramFiles files(ReloadRun after, ReloadPlan repair) {
        return ProgramFiles.UNKNOWN;
    }
}
