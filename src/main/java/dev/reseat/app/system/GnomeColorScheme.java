package dev.reseat.app.system;

import dev.reseat.tunnel.ChildProcesses;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Reads GNOME's choice of a dark style. JavaFX sees only the GTK theme, which that choice doesn't change.
///
/// @param command prints the setting
/// @param variables the user's environment
public record GnomeColorScheme(List<String> command, Map<String, String> variables) {
    private static final int SECONDS = 2;

    public static GnomeColorScheme of(Map<String, String> variables) {
        return new GnomeColorScheme(
                List.of("gsettings", "get", "org.gnome.desktop.interface", "color-scheme"),
                variables);
    }

    /// Returns false on other desktops, and without an answer. Blocks for two seconds at most.
    public boolean prefersDark() {
        if (!variables.getOrDefault("XDG_CURRENT_DESKTOP", "").contains("GNOME")) {
            return false;
        }
        try {
            Process reading =
                    ChildProcesses.start(
                            ChildProcesses.builder(command, variables)
                                    .redirectError(Redirect.DISCARD));
            try (InputStream answer = reading.getInputStream()) {
                return reading.waitFor(SECONDS, TimeUnit.SECONDS)
                        && new String(answer.readAllBytes(), StandardCharsets.UTF_8)
                                .contains("prefer-dark");
            } finally {
                reading.destroyForcibly();
            }
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Leaves out the variables, which can hold a token.
    @Override
    public String toString() {
        return command.toString();
    }
}
