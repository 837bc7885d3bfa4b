package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.plan.PluginChange;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A build that is tried before a plan changes anything.
///
/// @param copy what the active node does with a [CatalogCopy]
/// @param file the name of its file; empty if the snapshot lacks that
/// @param standbys the standbys to ask; may be empty
/// @param required those of them that must start it, or the plan needs an override
/// @param withOwnAnswer the nodes that have answered this token themselves. Any other may redirect without a start.
/// @param hasOptions true if a mount has options, which no trial passes on
/// @param mayCheckFile true if token and route allow the check of the file, for a standby that can't be asked
public record Trial(
        PluginChange change,
        Copy copy,
        Optional<String> file,
        List<PlannedNode> standbys,
        List<PlannedNode> required,
        Set<PlannedNode> withOwnAnswer,
        boolean hasOptions,
        boolean mayCheckFile) {
    public enum Copy {
        NONE,
        /// The server checks the sum and executes the file, with variables that end nearly every program at once.
        CHECKS_FILE,
        /// The same check on every node of the plan. A standby of OpenBao 2.7.2 makes it with its own file.
        CHECKS_EACH_FILE,
        /// The plugin starts, without its variables.
        STARTS
    }

    public Trial {
        standbys = List.copyOf(standbys);
        required = List.copyOf(required);
        withOwnAnswer = Set.copyOf(withOwnAnswer);
    }

    public static Trial ofFile(PluginChange change, Optional<String> file) {
        return new Trial(
                change, Copy.CHECKS_FILE, file, List.of(), List.of(), Set.of(), false, true);
    }

    /// Checks the files of the build that a change replaces. Asked for its real entry, a standby would join the running process.
    public static Trial ofRunningFiles(PluginChange change) {
        PluginChange running =
                new PluginChange(change.type(), change.plugin(), change.from(), change.from());
        return ofFile(running, Optional.empty()).with(Copy.CHECKS_EACH_FILE);
    }

    public Trial with(Copy other) {
        return new Trial(
                change, other, file, standbys, required, withOwnAnswer, hasOptions, mayCheckFile);
    }

    /// Returns a copy that has to succeed on some standbys. A mount that gets no trial can add one that isn't asked yet.
    Trial requiring(List<PlannedNode> nodes) {
        List<PlannedNode> all =
                Stream.concat(standbys.stream(), nodes.stream()).distinct().toList();
        return new Trial(change, copy, file, all, nodes, withOwnAnswer, hasOptions, mayCheckFile);
    }

    /// Returns true if no node starts the plugin. Such a trial has no entry in the history.
    public boolean onlyChecksFile() {
        return copy == Copy.CHECKS_FILE && standbys.isEmpty();
    }
}
