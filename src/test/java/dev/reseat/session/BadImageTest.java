package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.session.AdvisedCluster.kinds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// An image has brought a new build under the old file name, so all mounts are down. The move to that build doesn't help.
class BadImageTest {
    private static final String[] ALL = {"bao-0", "bao-1", "bao-2"};
    private static final List<String> MOUNTS = List.of("docs-0/", "docs-1/", "docs-2/");

    private static void rollOut(AdvisedCluster site, PluginBuild build) {
        site.cluster.putFile(build);
        Stream.of(ALL).forEach(site.cluster::bringBack);
    }

    private static AdvisedCluster afterImage(ServerTraits server) {
        AdvisedCluster site = new AdvisedCluster(server, MOUNTS.size());
        rollOut(site, NEW);
        return site;
    }

    private static AdvisedCluster afterBadImage(ServerTraits server) {
        AdvisedCluster site = new AdvisedCluster(server, MOUNTS.size());
        MOUNTS.forEach(mount -> site.cluster.fail(NEW, mount, ALL));
        rollOut(site, NEW);
        return site;
    }

    private static ReloadRun takeRecommended(AdvisedCluster site) throws Exception {
        return site.send(site.plan(site.recommended()));
    }

    private static boolean recommendsWayBack(AdvisedCluster site) {
        return site.advice().recommended().filter(o -> o.kind() == Kind.GO_BACK).isPresent();
    }

    @Test
    void afterOneFailureTheWayBackIsOfferedForAllMountsAndNeedsTheOldFile() throws Exception {
        for (ServerTraits server : List.of(Example.BAO_2_7, Example.BAO_2_6, Example.VAULT_1_20)) {
            AdvisedCluster site = afterBadImage(server);
            ReloadRun move = takeRecommended(site);

            assertFalse(recommendsWayBack(site));
            Offer back = site.advice().of(Kind.GO_BACK).getFirst();
            assertTrue(back.before().getFirst().text().startsWith("Restore the file or the image"));
            assertTrue(back.before().getFirst().command().contains(OLD.sha256()));
            assertEquals(
                    List.of(),
                    site.advice().notes().stream().filter(n -> n.startsWith("Going back")).toList(),
                    "notes stand above the steps of the retry");
            assertEquals(MOUNTS.size(), site.plan(back).mounts().size());
            assertEquals(
                    List.of(OLD.version()),
                    CheckedRun.of(site.session(), move, false)
                            .choices(Kind.GO_BACK, Pace.CAREFUL)
                            .stream()
                            .map(choice -> String.valueOf(choice.version()))
                            .toList());
        }
    }

    @Test
    void theSecondFailureMakesItTheRecommendedStepAlsoAtAnotherNode() throws Exception {
        AdvisedCluster site = afterBadImage(Example.BAO_2_7);
        takeRecommended(site);
        site.cluster.lead("bao-1");
        rollOut(site, OLD);
        takeRecommended(site);

        assertTrue(recommendsWayBack(site));
        assertEquals(List.of(), site.advice().of(Kind.MOVE), "it would be the same step");
        ReloadPlan back = takeRecommended(site).plan();
        assertTrue(back.says(Check.Code.STANDBYS_FIRST));
        assertEquals(List.of(), site.cluster.exposedToWrites());
        assertEquals(List.of(), site.cluster.broken());
        assertEquals(Set.of(OLD.version()), site.cluster.versions());
    }

    @Test
    void whereStandbysCannotGoFirstTheClientsHaveToPause() throws Exception {
        AdvisedCluster site = afterBadImage(Example.BAO_2_7);
        ReloadRun move = takeRecommended(site);
        rollOut(site, OLD);

        assertEquals(1, site.advice().of(Kind.GO_BACK).size(), move::toString);
        assertEquals(
                List.of(Check.Code.DOWN_ON_STANDBYS),
                AdvisedCluster.overrides(site.plan(ReloadScope.GLOBAL, OLD.version())));
    }

    @Test
    void itIsNotRecommendedWhileAMountWorksOnAnyNode() throws Exception {
        AdvisedCluster site = afterTwoFailures();
        site.cluster.failNoMore();
        site.cluster.bringBack("bao-2");

        assertFalse(recommendsWayBack(site));
        assertEquals(1, site.advice().of(Kind.GO_BACK).size());
    }

    private static AdvisedCluster afterTwoFailures() throws Exception {
        AdvisedCluster site = afterBadImage(Example.BAO_2_7);
        takeRecommended(site);
        takeRecommended(site);
        assertTrue(recommendsWayBack(site));
        return site;
    }

    @Test
    void itIsNotRecommendedWhileANodeIsOutOfReach() throws Exception {
        AdvisedCluster site = afterTwoFailures();
        site.cluster.hide("bao-2");

        assertFalse(recommendsWayBack(site));
    }

    @Test
    void itIsNotRecommendedWhileTheMountsOfANamespaceGotNoAnswer() throws Exception {
        AdvisedCluster site = afterTwoFailures();
        site.cluster.missList("team/: no answer");

        assertFalse(recommendsWayBack(site));
    }

    @Test
    void aMendedImageKeepsItsMove() throws Exception {
        AdvisedCluster site = afterTwoFailures();
        PluginBuild mended = Example.build("v3.0.0");
        rollOut(site, mended);
        site.cluster.register(mended);

        assertEquals(mended.version(), takeRecommended(site).plan().choice().version());
        assertEquals(List.of(), site.cluster.broken());
    }

    @Test
    void aMendedImageIsNotGivenUpOnceTheBadRowIsRemoved() throws Exception {
        AdvisedCluster site = afterTwoFailures();
        site.cluster.register(Example.build("v3.0.0"));
        site.cluster.unregister(NEW);

        assertFalse(recommendsWayBack(site));
    }

    @Test
    void aReloadOfTheOldVersionWithTheNewFileSaysNothingAgainstIt() throws Exception {
        AdvisedCluster site = afterBadImage(Example.BAO_2_7);
        site.send(site.plan(ReloadScope.GLOBAL, null));
        takeRecommended(site);
        takeRecommended(site);

        assertTrue(recommendsWayBack(site));
    }

    @Test
    void itIsNotRecommendedIfTheImageBeforeWasBadToo() throws Exception {
        AdvisedCluster site = afterTwoFailures();
        PluginBuild next = Example.build("v3.0.0");
        MOUNTS.forEach(mount -> site.cluster.fail(next, mount, ALL));
        rollOut(site, next);
        site.cluster.register(next);
        takeRecommended(site);
        takeRecommended(site);

        assertFalse(recommendsWayBack(site));
    }

    @Test
    void itIsNotRecommendedWhileAnotherMountWorksWithTheNewBuild() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 2);
        site.cluster.fail(NEW, "docs-0/", ALL);
        site.cluster.tune("docs-1/", NEW.version());
        rollOut(site, NEW);
        site.send(site.planFor("docs-0/", NEW, ALL));
        site.send(site.planFor("docs-0/", null, ALL));

        assertFalse(recommendsWayBack(site));
        assertTrue(
                site.advice().notes().stream()
                        .anyMatch(n -> n.endsWith("docs-1/ could then go down.")));
    }

    @Test
    void theWayBackOutlivesTheRowOfTheBadBuild() throws Exception {
        AdvisedCluster site = afterTwoFailures();
        rollOut(site, OLD);
        site.cluster.unregister(NEW);

        assertTrue(site.recommended().before().getFirst().command().contains(OLD.sha256()));
        takeRecommended(site);
        assertEquals(List.of(), site.cluster.broken());
    }

    @Test
    void oneWrongSumIsEnoughOnceTheNewBuildHasRun() throws Exception {
        AdvisedCluster site = afterImage(Example.VAULT_1_20);
        takeRecommended(site);
        assertEquals(List.of(), site.advice().of(Kind.GO_BACK), "it only can't save");

        rollOut(site, OLD);
        takeRecommended(site);

        assertTrue(recommendsWayBack(site));
    }

    @Test
    void oneWrongSumAloneIsNotEnoughBecauseTheImageMayStillCome() throws Exception {
        AdvisedCluster site = afterImage(Example.VAULT_1_20);
        rollOut(site, Example.build("v9.0.0"));
        takeRecommended(site);

        assertEquals(Kind.HEAL, site.recommended().kind());
        assertEquals(
                List.of(ManualStep.Kind.CHECK_FILES),
                kinds(site.advice().of(Kind.GO_BACK).getFirst().before()));
    }

    @Test
    void aStandbyThatCannotMigrateIsNoReasonToGoBack() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, MOUNTS.size());
        site.cluster.with(Program.MIGRATES, ALL);
        rollOut(site, NEW);
        takeRecommended(site);

        assertEquals(List.of(), site.advice().of(Kind.GO_BACK));
    }

    @Test
    void theWayUpStaysRecommendedAfterAMoveDownHasFailedOnItsSum() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, MOUNTS.size());
        MOUNTS.forEach(mount -> site.cluster.tune(mount, NEW.version()));
        rollOut(site, Example.build("v9.0.0"));
        site.send(site.plan(ReloadScope.LOCAL, OLD.version()));

        assertEquals(Kind.MOVE, site.recommended().kind());
    }

    @Test
    void aStepDownDoesNotShowThatTheCauseOfAFailedInitializationIsGone() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 1);
        site.cluster.handOver();
        rollOut(site, NEW);
        site.cluster.with(LivingCluster.Program.FAILS_TO_INITIALIZE, ALL);
        takeRecommended(site);
        assertEquals(Kind.STEP_DOWN, site.recommended().kind());
        ReloadRun stepDown = takeRecommended(site);

        assertTrue(site.concerns().contains(Health.Concern.LAST_RELOAD_FAILED));
        Offer retry =
                CheckedRun.of(site.session(), stepDown, false)
                        .next(site.session())
                        .recommended()
                        .orElseThrow();
        assertEquals(Kind.RETRY, retry.kind());
        assertEquals(ManualStep.Kind.REMOVE_CAUSE, retry.before().getFirst().kind());
    }
}
