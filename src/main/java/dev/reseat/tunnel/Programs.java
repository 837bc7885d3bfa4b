package dev.reseat.tunnel;

import dev.reseat.tunnel.TunnelFailure.Kind;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds the user's programs, and starts them so that no signal of the terminal reaches them and none outlives the JVM.
///
/// No shutdown hook ends them, because another hook may still wait for the answer to a reload.
final class Programs {
    static final boolean WINDOWS = File.separatorChar == '\\';

    /// A script that executes the program, and leaves a watcher on the JVM's pipe. The pipe closes however the JVM ends, also by
    /// `kill -9`. The watcher spares the rest of the process group, which may hold a browser that a login has opened.
    private static final String WATCHED =
            """
            exec 3<&0 </dev/null
            (
                PATH=/usr/bin:/bin:$PATH
                tree() { echo "$1"; for child in $(pgrep -P "$1"); do tree "$child"; done; }
                read -r _ <&3
                trap '' TERM
                kill $(tree $$)
            ) >/dev/null 2>&1 &
            exec "$@" 3<&-
            """;

    /// For macOS, which has no `setsid` program.
    static final List<String> PERL_SETSID =
            List.of("/usr/bin/perl", "-MPOSIX", "-e", "setsid; exec @ARGV", "--");

    private final Map<String, String> environment;
    private final List<String> detach;

    Programs(Map<String, String> environment) {
        this(environment, WINDOWS ? List.of() : newSession());
    }

    /// @param detach the command that runs its arguments in a session of their own
    Programs(Map<String, String> environment, List<String> detach) {
        this.environment = copy(environment);
        this.detach = detach;
    }

    private static List<String> newSession() {
        return Stream.of(List.of("/usr/bin/setsid"), List.of("/bin/setsid"), PERL_SETSID)
                .filter(command -> Files.isExecutable(Path.of(command.getFirst())))
                .findFirst()
                .orElse(List.of("setsid"));
    }

    private static Map<String, String> copy(Map<String, String> environment) {
        Map<String, String> copy =
                WINDOWS ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER) : new TreeMap<>();
        copy.putAll(environment);
        return copy;
    }

    /// Appends the folders of the usual installers to `PATH`, which is short after a start from the desktop. kubectl finds its
    /// credential helpers there too.
    static Map<String, String> withUsualFolders(Map<String, String> environment, String home) {
        if (WINDOWS) {
            return environment;
        }
        Set<String> folders = new LinkedHashSet<>(folders(environment));
        folders.addAll(
                List.of("/opt/homebrew/bin", "/usr/local/bin", "/opt/local/bin", "/snap/bin"));
        Stream.of(
                        ".local/bin",
                        "bin",
                        ".rd/bin",
                        ".docker/bin",
                        ".krew/bin",
                        "google-cloud-sdk/bin")
                .forEach(folder -> folders.add(home + "/" + folder));
        Map<String, String> longer = copy(environment);
        longer.put("PATH", String.join(File.pathSeparator, folders));
        return longer;
    }

    private static List<String> folders(Map<String, String> environment) {
        return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .filter(folder -> !folder.isEmpty())
                .toList();
    }

    Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    /// @param more variables beyond the user's
    /// @param merged true to read errors and output as one stream, in the order of writing
    Process start(String name, List<String> arguments, Map<String, String> more, boolean merged)
            throws TunnelFailure {
        List<String> command = new ArrayList<>(detach);
        if (!WINDOWS) {
            command.addAll(List.of("/bin/sh", "-c", WATCHED, "reseat-" + name));
        }
        command.add(find(name).toString());
        command.addAll(arguments);
        ProcessBuilder builder =
                ChildProcesses.builder(command, environment).redirectErrorStream(merged);
        builder.environment().putAll(more);
        try {
            // On Windows, a process without inherited streams gets a hidden console of its own,
            // which Ctrl+C doesn't reach.
            Process process = ChildProcesses.start(builder);
            if (WINDOWS) {
                process.getOutputStream().close();
            }
            endWithJvm(process);
            return process;
        } catch (IOException e) {
            throw new TunnelFailure(
                    Kind.NO_PROGRAM,
                    "Reseat couldn’t start %s.".formatted(name),
                    String.valueOf(e.getMessage()));
        }
    }

    /// Ties a process and its present descendants to the JVM. On Unix, the watcher has done that.
    static void endWithJvm(Process process) {
        if (WINDOWS) {
            Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .forEach(each -> WindowsJob.add(each.pid()));
        }
    }

    /// Skips relative folders and batch files: the first depend on where Reseat started, the second read arguments as commands.
    private Path find(String name) throws TunnelFailure {
        for (String folder : folders(environment)) {
            try {
                Path file = Path.of(folder.replace("\"", ""), WINDOWS ? name + ".exe" : name);
                if (file.isAbsolute() && Files.isRegularFile(file) && Files.isExecutable(file)) {
                    return file;
                }
            } catch (InvalidPathException _) {
                // The next folder may have it.
            }
        }
        throw new TunnelFailure(
                Kind.NO_PROGRAM,
                "Reseat can’t find %s, so install it or add its folder to PATH.".formatted(name));
    }
}
