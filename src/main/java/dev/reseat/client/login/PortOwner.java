package dev.reseat.client.login;

import dev.reseat.tunnel.ChildProcesses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Names the program that listens on a port of this computer. Asks `lsof`, which macOS and most Linux systems have.
final class PortOwner {
    private static final String UNKNOWN = "another program";
    private static final int SECONDS = 2;

    private PortOwner() {}

    /// Returns its name and process ID, such as `bao (process 4711)`, or that it is unknown. Blocks.
    static String of(int port) {
        var command = new ProcessBuilder("lsof", "-nP", "-iTCP:" + port, "-sTCP:LISTEN", "-Fpc");
        try {
            Process lsof =
                    ChildProcesses.start(command.redirectError(ProcessBuilder.Redirect.DISCARD));
            try {
                if (!lsof.waitFor(SECONDS, TimeUnit.SECONDS)) {
                    return UNKNOWN;
                }
                return name(
                        new String(lsof.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            } finally {
                lsof.destroy();
            }
        } catch (IOException e) {
            return UNKNOWN;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return UNKNOWN;
        }
    }

    /// @param listed a line for each field, which begins with a letter: `p` for the process, `c` for its command
    private static String name(String listed) {
        Map<String, String> fields =
                listed.lines()
                        .filter(line -> !line.isEmpty())
                        .collect(
                                Collectors.toMap(
                                        line -> line.substring(0, 1),
                                        line -> line.substring(1),
                                        (first, _) -> first));
        String process = fields.getOrDefault("p", "");
        if (process.equals(String.valueOf(ProcessHandle.current().pid()))) {
            return "another window of Reseat";
        }
        return process.isEmpty() || !fields.containsKey("c")
                ? UNKNOWN
                : fields.get("c") + " (process " + process + ")";
    }
}
