package dev.reseat.vault.answer;

import dev.reseat.vault.address.Namespace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One line of a node's log. Its texts have no tokens or hidden characters, and are bounded.
///
/// @param module the parts of the logger's name; a mount's logger has its plugin and its accessor among them
/// @param plugin a mount's accessor, or a plugin's name or file; may be empty
/// @param path a mount's path, which lacks `auth/` in a [Kind#RELOADED] line; may be empty
/// @param namespace null if the line names none
/// @param error the cause that the line gives beside its message; may be empty
public record LogLine(
        Kind kind,
        Level level,
        List<String> module,
        String plugin,
        String path,
        @Nullable Namespace namespace,
        String message,
        String error) {
    public enum Kind {
        /// The server itself says that it has reloaded a mount.
        RELOADED,
        /// The server itself says that a plugin's process has ended in order. The module names the mount that started it.
        EXITED,
        /// A standby couldn't follow a change, and restarts all its plugins.
        CORE_RESTART,
        /// A step-down, an election, a seal or a shutdown has begun.
        HANDOVER,
        OTHER
    }

    public enum Level {
        INFO,
        WARNING,
        ERROR
    }

    public LogLine {
        module = List.copyOf(module);
    }

    public String text() {
        return error.isEmpty() ? message : message + ": " + error;
    }
}
