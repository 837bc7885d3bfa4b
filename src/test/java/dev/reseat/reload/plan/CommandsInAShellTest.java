package dev.reseat.reload.plan;

import static dev.reseat.reload.plan.FakeHosts.BUILD;
import static dev.reseat.reload.plan.FakeHosts.ROW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.reseat.fakes.Example;
import dev.reseat.reload.shell.CopyScript;
import dev.reseat.reload.shell.FileCommands;
import dev.reseat.reload.shell.PodCommands;
import dev.reseat.servers.ToolRun;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

/// Runs a plan's commands for files, with `docs` as the program. [CopyRuleTest] holds which files the loop replaces.
@EnabledOnOs(OS.LINUX)
class CommandsInAShellTest {
    private static final String GOOD = "right 750 vault:vault";

    @TempDir private Path folder;
    private FakeHosts hosts;

    @BeforeEach
    void setUp() throws IOException {
        hosts = new FakeHosts(folder, "root");
        hosts.put("active/docs", "right", "750", "vault:vault");
    }

    private static String loop(String file) {
        return StandbyFilesTest.files(ROW, file).command();
    }

    private ToolRun copy() throws IOException {
        return hosts.paste(loop("docs"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh", "sh -eu", "bash -euo pipefail", "zsh -f -eu", "busybox sh -eu"})
    void aRightFileIsLeftAloneAndAMissingOneIsCopied(String shell) throws IOException {
        needs(shell);
        hosts.put("bao-1/docs", "right", "750", "vault:vault");

        ToolRun run = hosts.paste(loop("docs"), shell + " < \"$0\"");

        assertFalse(run.out().matches("(?s).*(copied docs to bao-1|WARNING|terminal).*"), run::out);
        assertEquals(GOOD, hosts.file("bao-2/docs"));
        assertEquals("", run.err());
        assertEquals(0, run.exit());
    }

    /// A static busybox prefers its own tools to the stand-ins.
    private void needs(String shell) throws IOException {
        String owner = hosts.paste(shell + " -c 'stat -L -c %a:%U:%G docs'").out();
        assumeTrue(owner.contains("vault:vault"), shell + " is missing, or has its own stat");
    }

    /// The first original is wrong. What follows the commands shows whether the shell has gone on.
    @ParameterizedTest
    @CsvSource({
        "sh, true",
        "sh -eu, false",
        "bash -euo pipefail, false",
        "bash --norc -i, true",
        "bash --norc -eu -i, true",
        "zsh -f -eu -i +Z, true"
    })
    void aBadFileStopsNeitherTheOthersNorATerminal(String shell, boolean goesOn)
            throws IOException {
        needs(shell);
        hosts.put("active/bad", "wrong", "750", "vault:vault");
        String both = CopyScript.joined(List.of(loop("bad"), loop("docs")));

        ToolRun run = hosts.paste(both + "\necho \"ended with $?\"", shell + " < \"$0\"");

        assertEquals("missing", hosts.file("bao-2/bad"));
        assertEquals(GOOD, hosts.file("bao-2/docs"));
        assertEquals(goesOn, run.out().contains("ended with 1"), run::out);
        assertEquals(goesOn ? 0 : 1, run.exit());
    }

    @Test
    void aHostThatCannotBeReachedStopsNoOtherAndFails() throws IOException {
        Files.delete(folder.resolve("bao-1"));

        ToolRun run = copy();

        assertTrue(run.out().contains("WARNING: the check of docs on bao-1"), run::out);
        assertEquals(GOOD, hosts.file("bao-2/docs"));
        assertEquals(1, run.exit());
    }

    @Test
    void anEmptyListOfHostsFails() throws IOException {
        ToolRun run = hosts.paste(loop("docs").replaceAll("SSH_HOST_OF_\\S+", ""));

        assertTrue(run.err().contains("name at least one host"), run::err);
        assertEquals(1, run.exit());
    }

    @Test
    void aHostThatRunsNoCheckFails() throws IOException {
        hosts.standIn("ssh", "exit 0");

        assertEquals(1, copy().exit());
        assertEquals("missing", hosts.file("bao-1/docs"));
    }

    @Test
    void aFileWhoseSumCannotBeComputedIsKept() throws IOException {
        hosts.put("bao-1/docs", "older", "755", "vault:vault");
        hosts.close("bao-1/docs");

        assertEquals(1, copy().exit());
        assertEquals("older 755 vault:vault", hosts.file("bao-1/docs"));
    }

    /// Old uutils pass each `-c`.
    @Test
    void aWrongOriginalIsFoundWhateverTheCheckOptionSays() throws IOException {
        hosts.standIn("sha256sum", "[ \"$1\" = -c ] || command -p sha256sum \"$@\"");
        hosts.put("active/docs", "wrong", "750", "vault:vault");

        assertEquals(1, copy().exit());
        assertEquals(List.of(), hosts.names("bao-1"));
    }

    /// The copy arrives damaged, fills the disk, or is cut off.
    @ParameterizedTest
    @ValueSource(strings = {"true", "false", "kill -HUP $PPID"})
    void aFailedCopyReplacesNothingAndLeavesNothing(String end) throws IOException {
        hosts.standIn(
                "tar",
                "command -p tar \"$@\"; [ $1 = -xpf ] || exit 0; echo righ > $4/docs; " + end);
        hosts.put("bao-1/docs", "older", "750", "vault:vault");

        ToolRun run = copy();

        assertTrue(run.out().contains("the copy of docs to bao-1 has failed"), run::out);
        assertEquals(1, run.exit());
        assertEquals("older 750 vault:vault", hosts.file("bao-1/docs"));
        assertEquals(List.of("docs"), hosts.names("bao-1"));
        assertEquals(List.of(), hosts.names("bao-2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"fd00::1", "ssh:root@bao:2222"})
    void aHostWithColonsAndNamesWithBlanksWork(String host) throws IOException {
        hosts.put("active/my plugins/my docs", "right", "750", "vault:vault");
        Files.createDirectories(folder.resolve(host + "/my plugins"));
        hosts.standIn("ssh", "cd \"../../$2\" && exec sh -c \"$3\"");

        ToolRun run =
                hosts.paste(
                        CopyScript.ofFile("'my docs'", BUILD, List.of("bao-1"))
                                .replace("PLUGIN_DIRECTORY", "'my plugins'")
                                .replace("SSH_HOST_OF_bao-1", host));

        assertEquals(0, run.exit(), run::out);
        assertEquals(GOOD, hosts.file(host + "/my plugins/my docs"));
    }

    @Test
    void theNotesRunNothing() throws IOException {
        hosts.put("active/docs_2.0.0_linux_amd64/docs", "right", "750", "vault:vault");
        String both = CopyScript.joined(List.of(loop("docs_2.0.0_linux_amd64/docs"), loop("a b")));

        ToolRun run = hosts.paste(both.replace("FILE", "docs"));

        assertEquals("", run.err());
        assertEquals(GOOD, hosts.file("bao-2/docs"));
    }

    @Test
    void anOriginalThatTheLoginMayNotReadIsNotCalledWrong() throws IOException {
        hosts.close("active/docs");

        ToolRun run = copy();

        assertTrue(
                run.out().contains("may not read it") && !run.out().contains("sha256"), run::out);
        assertEquals("missing", hosts.file("bao-1/docs"));
    }

    /// The function stands for a login that isn't the original's owner.
    @Test
    void anOriginalThatOnlyOthersMayRunIsCopied() throws IOException {
        hosts.paste("test() { [ \"$1\" != -x ] && [ \"$@\" ]; }\n" + loop("docs"));

        assertEquals(GOOD, hosts.file("bao-1/docs"));
    }

    @Test
    void aDifferenceEndsWithOneUntilItsPrintedCureIsRun() throws IOException {
        hosts.put("bao-1/docs", "right", "640", "vault:vault");

        ToolRun run = copy();

        assertEquals(1, run.exit());
        assertEquals("right 640 vault:vault", hosts.file("bao-1/docs"));
        String cure =
                run.out().lines().findFirst().orElseThrow().replaceFirst(".*run this there: ", "");
        hosts.paste("cd ../bao-1 && " + cure);
        assertEquals(0, copy().exit());
    }

    @ParameterizedTest
    @ValueSource(strings = {"nowhere", "", "my no-such-command"})
    void aWrongDirectoryCopiesNothingFromThePresentOne(String directory) throws IOException {
        ToolRun run = hosts.paste(loop("docs").replace("PLUGIN_DIRECTORY", directory));

        assertEquals("", run.out());
        assertEquals(1, run.exit());
    }

    @ParameterizedTest
    @ValueSource(strings = {"4711:4711", "corp\\tools:domain users", "it's:$(exit)"})
    void anyOwnerArrivesAsItIs(String owner) throws IOException {
        hosts.put("active/docs", "right", "750", owner);

        assertEquals(0, copy().exit());
        assertEquals("right 750 " + owner, hosts.file("bao-1/docs"));
    }

    @Test
    void withoutStatOnlyAMissingFileIsCopiedAndBothGetAWarning() throws IOException {
        hosts.standIn("stat", "exit 1");
        hosts.put("bao-1/docs", "right", "700", "vault:vault");

        ToolRun run = copy();

        assertEquals("right 700 vault:vault", hosts.file("bao-1/docs"));
        assertEquals(GOOD, hosts.file("bao-2/docs"));
        assertTrue(
                run.out().matches("(?s).*bao-1 has unknown rights.*bao-2 has unknown rights.*"),
                run::out);
        assertEquals(1, run.exit());
    }

    @Test
    void theWholeModeArrives() throws IOException {
        hosts.put("active/docs", "right", "2750", "vault:vault");

        copy();

        assertEquals("right 2750 vault:vault", hosts.file("bao-1/docs"));
    }

    @Test
    void withoutASumOnlyAMissingFileIsCopied() throws IOException {
        hosts.put("bao-1/docs", "wrong", "750", "vault:vault");
        Plugin row = Example.row("docs/", "docs", new PluginBuild(BUILD.version(), ""));

        ToolRun run = hosts.paste(StandbyFilesTest.files(row, "docs").command());

        assertTrue(run.out().contains("docs on bao-1 has another sha256"), run::out);
        assertEquals(1, run.exit());
        assertEquals("wrong 750 vault:vault", hosts.file("bao-1/docs"));
        assertEquals(GOOD, hosts.file("bao-2/docs"));
    }

    @Test
    void aReleasesFolderThatExistsIsOnlyCompared() throws IOException {
        String release = "docs_2.0.0_linux_amd64";
        hosts.put("active/" + release + "/docs", "right", "750", "vault:vault");
        hosts.put("active/" + release + "/metadata.json", "signed", "640", "vault:vault");
        hosts.put("bao-1/" + release + "/docs", "wrong", "750", "vault:vault");

        ToolRun run = hosts.paste(loop(release + "/docs"));

        assertTrue(run.out().contains("/docs on bao-1 has another sha256"), run::out);
        assertTrue(run.out().contains("/metadata.json on bao-1 is missing"), run::out);
        assertEquals(1, run.exit());
        assertEquals("wrong 750 vault:vault", hosts.file("bao-1/" + release + "/docs"));
        assertEquals("signed 640 vault:vault", hosts.file("bao-2/" + release + "/metadata.json"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs_2.0.0_linux_amd64", ".runtime/docs_2.0.0_linux_amd64"})
    void aReleaseArrivesWithItsWholeFolderAlsoBesideAFile(String release) throws IOException {
        hosts.put("active/" + release + "/docs", "right", "750", "vault:vault");
        String both = CopyScript.joined(List.of(loop(release + "/docs"), loop("docs")));

        assertEquals(0, hosts.paste(both).exit());
        assertEquals(GOOD, hosts.file("bao-2/" + release + "/docs"));
        assertEquals(GOOD, hosts.file("bao-2/docs"));
    }

    @Test
    void joinedCommandsEachRunByThemselves() throws IOException {
        String compare = FileCommands.compare("docs", BUILD).orElseThrow();
        String first = CopyScript.ofFile("docs", BUILD, List.of("bao-1"));
        String second = CopyScript.ofFile("docs", BUILD, List.of("bao-2"));

        ToolRun run = hosts.paste(CopyScript.joined(List.of(first, compare, "", second)));

        assertEquals(0, run.exit(), run::err);
        assertEquals(GOOD, hosts.file("bao-1/docs"));
        assertEquals(GOOD, hosts.file("bao-2/docs"));
    }

    @ParameterizedTest
    @CsvSource({"right, 755, 0", "right, 644, 0", "wrong, 755, 1", "wrong, 644, 1"})
    void theSumDecidesAComparisonAlsoOnOneLine(String content, String mode, int exit)
            throws IOException {
        hosts.put("active/docs", content, mode, "vault:vault");
        Catalog catalog = new Catalog(List.of(ROW), List.of()).with(Map.of(ROW, "docs"), Set.of());
        String commands =
                FileChecks.comparison(
                        CheckedPlans.tuned(Example.VAULT_1_20).withCatalog(Example.known(catalog)),
                        ROW);

        assertEquals(exit, hosts.paste(commands).exit());
        assertEquals(exit, hosts.paste(commands.replaceAll("\\s+", " ")).exit());
    }

    @Test
    void theCommandsForPodsPrintTheSameOnOneLine() throws IOException {
        hosts.standIn("kubectl", "shift 7; \"$@\"");
        String commands =
                new PodCommands(new Tunnel.Kubernetes("prod", "vault", "bao-0"))
                        .checksum(List.of(Example.address("bao-0")), "docs", "abc");

        String sums = "abc  expected\n" + BUILD.sha256() + "  docs\n";
        assertEquals(sums, hosts.paste(commands).out());
        assertEquals(sums, hosts.paste(commands.replace('\n', ' ')).out());
    }
}
