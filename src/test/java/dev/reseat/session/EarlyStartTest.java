package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.Check.Code.CLUSTER_MAY_STOP;
import static dev.reseat.reload.Check.Code.FAILS_ON_NODE;
import static dev.reseat.reload.Check.Code.STANDBY_MAY_RESTART;
import static dev.reseat.reload.Check.Code.UNSEEN_NODES;
import static dev.reseat.session.ThreeVoters.DOCS;
import static dev.reseat.session.ThreeVoters.STANDBYS;
import static dev.reseat.session.ThreeVoters.WIKI;
import static dev.reseat.session.ThreeVoters.WITHOUT_TRIAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NeededOverride;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The standbys of OpenBao 2.6.3 to 2.7.1 start a new build as soon as it is set, whatever the plan's scope.
class EarlyStartTest {
    private final ThreeVoters site = new ThreeVoters(Example.BAO_2_7_1);

    private static List<Check.Code> risks(ReloadPlan plan) {
        return AdvisedCluster.overrides(plan).stream().distinct().toList();
    }

    private static Check check(ReloadPlan plan, Check.Code code) {
        return plan.checks().stream().filter(c -> c.code() == code).findFirst().orElseThrow();
    }

    private static List<String> names(List<PlannedNode> nodes) {
        return nodes.stream().map(PlannedNode::name).toList();
    }

    private void lacks(PluginBuild build, String node) {
        PluginChange change = new PluginChange(PluginType.SECRET, "docs", OLD, build);
        PlannedNode standby = PlannedNode.of(Example.node(node, NodeRole.STANDBY));
        site.runs.having(
                new RehearsalResult(
                        List.of(new Finding(change, standby, new Missing(Trials.MISSING))), ""));
    }

    @Test
    void aMoveGoesNodeByNodeAsksBothStandbysAndHasNoFurtherWarning() {
        ReloadPlan plan = site.plan(NEW, false, DOCS, WIKI);

        assertEquals(List.of("bao-0", "bao-1", "bao-2"), names(plan.nodes()));
        assertEquals(
                List.of(STANDBY_MAY_RESTART, Check.Code.SETTING_SPREADS),
                plan.checks().stream().filter(Check::warns).map(Check::code).toList());
        assertTrue(site.lastStandby(new Starts(), plan).sends(plan));
        assertEquals(STANDBYS, names(site.runs.tried().getFirst().standbys()));
    }

    @Test
    void aPlainReloadStaysOnItsNodeAndCanGoNodeByNode() {
        ReloadPlan plan = site.plan(null, false, DOCS);

        assertFalse(plan.reachesAll());
        assertTrue(plan.says(Check.Code.OTHER_NODES_KEEP));
        assertEquals(Optional.empty(), Scope.NODE_BY_NODE.objection(plan.traits()));
    }

    @Test
    void thePlanNamesAStandbyThatLacksTheFileAndTheCrash() {
        AdvisedCluster living = new AdvisedCluster(Example.BAO_2_6_6, 1);
        living.cluster.with(LivingCluster.Program.MISSING, "bao-2").showPrograms();

        ReloadPlan plan = living.plan(ReloadScope.LOCAL, NEW.version());

        assertEquals(List.of(FAILS_ON_NODE, CLUSTER_MAY_STOP), risks(plan));
        assertTrue(check(plan, FAILS_ON_NODE).text().contains("can then crash bao-2"));
    }

    @Test
    void withoutTheRightsThePlanSaysWhichIsMissingAndNeedsTheOverride() {
        ReloadPlan plan = site.rights(WITHOUT_TRIAL).move();

        assertTrue(check(plan, CLUSTER_MAY_STOP).text().contains("sys/mounts/reseat-rehearsal-*"));
        assertFalse(site.sends(plan));
        assertTrue(site.sends(plan, CLUSTER_MAY_STOP));
    }

    @Test
    void aBatchTokenNeedsItBeforehandAndStillChecksTheFiles() {
        ReloadPlan plan = site.batchToken().move();

        assertEquals(List.of(CLUSTER_MAY_STOP), risks(plan));
        assertFalse(
                site.lastStandby(new WouldFail("checksums did not match"), plan)
                        .sends(plan, CLUSTER_MAY_STOP));
    }

    @Test
    void aTrialWithoutAResultOnOneStandbyNeedsItToo() {
        ReloadPlan plan = site.move();

        assertFalse(site.lastStandby(new CannotTell("it didn’t answer"), plan).sends(plan));
        assertEquals(
                List.of("bao-2"),
                check(site.session().despiteTrial(plan).orElseThrow(), CLUSTER_MAY_STOP).nodes());
        assertTrue(site.sends(plan, CLUSTER_MAY_STOP));
    }

    @Test
    void skippingTheTrialIsNoWayAroundIt() {
        ReloadPlan plan = site.move();

        assertFalse(site.sends(plan, FAILS_ON_NODE));
        assertTrue(site.sends(plan, FAILS_ON_NODE, CLUSTER_MAY_STOP));
    }

    @Test
    void unseenStandbysKeepTheirOneQuestionWhichNamesTheCrash() {
        ReloadPlan plan = site.nodes(n -> n.active() ? n : n.failed(Example.refused())).move();

        assertEquals(List.of(UNSEEN_NODES), risks(plan));
        assertTrue(check(plan, UNSEEN_NODES).text().contains("crashes them"));
        assertTrue(site.sends(plan, UNSEEN_NODES));
    }

    @Test
    void theRepairOrWayBackOfAMountThatIsDownOnlyWarns() {
        site.rights(WITHOUT_TRIAL);
        for (ReloadPlan plan :
                List.of(
                        site.downOn("bao-0").move(),
                        site.downOn("bao-1").plan(NEW, true, DOCS, WIKI))) {
            assertTrue(check(plan, CLUSTER_MAY_STOP).warns());
            assertEquals(List.of(), risks(plan));
        }
    }

    @Test
    void aMoveIsNoRepairOfAMountThatIsDownOnOneStandby() {
        assertEquals(
                List.of(CLUSTER_MAY_STOP),
                risks(site.rights(WITHOUT_TRIAL).downOn("bao-1").move()));
    }

    @Test
    void withoutASpareVoterEvenATriedBuildNeedsIt() {
        site.nodes(n ->
                n.name().equals("bao-2")
                        ? n.answered(n.asked(), NodeRole.UNKNOWN, SealStatus.SEALED, "")
                        : n);

        assertEquals(List.of(CLUSTER_MAY_STOP), risks(site.move()));
        assertEquals(List.of(), risks(site.plan(null, false, DOCS)));
    }

    @Test
    void duringAServerUpgradeEachStandbysOwnVersionDecides() {
        assertEquals(
                STANDBYS,
                names(
                        new ThreeVoters(Example.BAO_2_6)
                                .versions("2.6.2", "2.6.6")
                                .move()
                                .followers()));
        assertEquals(List.of(), site.versions("2.7.1", "2.6.2").move().followers());
    }

    @Test
    void standbysThatRunNoPluginsCostNoOverride() {
        ThreeVoters idle =
                new ThreeVoters(
                        Example.BAO_2_6_6.withStandbys(ServerTraits.Standbys.RUN_NO_PLUGINS));

        assertEquals(List.of(), risks(idle.rights(WITHOUT_TRIAL).move()));
    }

    @Test
    void theAdviceForARebuildNamesEveryNodeAndAnnouncesTheOverride() {
        Session session =
                site.rights(WITHOUT_TRIAL)
                        .catalog(Example.build(OLD.version(), "ab".repeat(32)))
                        .session();

        NextSteps.Offer step =
                session.advice(session.newest(), List.of(DOCS, WIKI))
                        .getFirst()
                        .steps()
                        .recommended()
                        .orElseThrow();

        assertTrue(
                step.before().getFirst().text().startsWith("Make sure that every node has"),
                step::toString);
        assertEquals(
                List.of("CLUSTER_MAY_STOP"),
                step.overrides().stream().map(NeededOverride::code).toList());
        assertFalse(step.toString().contains("voter"), step::toString);
    }

    /// The first setting makes the standbys start the second mount again, with the version that it still has.
    @ParameterizedTest
    @ValueSource(strings = {"shares its file", "has left the catalog", "is missing on a standby"})
    void aSecondMountWhoseOldVersionCannotStartAgainNeedsAnOverride(String how) {
        switch (how) {
            case "shares its file" -> site.files(_ -> "docs", OLD, NEW);
            case "has left the catalog" -> site.catalog(NEW);
            default -> lacks(OLD, "bao-1");
        }

        ReloadPlan plan = site.plan(NEW, false, DOCS, WIKI);

        assertEquals(List.of(STANDBY_MAY_RESTART), risks(plan));
        String text = Approval.risks(plan).getFirst().text();
        assertTrue(text.contains("wiki/") && !text.contains("docs/"), text);
    }

    @Test
    void afterTheCrashTheCauseComesFirstAndNotEverythingAnswers() throws Exception {
        AdvisedCluster living = new AdvisedCluster(Example.BAO_2_7_1, 1);
        living.cluster.after(1, () -> STANDBYS.forEach(living.cluster::stop));
        ReloadRun run = living.send(living.plan(ReloadScope.LOCAL, NEW.version()));
        STANDBYS.forEach(living.cluster::unlist);
        Session session = living.session();

        CheckedRun checked = CheckedRun.of(session, run, false);

        assertTrue(run.verdict().orElseThrow().sentence().startsWith("bao-1, bao-2 have crashed"));
        assertFalse(checked.run().checkedAgain().orElseThrow().allWell());
        assertEquals(
                List.of(ManualStep.Kind.REMOVE_CAUSE, ManualStep.Kind.RESTART_SERVER),
                AdvisedCluster.kinds(checked.advice(session).steps().first()));
    }

    /// After the second request, the standbys have answered with the new build.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void afterACrashTheAdviceFirstNamesTheRestartOfTheOtherPlugins(int request) throws Exception {
        AdvisedCluster living = new AdvisedCluster(Example.BAO_2_7_1, 1);
        living.cluster.after(request, () -> STANDBYS.forEach(living.cluster::stop));
        ReloadRun run = living.send(living.plan(ReloadScope.LOCAL, NEW.version()));
        Session session = living.session();

        String first =
                CheckedRun.of(session, run, false)
                        .advice(session)
                        .steps()
                        .first()
                        .getFirst()
                        .text();

        assertTrue(first.startsWith("The restart of the other plugins may be the cause"), first);
    }

    @Test
    void aStandbyThatAnswersAReloadByNameWithAnErrorAndThenCrashesKeepsThatError()
            throws Exception {
        AdvisedCluster living = new AdvisedCluster(Example.BAO_2_7, 2);
        String error = "failed to reload plugin: the license has expired";
        living.cluster
                .refuse(2, new Answer.Failed(500, error, List.of()))
                .after(2, () -> living.cluster.stop("bao-1"));
        List<NodeAddress> all = Example.threeNodes().stream().map(Node::asked).toList();
        ReloadTarget byName = new ReloadTarget.OfPlugin(PluginType.SECRET, "docs");
        ReloadRun run =
                living.send(
                        living.session()
                                .plan(
                                        new ReloadChoice(
                                                byName,
                                                ReloadScope.LOCAL,
                                                Pace.CAREFUL,
                                                all,
                                                null)));
        Session session = living.session();

        assertTrue(
                run.verdict().orElseThrow().beside().contains("bao-1 answered: " + error),
                run.verdict()::toString);
        String cure =
                CheckedRun.of(session, run, true).advice(session).steps().first().getFirst().text();
        assertTrue(cure.contains(error), cure);
        assertTrue(
                ReloadResults.of(run).failed().stream().allMatch(f -> f.words().contains(error)));
    }

    @Test
    void onceThatIsAcceptedTheMoveDoesNotStopBetweenItsSettings() throws Exception {
        AdvisedCluster living = new AdvisedCluster(Example.BAO_2_7_1, 2);
        living.cluster.putFile(NEW);
        ReloadPlan plan = living.plan(ReloadScope.LOCAL, NEW.version());
        assertTrue(risks(plan).contains(STANDBY_MAY_RESTART));

        assertEquals(Verdict.Word.VERIFIED, living.send(plan).verdict().orElseThrow().word());
        assertEquals(List.of(), living.cluster.broken());
    }
}
