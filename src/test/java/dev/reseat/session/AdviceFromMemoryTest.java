package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadEvent.Surveyed;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.NodeRole;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The next steps and `status` agree about what is left to repair.
class AdviceFromMemoryTest {
    private FailureRig rig;

    @BeforeEach
    void open(@TempDir Path folder) throws JournalException {
        rig = new FailureRig(folder, Example.VAULT_1_20);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static DownMount neighbor(String path) {
        return new DownMount(
                new MountLocation(Namespace.ROOT, new MountPath(path)), "bao-0", FailureRig.CAUSE);
    }

    private NextSteps next(ReloadRun run) {
        Session session = rig.session();
        return session.nextSteps(session.series(run), session.read());
    }

    private NextStep recommended(ReloadRun run) {
        NextSteps next = next(run);
        return (NextStep) next.recommended().orElseThrow(() -> new AssertionError(next)).step();
    }

    private ReloadRun succeeds(String path, DownMount... halfStarted) throws JournalException {
        List<DownMount> half = List.of(halfStarted);
        List<String> untold = half.stream().map(DownMount::words).toList();
        LongFunction<ReloadEvent> survey =
                n -> new Surveyed(n, Example.START, 1, List.of(), untold, List.of(), half);
        ReloadRun run =
                rig.record(
                        rig.plan(path),
                        r -> r.sent(0).done(0).seen(0, 0, Plans.NEW).then(survey).closed());
        rig.runs(path, Plans.NEW);
        return run;
    }

    @Test
    void aNeighborWhoseStartFailedIsRepairedAtTheNextLeader() throws JournalException {
        ReloadRun run = succeeds("billing/", neighbor("crm/"));
        rig.nodes(
                List.of(
                        Example.node("bao-0", NodeRole.STANDBY),
                        Example.node("bao-1", NodeRole.ACTIVE)));

        assertEquals(List.of("crm/ on bao-0"), rig.standing());
        NextStep repair = recommended(run);
        assertEquals(List.of(new MountPath("crm/")), repair.mounts());
        assertEquals(List.of("bao-1"), repair.nodes().stream().map(PlannedNode::name).toList());
    }

    @Test
    void aNeighborWhoseStartFailedIsRepairedAlsoAfterAGreenVerdict() throws JournalException {
        ReloadRun run = succeeds("billing/", neighbor("crm/"));

        assertEquals(List.of(new MountPath("crm/")), recommended(run).mounts());
        assertEquals(
                "Fix what made the start of crm/ fail on bao-0: "
                        + FailureRig.CAUSE
                        + ". Check every node for the same cause.",
                next(run).recommended().orElseThrow().before().getFirst().text());
    }

    @Test
    void theAdviceEndsOnceTwoNeighborsAreRepairedOneAfterTheOther() throws JournalException {
        succeeds("billing/", neighbor("crm/"), neighbor("payroll/"));
        assertEquals(List.of(new MountPath("payroll/")), recommended(succeeds("crm/")).mounts());

        ReloadRun second = succeeds("payroll/");

        assertEquals(List.of(), rig.standing());
        assertEquals(new Recommendation.Nothing(), next(second).best());
    }

    @Test
    void theAdviceEndsOnceTwoReloadsHaveEachMadeTheOtherMountFail() throws JournalException {
        succeeds("billing/", neighbor("crm/"));

        NextSteps next = next(succeeds("crm/", neighbor("billing/")));

        assertEquals(new Recommendation.Check(), next.best());
        assertEquals(1, next.of(NextStep.Kind.HEAL).size(), "a third attempt is still offered");
        Session status = rig.session();
        List<MountAdvice> advice = status.advice(status.read(), true);
        NextSteps ofStatus =
                advice.stream()
                        .filter(a -> a.series().isPresent())
                        .findFirst()
                        .orElseThrow()
                        .steps();
        assertEquals(new Recommendation.Nothing(), ofStatus.best());
        assertTrue(ofStatus.notes().contains(next.first().getFirst().text()));
        assertEquals(List.of("billing/ on bao-0"), rig.standing());
    }

    @Test
    void aMountThatGoesDownLaterStillGetsItsRepair() throws JournalException {
        succeeds("billing/", neighbor("crm/"));
        succeeds("crm/", neighbor("billing/"));
        rig.rows(row ->
                row.mount().path().value().equals("billing/")
                        ? row.withDown("backend is nil")
                        : row);

        Session status = rig.session();

        assertEquals(
                NextStep.Kind.HEAL,
                status.advice(status.read(), true)
                        .getFirst()
                        .steps()
                        .recommended()
                        .orElseThrow()
                        .kind());
    }

    @Test
    void aNeighborThatNobodyHasReloadedStillGetsItsRepair() throws JournalException {
        succeeds("billing/", neighbor("crm/"));

        ReloadRun run = succeeds("crm/", neighbor("payroll/"));

        assertEquals(List.of(new MountPath("payroll/")), recommended(run).mounts());
    }

    @Test
    void aReloadThatHarmsNoNeighborStartsThatCountAnew() throws JournalException {
        succeeds("billing/", neighbor("crm/"), neighbor("payroll/"));
        succeeds("crm/");

        ReloadRun run = succeeds("crm/", neighbor("billing/"));

        assertEquals(NextStep.Kind.HEAL, recommended(run).kind());
    }

    private List<HistoryCheck.Code> checksIfDue(String path) throws JournalException {
        Session job = rig.session();
        job.chooseDue();
        return job.historyChecks(rig.plan(path)).stream().map(HistoryCheck::code).toList();
    }

    /// Leaves `crm/` set to the build that `billing/` can't initialize.
    private ReloadRun canaryFails() throws JournalException {
        rig.remove("payroll/");
        ReloadRun run =
                rig.record(
                        rig.plan("billing/", "crm/"),
                        r ->
                                r.sent(0)
                                        .answered(0, FailureRig.failed("billing/"))
                                        .seen(0, 0, Plans.NEW)
                                        .closed());
        rig.runs("billing/", Plans.NEW);
        return run;
    }

    @Test
    void aMountStaysLeftSetIfAMoveToAnotherVersionFailsBeforeItsTurn() throws JournalException {
        canaryFails();
        ReloadPlan back =
                rig.plan(
                        Plans.moving(
                                rig.choice(Pace.CAREFUL, "billing/", "crm/"), Plans.OLD.version()));

        rig.record(back, r -> r.sent(0).answered(0, RecordedCalls.LOST).closed());

        assertEquals(List.of(HistoryCheck.Code.LEFT_SET), checksIfDue("crm/"));
    }

    @Test
    void aMountStaysLeftSetAtAnotherPath() throws JournalException {
        canaryFails();

        rig.remove("crm/");
        rig.runs("sales/", Plans.OLD);

        assertEquals(List.of(HistoryCheck.Code.LEFT_SET), checksIfDue("sales/"));
    }

    @Test
    void aFailedMountIsNamedAtAnotherPath() throws JournalException {
        canaryFails();

        rig.remove("billing/");
        rig.runs("invoices/", Plans.NEW);

        String notes = new UnreadParts(rig.session().read()).all().toString();
        assertTrue(notes.contains("invoices/ failed while it was mounted at billing/"), notes);
    }

    @Test
    void aNeighborIsRepairedAlsoIfTheHistoryCannotBeRead() throws JournalException {
        ReloadRun run = succeeds("billing/", neighbor("crm/"));
        Session session = withoutHistory();

        NextSteps next = session.nextSteps(session.series(run), session.read());

        assertEquals(NextStep.Kind.HEAL, next.recommended().orElseThrow().kind());
    }

    /// Records a move away from the build that has failed, which the user makes instead of going back.
    private ReloadRun retreat(Answer answer) throws JournalException {
        ReloadPlan plan =
                rig.plan(Plans.moving(rig.choice(Pace.CAREFUL, "billing/"), Plans.OLD.version()));
        PluginBuild shown = answer instanceof Answer.Failed ? Plans.NEW : Plans.OLD;
        int reload = plan.steps().size() - 1;
        ReloadRun run =
                rig.record(
                        plan,
                        r -> {
                            IntStream.range(0, reload).forEach(step -> r.sent(step).done(step));
                            r.sent(reload).answered(reload, answer).seen(0, 0, shown).closed();
                            if (answer instanceof Answer.Lost) {
                                r.checkedAgain();
                            }
                        });
        rig.put(Example.mount("billing/", "docs", Plans.OLD.version(), shown));
        return run;
    }

    @Test
    void aMountThatMayWorkIsNotLedBackToABuildThatHasFailedOnIt() throws JournalException {
        rig.failsToInitialize("billing/");
        retreat(RecordedCalls.LOST);

        NextSteps next = next(retreat(RecordedCalls.LOST));

        assertEquals(new Recommendation.Check(), next.best());

        assertEquals(1, next.of(NextStep.Kind.GO_BACK).size(), "the user may still choose it");
        assertTrue(
                next.notes()
                        .contains(
                                "Going back would start docs v2.0.0, which has failed for billing/."));
    }

    @Test
    void aMountThatWorksNowhereLosesNothingByGoingBack() throws JournalException {
        rig.failsToInitialize("billing/");

        assertEquals(
                NextStep.Kind.GO_BACK, recommended(retreat(FailureRig.failed("billing/"))).kind());
    }

    @Test
    void aGoodMoveAwayFromAFailedBuildLeavesNothingToDo() throws JournalException {
        rig.failsToInitialize("billing/");

        NextSteps next = next(retreat(RecordedCalls.DONE));

        assertEquals(new Recommendation.Nothing(), next.best());
        assertEquals(List.of(), next.notes());
    }

    @Test
    void continuingRestartsNoMountThatAPinHasTakenBack() throws JournalException {
        ReloadRun run = canaryFails();
        Catalog.Pin pin = new Catalog.Pin(PluginType.SECRET, "docs", Plans.OLD.version());
        rig.databases(new Catalog(Plans.ROWS, List.of(pin)));
        rig.runs("billing/", Plans.OLD);

        NextStep rest = (NextStep) next(run).of(NextStep.Kind.CONTINUE).getFirst().step();

        assertEquals(List.of(new MountPath("crm/")), rest.mounts());
    }

    @Test
    void aMountWhoseVersionIsGoneIsNotLedToABuildThatHasFailedOnIt() throws JournalException {
        rig.remove("crm/");
        rig.remove("payroll/");
        rig.failsToInitialize("billing/");
        retreat(RecordedCalls.DONE);
        rig.databases(new Catalog(List.of(Plans.ROWS.getLast()), List.of()));
        Assessment now = rig.session().read();
        MountPath mount = new MountPath("billing/");

        assertEquals(Optional.empty(), Plans.offered(NextStep.Kind.GO_BACK, now, mount, Plans.NEW));
        assertTrue(
                Plans.offered(NextStep.Kind.GO_BACK, Assessment.of(now.snapshot()), mount)
                        .isPresent(),
                "only the memory prevents it");
    }

    @Test
    void aRunThatCannotBeReadMayBeTheFailureOfTheEarlierVersion() throws JournalException {
        rig.remove("crm/");
        rig.remove("payroll/");
        rig.runs("billing/", Plans.NEW);
        retreat(RecordedCalls.LOST);
        ReloadRun run = retreat(RecordedCalls.LOST);
        assertEquals(NextStep.Kind.GO_BACK, recommended(run).kind());
        Session blind = withoutHistory();

        NextSteps next = blind.nextSteps(rig.session().series(run), blind.read());

        assertEquals(new Recommendation.Check(), next.best());
    }

    @Test
    void aFailedContinuationDoesNotLeadItsGoodCanaryBackToAFailedBuild() throws JournalException {
        rig.failsToInitialize("billing/");
        rig.runs("crm/", Plans.NEW);
        ReloadRun canary =
                rig.record(
                        rig.plan(
                                Plans.moving(
                                        rig.choice(Pace.CAREFUL, "billing/", "crm/"),
                                        Plans.OLD.version())),
                        r -> r.sent(0).done(0).sent(1).done(1).seen(0, 0, Plans.OLD).closed());
        rig.put(Example.mount("billing/", "docs", Plans.OLD.version(), Plans.OLD));
        ReloadRun rest =
                rig.record(
                        rig.plan(Plans.choice(recommended(canary))),
                        r ->
                                r.sent(0)
                                        .done(0)
                                        .sent(1)
                                        .answered(1, FailureRig.failed("crm/"))
                                        .seen(0, 0, Plans.NEW)
                                        .closed());
        rig.put(Example.mount("crm/", "docs", Plans.OLD.version(), Plans.NEW));

        assertEquals(NextStep.Kind.RETRY, recommended(rest).kind());
    }

    @Test
    void aWayBackIsFinishedForAMountThatIsStillSetToTheBadVersion() throws JournalException {
        rig.put(Example.mount("crm/", "docs", Plans.OLD.version(), Plans.OLD));
        rig.record(
                rig.plan("crm/"),
                r ->
                        r.sent(0)
                                .answered(0, FailureRig.failed("crm/"))
                                .seen(0, 0, Plans.OLD)
                                .closed());
        rig.runs("crm/", Plans.OLD);
        succeeds("crm/");
        // Somebody has taken it back by hand, where it works now.
        rig.runs("crm/", Plans.OLD);
        ReloadRun move =
                rig.record(
                        rig.plan("billing/", "crm/"),
                        r ->
                                r.sent(0)
                                        .answered(0, FailureRig.failed("billing/"))
                                        .seen(0, 0, Plans.OLD)
                                        .closed());
        NextStep step = (NextStep) next(move).of(NextStep.Kind.GO_BACK).getFirst().step();
        ReloadRun back =
                rig.record(
                        rig.plan(Plans.choice(step)),
                        r -> r.sent(0).done(0).sent(1).done(1).seen(0, 0, Plans.OLD).closed());
        rig.put(Example.mount("billing/", "docs", Plans.OLD.version(), Plans.OLD));

        assertEquals(List.of(new MountPath("crm/")), recommended(back).mounts());
        assertEquals(NextStep.Kind.GO_BACK, recommended(back).kind());
    }

    private Session withoutHistory() {
        return rig.session(() -> {
            throw new JournalException("The disk is gone.", new IllegalStateException());
        });
    }
}
