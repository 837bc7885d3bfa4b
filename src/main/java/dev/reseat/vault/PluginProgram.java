package dev.reseat.vault;

import java.util.List;
import java.util.regex.Pattern;

/// The program of a catalog row.
///
/// @param command the name of its file in the plugin directory
/// @param sha256 hex, as registered
/// @param container true if it runs from a container image, so that the command alone starts nothing
public record PluginProgram(
        String command, List<String> args, String sha256, boolean container, EntrySource source) {
    private static final Pattern MISSING =
            Pattern.compile("validating the command path|no such file", Pattern.CASE_INSENSITIVE);

    public PluginProgram {
        args = List.copyOf(args);
    }

    public PluginProgram(String command, List<String> args, String sha256, boolean container) {
        this(command, args, sha256, container, EntrySource.API);
    }

    /// Returns true if a server's words say that the program is missing or unreadable.
    public static boolean missing(String words) {
        return MISSING.matcher(words).find();
    }
}
