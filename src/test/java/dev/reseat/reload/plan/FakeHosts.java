package dev.reseat.reload.plan;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.servers.ToolRun;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Hosts for a plan's shell commands. Each is a folder, and the user is on `active`.
///
/// Only root could change a real owner. So the stand-ins keep it in `FILE.owner`, which a rename takes along. The login may not
/// read a file that has `FILE.closed` beside it.
final class FakeHosts {
    /// Has the sum of the line `right`.
    static final PluginBuild BUILD =
            new PluginBuild(
                    Plans.NEW.version(),
                    "55c97802b397ef4da0d8e2ecf4a8fa33c1f4755da0eacec54c62cacbbcfd9713");

    static final Plugin ROW = Example.row("docs/", "docs", BUILD);

    private final Path folder;
    private final String login;

    /// @param login the user as whom `ssh` logs in
    FakeHosts(Path folder, String login) throws IOException {
        this.folder = folder;
        this.login = login;
        for (String name : List.of("bin", "active", "bao-1", "bao-2")) {
            Files.createDirectories(folder.resolve(name));
        }
        standIn(
                "ssh",
                """
                [ "$1" = -T ] && shift || echo "asked for a terminal"
                cd "../$1" || exit 255
                exec sh -c 'test() { case $1 in -r) [ ! -e "$2.closed" ] || return; esac; [ "$@" ]; }; '"$2"
                """);
        standIn(
                "scp",
                """
                to=../${3%%:*}/${3#*:}
                cp -p "$2" "$to" && echo "$LOGIN:$LOGIN" > "$to.owner" && echo "sent to ${3%%:*}"
                """);
        standIn(
                "chown",
                """
                [ "$LOGIN" = root ] || [ "$2" = "$LOGIN:$LOGIN" ] || exit
                [ "$2" != '?' ] && chmod g-s "$3" && printf '%s\\n' "$2" > "$3.owner"
                """);
        standIn("mv", "command -p mv \"$1\" \"$2\" && command -p mv \"$1.owner\" \"$2.owner\"");
        standIn(
                "stat",
                """
                [ "$2" != %A ] || { command -p stat "$@"; exit; }
                for file; do :; done
                read -r owner < "$file.owner" || exit
                case $2:$owner in *%G:[0-9]*) owner=UNKNOWN:UNKNOWN;; *%g:root:root) owner=0:0;; *%g:[a-z]*) owner=998:998;; esac
                command -p stat --printf %a: "$file" && printf '%s\\n' "$owner"
                """);
    }

    void standIn(String name, String script) throws IOException {
        Path file = Files.writeString(folder.resolve("bin").resolve(name), "#!/bin/sh\n" + script);
        assertTrue(file.toFile().setExecutable(true));
    }

    /// @param path such as `bao-1/docs`
    /// @param mode in octal digits
    void put(String path, String content, String mode, String owner) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content + "\n");
        Files.writeString(folder.resolve(path + ".owner"), owner + "\n");
        Files.setAttribute(file, "unix:mode", Integer.parseInt(mode, 8));
    }

    /// Keeps the login from reading a file.
    void close(String path) throws IOException {
        Files.createFile(folder.resolve(path + ".closed"));
    }

    /// Formats `right 750 vault:vault`, or `missing`.
    String file(String path) throws IOException {
        Path file = folder.resolve(path);
        if (!Files.exists(file)) {
            return "missing";
        }
        return "%s %o %s"
                .formatted(
                        Files.readString(file).strip(),
                        (int) Files.getAttribute(file, "unix:mode") & 07777,
                        Files.readString(folder.resolve(path + ".owner")).strip());
    }

    /// Fills in the placeholders as text, and runs the commands.
    ToolRun paste(String commands) throws IOException {
        return paste(commands, "sh < \"$0\"");
    }

    /// @param shell starts a shell that reads the commands from the file `$0`
    ToolRun paste(String commands, String shell) throws IOException {
        String filled = commands.replace("PLUGIN_DIRECTORY", ".").replace("SSH_HOST_OF_", "");
        Path pasted = Files.writeString(folder.resolve("pasted"), filled + "\n");
        String start = "cd \"${0%/*}\" && PATH=$PWD/bin:$PATH && cd active && " + shell;
        return ToolRun.of(
                List.of("sh", "-c", start, pasted.toString()),
                Map.of("LOGIN", login),
                Duration.ofMinutes(1));
    }
}
