package dev.reseat.servers;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A test's main class in a JVM that leads its own process group, as a program in a terminal does.
public final class SeparateJvm implements AutoCloseable {
    private final Process process;
    private final Path output;

    /// @param output receives all that it prints
    public SeparateJvm(Class<?> main, Path output, String... arguments) {
        this.output = output;
        // A build in the background ignores SIGINT, and would pass that on.
        List<String> command = new ArrayList<>(List.of("setsid", "env", "--default-signal"));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", classPath(main), main.getName()));
        command.addAll(List.of(arguments));
        try {
            process =
                    TestProcess.builder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns a class path with this test class and all that it uses, also where tests run as a module.
    public static String classPath(Class<?> main) {
        return String.join(
                File.pathSeparator,
                location(main),
                System.getProperty("jdk.module.path", ""),
                System.getProperty("java.class.path"));
    }

    private static String location(Class<?> type) {
        return Path.of(
                        URI.create(
                                type.getProtectionDomain()
                                        .getCodeSource()
                                        .getLocation()
                                        .toString()))
                .toString();
    }

    /// Waits for a line that starts with this word, and returns its rest.
    public String await(String word) {
        return Await.value(
                word + " is printed",
                Await.PATIENCE,
                () -> {
                    boolean alive = process.isAlive();
                    String printed = Folders.read(output);
                    String rest =
                            printed.substring(0, printed.lastIndexOf('\n') + 1)
                                    .lines()
                                    .filter(line -> line.startsWith(word))
                                    .map(line -> line.substring(word.length()).strip())
                                    .findFirst()
                                    .orElse(null);
                    if (rest == null && !alive) {
                        throw new AssertionError("ended without " + word + ":\n" + printed);
                    }
                    return rest;
                });
    }

    /// Sends a signal such as `INT` to its whole process group.
    public void signalGroup(String signal) {
        ToolRun run =
                ToolRun.of(
                        List.of("kill", "-s", signal, "--", "-" + process.pid()),
                        Map.of(),
                        Await.PATIENCE);
        if (run.exit() != 0) {
            throw new AssertionError(run.lastWords());
        }
    }

    /// Closes its standard input, and waits for its end.
    public void release() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Await.until("the JVM ends", () -> !process.isAlive());
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
