package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.advice.FollowUp;

/// Tries steps out for the [Adviser]. Sends nothing.
@FunctionalInterface
public interface StepPlanner {

    ReloadPlan plan(FollowUp step);

    /// Returns what the nodes of a plan have answered about its programs.
    default ProgramFiles files(ReloadPlan repair) {
        return ProgramFiles.UNKNOWN;
    }
}
