package dev.reseat.practice.state;

import java.time.Duration;

/// One binary in the plugin folder of one node.
///
/// @param sha256 hex, of the current file
/// @param start how long its process takes to start
/// @param trouble the defect to simulate
/// @param shared true if one process serves all its mounts (multiplexing)
public record PluginFile(String sha256, Duration start, Trouble trouble, boolean shared) {
    /// The start time of most programs.
    public static final Duration START = Duration.ofMillis(250);

    /// Defects of a binary.
    public sealed interface Trouble {
        Trouble NONE = new None();

        record None() implements Trouble {}

        record NotExecutable() implements Trouble {}

        /// It starts, but refuses to set up a mount.
        record SetupFails(String text) implements Trouble {}

        /// It sets up a mount, but can't initialize it.
        record InitialisingFails(String text) implements Trouble {}

        /// It serves mounts, but can't read their `config`.
        record ReadingFails(String text) implements Trouble {}

        /// It starts and sets up mounts, then answers no request.
        record Hangs() implements Trouble {}
    }

    /// Creates a program that works, with one process for each mount.
    public static PluginFile working(String sha256) {
        return new PluginFile(sha256, START, Trouble.NONE, false);
    }

    public PluginFile in(Trouble other) {
        return new PluginFile(sha256, start, other, shared);
    }

    public PluginFile starting(Duration time) {
        return new PluginFile(sha256, time, trouble, shared);
    }
}
