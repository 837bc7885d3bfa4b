package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.Check.Code.REHEARSAL_CANNOT_BEGIN;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The new version runs on `payroll/`, so a rehearsal of the way back would begin with it on every node.
class RehearsalAfterFailureTest {
    private static final Node STANDBY = Example.threeNodes().getLast();

    @TempDir private Path folder;
    private FailureRig rig;

    @BeforeEach
    void move() throws JournalException {
        rig = new FailureRig(folder, Example.BAO_2_7);
        rig.runs("payroll/", NEW);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private ReloadPlan back() {
        return rig.plan(Plans.moving(rig.choice(Pace.CAREFUL, "payroll/"), OLD.version()));
    }

    private void failsOnStandby(String path) throws JournalException {
        ReloadTarget target = rig.choice(Pace.CAREFUL, path).target();
        rig.record(
                rig.plan(
                        new ReloadChoice(
                                target,
                                ReloadScope.LOCAL,
                                Pace.CAREFUL,
                                List.of(STANDBY.asked()),
                                null)),
                r -> r.sent(0).answered(0, FailureRig.failed(path)).seen(0, 0, NEW).closed());
    }

    private void standbyRunsOld() {
        rig.rows(r -> r.node().equals(STANDBY.asked()) ? r.withRunning(OLD) : r);
    }

    private void assertCannotBegin() {
        assertSays(back(), Check.Level.NOTE, REHEARSAL_CANNOT_BEGIN, NEW.version(), STANDBY.name());
    }

    private static void assertRefused(Session session, ReloadPlan plan) {
        Refusal refusal = session.rehearse(Approval.of(plan), _ -> {}).orElseThrow();
        assertTrue(
                refusal.toString().contains("has failed on " + STANDBY.name()), refusal::toString);
    }

    @Test
    void aRememberedFailureRulesItOutAlsoAsANote() throws JournalException {
        failsOnStandby("payroll/");
        assertCannotBegin();

        rig.pass(Duration.ofDays(2));
        assertCannotBegin();
    }

    @Test
    void aMountThatIsDownOnAStandbyRulesItOutWithoutAHistory() {
        rig.rows(r ->
                r.node().equals(STANDBY.asked()) && r.running().equals(NEW)
                        ? r.withRunning(new PluginBuild("", "")).withDown("no backend")
                        : r);

        assertCannotBegin();
    }

    @Test
    void theFailedVersionItselfCanBeRehearsed() throws JournalException {
        failsOnStandby("payroll/");

        assertSilent(rig.plan("crm/"), REHEARSAL_CANNOT_BEGIN);
    }

    @Test
    void theFailureOfARemovedMountCountsUntilItIsOldAndTheBuildRespondsThere()
            throws JournalException {
        failsOnStandby("crm/");
        rig.remove("crm/");
        assertCannotBegin();

        rig.pass(Duration.ofDays(2));
        assertSilent(back(), REHEARSAL_CANNOT_BEGIN);

        standbyRunsOld();
        assertCannotBegin();
    }

    @Test
    void aPlanFromBeforeTheFailureIsRefused() throws JournalException {
        Session session = rig.session();
        session.read();
        ReloadPlan early = back();
        failsOnStandby("payroll/");

        assertRefused(session, early);
    }

    @Test
    void aFailedRehearsalCountsUntilTheBuildRespondsThere() {
        ReloadPlan forward = rig.plan("crm/");
        Finding failed =
                new Finding(
                        PluginChange.of(forward).getFirst(),
                        PlannedNode.of(STANDBY),
                        new WouldFail("exit 7"));
        Session session =
                rig.session(
                        FakeRuns.willing().rehearsing(new RehearsalResult(List.of(failed), "")));
        standbyRunsOld();
        assertEquals(Optional.empty(), session.rehearse(Approval.of(forward), _ -> {}));

        assertRefused(session, back());

        rig.rows(r -> r);
        session.read();
        assertEquals(Optional.empty(), session.rehearse(Approval.of(back()), _ -> {}));
    }
}
