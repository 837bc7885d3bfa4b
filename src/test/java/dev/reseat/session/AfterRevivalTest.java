package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser;
import dev.reseat.cli.PrintedSteps;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.LivingCluster;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// On Vault, a new image has taken `docs-0/` down, and a move revives it. It can't save then.
class AfterRevivalTest {
    private static final String MOUNT = "docs-0/";

    private final AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 1);

    @TempDir private Path folder;

    private ReloadRun revive() throws Exception {
        site.cluster.handOver();
        site.cluster.putFile(Plans.NEW);
        site.cluster.bringBack("bao-0");
        return site.send(site.planFor(MOUNT, Plans.NEW));
    }

    private NextSteps afterCheck(ReloadRun ended) {
        site.pass(Duration.ofMinutes(1));
        Session session = site.session();
        ReloadRun run = ended;
        for (ReloadEvent event : session.checkAgain(ended)) {
            run = run.after(event);
        }
        assertEquals(ended.verdict(), run.verdict());
        return session.nextSteps(session.series(run), session.read());
    }

    @Test
    void theAdviceEndsWithARestart() throws Exception {
        ReloadRun run = revive();
        site.cluster.bringBack("bao-0");

        assertEquals(new Recommendation.Nothing(), afterCheck(run).best());
    }

    @Test
    void aHealthyNewLeaderIsNotToldToStepDown() throws Exception {
        ReloadRun run = revive();
        site.cluster.lead("bao-1");

        assertEquals(new Recommendation.Nothing(), afterCheck(run).best());
    }

    /// Returns what the open result offers after a new reading, without a check.
    private NextSteps afterReading(ReloadRun run) {
        site.pass(Duration.ofMinutes(1));
        Session session = site.session();
        return session.nextSteps(session.series(run), session.read());
    }

    @Test
    void anOpenResultKeepsItsStepDownOnlyWhileTheSameNodeIsActive() throws Exception {
        ReloadRun run = revive();
        assertEquals(NextStep.Kind.STEP_DOWN, afterReading(run).blue().orElseThrow().kind());

        site.cluster.lead("bao-1");

        NextSteps steps = afterReading(run);
        assertEquals(List.of(), steps.of(NextStep.Kind.STEP_DOWN));
        assertEquals(new Recommendation.Check(), steps.best());
    }

    @Test
    void anOpenResultRepairsAMountThatIsDownSinceAndDoesNotStepDown() throws Exception {
        ReloadRun run = revive();
        site.cluster.with(LivingCluster.Program.MISSING, "bao-0").bringBack("bao-0");

        NextSteps steps = afterReading(run);

        assertEquals(List.of(), steps.of(NextStep.Kind.STEP_DOWN));
        assertEquals(NextStep.Kind.HEAL, steps.recommended().orElseThrow().kind());
    }

    @Test
    void aCheckAloneKeepsTheAdvice() throws Exception {
        assertEquals(NextStep.Kind.STEP_DOWN, afterCheck(revive()).blue().orElseThrow().kind());
    }

    @Test
    void thePresentReadingOutweighsAGoodCheck() throws Exception {
        ReloadRun run = revive();
        ReloadEvent last = run.newest().orElseThrow();
        ReloadRun checked =
                run.after(
                        new ReloadEvent.CheckedAgain(
                                last.number() + 1, last.at(), 1, List.of(), List.of(), List.of()));
        Session session = site.session();

        NextSteps steps = session.nextSteps(session.series(checked), session.read());

        assertEquals(NextStep.Kind.STEP_DOWN, steps.blue().orElseThrow().kind());
    }

    private PrintedCommand retryOfStatus() {
        return retryIn(
                new CommandUser(folder).run(host -> PrintedSteps.ofStatus(host, site.session())));
    }

    private static PrintedCommand retryIn(CommandUser.Result printed) {
        return PrintedCommand.of(printed).stream()
                .filter(command -> command.kind().equals("RETRY"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void afterTheStepDownTheRetryOfAFailedInitializationNamesTheMount() throws Exception {
        site.cluster.with(LivingCluster.Program.FAILS_TO_INITIALIZE, "bao-0");
        ReloadRun run = revive();
        site.send(site.plan(site.recommended()));

        PrintedCommand retry = retryOfStatus();

        assertEquals(List.of("reload", "--mount", MOUNT), retry.arguments().subList(0, 3));
        site.send(site.session().plan(retry.choice(site.session(), List.of(run)).orElseThrow()));
        assertEquals(List.of(), site.concerns());
    }

    @Test
    void theRetryThatNamesTheMountKeepsPaceAndRehearsal() throws Exception {
        site.cluster.with(LivingCluster.Program.FAILS_TO_INITIALIZE, "bao-0");
        revive();
        site.send(site.plan(site.recommended()));

        CommandUser.Result printed =
                new CommandUser(folder)
                        .run(host ->
                                PrintedSteps.ofRehearsedMove(host, site.session(), Pace.TOGETHER));
        String retry = String.join(" ", retryIn(printed).arguments());

        assertTrue(retry.startsWith("reload --mount " + MOUNT), retry);
        assertTrue(retry.endsWith(" --rehearse --pace together"), retry);
    }

    @Test
    void withoutARevivalTheRetryNamesTheRun() throws Exception {
        site.cluster.with(LivingCluster.Program.FAILS_TO_INITIALIZE, "bao-0");
        site.send(site.planFor(MOUNT, Plans.NEW));

        assertTrue(retryOfStatus().arguments().contains("--retry"));
    }
}
