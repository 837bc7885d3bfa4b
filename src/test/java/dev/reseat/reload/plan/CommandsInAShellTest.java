package dev.reseat.reload.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.shell.PodCommands;
import dev.reseat.servers.ToolRun;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs a plan's commands for files. Each host is a folder, and `docs` is the program.
@EnabledOnOs(OS.LINUX)
class CommandsInAShellTest {
    /// Has the sum of the line `right`.
    private static final PluginBuild BUILD =
            new PluginBuild(
                    Plans.NEW.version(),
                    "55c97802b397ef4da0d8e2ecf4a8fa33c1f4755da0eacec54c62cacbbcfd9713");

    private static final Plugin ROW = Example.row("docs/", "docs", BUILD);

    @TempDir private Path folder;

    /// Only root could change a real owner. So the stand-ins keep it in a file beside the program, which a rename takes along.
    @BeforeEach
    void setUp() throws IOException {
        sh("mkdir bin active bao-1 bao-2");
        standIn("ssh", "cd \"../$1\" && sh -c \"$2\"");
        standIn(
                "scp",
                "to=../${3%%:*}/${3#*:}; cp -p \"$2\" \"$to\" && echo root:root > \"$to.owner\" && echo \"copied to ${3%%:*}\"");
        standIn(
                "chown",
                "[ \"$2\" != '?' ] && chmod g-s \"$3\" && printf '%s\\n' \"$2\" > \"$3.owner\"");
        standIn("mv", "command -p mv \"$1\" \"$2\" && command -p mv \"$1.owner\" \"$2.owner\"");
        standIn(
                "stat",
                """
                for file; do :; done
                owner=$(cat "$file.owner") || exit
                case $2:$owner in *%G:[0-9]*) owner=UNKNOWN:UNKNOWN;; *%g:[a-z]*) owner=998:998;; esac
                printf '%s:%s\\n' "$(command -p stat -c %a "$file")" "$owner"
                """);
        put("active", "right", 750, "vault:vault");
    }

    private void standIn(String name, String script) throws IOException {
        Path file = Files.writeString(folder.resolve("bin").resolve(name), "#!/bin/sh\n" + script);
        assertTrue(file.toFile().setExecutable(true));
    }

    private ToolRun sh(String script) {
        return ToolRun.of(
                List.of("sh", "-c", "cd \"$0\" || exit; " + script, folder.toString()),
                Map.of(),
                Duration.ofMinutes(1));
    }

    private void put(String host, String content, int mode, String owner) throws IOException {
        Files.writeString(folder.resolve(host + "/docs"), content + "\n");
        Files.writeString(folder.resolve(host + "/docs.owner"), owner + "\n");
        sh("chmod %s %s/docs".formatted(mode, host));
    }

    private String fileOn(String host) {
        return sh("cd " + host + "; cat docs; stat -c %a docs; cat docs.owner")
                .out()
                .strip()
                .replace('\n', ' ');
    }

    private ToolRun paste(String commands) {
        return sh(
                "PATH=$PWD/bin:$PATH; cd active; "
                        + commands.replace("PLUGIN_DIRECTORY", ".").replace("SSH_HOST_OF_", ""));
    }

    private ToolRun copy() {
        return paste(StandbyFilesTest.files(ROW, "docs").command());
    }

    @Test
    void aRightFileIsLeftAloneAndAMissingOneIsCopied() throws IOException {
        put("bao-1", "right", 750, "vault:vault");

        ToolRun run = copy();

        assertFalse(
                run.out().contains("copied to bao-1") || run.out().contains("WARNING"), run::out);
        assertEquals("right 750 vault:vault", fileOn("bao-2"));
        assertEquals("", run.err());
        assertEquals(0, run.exit());
    }

    @ParameterizedTest
    @CsvSource({
        "wrong, 750, vault:vault",
        "right, 700, vault:vault",
        "right, 750, root:vault",
        "right, 750, vault:root"
    })
    void anyDifferenceIsMended(String content, int mode, String owner) throws IOException {
        put("bao-1", content, mode, owner);

        copy();

        assertEquals("right 750 vault:vault", fileOn("bao-1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4711:4711", "corp\\tools:domain users", "it's:$(exit)"})
    void anyOwnerArrivesAsItIs(String owner) throws IOException {
        put("active", "right", 750, owner);

        copy();

        assertEquals("right 750 " + owner, fileOn("bao-1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"chown", "stat"})
    void ifAToolFailsTheCopyGoesOnWithAWarning(String tool) throws IOException {
        standIn(tool, "exit 1");
        put("bao-1", "right", 700, "root:root");

        ToolRun run = copy();

        assertEquals("right 750 root:root", fileOn("bao-1"));
        assertTrue(run.out().contains("WARNING: check the owner"), run::out);
        assertEquals(0, run.exit());
    }

    @Test
    void theModeOutlastsTheChangeOfOwner() throws IOException {
        put("active", "right", 2750, "vault:vault");

        copy();

        assertEquals("right 2750 vault:vault", fileOn("bao-1"));
    }

    @Test
    void aWrongOriginalReplacesNothing() throws IOException {
        put("active", "wrong", 755, "vault:vault");
        put("bao-1", "right", 750, "vault:vault");

        assertEquals(1, copy().exit());
        assertEquals("right 750 vault:vault", fileOn("bao-1"));
    }

    @Test
    void filesThatAreAlikeButNotExecutableGetAWarning() throws IOException {
        for (String host : List.of("active", "bao-1", "bao-2")) {
            put(host, "right", 644, "vault:vault");
        }

        assertTrue(copy().out().contains("not executable"));
    }

    @Test
    void withoutASumNoFileCountsAsRight() throws IOException {
        put("bao-1", "wrong", 750, "vault:vault");
        Plugin row = Example.row("docs/", "docs", new PluginBuild(BUILD.version(), ""));

        paste(StandbyFilesTest.files(row, "docs").command());

        assertEquals("right 750 vault:vault", fileOn("bao-1"));
    }

    @Test
    void aReleaseArrivesWithItsWholeFolder() {
        String release = "docs_2.0.0_linux_amd64";
        sh("cd active; mkdir %1$s; cp -p docs docs.owner %1$s".formatted(release));

        assertEquals(0, paste(StandbyFilesTest.files(ROW, release + "/docs").command()).exit());
        assertEquals("right 750 vault:vault", fileOn("bao-2/" + release));
    }

    @ParameterizedTest
    @CsvSource({"right, 755, 0", "right, 644, 0", "wrong, 755, 1", "wrong, 644, 1"})
    void theSumDecidesAComparisonAlsoOnOneLine(String content, int mode, int exit)
            throws IOException {
        put("active", content, mode, "vault:vault");
        Catalog catalog = new Catalog(List.of(ROW), List.of()).with(Map.of(ROW, "docs"), Set.of());
        String commands =
                FileChecks.comparison(
                        CheckedPlans.tuned(Example.VAULT_1_20).withCatalog(Example.known(catalog)),
                        ROW);

        assertEquals(exit, paste(commands).exit());
        assertEquals(exit, paste(commands.replaceAll("\\s+", " ")).exit());
    }

    @Test
    void theCommandsForPodsPrintTheSameOnOneLine() throws IOException {
        standIn("kubectl", "shift 7; \"$@\"");
        String commands =
                new PodCommands(new Tunnel.Kubernetes("prod", "vault", "bao-0"))
                        .checksum(List.of(Example.address("bao-0")), "docs", "abc");

        String sums = "abc  expected\n" + BUILD.sha256() + "  docs\n";
        assertEquals(sums, paste(commands).out());
        assertEquals(sums, paste(commands.replace('\n', ' ')).out());
    }
}
