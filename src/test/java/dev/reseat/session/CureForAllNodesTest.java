package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser;
import dev.reseat.cli.PrintedSteps;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.StartText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One deployment spoils all nodes, but an error names only one.
class CureForAllNodesTest {
    private static final Pattern OTHERS = Pattern.compile("Check every node for the same cause");
    private static final String DENIED = "fork/exec /p/docs: permission denied";

    @TempDir private Path folder;

    private static long asks(Object text) {
        return OTHERS.matcher(text.toString()).results().count();
    }

    private static Answer failed(String error) {
        return new Answer.Failed(500, error, List.of(new Answer.Item("crm/", error)));
    }

    private String printed(Session session, ReloadRun run) {
        CheckedRun after = new CheckedRun(session.series(run), List.of(), session.read());
        return new CommandUser(folder).run(host -> PrintedSteps.asText(host, session, after)).out();
    }

    /// Going back is recommended here, so the retry is only offered.
    @ParameterizedTest
    @CsvSource({
        DENIED + ", 1",
        "path /p/docs is not owned by my uid 100, 1",
        "cannot allocate memory, 1",
        "error loading shared library libx.so, 1",
        "too many open files, 1",
        "plugin directory is not configured, 1",
        "checksums did not match, 1",
        "lstat /p/docs: no such file, 1",
        "no license, 1",
        "plugin not found in the catalog, 0",
        "plugin version mismatch, 0",
        "context canceled, 0"
    })
    void aRepairAsksOnceIfTheCauseCanLieOnAMachine(String error, int times) throws Exception {
        try (FailureRig rig = new FailureRig(folder, Example.VAULT_1_20)) {
            rig.remove("billing/");
            rig.remove("payroll/");
            ReloadRun run =
                    rig.record(
                            rig.plan("crm/"),
                            r ->
                                    r.sent(0)
                                            .answered(0, failed(error))
                                            .seen(0, 0, Plans.OLD)
                                            .closed());
            Session session = rig.session();

            NextSteps steps = session.nextSteps(session.series(run), session.read());
            String result = printed(session, run);
            String status =
                    new CommandUser(folder)
                            .run(host -> PrintedSteps.ofStatus(host, session, false))
                            .out();

            assertEquals(NextStep.Kind.GO_BACK, steps.recommended().orElseThrow().kind());
            assertEquals(
                    times,
                    asks(steps.of(NextStep.Kind.RETRY).getFirst().before()),
                    steps::toString);
            assertEquals(times, asks(result), result);
            assertEquals(times, asks(status), status);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "fork/exec /q/docs: permission denied, 1",
        "backend is nil, 1",
        "too many open files, 2"
    })
    void theErrorOfASecondNodeAsksAgainOnlyForAnotherCause(String second, int times)
            throws Exception {
        try (FailureRig rig = new FailureRig(folder, Example.BAO_2_7)) {
            ReloadRun run =
                    rig.record(
                            rig.plan("crm/"),
                            r ->
                                    r.sent(0)
                                            .answered(0, failed(DENIED))
                                            .then(n ->
                                                    new ReloadEvent.Probed(
                                                            n,
                                                            rig.clock.now(),
                                                            new CellRef(0, 1),
                                                            new Probe.Down(500, second),
                                                            0))
                                            .closed());

            String result = printed(rig.session(), run);

            assertTrue(result.contains(second), result);
            assertEquals(times, asks(result), result);
        }
    }

    @Test
    void aMountThatHangsAsksOnce() throws Exception {
        try (FailureRig rig = new FailureRig(folder, Example.VAULT_1_20)) {
            ReloadRun run =
                    rig.record(
                            rig.plan("crm/"),
                            r ->
                                    r.sent(0)
                                            .done(0)
                                            .then(n ->
                                                    new ReloadEvent.Probed(
                                                            n,
                                                            rig.clock.now(),
                                                            new CellRef(0, 0),
                                                            new Probe.Down(0, "no answer"),
                                                            0))
                                            .closed());
            Session session = rig.session();

            NextSteps steps = session.nextSteps(session.series(run), session.read());

            String cure =
                    steps.offers().stream()
                            .filter(o -> o.step().repairs())
                            .findFirst()
                            .orElseThrow()
                            .before()
                            .getFirst()
                            .text();
            assertTrue(cure.contains("what the plugin waits for"), cure);
            assertEquals(1, asks(cure), cure);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "fork/exec /p%s/docs: permission denied, 1",
        "no license, 1",
        "plugin version mismatch, 0"
    })
    void aRehearsalAsksOnceForAllNodesThatFail(String error, int times) {
        ReloadPlan plan = Plans.changing(Example.BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 1);
        RehearsalResult result =
                Trials.of(plan, node -> new RehearsalResult.WouldFail(error.formatted(node)));

        assertEquals(times, asks(StartText.evidence(plan, result.findings()).checks()));
    }

    @ParameterizedTest
    @CsvSource({DENIED + ", 0", "too many open files, 1"})
    void aPodIsAskedOnlyIfItsCureReplacesNoPods(String error, int times) {
        NodeAddress pod =
                new NodeAddress(
                        "https://"
                                + new Tunnel.Kubernetes("prod", "vault", "bao-0").hostOf("bao-0")
                                + ":8200");

        String cure = StartText.explained(error, Example.BAO_2_7.product(), List.of("bao-0"), pod);

        assertEquals(times, asks(cure), cure);
        assertEquals(times == 0, cure.contains("replace each pod"), cure);
    }
}
