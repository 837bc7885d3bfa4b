package dev.reseat.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A running `bao server` or `vault server`, which ends with this JVM at the latest.
final class ServerProcess {
    private static final Duration ENDS = Duration.ofSeconds(15);

    private final Process process;
    private final Path directory;
    private final Thread hook;

    private ServerProcess(Process process, Path directory) {
        this.process = process;
        this.directory = directory;
        this.hook = Thread.ofPlatform().unstarted(this::endAtOnce);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /// Starts the server with `arguments` in `directory` and appends its output to `server.log` there. Hides the user's
    /// own server settings from it.
    ///
    /// @param before a command that becomes the server, or nothing
    static ServerProcess start(
            List<String> before, ServerBinary binary, Path directory, List<String> arguments) {
        List<String> command = new ArrayList<>(before);
        command.addAll(List.of(binary.path().toString(), "server"));
        command.addAll(arguments);
        return start(command, directory);
    }

    /// Starts another command of the server's program in the same way.
    static ServerProcess start(List<String> command, Path directory) {
        ProcessBuilder builder = TestProcess.builder(command).directory(directory.toFile());
        builder.environment().put("HOME", directory.toString());
        builder.redirectErrorStream(true);
        builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        builder.redirectOutput(
                ProcessBuilder.Redirect.appendTo(directory.resolve("server.log").toFile()));
        try {
            return new ServerProcess(builder.start(), directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long pid() {
        return process.pid();
    }

    boolean alive() {
        return process.isAlive();
    }

    /// Asks it to end (SIGTERM), and kills it if it doesn't.
    void stop() {
        process.destroy();
        if (!ended(ENDS)) {
            process.destroyForcibly();
        }
        gone();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException alreadyShuttingDown) {
            // The hook then runs anyway and finds nothing to end.
        }
    }

    /// Kills it (SIGKILL). Its plugins continue, as after a crash, and end with this JVM at the latest.
    void kill() {
        process.destroyForcibly();
        gone();
    }

    private void gone() {
        if (!ended(ENDS)) {
            throw new IllegalStateException("server " + process.pid() + " does not end");
        }
    }

    private void endAtOnce() {
        process.destroyForcibly();
        ended(ENDS);
        new PluginProcesses(directory).end();
    }

    private boolean ended(Duration limit) {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a server ends", e);
        }
    }
}
