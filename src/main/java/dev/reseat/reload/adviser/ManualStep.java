package dev.reseat.reload.adviser;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.List;
import java.util.Optional;

/// Work that the user does outside Reseat.
///
/// @param text sentences for the user
/// @param lacking the nodes that need a program; empty if the step is about something else
/// @param program the registered build to copy, if it is a single one with a sha256
/// @param command a shell command that helps; may be empty
/// @param reloads the mounts of one namespace that the user is to reload
/// @param nodes those to restart, or on which a cause is to be removed; empty if it names none
public record ManualStep(
        Kind kind,
        String text,
        List<String> lacking,
        Optional<PluginBuild> program,
        String command,
        List<MountLocation> reloads,
        List<String> nodes) {
    public enum Kind {
        REMOVE_CAUSE,
        /// Makes sure that a step does no harm.
        CHECK_FILES,
        /// Tries a test read that has had no result since its mount's reload.
        TRY_READ,
        /// Makes nodes reachable, so that the user needn't accept them as unseen.
        REACH_NODES,
        /// Points the user's shell or saved connection to a node that serves.
        CHANGE_ADDRESS,
        /// Gets a new token, because the server refuses the old one.
        SIGN_IN,
        RESTART_SERVER,
        /// Follows a restart that no step of Reseat follows.
        RELOAD_ALL_NODES,
        /// Keeps clients from writing to mounts that are down on a standby.
        PAUSE_WRITES,
        /// Reloads mounts of another namespace, which no plan of this one can name.
        RELOAD_ELSEWHERE,
        /// Completes a disable or move of a mount.
        FINISH_DISABLE,
        /// Removes what keeps a step from being sent, such as a missing right.
        REMOVE_OBSTACLE
    }

    public ManualStep {
        lacking = List.copyOf(lacking);
        reloads = List.copyOf(reloads);
        nodes = List.copyOf(nodes);
    }

    public ManualStep(
            Kind kind,
            String text,
            List<String> lacking,
            Optional<PluginBuild> program,
            String command) {
        this(kind, text, lacking, program, command, List.of(), List.of());
    }

    ManualStep(Kind kind, String text, String command) {
        this(kind, text, List.of(), Optional.empty(), command);
    }

    ManualStep(Kind kind, String text) {
        this(kind, text, "");
    }

    /// Returns a copy that names nodes.
    public ManualStep on(List<String> names) {
        return new ManualStep(kind, text, lacking, program, command, reloads, names);
    }

    /// Lists the comparisons of sums that a plan asks for.
    public static List<ManualStep> comparisons(ReloadPlan plan) {
        return plan.checks().stream()
                .filter(c ->
                        (c.code() == Check.Code.NEEDS_NEW_FILE
                                        || c.code() == Check.Code.SHARED_FILE)
                                && !c.nodes().isEmpty())
                .map(c -> new ManualStep(Kind.CHECK_FILES, c.text(), c.command()))
                .toList();
    }
}
