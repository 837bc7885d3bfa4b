package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.state.ReloadRun;

/// Tries steps out for the [Adviser]. Sends nothing.
@FunctionalInterface
public interface StepPlanner {

    ReloadPlan plan(FollowUp step);

    /// Returns true if a plan is sent only once the user says that each node has the right file.
    default boolean needsComparedSums(ReloadPlan plan) {
        return false;
    }

    /// Returns what the nodes of a repair have answered about its programs since a run.
    default ProgramFiles files(ReloadRun after, ReloadPlan repair) {
        return ProgramFiles.UNKNOWN;
    }
}
