package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.servers.Await;
import dev.reseat.servers.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A shell in a folder, where `reseat` starts the complete program. It leads its own process group, as in a terminal.
public final class CommandShell {
    public final Map<String, String> environment = new HashMap<>();
    private final Path folder;
    private final Path output;

    public CommandShell(Path folder, String address, String token)
            throws IOException, InterruptedException {
        this(folder, address, token, ProgramJvm.command());
    }

    CommandShell(Path folder, String address, String token, String program) throws IOException {
        this.folder = folder;
        this.output = folder.resolve("output.txt");
        environment.putAll(
                Map.of(
                        "HOME",
                        folder.toString(),
                        "XDG_CONFIG_HOME",
                        folder.toString(),
                        "XDG_STATE_HOME",
                        folder.toString(),
                        "LC_ALL",
                        "C.UTF-8",
                        "PATH",
                        folder.resolve("bin") + ":" + System.getenv("PATH"),
                        "VAULT_ADDR",
                        address,
                        "VAULT_TOKEN",
                        token));
        install("reseat", program);
    }

    /// The folder of connections and history.
    Path data() throws IOException {
        return Files.createDirectories(folder.resolve("reseat"));
    }

    public void install(String name, String command) throws IOException {
        Path file = Files.createDirectories(folder.resolve("bin")).resolve(name);
        Files.writeString(file, "#!/bin/sh\nexec " + command + " \"$@\"\n");
        assertTrue(file.toFile().setExecutable(true));
    }

    Process start(String script) throws IOException {
        // A build in the background ignores SIGINT, and would pass that on.
        ProcessBuilder builder =
                TestProcess.builder("setsid", "env", "--default-signal", "sh", "-ec", script);
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /// Runs a script that must succeed, and returns what it has printed.
    public String run(String script) throws IOException, InterruptedException {
        assertEquals(0, end(start(script)), () -> script + "\n" + printed());
        return printed();
    }

    int end(Process process) throws InterruptedException {
        try {
            assertTrue(process.waitFor(3, TimeUnit.MINUTES), this::printed);
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    void await(Process process, String text) {
        Await.until(text + " is printed", () -> printed().contains(text) || !process.isAlive());
        assertTrue(printed().contains(text), this::printed);
    }

    String printed() {
        try {
            return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
