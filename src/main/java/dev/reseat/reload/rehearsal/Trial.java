package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.plan.PluginChange;
import java.util.List;
import java.util.Set;

/// A build that is tried before a plan changes anything.
///
/// @param standbys the standbys to ask; empty to rehearse at the only node that runs plugins
/// @param withOwnAnswer the nodes that have answered this token themselves. Any other may redirect without a start.
/// @param hasOptions true if a mount has options, which no trial passes on
public record Trial(
        PluginChange change,
        List<PlannedNode> standbys,
        Set<PlannedNode> withOwnAnswer,
        boolean hasOptions) {
    public Trial {
        standbys = List.copyOf(standbys);
        withOwnAnswer = Set.copyOf(withOwnAnswer);
    }

    public boolean rehearses() {
        return standbys.isEmpty();
    }
}
