package dev.reseat.reload.shell;

import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.ReleaseFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Fills in `copy.sh`, which copies plugins to other nodes. No API tells the directory or the hosts, so the user fills those in.
/// Callers pass only paths that a shell takes literally.
public final class CopyScript {
    /// Stands for the name of a file that isn't known, or that a shell wouldn't take literally.
    public static final String UNKNOWN_FILE = "FILE";

    private static final String SET_HOSTS = "set -- ";
    private static final String UNKNOWN_HOSTS = SET_HOSTS + "SSH_HOSTS_OF_THE_STANDBYS";
    private static final String SAMPLE_CALL = "copy_file FILE SHA256 \"$@\"";
    private static final String COPY_FILE = "copy_file ";
    private static final String UNKNOWN_FILE_NOTE =
            ": 'Also replace each FILE near the end with the name of the plugin file whose sha256 follows it.'";
    private static final String TEMPLATE = withoutComments();

    private CopyScript() {}

    /// Copies a file to each node that lacks it, or has it with another sum than the registered one.
    ///
    /// @param nodes empty if they aren't known
    public static String ofFile(String file, PluginBuild build, List<String> nodes) {
        return script(hosts(nodes), Set.of(call(file, build)));
    }

    /// Copies the folder of a signed release to each node that lacks it.
    ///
    /// @param nodes empty if they aren't known
    public static String ofFolder(ReleaseFolder folder, PluginBuild build, List<String> nodes) {
        return ofFile(folder.file(), build, nodes);
    }

    /// Returns true if a command copies files, also one that an earlier release has stored.
    public static boolean copies(String command) {
        return command.contains("for host in ");
    }

    /// Joins any commands into one. Copy scripts for the same hosts merge, and come last.
    public static String joined(List<String> commands) {
        List<String> parts = new ArrayList<>();
        Map<String, Set<String>> callsByHosts = new LinkedHashMap<>();
        for (String command : commands) {
            if (command.isEmpty()) {
                continue;
            }
            Optional<String> hosts = hostsIn(command);
            if (hosts.isPresent()) {
                callsByHosts
                        .computeIfAbsent(hosts.get(), _ -> new LinkedHashSet<>())
                        .addAll(callsIn(command));
            } else {
                parts.add(command);
            }
        }
        callsByHosts.forEach((hosts, calls) -> parts.add(script(hosts, calls)));
        return String.join(";\n", parts);
    }

    private static Optional<String> hostsIn(String command) {
        return command.lines().filter(line -> line.startsWith(SET_HOSTS)).findFirst();
    }

    /// A stored plan can have `copy_folder`, with the same arguments.
    private static List<String> callsIn(String command) {
        return command.lines()
                .map(line -> line.replaceFirst("^copy_folder ", COPY_FILE))
                .filter(line -> line.startsWith(COPY_FILE))
                .toList();
    }

    private static String script(String hosts, Set<String> calls) {
        return TEMPLATE.replace(UNKNOWN_HOSTS, withNote(hosts, calls))
                .replace(SAMPLE_CALL, String.join("\n", calls));
    }

    /// Puts the note for these calls below the hosts, where the user fills in before pasting.
    private static String withNote(String hosts, Set<String> calls) {
        return calls.stream().anyMatch(call -> call.startsWith(COPY_FILE + UNKNOWN_FILE + " "))
                ? hosts + "\n" + UNKNOWN_FILE_NOTE
                : hosts;
    }

    private static String call(String path, PluginBuild build) {
        String sum = build.withoutSum() ? "" : build.sha256().replaceAll("\\W", "");
        return COPY_FILE + "%s '%s' \"$@\"".formatted(path, sum);
    }

    private static String hosts(List<String> nodes) {
        if (nodes.isEmpty()) {
            return UNKNOWN_HOSTS;
        }
        return nodes.stream()
                .map(node -> "SSH_HOST_OF_" + node.replaceAll("[^\\w.-]+", "_"))
                .collect(Collectors.joining(" ", SET_HOSTS, ""));
    }

    private static String withoutComments() {
        try (InputStream in =
                Objects.requireNonNull(CopyScript.class.getResourceAsStream("copy.sh"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                    .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
