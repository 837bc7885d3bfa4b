package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.cli.CommandUser;
import dev.reseat.cli.PrintedSteps;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A new build has overwritten the file on all nodes, so the next start takes the mount down.
class MoveAfterStepDownTest {
    @TempDir private Path folder;

    private static AdvisedCluster overwritten(ServerTraits server) {
        AdvisedCluster site = new AdvisedCluster(server, 1);
        site.cluster.handOver();
        site.cluster.putFile(Plans.NEW);
        return site;
    }

    private static ReloadPlan stepDown(AdvisedCluster site) {
        return site.session().plan(ChoiceBuilder.of(new ReloadTarget.ActiveNode()));
    }

    private String moveAfter(AdvisedCluster site, ReloadPlan plan) throws Exception {
        ReloadRun run = site.send(plan);
        Session session = site.session();
        CheckedRun after = CheckedRun.of(session, run, true);
        return PrintedCommand.of(
                        new CommandUser(folder)
                                .run(host -> PrintedSteps.ofRun(host, session, after)))
                .stream()
                .filter(command -> command.kind().equals("MOVE"))
                .map(command -> String.join(" ", command.arguments()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aLocalMoveGoesToWhicheverNodeIsActive() throws Exception {
        for (ServerTraits server : List.of(Example.VAULT_1_20, Example.BAO_2_6)) {
            AdvisedCluster site = overwritten(server);

            assertEquals(
                    "reload --mount docs-0/ --to v2.0.0",
                    moveAfter(site, stepDown(site)),
                    server::label);
        }
    }

    @Test
    void aMoveOfAllNodesKeepsItsScope() throws Exception {
        AdvisedCluster site = overwritten(Example.BAO_2_7);

        assertEquals(
                "reload --mount docs-0/ --to v2.0.0 --scope node-by-node",
                moveAfter(site, stepDown(site)));
    }

    @Test
    void afterAReloadTheMoveNamesItsNode() throws Exception {
        AdvisedCluster site = overwritten(Example.BAO_2_6);

        assertEquals(
                "reload --mount docs-0/ --to v2.0.0 --node bao-0",
                moveAfter(site, site.planFor("docs-0/", null)));
    }
}
