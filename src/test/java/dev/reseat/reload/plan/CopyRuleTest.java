package dev.reseat.reload.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.servers.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the copy loop for each login, original and file of a host. It only adds, and names each difference.
@EnabledOnOs(OS.LINUX)
class CopyRuleTest {
    private static final List<File> FILES =
            Stream.of(
                            "right 755 root:root",
                            "right 755 vault:vault",
                            "right 750 vault:vault",
                            "right 750 root:vault",
                            "right 750 root:root",
                            "right 644 root:root",
                            "wrong 755 vault:vault",
                            "wrong 700 other:other",
                            "missing")
                    .map(File::new)
                    .toList();

    @TempDir private Path folder;

    /// A file as [FakeHosts#file] formats it. Each user is only in the group of the same name.
    record File(String text) {
        private String part(int index) {
            return text.split("[ :]", -1)[index];
        }

        boolean missing() {
            return text.equals("missing");
        }

        String mode() {
            return part(1);
        }

        String owner() {
            return part(2) + ":" + part(3);
        }

        private boolean allows(String user, int bit) {
            int mode = Integer.parseInt(part(1), 8);
            if (user.equals("root")) {
                return (mode & (bit * 0111)) != 0;
            }
            int shift = user.equals(part(2)) ? 6 : user.equals(part(3)) ? 3 : 0;
            return ((mode >> shift) & bit) != 0;
        }

        boolean closedTo(String user) {
            return !missing() && !allows(user, 4);
        }

        boolean startsFor(String user) {
            return text.startsWith("right") && allows(user, 4) && allows(user, 1);
        }

        void put(FakeHosts hosts, String path) throws IOException {
            if (!missing()) {
                hosts.put(path, part(0), mode(), owner());
            }
        }
    }

    static Stream<Arguments> loginsAndOriginals() {
        return Stream.of("root", "vault")
                .flatMap(login -> FILES.stream().map(original -> Arguments.of(login, original)));
    }

    @ParameterizedTest
    @MethodSource("loginsAndOriginals")
    void eachHostIsKeptMendedOrNamed(String login, File original) throws IOException {
        FakeHosts hosts = new FakeHosts(folder, login);
        original.put(hosts, "active/docs");
        StringBuilder names = new StringBuilder();
        for (File file : FILES) {
            Files.createDirectory(folder.resolve(host(file)));
            file.put(hosts, host(file) + "/docs");
            if (file.closedTo(login)) {
                hosts.close(host(file) + "/docs");
            }
            names.append(' ').append(host(file));
        }

        ToolRun run =
                hosts.paste(
                        StandbyFilesTest.files(FakeHosts.ROW, "docs")
                                .command()
                                .replace(" SSH_HOST_OF_bao-1 SSH_HOST_OF_bao-2", names));

        if (!original.startsFor("root")) {
            assertFalse(run.out().contains("copied docs to"), run::out);
            assertTrue(run.out().contains("WARNING: not copied: docs"), run::out);
            assertEquals(1, run.exit());
            return;
        }
        assertEquals(1, run.exit(), run::out);
        for (File before : FILES) {
            check(login, original, before, new File(hosts.file(host(before) + "/docs")), run);
        }
    }

    private static String host(File file) {
        return "host-" + (char) ('a' + FILES.indexOf(file));
    }

    private static void check(String login, File original, File before, File after, ToolRun run) {
        String host = host(before);
        String warning =
                String.join(
                        "\n",
                        run.out()
                                .lines()
                                .filter(line -> line.startsWith("WARNING") && line.contains(host))
                                .toList());
        String state = "%s on %s became %s\n%s".formatted(before, host, after, run.out());
        boolean copies =
                before.missing() || (before.text().startsWith("wrong") && !before.closedTo(login));
        String owner = login.equals("root") ? original.owner() : login + ":" + login;

        assertEquals(copies, run.out().contains("copied docs to " + host), state);
        assertEquals(
                copies ? new File("right " + original.mode() + " " + owner) : before, after, state);
        if (before.closedTo(login)) {
            assertTrue(warning.contains("Compare it as root"), state);
            return;
        }
        assertEquals(after.equals(original), run.out().contains(host + " is right"), state);
        assertEquals(
                !after.owner().equals(original.owner()),
                warning.contains("chown \"%s\" \"./docs\"".formatted(original.owner())),
                state);
        assertEquals(
                !after.mode().equals(original.mode()),
                warning.contains("chmod %s \"./docs\"".formatted(original.mode())),
                state);
    }
}
