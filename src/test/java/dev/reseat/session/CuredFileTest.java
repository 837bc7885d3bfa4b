package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A reload has failed for a wrong sum. The steps blame the file only until the plugin has started from it.
class CuredFileTest {
    private static final PluginBuild UNREGISTERED = Example.build("v9.0.0");
    private static final String BLAME = "isn’t the one that is registered";
    private static final String STARTED =
            "The plugin has started on bao-0 since. Make sure that the other nodes have the same file.";

    private static AdvisedCluster withOneVersion(ServerTraits server, int mounts) {
        AdvisedCluster site = new AdvisedCluster(server, mounts);
        site.cluster.putFile(OLD);
        site.cluster.unregister(NEW);
        return site;
    }

    private static ReloadRun failedReload(AdvisedCluster site) throws Exception {
        site.cluster.putFile(UNREGISTERED);
        return site.send(site.plan(ReloadScope.LOCAL, null));
    }

    private static List<String> stepsAfterCheck(AdvisedCluster site, ReloadRun run) {
        Session session = site.session();
        ReloadRun checked = run;
        for (ReloadEvent event : session.checkAgain(run)) {
            checked = checked.after(event);
        }
        return texts(session.nextSteps(RunSeries.of(List.of(), checked), session.read()));
    }

    private static List<String> texts(NextSteps steps) {
        return steps.first().stream().map(ManualStep::text).toList();
    }

    @Test
    void aMountThatAnswersAgainHasTheRightFile() throws Exception {
        AdvisedCluster site = withOneVersion(Example.VAULT_1_20, 1);
        ReloadRun run = failedReload(site);
        assertTrue(stepsAfterCheck(site, run).toString().contains(BLAME));

        site.cluster.putFile(OLD);

        assertEquals(List.of(STARTED), stepsAfterCheck(site, run));
    }

    @Test
    void soHasAConnectionThatVaultOpensForAReading() throws Exception {
        AdvisedCluster site = withOneVersion(Example.VAULT_1_20, 0);
        site.cluster.addConnection("main", OLD);
        ReloadRun run = failedReload(site);
        assertTrue(texts(site.advice()).toString().contains(BLAME));

        site.cluster.putFile(OLD);

        assertEquals(List.of(STARTED), stepsAfterCheck(site, run));
        assertEquals(List.of(STARTED), texts(site.advice()));
    }

    @Test
    void aMountThatStaysDownShowsNothingAboutItsFile() throws Exception {
        AdvisedCluster site = withOneVersion(Example.BAO_2_7, 1);
        ReloadRun run = failedReload(site);

        site.cluster.putFile(OLD);

        assertTrue(stepsAfterCheck(site, run).toString().contains(BLAME));
    }

    @Test
    void theOldVersionOfAMoveShowsNothingAboutTheNewFile() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 1);
        site.cluster.putFile(OLD);
        ReloadRun run = site.send(site.plan(ReloadScope.LOCAL, NEW.version()));
        assertFalse(stepsAfterCheck(site, run).contains(STARTED));

        site.cluster.putFile(NEW);
        site.cluster.bringBack("bao-0");

        List<String> steps = stepsAfterCheck(site, run);
        assertTrue(steps.contains(STARTED), steps::toString);
        assertFalse(steps.toString().contains(BLAME));
    }
}
