package dev.reseat.history;

import dev.reseat.reload.ReloadPlan;
import tools.jackson.databind.JsonNode;

/// Exports a plan that hasn't run.
public final class PlanExport {
    private PlanExport() {}

    /// Returns it as the report of a run has it.
    public static JsonNode of(ReloadPlan plan) {
        return StoredJson.tree(plan);
    }
}
