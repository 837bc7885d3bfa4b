package dev.reseat.servers;

import dev.reseat.tunnel.Tunnels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// The home of a test's user. Its `PATH` has only the programs that the test has put there, with the test's configuration.
public record UserPrograms(Path home) {
    public Map<String, String> environment() {
        // Without a locale, the JVM that answers ssh finds no classes in a folder beyond ASCII.
        return Map.of(
                "LANG", "C.UTF-8", "HOME", home.toString(), "PATH", home.resolve("bin").toString());
    }

    public Tunnels tunnels() {
        return new Tunnels(environment());
    }

    /// Adds a program for `sh`.
    public Path install(String name, String lines) {
        return Folders.script(home.resolve("bin").resolve(name), lines);
    }

    /// Returns all processes that run with this home, whoever is their parent now.
    public List<ProcessHandle> running() {
        return ProcessHandle.allProcesses()
                .filter(process -> words(process, "environ").contains("HOME=" + home))
                .toList();
    }

    /// Returns the processes of a program that have this argument, oldest first.
    public List<ProcessHandle> running(String program, String argument) {
        return running().stream()
                .filter(process -> process.info().command().orElse("").endsWith("/" + program))
                .filter(process -> words(process, "cmdline").contains(argument))
                .sorted(
                        Comparator.comparing(
                                process -> process.info().startInstant().orElse(Instant.MAX)))
                .toList();
    }

    /// Fails unless all processes end.
    public void awaitNoneRunning() {
        Await.until("no process of " + home + " is left", () -> running().isEmpty());
    }

    /// Returns the arguments and variables of all processes, as other programs of the user could read them.
    public String visible() {
        return running().stream()
                .map(process -> words(process, "cmdline") + " " + words(process, "environ"))
                .toList()
                .toString();
    }

    private static List<String> words(ProcessHandle process, String file) {
        try {
            byte[] bytes =
                    Files.readAllBytes(Path.of("/proc", String.valueOf(process.pid()), file));
            return List.of(new String(bytes, StandardCharsets.UTF_8).split("\0", -1));
        } catch (IOException _) {
            return List.of();
        }
    }
}
