package dev.reseat.reload.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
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

/// Runs the copy loop for each login, original and file of a host. It must never replace a file that may be good.
@EnabledOnOs(OS.LINUX)
class CopyRuleTest {
    private static final List<File> FILES =
            Stream.of(
                            "right 755 root:root",
                            "right 755 vault:vault",
                            "right 750 vault:vault",
                            "right 750 root:vault",
                            "right 700 vault:vault",
                            "right 750 other:other",
                            "right 750 root:root",
                            "right 744 root:root",
                            "right 740 root:vault",
                            "right 644 root:root",
                            "right 2640 vault:vault",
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

        String rights() {
            return part(1) + ":" + part(2) + ":" + part(3);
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

        boolean startsWithoutRoot() {
            return startsFor("vault") || startsFor("other");
        }

        void put(FakeHosts hosts, String path) throws IOException {
            if (!missing()) {
                hosts.put(path, part(0), part(1), part(2) + ":" + part(3));
            }
        }
    }

    static Stream<Arguments> loginsAndOriginals() {
        return Stream.of("root", "vault", "deploy")
                .flatMap(login -> FILES.stream().map(original -> Arguments.of(login, original)));
    }

    @ParameterizedTest
    @MethodSource("loginsAndOriginals")
    void eachHostIsKeptMendedOrNamed(String login, File original) throws IOException {
        FakeHosts hosts = new FakeHosts(folder, login);
        original.put(hosts, "active/docs");
        hosts.standIn("uname", "echo \"${PWD##*/}\"");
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
            assertFalse(run.out().contains("sent to"), run::out);
            assertTrue(run.out().contains("WARNING: not copied: docs"), run::out);
            assertEquals(1, run.exit());
            return;
        }
        assertEquals(0, run.exit(), run::out);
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
        boolean copied = run.out().contains("sent to " + host);

        for (String server : List.of("vault", "other", "root")) {
            assertTrue(after.startsFor(server) || !before.startsFor(server), state);
        }
        boolean unseenSum = before.text().startsWith("wrong") && before.closedTo(login);
        boolean gains =
                !before.startsFor("root")
                        || (!before.startsWithoutRoot() && original.startsWithoutRoot());
        assertEquals(gains && !unseenSum, copied, state);
        if (!copied && before.closedTo(login)) {
            assertTrue(warning.contains("may not read"), state);
        } else if (after.equals(original)) {
            assertEquals("", warning, state);
        } else if (copied) {
            assertNotEquals("root", login, state);
            assertTrue(warning.contains("check the owner"), state);
        } else {
            assertTrue(
                    warning.contains(before.rights()) && warning.contains(original.rights()),
                    state);
        }
    }
}
