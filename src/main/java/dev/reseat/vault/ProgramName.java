package dev.reseat.vault;

import dev.reseat.text.ShellWords;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.Optional;

/// How a cure names a plugin's program.
///
/// @param file its path, or its name in the catalog; empty if neither is known
/// @param words a word for a shell if the file is known, and otherwise a description
public record ProgramName(Optional<String> file, String words) {
    public static final ProgramName UNKNOWN = new ProgramName(Optional.empty(), "the program");

    /// Quotes a file if needed. Otherwise, a pasted `chown` would change what is named before the first blank.
    public static ProgramName of(String file) {
        return new ProgramName(Optional.of(file), ShellWords.posix(file));
    }

    /// Names a file by its version, where no catalog is at hand. The history keeps no file names.
    public static ProgramName ofVersion(String plugin, Optional<PluginBuild> build) {
        String version = build.map(PluginBuild::version).orElse("");
        return new ProgramName(Optional.empty(), ("the file of " + plugin + " " + version).strip());
    }
}
