package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.session.Health.Concern;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `crm/` runs the new version. If its process ends, it restarts by itself, and a client may get the only error of that start.
class SilentNeighborsTest {
    private static final String BILLING = "billing/";
    private static final String CRM = "crm/";
    private static final String PAYROLL = "payroll/";
    private static final String DOUBT = "crm/ may have restarted with a version that has failed.";
    private static final Answer LOST = new Answer.Lost("the connection broke");

    @TempDir private Path folder;
    private FailureRig rig;

    @BeforeEach
    void open() throws JournalException {
        open(Example.VAULT_1_20);
    }

    private void open(ServerTraits traits) throws JournalException {
        rig = new FailureRig(folder, traits);
        rig.remove(PAYROLL);
        rig.runs(BILLING, NEW);
        rig.runs(CRM, NEW);
    }

    private void on(ServerTraits traits) throws JournalException {
        rig.close();
        open(traits);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private List<String> doubted() {
        return rig.session().read().failures().doubted(Namespace.ROOT);
    }

    private NextSteps next(ReloadRun run) {
        Session session = rig.session();
        return session.nextSteps(session.series(run), session.read());
    }

    private static String beside(ReloadRun run) {
        return run.verdict().orElseThrow().beside();
    }

    private ReloadRun ends(ReloadPlan plan, Answer answer, Consumer<FakeRuns> then)
            throws JournalException {
        return rig.record(
                plan,
                r -> {
                    then.accept(r.sent(0).answered(0, answer));
                    r.closed();
                });
    }

    private ReloadRun succeeds(String path, PluginBuild build) throws JournalException {
        return rig.record(rig.plan(path), r -> r.sent(0).done(0).seen(0, 0, build).closed());
    }

    /// Moves `billing/` into the process of `crm/`, where it fails.
    private ReloadRun joinsAndFails() throws JournalException {
        rig.runs(BILLING, OLD);
        return rig.failsToInitialize(BILLING);
    }

    private ReloadRun goesBack() throws JournalException {
        rig.put(Example.mount(BILLING, "docs", OLD.version(), NEW));
        ReloadRun run = succeeds(BILLING, OLD);
        rig.put(Example.mount(BILLING, "docs", OLD.version(), OLD));
        return run;
    }

    @Test
    void aFailureInARestartedProcessCastsDoubtOnItsOtherMounts() throws JournalException {
        ReloadRun run = rig.failsToInitialize(BILLING);

        assertTrue(beside(run).contains(DOUBT), beside(run));
        assertEquals(List.of(CRM), doubted());
        assertEquals(List.of("billing/ on bao-0"), rig.standing());
    }

    @Test
    void aMountThatJoinsAProcessRestartsNobody() throws JournalException {
        joinsAndFails();

        assertEquals(List.of(), doubted());
    }

    @Test
    void goingBackEndsGreenButTheCheckFailsUntilTheNeighborIsReloaded() throws JournalException {
        joinsAndFails();

        ReloadRun back = goesBack();

        assertTrue(back.verdict().orElseThrow().confirmed());
        assertTrue(beside(back).contains(DOUBT), beside(back));
        assertTrue(CheckedRun.needed(rig.session(), back));
        Assessment now = rig.session().read();
        assertEquals(0, now.failed());
        assertEquals(List.of(Concern.UNREAD), new Health(now).concerns());
        assertTrue(new Health(now).gaps().getFirst().startsWith(DOUBT));

        succeeds(CRM, NEW);

        assertEquals(List.of(), new Health(rig.session().read()).concerns());
    }

    @Test
    void aDoubtedMountIsUnknownAndHasTheStepOfItsRun() throws JournalException {
        rig.failsToInitialize(BILLING);
        ReloadRun retry = succeeds(BILLING, NEW);
        Session session = rig.session();
        Assessment now = session.read();
        MountPath crm = new MountPath(CRM);

        assertTrue(now.mount(crm).orElseThrow().unknown());
        assertEquals(
                next(retry).best(), session.advice(now, List.of(crm)).getFirst().steps().best());
    }

    @Test
    void aSuccessOnOneNodeEndsTheDoubtOnlyThere() throws JournalException {
        on(Example.BAO_2_7);
        List<Node> nodes = Example.threeNodes();
        ends(
                Plans.atNodes(rig.snapshot(), List.of(nodes.get(2))),
                FailureRig.failed(BILLING),
                r -> r.seen(0, 0, NEW));
        ReloadTarget billing = new ReloadTarget.OfMounts(List.of(new MountPath(BILLING)));
        List<NodeAddress> both = List.of(nodes.get(0).asked(), nodes.get(2).asked());

        ReloadRun half =
                ends(
                        rig.plan(
                                new ReloadChoice(
                                        billing, ReloadScope.LOCAL, Pace.CAREFUL, both, null)),
                        RecordedCalls.DONE,
                        r -> r.seen(0, 0, NEW).sent(1).answered(1, LOST));

        assertEquals(
                List.of("crm/ on bao-2"),
                ReloadResults.of(half).failed().stream()
                        .filter(FailedReload::doubted)
                        .map(f -> f.mount().fullPath() + " on " + f.node().name())
                        .toList());
    }

    /// Nothing else makes the memory read this green run.
    @Test
    void aHealthyMountThatLeavesTheProcessCastsTheSameDoubt() throws JournalException {
        joinsAndFails();
        rig.put(Example.mount(PAYROLL, "docs", OLD.version(), NEW));

        succeeds(PAYROLL, OLD);

        assertEquals(List.of(CRM), doubted());
    }

    /// With a process of its own, the neighbor has never restarted, and works.
    @Test
    void itsReloadIsOfferedButNotRecommendedWhileTheCauseMayRemain() throws JournalException {
        joinsAndFails();

        NextSteps next = next(goesBack());

        assertEquals(new Recommendation.Check(), next.best());
        assertEquals(
                List.of(new MountPath(CRM)),
                ((NextStep) next.alternative().orElseThrow().step()).mounts());
        assertTrue(
                next.beforeCheck()
                        .getFirst()
                        .text()
                        .startsWith("Remove the cause of the failure, then reload crm/."));
    }

    @Test
    void itsReloadIsRecommendedOnceTheVersionHasStartedWell() throws JournalException {
        rig.failsToInitialize(BILLING);

        ReloadRun retry = succeeds(BILLING, NEW);

        NextSteps.Offer repair = next(retry).recommended().orElseThrow();
        assertFalse(beside(retry).contains(DOUBT), beside(retry));
        assertEquals(List.of(new MountPath(CRM)), ((NextStep) repair.step()).mounts());
        assertEquals(List.of(), repair.before());
        assertEquals(new Recommendation.Nothing(), next(succeeds(CRM, NEW)).best());
    }

    @Test
    void itsReloadIsNotRecommendedIfItWouldStartAnotherVersion() throws JournalException {
        rig.failsToInitialize(BILLING);
        ReloadRun retry = succeeds(BILLING, NEW);

        rig.put(Example.mount(CRM, "docs", OLD.version(), NEW));

        assertEquals(new Recommendation.Check(), next(retry).best());
    }

    @Test
    void itsReloadIsNotRecommendedWithoutTheHistory() throws JournalException {
        joinsAndFails();
        ReloadRun back = goesBack();
        Session blind =
                rig.session(() -> {
                    throw new JournalException("The disk is gone.", new IllegalStateException());
                });

        assertEquals(
                new Recommendation.Check(),
                blind.nextSteps(rig.session().series(back), blind.read()).best());
    }

    @Test
    void aFailedCanaryCastsDoubtOnTheRestOfItsPlanWhichThenContinues() throws JournalException {
        ReloadRun canary =
                ends(rig.plan(BILLING, CRM), FailureRig.failed(BILLING), r -> r.seen(0, 0, NEW));
        assertEquals(List.of(CRM), doubted());
        String first = next(canary).of(Kind.CONTINUE).getFirst().before().getLast().text();
        assertTrue(first.startsWith("Start docs v2.0.0 on no other mount"), first);

        assertEquals(
                Kind.CONTINUE, next(succeeds(BILLING, NEW)).recommended().orElseThrow().kind());
    }

    @Test
    void aLaterFailureCastsDoubtOnAMountThatWasReloadedWell() throws JournalException {
        ends(
                rig.plan(rig.choice(Pace.ONE_BY_ONE, BILLING, CRM)),
                RecordedCalls.DONE,
                r -> r.seen(0, 0, NEW).sent(1).answered(1, FailureRig.failed(CRM)).seen(1, 0, NEW));

        assertEquals(List.of(BILLING), doubted());
    }

    @Test
    void anErrorThatNamesNoMountCastsDoubtToo() throws JournalException {
        rig.runs(PAYROLL, NEW);

        ends(
                rig.plan(rig.choice(Pace.TOGETHER, BILLING, PAYROLL)),
                new Answer.Failed(500, FailureRig.CAUSE, List.of()),
                r -> r.seen(0, 0, NEW).seen(1, 0, NEW));

        assertEquals(List.of(CRM), doubted());
    }

    @Test
    void aMountOfAnotherPluginIsNotDoubted() throws JournalException {
        rig.databases(
                new Catalog(
                        List.of(
                                Example.row(BILLING, "docs", NEW),
                                Example.row(PAYROLL, "pay", NEW)),
                        List.of()));
        rig.put(Example.mount(PAYROLL, "pay", NEW));
        rig.put(Example.mount("wages/", "pay", NEW));
        rig.rows(r ->
                List.of(BILLING, CRM).contains(r.mount().path().value())
                        ? r
                        : new Row(r.node(), r.mount(), "pay", r.running()));
        ReloadPlan plan = rig.plan(rig.choice(Pace.TOGETHER, BILLING, PAYROLL));
        assertEquals(2, plan.interrupted().size());

        ends(plan, FailureRig.failed(BILLING), r -> r.seen(0, 0, NEW).seen(1, 0, NEW));

        assertEquals(List.of(CRM), doubted());
    }

    @Test
    void aProgramThatDoesNotStartWouldFailEachRequestOfANeighbor() throws JournalException {
        Answer noFile =
                new Answer.Failed(
                        500, "fork/exec /plugins/docs: no such file or directory", List.of());

        ends(rig.plan(BILLING), noFile, r -> r.down(0, 0));

        assertEquals(List.of(), doubted());
    }

    @Test
    void aMountThatStaysDeadCastsDoubtAtItsNodeByTheAnswer() throws JournalException {
        on(Example.BAO_2_7);
        ReloadPlan plan = Plans.atNodes(rig.snapshot(), List.of(Example.threeNodes().get(2)));

        ends(plan, FailureRig.failed(BILLING), r -> r.down(0, 0));

        assertEquals(
                List.of("crm/ on bao-2"),
                rig.session().read().failures().doubts().stream()
                        .map(f -> f.mount().fullPath() + " on " + f.node().name())
                        .toList());
    }

    @Test
    void theRepairOfAMountThatIsDownIsRecommendedBesideADoubtedOne() throws JournalException {
        ReloadRun run = ends(rig.plan(BILLING), FailureRig.failed(BILLING), r -> r.down(0, 0));

        assertEquals(List.of(CRM), doubted());
        assertEquals(
                List.of(new MountPath(BILLING)),
                ((NextStep) next(run).recommended().orElseThrow().step()).mounts());
    }

    @Test
    void aNeighborThatIsDownNeedsNoDoubt() throws JournalException {
        DownMount down =
                new DownMount(
                        new MountLocation(Namespace.ROOT, new MountPath(CRM)),
                        "bao-0",
                        FailureRig.CAUSE);

        ReloadRun run =
                ends(
                        rig.plan(BILLING),
                        FailureRig.failed(BILLING),
                        r -> r.seen(0, 0, NEW).alsoDown(down));

        assertFalse(beside(run).contains(DOUBT), beside(run));
    }

    @Test
    void aMountThatHasFailedIsNotJustDoubted() throws JournalException {
        rig.failsToInitialize(CRM);
        rig.failsToInitialize(BILLING);

        assertEquals(List.of(), doubted());
    }

    @Test
    void aLostAnswerAloneCastsNoDoubtAndIsRetried() throws JournalException {
        ReloadRun run = ends(rig.plan(BILLING), LOST, r -> r.seen(0, 0, NEW).checkedAgain());

        assertEquals(List.of(), doubted());
        assertEquals(Kind.RETRY, next(run).recommended().orElseThrow().kind());
    }

    /// The request may have restarted the neighbor, or may never have arrived.
    @Test
    void aLostAnswerAfterAFailureProvesNothingAboutTheNeighbor() throws JournalException {
        joinsAndFails();

        ReloadRun run = ends(rig.plan(BILLING), LOST, r -> r.seen(0, 0, NEW).checkedAgain());

        assertEquals(List.of(CRM), doubted());
        assertEquals(new Recommendation.Check(), next(run).best());
    }

    @Test
    void aFailedMountThatTellsNothingProvesNothingAboutTheNeighbor() throws JournalException {
        joinsAndFails();

        ReloadRun run =
                ends(
                        rig.plan(BILLING),
                        FailureRig.failed(BILLING),
                        r -> r.givenUp(0, 0, "no answer"));

        assertEquals(new Recommendation.Check(), next(run).best());
    }

    @Test
    void onEnterpriseTheNeighborIsReloadedOnAllNodes() throws JournalException {
        on(Example.ENTERPRISE);
        joinsAndFails();

        NextStep repair = (NextStep) next(goesBack()).of(Kind.HEAL).getFirst().step();

        assertEquals(ReloadScope.GLOBAL, repair.scope());
    }

    @Test
    void aNeighborInAnotherNamespaceIsAskedForAfterTheRepair() throws JournalException {
        MountLocation far = new MountLocation(new Namespace("team"), new MountPath(CRM));
        rig.put(Example.mount(CRM, "docs", OLD));
        rig.rows(r ->
                r.mount().path().equals(far.path()) ? new Row(r.node(), far, r.plugin(), NEW) : r);

        assertEquals(List.of(), elsewhere(rig.failsToInitialize(BILLING)));
        assertEquals(List.of(far), elsewhere(succeeds(BILLING, NEW)));
    }

    private List<MountLocation> elsewhere(ReloadRun run) {
        return next(run).beforeCheck().stream()
                .flatMap(manual -> manual.reloads().stream())
                .toList();
    }

    @Test
    void goingBackDaysAfterTheFailureCastsTheSameDoubt() throws JournalException {
        joinsAndFails();
        rig.pass(Duration.ofDays(2));

        goesBack();

        assertEquals(List.of(CRM), doubted());
    }

    /// It may have started without initializing, so the cause may remain.
    @Test
    void goingBackAfterTheMountHasAnsweredAgainCastsTheSameDoubt() throws JournalException {
        rig.runs(BILLING, OLD);
        ends(rig.plan(BILLING), FailureRig.failed(BILLING), r -> r.down(0, 0));
        rig.runs(BILLING, NEW);
        assertEquals(List.of(), rig.standing());

        goesBack();

        assertEquals(List.of(CRM), doubted());
    }

    @Test
    void aDoubtEndsOnceTheNeighborRunsAnotherVersion() throws JournalException {
        rig.failsToInitialize(BILLING);

        rig.put(Example.mount(CRM, "docs", OLD.version(), NEW));
        assertEquals(List.of(CRM), doubted(), "it is only set to it");

        rig.put(Example.mount(CRM, "docs", OLD.version(), OLD));
        assertEquals(List.of(), doubted());
    }

    @Test
    void aFailedStartEndsOnceTheNeighborRunsAnotherVersion() throws JournalException {
        DownMount failed =
                new DownMount(
                        new MountLocation(Namespace.ROOT, new MountPath(CRM)),
                        "bao-0",
                        FailureRig.CAUSE);
        for (ReloadPlan plan : List.of(rig.plan(BILLING), rig.plan(BILLING, CRM))) {
            rig.runs(CRM, NEW);
            ends(plan, FailureRig.failed(BILLING), r -> r.seen(0, 0, NEW).halfStarted(failed));
            assertTrue(rig.standing().contains("crm/ on bao-0"));

            rig.runs(CRM, new PluginBuild(NEW.version(), OLD.sha256()));
            assertTrue(rig.standing().contains("crm/ on bao-0"), "another sum may be an old one");

            rig.put(Example.mount(CRM, "docs", OLD.version(), new PluginBuild(OLD.version(), "")));
            assertTrue(rig.standing().contains("crm/ on bao-0"), "that reload has failed");

            rig.put(Example.mount(CRM, "docs", OLD.version(), OLD));
            assertEquals(List.of("billing/ on bao-0"), rig.standing());
        }
    }

    @Test
    void aDoubtEndsAfterADay() throws JournalException {
        joinsAndFails();
        goesBack();

        rig.pass(Duration.ofHours(24));

        assertEquals(List.of(), new Health(rig.session().read()).concerns());
    }
}
