package dev.reseat.app;

import dev.reseat.servers.TestProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The complete program as its own process.
final class OwnProcess implements AutoCloseable {
    private final Process process;
    private final BufferedReader out;

    /// Starts it on JavaFX's headless platform.
    OwnProcess(String... arguments) throws IOException {
        this(Map.of(), headless(), arguments);
    }

    /// Starts it on the headless platform with more environment variables.
    OwnProcess(Map<String, String> environment, String... arguments) throws IOException {
        this(environment, headless(), arguments);
    }

    /// With the memory and compiler settings of the tests, which save a third of the time.
    private static List<String> headless() {
        List<String> options =
                new ArrayList<>(List.of("-Dglass.platform=Headless", "-Dprism.order=sw"));
        Stream.of(ProcessHandle.current().info().arguments().orElse(new String[0]))
                .filter(a -> a.startsWith("-XX:"))
                .forEach(options::add);
        return options;
    }

    private OwnProcess(Map<String, String> display, List<String> options, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        // Java finds the home by the system's list of users, not by HOME.
        command.add("-Duser.home=" + Files.createTempDirectory(TestProcess.home(), "user-"));
        command.add(TestProcess.NO_DEFAULTS);
        command.addAll(
                List.of(
                        "--enable-native-access=javafx.graphics,org.xerial.sqlitejdbc,dev.reseat",
                        "--module-path",
                        System.getProperty("jdk.module.path"),
                        "--module",
                        "dev.reseat/dev.reseat.app.Main"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = TestProcess.builder(command).redirectErrorStream(true);
        builder.environment().putAll(display);
        process = builder.start();
        out = process.inputReader();
    }

    /// Starts it as on a desktop.
    ///
    /// @param display environment variables that describe the display
    static OwnProcess with(Map<String, String> display, String... arguments) throws IOException {
        return new OwnProcess(display, List.of(), arguments);
    }

    /// Reads until a line matches.
    ///
    /// @return true if one did
    boolean says(Predicate<String> kind) throws IOException {
        String line = out.readLine();
        while (line != null && !kind.test(line)) {
            line = out.readLine();
        }
        return line != null;
    }

    /// Asks it to end, as a logout does. Its output stays readable.
    void terminate() {
        process.toHandle().destroy();
    }

    /// Reads the remaining output.
    List<String> rest() throws IOException {
        List<String> rest = new ArrayList<>();
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            rest.add(line);
        }
        return rest;
    }

    int exitCode() throws InterruptedException {
        process.waitFor(60, TimeUnit.SECONDS);
        return process.exitValue();
    }

    /// Kills it without a chance to clean up.
    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        try {
            process.waitFor(30, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        out.close();
    }
}
