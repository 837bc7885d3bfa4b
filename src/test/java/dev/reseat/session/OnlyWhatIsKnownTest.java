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
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NeededOverride;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The limits of advice that rests on the history: versions from outside a series, builds that migrate, and restarted standbys.
class OnlyWhatIsKnownTest {
    private static final String[] ALL = {"bao-0", "bao-1", "bao-2"};

    /// Both mounts have run the new version, and are back on the old one.
    private static AdvisedCluster afterFirstIncident(Consumer<LivingCluster> cause)
            throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 2);
        site.send(site.plan(ReloadScope.LOCAL, NEW.version(), ALL));
        cause.accept(site.cluster);
        site.send(site.planFor("docs-0/", null, ALL));
        site.send(site.plan(ReloadScope.LOCAL, OLD.version(), ALL));
        return site;
    }

    private static NextSteps failsTwiceOn(AdvisedCluster site, String node) throws Exception {
        site.cluster.fail(OLD, "docs-1/", node);
        site.send(site.planFor("docs-1/", null, node));
        site.send(site.planFor("docs-1/", null, node));
        Session session = site.session();
        NextSteps steps =
                session.advice(session.read(), List.of(new MountPath("docs-1/")))
                        .getFirst()
                        .steps();
        assertEquals(1, steps.of(Kind.GO_BACK).size(), "it is offered in any case");
        return steps;
    }

    @Test
    void anotherVersionIsRecommendedOnlyForAMountThatIsDownOnTheActiveNode() throws Exception {
        assertEquals(
                Optional.empty(), failsTwiceOn(afterFirstIncident(_ -> {}), "bao-2").recommended());
        assertEquals(
                Kind.GO_BACK,
                failsTwiceOn(afterFirstIncident(_ -> {}), "bao-0")
                        .recommended()
                        .orElseThrow()
                        .kind());
    }

    @Test
    void aVersionThatHasFailedForAnotherMountIsNotRecommended() throws Exception {
        AdvisedCluster site = afterFirstIncident(cluster -> cluster.fail(NEW, "docs-0/", ALL));
        assertEquals(Optional.empty(), failsTwiceOn(site, "bao-0").recommended());
    }

    @Test
    void theUserIsAskedOnceToMakeSureOfThatVersion() throws Exception {
        AdvisedCluster site = afterFirstIncident(_ -> {});
        site.cluster.with(Program.MISSING, ALL);
        site.send(site.planFor("docs-1/", NEW, ALL));
        site.send(site.planFor("docs-1/", OLD, ALL));

        Offer back = failsTwiceOn(site, "bao-2").of(Kind.GO_BACK).getFirst();

        assertEquals(
                List.of(
                        "Make sure that this version works, because docs-1/ may still serve on the active node."),
                back.before().stream()
                        .map(ManualStep::text)
                        .filter(text -> text.startsWith("Make sure"))
                        .toList());
    }

    @Test
    void aWrongFileSaysNothingAboutItsVersion() throws Exception {
        AdvisedCluster site = afterFirstIncident(cluster -> cluster.with(Program.MISSING, ALL));
        assertEquals(Kind.GO_BACK, failsTwiceOn(site, "bao-0").recommended().orElseThrow().kind());
    }

    private static AdvisedCluster afterMigratingImage() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 2);
        site.cluster.with(Program.MIGRATES, ALL).putFile(NEW);
        Stream.of(ALL).forEach(site.cluster::bringBack);
        site.send(site.plan(site.recommended()));
        return site;
    }

    @Test
    void mountsThatAreDownEverywhereWithAReplacedVersionAreAllSetBeforeTheFirstReload()
            throws Exception {
        assertEquals(
                List.of("set docs-0/", "set docs-1/", "reload docs-0/"),
                afterMigratingImage().cluster.requests());
    }

    @Test
    void aBuildWritesForEachMountUntilItHasStartedForThatOneOnTheActiveNode() throws Exception {
        AdvisedCluster site = afterMigratingImage();
        site.cluster.fail(NEW, "docs-1/", ALL);
        Stream.of("bao-1", "bao-2").forEach(site.cluster::bringBack);
        site.cluster.failNoMore();
        site.send(site.planFor("docs-0/", null, ALL));

        assertEquals(
                List.of(Check.Code.DOWN_ON_STANDBYS),
                AdvisedCluster.overrides(site.planFor("docs-1/", null, ALL)));
        Stream.of(ALL).forEach(node -> site.cluster.fail(NEW, "docs-0/", node));
        Stream.of(ALL).forEach(site.cluster::bringBack);
        assertTrue(site.planFor("docs-0/", null, ALL).says(Check.Code.STANDBYS_FIRST));
    }

    @Test
    void aRepairAfterRestartsEndsWithOneReloadOfAllNodesAfterTheStepDown() throws Exception {
        AdvisedCluster site = AdvisedCluster.beforeTheLastReload();

        assertEquals(List.of(), site.concerns());
        assertEquals(Kind.FINISH_REPAIR, site.recommended().kind());
        assertEquals(
                List.of(ManualStep.Kind.CHECK_FILES),
                kinds(site.recommended().before()),
                "a standby that never restarted may lack the file");
        ReloadPlan last = site.send(site.plan(site.recommended())).plan();
        assertEquals(3, last.nodes().size());
        assertEquals(
                2, last.mounts().size(), "also the mount that only the step-down has brought back");
        Session session = site.session();
        assertEquals(List.of(), session.advice(session.read(), true));

        site.cluster.putFile(NEW, "bao-2");
        site.cluster.bringBack("bao-2");
        assertTrue(
                kinds(site.advice().first()).contains(ManualStep.Kind.RELOAD_ALL_NODES),
                "a later restart needs its own reload");
    }

    @Test
    void theLastReloadIsOnlyAReminderWhereAStandbyCannotBeReached() throws Exception {
        AdvisedCluster site = AdvisedCluster.beforeTheLastReload();
        site.cluster.hide("bao-2");

        assertEquals(List.of(), site.advice().first());
        assertTrue(
                site.advice()
                        .notes()
                        .getFirst()
                        .startsWith("If you have restarted a standby for the repair of docs-0/"),
                site.advice()::toString);
    }

    @Test
    void aRestartThatNoRunFollowsNamesTheReloadByHand() {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_6, 1);
        site.cluster.tune("docs-0/", NEW.version());
        site.cluster.bringBack("bao-0");
        assertEquals(
                List.of(ManualStep.Kind.RESTART_SERVER, ManualStep.Kind.RELOAD_ALL_NODES),
                kinds(site.advice().first()));
    }

    @Test
    void aStepThatOnlyWaitsForAPauseOfTheClientsIsBlue() {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 1);
        site.cluster.loseOldProgram(ALL);
        site.cluster.registerAll();
        ClusterSnapshot now = site.cluster.snapshot();
        now = now.withRights(now.rights().map(Capabilities::withOnlyGlobal));
        Offer repair =
                Plans.advice(Assessment.of(now), List.of(new MountPath("docs-0/")))
                        .steps()
                        .blue()
                        .orElseThrow();
        assertEquals(List.of(NeededOverride.DOWN_ON_STANDBYS), repair.overrides());
        assertEquals(List.of(ManualStep.Kind.PAUSE_WRITES), kinds(repair.before()));
    }

    @Test
    void theMoveAlongIsNotRecommendedIfItsVersionHasFailed() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 3);
        site.cluster.unregister(OLD);
        Session before = site.session();
        assertTrue(
                before.along(before.read(), site.planFor("docs-1/", NEW))
                        .orElseThrow()
                        .recommended());

        site.cluster.fail(NEW, "docs-0/", ALL);
        site.send(site.planFor("docs-0/", NEW));
        Session after = site.session();
        assertFalse(
                after.along(after.read(), site.planFor("docs-1/", NEW))
                        .orElseThrow()
                        .recommended());
    }
}
