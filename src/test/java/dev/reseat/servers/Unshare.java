package dev.reseat.servers;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Commands that give a test's server its own host name or its own `/etc/hosts`, in Linux namespaces.
final class Unshare {
    private Unshare() {}

    /// Aborts the test if this user can't create namespaces, or fails it under `RESEAT_CI=true`.
    static void require() {
        List<String> command = new ArrayList<>(hostName("trial"));
        command.add("true");
        try {
            if (ToolRun.of(command, Map.of(), Await.PATIENCE).exit() == 0) {
                return;
            }
        } catch (UncheckedIOException _) {
            // The message below covers it.
        }
        throw Missing.because(
                "Nodes can't get their own host names: needs unshare on Linux, as root or with user namespaces");
    }

    /// Returns the words to put before a command.
    static List<String> hostName(String name) {
        return inside("--uts", "hostname \"$0\"", name);
    }

    /// Returns the words to put before a command.
    static List<String> hosts(Path file) {
        return inside("--mount", "mount --bind \"$0\" /etc/hosts", file.toString());
    }

    static boolean root() {
        return System.getProperty("user.name").equals("root");
    }

    private static List<String> inside(String namespace, String setUp, String value) {
        List<String> command = new ArrayList<>(List.of("unshare", namespace));
        if (!root()) {
            command.addAll(List.of("--map-current-user", "--keep-caps"));
        }
        command.addAll(List.of("sh", "-c", setUp + " && exec \"$@\"", value));
        return command;
    }
}
