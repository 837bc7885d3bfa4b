package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.session.AdvisedCluster.kinds;
import static dev.reseat.session.AdvisedCluster.overrides;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.session.Health.Concern;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A site overwrites one file, and keeps the rows of older versions. A wrong sum shows what that file isn't, and never what it is.
class WrongSumTest {
    private static final String[] ALL = {"bao-0", "bao-1", "bao-2"};
    private static final PluginBuild UNREGISTERED = Example.build("v9.0.0");

    /// All mounts have run the old build, and Reseat has moved them to the new one.
    private static AdvisedCluster upgraded(ServerTraits server, String... nodes) throws Exception {
        AdvisedCluster site = new AdvisedCluster(server, 2);
        site.send(site.plan(ReloadScope.LOCAL, null, nodes));
        site.cluster.putFile(NEW);
        site.send(site.plan(ReloadScope.LOCAL, NEW.version(), nodes));
        return site;
    }

    private static AdvisedCluster withFailedConnections(String... names) throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 0);
        site.cluster.putFile(NEW);
        Stream.of(names).forEach(name -> site.cluster.addConnection(name, NEW));
        site.cluster.putFile(UNREGISTERED);
        site.send(site.plan(ReloadScope.LOCAL, null));
        return site;
    }

    @Test
    void theRepairIsRecommendedAndTheLowerVersionOnlyOffered() throws Exception {
        AdvisedCluster site = upgraded(Example.VAULT_1_20);
        site.cluster.putFile(UNREGISTERED);
        site.send(site.plan(ReloadScope.LOCAL, null));

        Offer repair = site.recommended();
        assertTrue(repair.step().repairs());
        assertTrue(repair.before().getLast().command().contains(NEW.sha256()));
        Offer down = site.advice().of(Kind.MOVE).getFirst();
        assertEquals(List.of(ManualStep.Kind.CHECK_FILES), kinds(down.before()));
        assertFalse(down.before().getFirst().text().contains("remove"));
    }

    @Test
    void theLowerVersionIsNoLastResortAfterTwoWrongSums() throws Exception {
        AdvisedCluster site = upgraded(Example.BAO_2_7, ALL);
        site.cluster.putFile(UNREGISTERED);
        site.cluster.endProcesses();
        site.send(site.plan(ReloadScope.LOCAL, null, ALL));
        site.send(site.plan(ReloadScope.LOCAL, null, ALL));

        assertEquals(1, site.advice().of(Kind.GO_BACK).size());
        assertEquals(Optional.empty(), site.advice().recommended());
    }

    @Test
    void anImageThatIsRolledBackGetsThatOfferAlsoIfOnlyAStandbyWasTried() throws Exception {
        AdvisedCluster site = upgraded(Example.BAO_2_7, ALL);
        site.cluster.putFile(OLD);
        Stream.of(ALL).forEach(site.cluster::bringBack);
        site.send(site.plan(site.recommended()));

        assertEquals(Kind.HEAL, site.recommended().kind());
        site.send(site.plan(site.advice().of(Kind.MOVE).getFirst()));
        assertEquals(List.of(), site.cluster.broken());
    }

    @Test
    void theLowerVersionIsRecommendedOnceItHasStartedFromTheFile() throws Exception {
        AdvisedCluster site = upgraded(Example.VAULT_1_20);
        site.cluster.putFile(OLD);
        site.send(site.planFor("docs-0/", OLD));
        site.send(site.planFor("docs-1/", null));

        assertEquals(Kind.MOVE, site.recommended().kind());
    }

    @Test
    void theEngineOfFailedConnectionsIsReloadedAndTheirMoveOnlyOffered() throws Exception {
        AdvisedCluster site = withFailedConnections("a", "b", "c", "d", "e");

        assertEquals(Kind.RETRY, site.recommended().kind());
        assertEquals(1, site.advice().of(Kind.MOVE).size());
        site.cluster.putFile(NEW);
        assertEquals(List.of(), overrides(site.plan(site.recommended())));
        site.send(site.plan(site.recommended()));
        assertEquals(List.of(), site.concerns());
    }

    @Test
    void aStartFromBeforeTheUpgradeOfAConnectionSpeaksForNoDowngrade() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 0);
        site.cluster.putFile(OLD);
        site.cluster.addConnection("main", OLD);
        site.send(site.plan(ReloadScope.LOCAL, null));
        site.cluster.putFile(NEW);
        site.cluster.addConnection("main", NEW);
        site.cluster.putFile(UNREGISTERED);
        site.send(site.plan(ReloadScope.LOCAL, null));

        assertEquals(Kind.RETRY, site.recommended().kind());
    }

    @Test
    void theWrongSumOfAConnectionEndsWithItsFailure() throws Exception {
        AdvisedCluster site = withFailedConnections("main");
        site.cluster.putFile(NEW);
        assertTrue(site.concerns().contains(Concern.LAST_RELOAD_FAILED));

        site.pass(Duration.ofDays(2));

        assertEquals(List.of(), site.concerns());
        assertEquals(List.of(), overrides(site.plan(ReloadScope.LOCAL, null)));
    }

    @Test
    void theMountOfOldEvidenceIsProbedIfTheReadingLeavesItOut() throws Exception {
        for (PluginBuild file : List.of(OLD, UNREGISTERED)) {
            AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 2);
            site.cluster.putFile(file);
            site.send(site.plan(ReloadScope.LOCAL, file.equals(OLD) ? null : NEW.version()));
            site.cluster.putFile(NEW);
            Stream.of("docs-0/", "docs-1/").forEach(m -> site.cluster.tune(m, NEW.version()));
            site.cluster.bringBack("bao-0");
            site.cluster.leaveUnprobed();

            assertEquals(List.of(), overrides(site.plan(ReloadScope.LOCAL, null)));
        }
    }

    @Test
    void evidenceThatItsProbeConfirmsStillCounts() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 2);
        site.cluster.putFile(OLD);
        site.send(site.plan(ReloadScope.LOCAL, null));
        site.cluster.leaveUnprobed();

        ReloadPlan reload = site.plan(ReloadScope.LOCAL, null);

        assertFalse(reload.says(Check.Code.FILE_REPLACED));
    }

    @Test
    void aProbeWithoutAnAnswerEndsNoEvidence() throws Exception {
        AdvisedCluster site = upgraded(Example.VAULT_1_20);
        site.cluster.putFile(OLD);
        site.send(site.plan(ReloadScope.LOCAL, OLD.version()));
        site.cluster.leaveUnprobed();
        site.cluster.endToken();
        Session session = site.session();

        assertEquals(
                Optional.empty(), session.read().files().doubt(Example.row("docs/", "docs", OLD)));
    }

    @Test
    void aCauseNamesEachNodeThatHasItInOtherWords() throws Exception {
        AdvisedCluster site = upgraded(Example.BAO_2_7, ALL);
        site.cluster.unregister(OLD);
        site.cluster.putFile(UNREGISTERED);
        site.cluster.endProcesses();
        String words = "invalid backend version: checksums did not match";
        site.cluster.refuse(
                site.cluster.requests().size() + 1,
                new Answer.Failed(400, words, List.of(new Answer.Item("docs-0/", words))));
        site.send(site.plan(ReloadScope.LOCAL, null, ALL));

        String cause = site.advice().first().getFirst().text();

        assertTrue(cause.startsWith("The file on each of bao-0, bao-1, bao-2 isn’t"), cause);
    }

    @Test
    void nodesThatTellNoCauseGetTheSameCheckOfTheirFile() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 1);
        site.cluster.tune("docs-0/", NEW.version());
        site.cluster.with(Program.MISSING, ALL);
        Stream.of(ALL).forEach(site.cluster::bringBack);
        site.send(site.plan(ReloadScope.LOCAL, null, ALL));

        NextSteps steps = site.advice();

        assertTrue(steps.first().getFirst().text().startsWith("The file on bao-1 isn’t"));
        assertEquals(List.of("bao-0", "bao-2"), steps.first().get(1).nodes());
    }
}
