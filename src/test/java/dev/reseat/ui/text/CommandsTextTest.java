package dev.reseat.ui.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.shell.CopyScript;
import dev.reseat.reload.shell.FileCommands;
import dev.reseat.reload.shell.PodCommands;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommandsTextTest {
    private static final String SOURCE =
            "on a node whose files work: they can replace files on the other hosts.";

    private static String compare(String file) {
        return FileCommands.compare("PLUGIN_DIRECTORY/" + file, Plans.NEW).orElseThrow();
    }

    private static String howToRun(String commands) {
        return new CommandsText(commands).howToRun();
    }

    @Test
    void theSentenceNamesEachPlaceholderOfTheCommandsAndNoOther() {
        assertEquals(
                "Fill in PLUGIN_DIRECTORY, then run the commands on each node.",
                howToRun(compare("FILE.bin")));
        assertEquals(
                "Fill in PLUGIN_DIRECTORY and FILE, then run the commands on each node.",
                howToRun(compare("FILE")));
        assertEquals(
                "Fill in PLUGIN_DIRECTORY and SSH_HOST_OF_bao-1, then run the commands " + SOURCE,
                howToRun(CopyScript.ofFile("docs", Plans.NEW, List.of("bao-1"))));
        assertEquals(
                "Fill in PLUGIN_DIRECTORY and each SSH_HOST_OF_…, then run the commands " + SOURCE,
                howToRun(CopyScript.ofFile("docs", Plans.NEW, List.of("bao-1", "bao-2"))));
        assertEquals(
                "Fill in PLUGIN_DIRECTORY, FILE and SSH_HOSTS_OF_THE_STANDBYS, then run the commands "
                        + SOURCE,
                howToRun(CopyScript.ofFile("FILE", Plans.NEW, List.of())));
    }

    @Test
    void commandsForPodsCompareAndNeedKubectl() {
        PodCommands pods = new PodCommands(new Tunnel.Kubernetes("prod", "vault", "bao-0"));
        List<NodeAddress> nodes = List.of(Example.address("bao-0"));
        String whole = pods.checksum(nodes, "/plugins/docs", Plans.NEW.sha256());

        assertEquals(
                "Copy commands that compare v2.0.0",
                new CommandsText(whole).button(List.of(Plans.OLD, Plans.NEW)));
        assertEquals("Run the commands where kubectl reaches the pods.", howToRun(whole));
        assertEquals(
                "Fill in PLUGIN_DIRECTORY and FILE, then run the commands where kubectl reaches the pods.",
                howToRun(pods.checksum(nodes, "PLUGIN_DIRECTORY/FILE", "")));
    }

    @Test
    void joinedCommandsSayBothAndNameNoSingleVersion() {
        CommandsText both =
                new CommandsText(
                        CopyScript.joined(
                                List.of(
                                        CopyScript.ofFile("sso", Plans.OLD, List.of("bao-1")),
                                        compare("docs"))));

        assertEquals(
                "Copy commands that compare and send files",
                both.button(List.of(Plans.OLD, Plans.NEW)));
        assertTrue(
                both.howToRun().contains("on each node, and the rest on a node whose files work"),
                both::howToRun);
    }

    @Test
    void theStepBeforeAStepDownNamesTheDatabasePluginsThatItsCommandsLack() {
        Assessment now = Assessment.of(SampleCluster.reachable());
        PluginBuild oracle =
                now.snapshot()
                        .catalog()
                        .known()
                        .orElseThrow()
                        .row(PluginType.DATABASE, "oracle-db", "v0.11.0")
                        .orElseThrow()
                        .build();
        String mounts = CopyScript.ofFile("sso", SampleCluster.CORP_NEW, List.of());
        String all =
                CopyScript.joined(List.of(mounts, CopyScript.ofFile("oracle", oracle, List.of())));

        assertEquals(
                "Copy. These commands leave out oracle-db v0.11.0, which database connections need. The plan of the step-down covers that too.",
                before(NextStep.Kind.STEP_DOWN, mounts, now));
        assertEquals("Copy.", before(NextStep.Kind.STEP_DOWN, all, now));
        assertEquals("Copy.", before(NextStep.Kind.HEAL, mounts, now));
    }

    private static String before(NextStep.Kind kind, String commands, Assessment now) {
        ManualStep manual =
                new ManualStep(
                        ManualStep.Kind.CHECK_FILES,
                        "Copy.",
                        List.of(),
                        Optional.empty(),
                        commands);
        NextStep step = new NextStep(kind, List.of(), ReloadScope.LOCAL, List.of(), null);
        NextSteps.Offer offer = new NextSteps.Offer(step, List.of(manual), false, List.of());
        return CommandsText.ofStep(
                manual,
                new NextSteps(new Recommendation.Plan(step), List.of(offer), List.of(), List.of()),
                now);
    }
}
