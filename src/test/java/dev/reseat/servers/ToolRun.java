package dev.reseat.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Result of a command-line tool.
///
/// @param out its standard output
/// @param err its standard error
public record ToolRun(int exit, String out, String err) {

    /// Runs `command` to its end. Adds `extra` to the variables of a [TestProcess].
    /// Throws [UncheckedIOException] if the program doesn't exist, and kills it after `limit`.
    public static ToolRun of(List<String> command, Map<String, String> extra, Duration limit) {
        return in(Path.of("").toAbsolutePath(), command, extra, limit);
    }

    /// Runs `command` in `directory`.
    static ToolRun in(
            Path directory, List<String> command, Map<String, String> extra, Duration limit) {
        return run(TestProcess.builder(command).directory(directory.toFile()), extra, limit);
    }

    /// Runs a tool that downloads, with the person's proxy.
    static ToolRun download(
            Path directory, List<String> command, Map<String, String> extra, Duration limit) {
        return run(TestProcess.downloader(command).directory(directory.toFile()), extra, limit);
    }

    private static ToolRun run(ProcessBuilder builder, Map<String, String> extra, Duration limit) {
        try {
            Path out = Files.createTempFile("reseat-", ".out");
            Path err = Files.createTempFile("reseat-", ".err");
            try {
                builder.environment().putAll(extra);
                builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
                Process process =
                        builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
                waitFor(process, builder.command(), limit);
                return new ToolRun(
                        process.exitValue(), Files.readString(out), Files.readString(err));
            } finally {
                Files.deleteIfExists(out);
                Files.deleteIfExists(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void waitFor(Process process, List<String> command, Duration limit) {
        try {
            if (process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted: " + command.getFirst(), e);
        }
        process.destroyForcibly();
        throw new IllegalStateException(
                command.getFirst() + " did not end within " + limit.toSeconds() + " s");
    }

    /// The last line of output, as a short reason.
    public String lastWords() {
        List<String> lines = (out + "\n" + err).lines().filter(line -> !line.isBlank()).toList();
        return lines.isEmpty() ? "exit code " + exit : lines.getLast().strip();
    }
}
