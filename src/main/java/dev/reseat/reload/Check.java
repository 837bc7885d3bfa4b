package dev.reseat.reload;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A result that the user should read before a reload.
///
/// @param text a sentence for the user
/// @param fails true if a node was found that can't start a new version. The plan is sent only if the user overrides this.
/// @param rehearsal the run that found it; null if it was found in another way
/// @param command shell commands that help; empty if there are none
/// @param nodes names of the nodes that it is about, if its code needs them
public record Check(
        Level level,
        String text,
        boolean fails,
        @Nullable RunId rehearsal,
        String command,
        Code code,
        List<String> nodes) {
    /// Begins the check that names the versions to go back to.
    public static final String WAY_BACK = "You can go back to ";

    /// Begins each check for a right without which the server refuses a request of the plan.
    public static final String LACKS = "Your token lacks ";

    public enum Level {
        PASS,
        /// True for every such reload on this server. The plan lists it, but the user doesn't have to confirm it.
        NOTE,
        /// A risk that the user decides about.
        WARNING,
        /// Certain to fail, so the plan can't be sent.
        STOP
    }

    /// Identifies the checks that other rules depend on. Journals contain these names: never change them.
    public enum Code {
        OTHER,
        /// The reload reaches nodes that serve, but that Reseat can't see. It is sent only if the user accepts that.
        UNSEEN_NODES,
        /// Nodes run no plugins now, but need a new program before they do.
        NEEDS_FILE,
        /// Nodes are sealed or stopped.
        ABSENT_NODES,
        /// Other nodes or mounts keep what they run, and start the new version by themselves later.
        STARTS_LATER
    }

    public Check {
        nodes = List.copyOf(nodes);
    }

    public Check(
            Level level, String text, boolean fails, @Nullable RunId rehearsal, String command) {
        this(level, text, fails, rehearsal, command, Code.OTHER, List.of());
    }

    /// Creates a check about nodes.
    public Check(Level level, Code code, List<String> nodes, String text, String command) {
        this(level, text, false, null, command, code, nodes);
    }

    /// Returns true if it still holds after a good reload, so that the verdict and the report repeat it.
    public boolean lasts() {
        return code == Code.NEEDS_FILE || code == Code.ABSENT_NODES || code == Code.STARTS_LATER;
    }

    public Check(Level level, String text) {
        this(level, text, false, null);
    }

    /// Returns true if it names the versions that the user can go back to.
    public boolean leadsBack() {
        return level == Level.PASS && text.startsWith(WAY_BACK);
    }

    /// Returns true if the server will refuse a request of the plan, because the token lacks a right.
    public boolean denied() {
        return level == Level.WARNING && text.startsWith(LACKS);
    }

    public Check(Level level, String text, boolean fails, @Nullable RunId rehearsal) {
        this(level, text, fails, rehearsal, "");
    }
}
