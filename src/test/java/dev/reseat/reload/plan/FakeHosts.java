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
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Hosts for a plan's shell commands. Each is a folder, and the user is on `active`.
///
/// Only root could change a real owner. So the stand-ins keep it in the file's date, which `tar` and a rename take along.
/// The login may not read a file that has `FILE.closed` beside it.
final class FakeHosts {
    /// Has the sum of the line `right`.
    static final PluginBuild BUILD =
            new PluginBuild(
                    Plans.NEW.version(),
                    "55c97802b397ef4da0d8e2ecf4a8fa33c1f4755da0eacec54c62cacbbcfd9713");

    static final Plugin ROW = Example.row("docs/", "docs", BUILD);

    private static final long FIRST_DATE = 1_000_000_000;

    private final Path folder;
    private final String login;
    private final List<String> owners = new ArrayList<>();

    /// @param login the user as whom `ssh` logs in
    FakeHosts(Path folder, String login) throws IOException {
        this.folder = folder;
        this.login = login;
        for (String name : List.of("bin", "owners", "active", "bao-1", "bao-2")) {
            Files.createDirectories(folder.resolve(name));
        }
        standIn(
                "ssh",
                """
                [ "$1" = -T ] && shift || echo "asked for a terminal"
                cd "../$1" || exit 255
                exec sh -c "$2"
                """);
        standIn(
                "tar",
                """
                command -p tar "$@" || exit
                [ "$1" != -xpf ] || [ "$LOGIN" = root ] || find "$4" -type f -exec touch -d @%d {} +
                """
                        .formatted(dateOf(login + ":" + login)));
        standIn(
                "sha256sum",
                "[ ! -e \"$(readlink /proc/$$/fd/0).closed\" ] && command -p sha256sum \"$@\"");
        standIn(
                "stat",
                """
                [ "$3" != %A ] || { command -p stat "$@"; exit; }
                date=$(command -p stat -L -c %Y "$4") || exit
                known=${0%/bin/*}/owners/$date owner=root:root
                [ ! -e "$known" ] || read -r owner < "$known"
                case $3:$owner in *%G:[0-9]*) owner=UNKNOWN:UNKNOWN;; *%g:root:root) owner=0:0;; *%g:[a-z]*) owner=998:998;; esac
                command -p stat -L --printf %a: "$4" && printf '%s\\n' "$owner"
                """);
    }

    /// Returns the date that stands for an owner, in seconds.
    private long dateOf(String owner) throws IOException {
        if (!owners.contains(owner)) {
            owners.add(owner);
        }
        long date = FIRST_DATE + owners.indexOf(owner);
        Files.writeString(folder.resolve("owners/" + date), owner + "\n");
        return date;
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
        Files.setLastModifiedTime(file, FileTime.from(dateOf(owner), TimeUnit.SECONDS));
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
                        owners.get(
                                (int)
                                        (Files.getLastModifiedTime(file).to(TimeUnit.SECONDS)
                                                - FIRST_DATE)));
    }

    /// Lists all names in a host's folder, also hidden ones.
    List<String> names(String host) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(host))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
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
