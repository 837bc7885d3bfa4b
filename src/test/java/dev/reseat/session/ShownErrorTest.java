package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser;
import dev.reseat.cli.PrintedSteps;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The reload of `crm/` fails, and a probe then finds a mount down with another error.
class ShownErrorTest {
    private static final String EXITED = "plugin exited before we could connect.";
    private static final String WRONG_SUM = "checksums did not match.";

    @TempDir private Path folder;

    /// Returns the failure of the mount that is down.
    private static FailedReload fail(
            FailureRig rig, ReloadPlan plan, String answer, CellRef down, String probe)
            throws Exception {
        ReloadRun run =
                rig.record(
                        plan,
                        r ->
                                r.sent(0)
                                        .answered(
                                                0,
                                                new Answer.Failed(
                                                        500,
                                                        answer,
                                                        List.of(new Answer.Item("crm/", answer))))
                                        .then(n ->
                                                new ReloadEvent.Probed(
                                                        n,
                                                        rig.clock.now(),
                                                        down,
                                                        new Probe.Down(500, probe),
                                                        0))
                                        .closed());
        return ReloadResults.of(run).failed().stream()
                .filter(f -> f.words().equals(probe))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theFirstErrorIsShownShortenedInPlaceOfAWrongSum() throws Exception {
        try (FailureRig rig = new FailureRig(folder, Example.VAULT_1_20)) {
            FailedReload failure =
                    fail(
                            rig,
                            rig.plan("crm/"),
                            EXITED + "\nmore".repeat(500),
                            new CellRef(0, 0),
                            WRONG_SUM);

            String sentence = FailedReloads.sentence(List.of(failure));
            assertTrue(sentence.contains(EXITED) && sentence.length() < 500, sentence);
            assertTrue(rig.plan("crm/").failedBefore().getFirst().text().contains(EXITED));
        }
    }

    @Test
    void theDocumentOfStatusHasTheFirstErrorToo() throws Exception {
        try (FailureRig rig = new FailureRig(folder, Example.VAULT_1_20)) {
            fail(rig, rig.plan("crm/"), EXITED, new CellRef(0, 0), WRONG_SUM);

            CommandUser.Result status =
                    new CommandUser(folder)
                            .run(host -> PrintedSteps.ofFailures(host, rig.session()));

            assertEquals(EXITED, status.json().at("/failedReloads/0/why").asString());
            assertEquals(
                    List.of(
                            "namespace",
                            "path",
                            "connection",
                            "node",
                            "version",
                            "time",
                            "run",
                            "why",
                            "recent"),
                    List.copyOf(status.json().at("/failedReloads/0").propertyNames()),
                    "only next has commands");
        }
    }

    @Test
    void anyOtherErrorOfTheMountStays() throws Exception {
        try (FailureRig rig = new FailureRig(folder, Example.VAULT_1_20)) {
            assertKeepsItsWords(
                    fail(rig, rig.plan("crm/"), EXITED, new CellRef(0, 0), "no license."));
        }
    }

    @Test
    void aWrongSumOfAnotherNodeStays() throws Exception {
        try (FailureRig rig = new FailureRig(folder, Example.BAO_2_7)) {
            assertKeepsItsWords(fail(rig, rig.plan("crm/"), EXITED, new CellRef(0, 1), WRONG_SUM));
        }
    }

    @Test
    void aWrongSumOfAnotherBuildStays() throws Exception {
        try (FailureRig rig = new FailureRig(folder, Example.VAULT_1_20)) {
            rig.put(Example.mount("payroll/", "docs", Plans.OLD.version(), Plans.NEW));
            ReloadPlan both = rig.plan(rig.choice(Pace.TOGETHER, "crm/", "payroll/"));

            assertKeepsItsWords(fail(rig, both, EXITED, new CellRef(1, 0), WRONG_SUM));
        }
    }

    private static void assertKeepsItsWords(FailedReload failure) {
        assertTrue(
                FailedReloads.sentence(List.of(failure)).endsWith(failure.words()),
                failure::toString);
    }
}
