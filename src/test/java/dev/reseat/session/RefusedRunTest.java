package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.snapshot.Capabilities;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The verdict names a missing right, and the advice says what to do about it.
class RefusedRunTest {
    private static final String CURE = "Ask for a policy that allows this, or use another token.";
    private static final Answer DENIED =
            new Answer.Refused(403, "permission denied", "no policy of your token allows this");

    @TempDir private Path folder;

    private static void loseRights(FailureRig rig) {
        rig.shown = s -> s.withRights(Example.known(new Capabilities(Map.of())));
        rig.pass(Duration.ZERO);
    }

    private static String advice(FailureRig rig, ReloadPlan plan, Answer answer)
            throws JournalException {
        ReloadRun run = rig.record(plan, r -> r.sent(0).answered(0, answer).closed());
        Session session = rig.session();
        NextSteps next = session.nextSteps(session.series(run), session.read());
        return Stream.concat(next.notes().stream(), next.first().stream().map(ManualStep::text))
                .collect(Collectors.joining("\n"));
    }

    @Test
    void aWarningThatHasComeTrueGivesWayToItsCure() throws JournalException {
        try (FailureRig rig = new FailureRig(folder, Example.VAULT_1_20)) {
            loseRights(rig);
            assertEquals(CURE, advice(rig, rig.plan("crm/"), DENIED));
        }
    }

    @Test
    void aRightThatWasLostAfterThePlanGetsTheSameCure() throws JournalException {
        try (FailureRig rig = new FailureRig(folder, Example.VAULT_1_20)) {
            ReloadPlan plan = rig.plan("crm/");
            loseRights(rig);
            assertEquals(CURE, advice(rig, plan, DENIED));
        }
    }

    @Test
    void aRightThatOnlyTheRepairLacksIsNamedWithItsCure() throws JournalException {
        try (FailureRig rig = new FailureRig(folder, Example.VAULT_1_20)) {
            ReloadPlan plan = rig.plan("crm/");
            loseRights(rig);
            String advice = advice(rig, plan, FailureRig.failed("crm/"));
            assertTrue(advice.contains(Capabilities.RELOAD) && advice.contains(CURE), advice);
        }
    }

    @Test
    void aRefusedStepDownHasTheCureOnlyIfARightIsMissing() throws JournalException {
        try (FailureRig rig = new FailureRig(folder, Example.VAULT_1_20)) {
            assertEquals(CURE, advice(rig, Plans.stepDown(rig.snapshot()), DENIED));
            Answer other = new Answer.Refused(429, "rate limit", "a quota has refused it");
            assertFalse(advice(rig, Plans.stepDown(rig.snapshot()), other).contains(CURE));
        }
    }
}
