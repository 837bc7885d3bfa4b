package dev.reseat.reload.shell;

import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.ReleaseFolder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Formats commands that compare or copy a plugin's files, for the user to paste into a POSIX shell. No API tells the directory
/// or the hosts, so the user fills those in. Callers pass only paths that a shell takes literally.
public final class FileCommands {
    /// Uses no `#`, which is an error at the prompt of zsh, and hides all commands once the lines are joined.
    private static final String BEFORE_COPY =
            """
            : 'Run this on a node whose file is right, usually the active one. Let ssh log in as root or as the owner of that file.';
            : 'A copy loses capabilities from setcap, so set them again on that host.';
            cd PLUGIN_DIRECTORY
            """;

    /// Hosts can number one user differently, so only an owner without a name goes by its number. That name travels as input,
    /// where it stays text. The copy gets another name first, because a server may start the file meanwhile.
    /// `chmod` restores the setgid bit, which `chown` clears.
    private static final String COPY =
            """
            format=%a:%U:%G; stat -c $format -L {file} | grep -q UNKNOWN && format=%a:%u:%g
            rights=$(stat -c $format -L {file}) || rights='?'
            for host in {hosts}; do
            {skip}\
              scp -p {file} "$host:PLUGIN_DIRECTORY/{file}.new" &&
              printf %s "$rights" | ssh "$host" 'cd PLUGIN_DIRECTORY && rights=$(cat) &&
                {check} &&
                { chown -- "${rights#*:}" {file}.new && chmod "${rights%%:*}" {file}.new &&
                  test "$(stat -c '$format' {file}.new)" = "$rights" ||
                  echo "WARNING: check the owner and mode of {file} on $(uname -n)"; } &&
                mv {file}.new {file}'
            done\
            """;

    /// Compares mode and owner too, because root can execute and read a file that the server's user can't.
    private static final String SKIP =
            """
              printf %s "$rights" | ssh "$host" 'cd PLUGIN_DIRECTORY && rights=$(cat) &&
                test -x {file} && test "$(stat -c '$format' {file})" = "$rights" &&
                {sum} > /dev/null 2>&1 &&
                echo "{file} on $(uname -n) is right already"' && continue
            """;

    private FileCommands() {}

    /// Compares a file with the sum of a build, also if a script joins the lines. Empty without a sum.
    public static Optional<String> compare(String path, PluginBuild build) {
        return checksum(path, build).map(sum -> executable(path, path) + ";\n" + sum);
    }

    /// Copies a file to each node that isn't known to have it. Without a sum, none is.
    ///
    /// @param nodes empty if they aren't known
    public static String copy(String file, PluginBuild build, List<String> nodes) {
        String skip = checksum(file, build).map(sum -> SKIP.replace("{sum}", sum)).orElse("");
        return BEFORE_COPY
                + COPY.replace("{skip}", skip)
                        .replace("{check}", checkCopy(file + ".new", file, build))
                        .replace("{hosts}", hosts(nodes))
                        .replace("{file}", file);
    }

    /// Unpacks over a folder that exists, so that it also completes one which has only the program.
    ///
    /// @param nodes empty if they aren't known
    public static String copyFolder(ReleaseFolder folder, PluginBuild build, List<String> nodes) {
        String loop =
                """
                for host in %s; do
                  tar -cf - %s | ssh "$host" 'cd PLUGIN_DIRECTORY && tar -xpf - &&
                    %s'
                done\
                """
                        .formatted(
                                hosts(nodes),
                                folder.path(),
                                checkCopy(folder.file(), folder.file(), build));
        return BEFORE_COPY + loop;
    }

    private static String hosts(List<String> nodes) {
        if (nodes.isEmpty()) {
            return "SSH_HOSTS_OF_THE_STANDBYS";
        }
        return nodes.stream()
                .map(n -> "SSH_HOST_OF_" + n.replaceAll("[^\\w.-]+", "_"))
                .collect(Collectors.joining(" "));
    }

    private static String checkCopy(String path, String shown, PluginBuild build) {
        return "{ %s; }".formatted(executable(path, shown + " on $(uname -n)"))
                + checksum(path, build).map(" &&\n    "::concat).orElse("");
    }

    /// Only warns, so that the sum still decides the exit code.
    private static String executable(String path, String shown) {
        return "test -x \"%s\" || echo \"WARNING: %s is missing or not executable\""
                .formatted(path, shown);
    }

    private static Optional<String> checksum(String path, PluginBuild build) {
        if (build.withoutSum()) {
            return Optional.empty();
        }
        return Optional.of(
                "echo \"%s  %s\" | sha256sum -c"
                        .formatted(build.sha256().replaceAll("\\W", ""), path));
    }
}
