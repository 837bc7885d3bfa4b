package dev.reseat.session;

import static dev.reseat.session.AdvisedCluster.kinds;
import static dev.reseat.session.AdvisedCluster.overrides;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Step;
import dev.reseat.reload.adviser.ManualStep.Kind;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.NotReloadedSentences;
import dev.reseat.ui.reload.plan.PlanSummary;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A new image has left a mount down on several nodes. A write crashes a standby once the active node can store it.
class DownOnStandbysTest {
    private static final String[] ALL = {"bao-0", "bao-1", "bao-2"};

    private static AdvisedCluster downOn(ServerTraits traits, String... nodes) {
        AdvisedCluster site = new AdvisedCluster(traits, 1);
        site.cluster.loseOldProgram(nodes);
        site.cluster.registerAll();
        return site;
    }

    private static List<String> order(ReloadPlan plan) {
        return plan.steps().stream()
                .filter(Step.Reload.class::isInstance)
                .map(step ->
                        plan.nodes().get(plan.askedNode(step)).name()
                                + (step.wire().forbidsForwarding() ? " itself" : ""))
                .toList();
    }

    @Test
    void theRecommendedRepairTakesTheStandbysFirst() throws Exception {
        AdvisedCluster site = downOn(Example.BAO_2_7, ALL);
        ReloadPlan plan = site.plan(site.recommended());
        assertEquals(List.of("bao-1 itself", "bao-2 itself", "bao-0"), order(plan));
        assertEquals(List.of(), overrides(plan));
        assertTrue(plan.says(Check.Code.STANDBYS_FIRST));
        site.send(plan);
        assertEquals(List.of(), site.cluster.exposedToWrites());
        assertEquals(List.of(), site.concerns());
    }

    @Test
    void aStandbyOnWhichItWorksStillFollowsTheActiveNode() {
        assertEquals(
                List.of("bao-2 itself", "bao-0", "bao-1 itself"),
                order(
                        downOn(Example.BAO_2_7, "bao-0", "bao-2")
                                .plan(ReloadScope.LOCAL, null, ALL)));
    }

    @Test
    void theActiveNodeStaysFirstWhileTheMountWorksThere() {
        assertEquals(
                List.of("bao-0", "bao-1 itself", "bao-2 itself"),
                order(
                        downOn(Example.BAO_2_7, "bao-1", "bao-2")
                                .plan(ReloadScope.LOCAL, null, ALL)));
    }

    @Test
    void aMountThatWorksKeepsItsOrderBesideOneThatIsDown() {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 2);
        site.cluster.with(Program.MISSING, ALL).tune("docs-0/", Plans.NEW.version());
        Stream.of(ALL).forEach(site.cluster::bringBack);
        assertEquals(
                List.of(
                        "bao-1 itself",
                        "bao-2 itself",
                        "bao-0",
                        "bao-0",
                        "bao-1 itself",
                        "bao-2 itself"),
                order(site.plan(ReloadScope.LOCAL, null, ALL)));
    }

    @Test
    void eachOtherWayToMakeItWritableNeedsAnOverride() {
        AdvisedCluster site = downOn(Example.BAO_2_7, ALL);
        for (ReloadPlan plan :
                List.of(
                        site.plan(ReloadScope.LOCAL, null),
                        site.plan(ReloadScope.LOCAL, null, "bao-0", "bao-1"),
                        site.plan(ReloadScope.GLOBAL, null),
                        site.session().plan(ChoiceBuilder.of(new ReloadTarget.ActiveNode())))) {
            assertEquals(
                    List.of(Check.Code.DOWN_ON_STANDBYS), overrides(plan), plan.choice()::toString);
        }
        assertEquals(List.of(), overrides(site.plan(ReloadScope.LOCAL, null, "bao-1")));
    }

    @Test
    void aStandbyThatCannotBeSeenGivesAWarning() {
        AdvisedCluster site = downOn(Example.BAO_2_7, "bao-0");
        assertFalse(site.plan(ReloadScope.LOCAL, null).says(Check.Code.WRITES_MAY_CRASH));
        ClusterSnapshot partly = site.cluster.snapshot();
        partly =
                partly.withNodes(
                        Example.partial(
                                partly.nodes().known().orElseThrow().subList(0, 1),
                                "read on sys/ha-status"));
        assertTrue(
                Plans.ofMounts(partly, ReloadScope.LOCAL, Pace.CAREFUL, partly.mounts())
                        .says(Check.Code.WRITES_MAY_CRASH));
    }

    @Test
    void aPluginThatMigratesStopsBeforeTheActiveNodeAndGoesOnAfterARestartOfTheStandbys()
            throws Exception {
        AdvisedCluster site = downOn(Example.BAO_2_7, ALL);
        site.cluster.with(Program.MIGRATES, ALL);
        site.send(site.plan(ReloadScope.LOCAL, Plans.NEW.version(), ALL));
        assertEquals(List.of("set docs-0/", "reload docs-0/"), site.cluster.requests());
        assertEquals(List.of(), site.cluster.exposedToWrites());

        Offer next = site.recommended();
        assertEquals(List.of(Kind.PAUSE_WRITES, Kind.RESTART_SERVER), kinds(next.before()));
        assertEquals(Optional.empty(), site.advice().blue());
        assertEquals(List.of(Check.Code.DOWN_ON_STANDBYS), overrides(site.plan(next)));

        site.cluster.bringBack("bao-1");
        site.cluster.bringBack("bao-2");
        ReloadPlan plan = site.plan(next);
        assertEquals(List.of("bao-0", "bao-1 itself", "bao-2 itself"), order(plan));
        assertEquals(List.of(), overrides(plan));
        site.send(plan);
        assertEquals(List.of(), site.cluster.exposedToWrites());
        assertEquals(List.of(), site.concerns());
    }

    @Test
    void olderServersNeedTheOverrideOrARestartOfTheStandbys() {
        for (ServerTraits traits : List.of(Example.BAO_2_6, Example.BAO_2_7_1)) {
            AdvisedCluster site = downOn(traits, ALL);
            ReloadPlan plan = site.plan(ReloadScope.LOCAL, null);
            assertEquals(List.of(Check.Code.DOWN_ON_STANDBYS), overrides(plan));
            assertEquals(Optional.empty(), site.advice().recommended());
            assertEquals(
                    List.of(Kind.PAUSE_WRITES, Kind.RESTART_SERVER), kinds(site.advice().first()));
            assertTrue(
                    new Health(site.session().read())
                            .writeWarning()
                            .orElseThrow()
                            .contains("bao-1, bao-2"));

            site.cluster.bringBack("bao-1");
            site.cluster.bringBack("bao-2");
            assertEquals(NextStep.Kind.HEAL, site.recommended().kind());
            assertEquals(List.of(), overrides(site.plan(site.recommended())));
        }
    }

    @Test
    void theConfirmationNamesTheNodeThatGoesFirst() {
        assertTrue(
                PlanSummary.how(downOn(Example.BAO_2_7, ALL).plan(ReloadScope.LOCAL, null, ALL))
                        .startsWith("One node at a time, bao-1 first."));

        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 2);
        site.cluster.with(Program.MISSING, ALL).tune("docs-0/", Plans.NEW.version());
        Stream.of(ALL).forEach(site.cluster::bringBack);
        String mixed = PlanSummary.how(site.plan(ReloadScope.LOCAL, null, ALL));
        assertTrue(
                mixed.startsWith(
                        "One node at a time, bao-1 first for docs-0/; bao-0 first for docs-1/."),
                mixed);
    }

    @Test
    void aFailureOnTheFirstStandbyNamesTheMountAndTheNodesThatItMissed() throws Exception {
        AdvisedCluster site = downOn(Example.BAO_2_7, ALL);
        site.cluster.with(Program.MISSING, ALL);
        ReloadRun run = site.send(site.plan(ReloadScope.LOCAL, Plans.NEW.version(), ALL));

        assertEquals(
                List.of("docs-0/ not reloaded on bao-0, bao-2."), NotReloadedSentences.of(run));
    }
}
