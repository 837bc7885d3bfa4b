package dev.reseat.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/// Builds small static programs with Go.
final class GoBuild {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private GoBuild() {}

    /// Runs `go` with `arguments` in `directory`. Aborts the test if Go is missing or the modules can't be downloaded, or
    /// fails it under `RESEAT_CI=true`.
    static void run(Path directory, Map<String, String> settings, List<String> arguments) {
        Map<String, String> environment = new HashMap<>(settings);
        environment.put("CGO_ENABLED", "0");
        List<String> command = new ArrayList<>(List.of("go"));
        command.addAll(arguments);
        ToolRun run;
        try {
            run = ToolRun.download(directory, command, environment, LIMIT);
        } catch (UncheckedIOException e) {
            throw Tool.GO.missing();
        }
        if (run.exit() != 0) {
            throw Missing.because(
                    "Go can't build " + directory.getFileName() + ": " + run.lastWords());
        }
    }

    /// Returns a short hash of source files, under which their program is cached.
    static String hash(Path source, List<String> files) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (String name : files) {
                digest.update(name.getBytes(StandardCharsets.UTF_8));
                digest.update(Files.readAllBytes(source.resolve(name)));
            }
            return HexFormat.of().formatHex(digest.digest(), 0, 8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
