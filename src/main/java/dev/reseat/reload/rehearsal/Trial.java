package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.plan.PluginChange;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A build that is tried before a plan changes anything.
///
/// @param copy what the active node does with a [CatalogCopy]
/// @param file the name of its file; empty if the snapshot lacks that
/// @param standbys the standbys to ask; may be empty
/// @param withOwnAnswer the nodes that have answered this token themselves. Any other may redirect without a start.
/// @param hasOptions true if a mount has options, which no trial passes on
public record Trial(
        PluginChange change,
        Copy copy,
        Optional<String> file,
        List<PlannedNode> standbys,
        Set<PlannedNode> withOwnAnswer,
        boolean hasOptions) {
    public enum Copy {
        NONE,
        /// The server checks the sum and executes the file, but none of the plugin's code runs.
        CHECKS_FILE,
        /// The plugin starts, without its variables.
        STARTS
    }

    public Trial {
        standbys = List.copyOf(standbys);
        withOwnAnswer = Set.copyOf(withOwnAnswer);
    }

    public static Trial ofFile(PluginChange change, Optional<String> file) {
        return new Trial(change, Copy.CHECKS_FILE, file, List.of(), Set.of(), false);
    }

    public Trial with(Copy other) {
        return new Trial(change, other, file, standbys, withOwnAnswer, hasOptions);
    }

    /// Returns true if no node starts the plugin. Such a trial has no entry in the history.
    public boolean onlyChecksFile() {
        return copy == Copy.CHECKS_FILE && standbys.isEmpty();
    }
}
