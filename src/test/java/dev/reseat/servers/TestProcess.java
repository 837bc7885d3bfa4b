package dev.reseat.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Prepares every program that a test starts, so that it sees nothing of the person who runs the test.
public final class TestProcess {
    /// The Java option that keeps this computer's defaults file from Reseat.
    public static final String NO_DEFAULTS = "-Dreseat.noDefaults=true";

    /// Matches the variables that programs need to start, and those for language and time zone.
    private static final Pattern OF_SYSTEM =
            Pattern.compile(
                    "(?i)PATH|PATHEXT|LD_LIBRARY_PATH|JAVA_HOME|SystemRoot|SystemDrive|windir|ComSpec|WINE.*"
                            + "|TMPDIR|TEMP|TMP|LANG|LANGUAGE|LC_.*|LOCPATH|TZ");

    private static final Pattern OF_VAULT = Pattern.compile("(?i)(VAULT|BAO|RESEAT)_.*");

    private TestProcess() {}

    public static ProcessBuilder builder(String... command) {
        return builder(List.of(command));
    }

    /// Keeps only the system's variables, and sets a home inside `target`.
    public static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command.toArray(String[]::new));
        builder.environment().keySet().removeIf(OF_SYSTEM.asMatchPredicate().negate());
        builder.environment().put("HOME", home().toString());
        return builder;
    }

    /// Keeps the person's proxy, authorities, mirrors and caches, which a download needs.
    static ProcessBuilder downloader(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(OF_VAULT.asMatchPredicate());
        return builder;
    }

    public static Path home() {
        try {
            return Files.createDirectories(Folders.project().resolve("target").resolve("home"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
