package dev.reseat.reload.shell;

import dev.reseat.vault.plugins.PluginBuild;
import java.util.Optional;

/// Formats commands that compare a plugin's file, for the user to paste into a POSIX shell. Callers pass only paths that a shell
/// takes literally.
public final class FileCommands {
    private FileCommands() {}

    /// Compares a file with the sum of a build, also if a script joins the lines. A wrong mode only warns, so the sum decides the
    /// exit code. Empty without a sum.
    public static Optional<String> compare(String path, PluginBuild build) {
        if (build.withoutSum()) {
            return Optional.empty();
        }
        return Optional.of(
                """
                test -x "%1$s" || echo "WARNING: %1$s is missing or not executable";
                echo "%2$s  %1$s" | sha256sum -c\
                """
                        .formatted(path, build.sha256().replaceAll("\\W", "")));
    }
}
