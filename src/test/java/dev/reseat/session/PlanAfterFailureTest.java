package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Step;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The new version has started on `payroll/`, and couldn't initialize.
class PlanAfterFailureTest {
    private static final String[] ALL = {"billing/", "crm/", "payroll/"};

    @TempDir private Path folder;
    private FailureRig rig;

    @BeforeEach
    void fail() throws JournalException {
        rig = new FailureRig(folder, Example.VAULT_1_20);
        rig.failsToInitialize("payroll/");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static void beginsWithPayroll(ReloadPlan plan) {
        Step.Reload first =
                (Step.Reload)
                        plan.steps().stream()
                                .filter(Step.Reload.class::isInstance)
                                .findFirst()
                                .orElseThrow();
        assertEquals(Step.Role.CANARY, first.role());
        assertEquals(
                List.of("payroll/"),
                first.mounts().stream().map(m -> plan.mounts().get(m).path().value()).toList());
        assertEquals(3, plan.mounts().size());
    }

    private ReloadPlan back() {
        rig.put(Example.mount("payroll/", "docs", OLD.version(), NEW));
        return rig.plan("payroll/");
    }

    @Test
    void thePlanSaysItFirstAndNeedsNoAcceptance() {
        ReloadPlan plan = rig.plan(ALL);
        Check first = plan.checks().getFirst();

        assertEquals(Check.Code.FAILED_BEFORE, first.code());
        assertTrue(
                first.text()
                        .startsWith(
                                "docs v2.0.0 failed on 2026-03-04 at 10:00 UTC, for payroll/ on bao-0: "
                                        + FailureRig.CAUSE),
                first::text);
        assertTrue(plan.alarming());
        assertEquals(Optional.empty(), rig.session().objection(Approval.of(plan)));
    }

    @ParameterizedTest
    @EnumSource(Pace.class)
    void theFailedMountIsTheCanaryAtAnyPace(Pace pace) {
        beginsWithPayroll(rig.plan(rig.choice(pace, ALL)));
    }

    @Test
    void aReloadByNameGetsACanaryToo() {
        ReloadPlan plan =
                rig.plan(
                        new ReloadChoice(
                                new ReloadTarget.OfPlugin(PluginType.SECRET, "docs"),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL));
        beginsWithPayroll(plan);
        assertTrue(plan.doesTheSameAs(rig.plan(plan.choice())));
    }

    @Test
    void theFailedMountIsNeverAdded() {
        ReloadPlan plan = rig.plan("crm/");
        assertEquals(List.of("crm/"), plan.mounts().stream().map(m -> m.path().value()).toList());
        assertTrue(plan.alarming());
    }

    @Test
    void theWayBackHasNoWarning() {
        assertEquals(List.of(), back().failedBefore());
    }

    @Test
    void theVersionHasStillFailedAfterGoingBack() throws JournalException {
        rig.succeeds(back(), OLD);
        rig.put(Example.mount("payroll/", "docs", OLD));
        assertEquals(List.of(), rig.standing());

        ReloadPlan again = rig.plan(Plans.moving(rig.choice(Pace.CAREFUL, ALL), NEW.version()));
        assertTrue(again.alarming());
        beginsWithPayroll(again);
    }

    @Test
    void theListOfVersionsMarksItUntilItHasWorked() throws JournalException {
        assertEquals(Set.of(NEW.version()), failedVersions());
        rig.succeeds(rig.plan("payroll/"), NEW);
        assertEquals(Set.of(), failedVersions());
    }

    private Set<String> failedVersions() {
        return VersionOptions.of(rig.session().read(), Set.of(new MountPath("crm/")))
                .orElseThrow()
                .failed();
    }

    @Test
    void aGoodReloadOfThatVersionEndsTheWarning() throws JournalException {
        rig.succeeds(rig.plan("payroll/"), NEW);
        assertEquals(List.of(), rig.plan(ALL).failedBefore());
    }

    @Test
    void afterADayTheWarningIsANote() {
        rig.pass(Duration.ofDays(1));
        ReloadPlan plan = rig.plan(ALL);
        assertEquals(Check.Level.NOTE, plan.failedBefore().getFirst().level());
        assertFalse(plan.alarming());
        beginsWithPayroll(plan);
    }

    @Test
    void aFailureOfAnotherReseatChangesAReviewedPlan() throws JournalException {
        Session window = rig.session();
        ReloadPlan reviewed = window.draft(window.read(), rig.choice(Pace.CAREFUL, "billing/"));
        rig.failsToInitialize("crm/");
        assertFalse(reviewed.doesTheSameAs(window.plan(reviewed.choice())));
    }

    @Test
    void onlyMountsThatWereChosenAsDueGetAHistoryCheck() throws JournalException {
        rig.record(
                rig.plan("crm/"),
                r -> r.sent(0).answered(0, FailureRig.failed("crm/")).seen(0, 0, OLD).closed());
        Session session = rig.session();
        Approval approval =
                Approval.of(
                        session.draft(
                                session.read(), rig.choice(Pace.CAREFUL, "billing/", "crm/")));
        assertEquals(Optional.empty(), session.objection(approval));

        assertEquals(
                List.of(new MountPath("billing/"), new MountPath("crm/")), session.chooseDue());
        assertEquals(
                Refusal.Code.RISK_NOT_ACCEPTED, session.objection(approval).orElseThrow().code());
        assertEquals(
                Optional.empty(),
                session.objection(approval.despite(Set.of(HistoryCheck.Code.LEFT_SET))));
    }

    private List<HistoryCheck.Code> checksOfDue() throws JournalException {
        Session session = rig.session();
        String[] due = session.chooseDue().stream().map(MountPath::value).toArray(String[]::new);
        return session.historyChecks(rig.plan(due)).stream().map(HistoryCheck::code).toList();
    }

    @Test
    void whatAnUnconfirmedRunHasLeftSetFadesNeitherByAgeNorByARestart() throws JournalException {
        assertEquals(List.of(), checksOfDue());
        ReloadRun run =
                rig.record(
                        rig.plan("crm/"),
                        r -> r.sent(0).done(0).givenUp(0, 0, "no answer").closed());
        assertEquals("unconfirmed", run.verdict().orElseThrow().shown());
        rig.pass(Duration.ofDays(400));
        rig.cluster.upFor("bao-0", Duration.ofSeconds(5));
        assertEquals(List.of(HistoryCheck.Code.LEFT_SET), checksOfDue());

        rig.succeeds(rig.plan("crm/"), NEW);
        assertEquals(List.of(), checksOfDue());
    }

    @Test
    void onlyARecommendedRepairIsNoAlarm() {
        Session session = rig.session();
        session.read();
        assertFalse(session.alarming(rig.plan("payroll/"), true));
        assertTrue(session.alarming(rig.plan("payroll/"), false), "made by hand");
        assertTrue(session.alarming(rig.plan(ALL), true), "mounts that work would get the build");
    }

    @Test
    void aRehearsalCountsOnlyIfItIsNewerThanTheFailure() throws JournalException {
        ReloadPlan plan = rig.plan("billing/");
        FakeRuns runs =
                FakeRuns.willing().rehearsing(Trials.of(plan, _ -> new RehearsalResult.Starts()));
        Session window = rig.session(runs.remembering(rig.recorded()));
        window.read();
        window.rehearse(Approval.of(plan), _ -> {});
        assertTrue(saysThatItStarts(window.plan(plan.choice())));

        rig.pass(Duration.ofMinutes(1));
        rig.failsToInitialize("crm/");
        runs.remembering(rig.recorded());
        window.read();

        assertFalse(saysThatItStarts(window.plan(plan.choice())));
        assertEquals(new RehearsalResult.Awaited(), window.findings(plan).getFirst().outcome());

        rig.pass(Duration.ofMinutes(1));
        runs.rehearsing(new RehearsalResult(List.of(), "Nothing was tried."));
        window.rehearse(Approval.of(plan), _ -> {});
        assertFalse(saysThatItStarts(window.plan(plan.choice())), "it must not come back");
    }

    private static boolean saysThatItStarts(ReloadPlan plan) {
        return plan.checks().stream().anyMatch(c -> c.text().startsWith("v2.0.0 starts on"));
    }
}
