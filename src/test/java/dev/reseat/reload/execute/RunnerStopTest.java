package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.ENTERPRISE;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.LOST;
import static dev.reseat.fakes.RecordedCalls.REFUSED;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static dev.reseat.fakes.RecordedCalls.failed;
import static dev.reseat.fakes.ScriptedCluster.own;
import static dev.reseat.reload.SimulatedRun.global;
import static dev.reseat.reload.SimulatedRun.local;
import static dev.reseat.reload.SimulatedRun.word;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.ReloadStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Stops a run before its last step, by the user or because of a bad sign.
class RunnerStopTest {
    private final SimulatedRun stage = new SimulatedRun();

    static Stream<Arguments> badSigns() {
        ScriptedCluster.Probes dead = (_, _, since) -> since == null ? SERVES : DOWN;
        ScriptedCluster.Probes fine = (_, _, _) -> SERVES;
        return Stream.of(
                Arguments.of("failed", failed("docs-0/"), fine, Stop.Code.MOUNT_FAILED),
                Arguments.of("failure that names nothing", failed(), fine, Stop.Code.BAD_ANSWER),
                Arguments.of("lost", LOST, fine, Stop.Code.BAD_ANSWER),
                Arguments.of("refused", REFUSED, fine, Stop.Code.BAD_ANSWER),
                Arguments.of("down", RecordedCalls.DONE, dead, Stop.Code.MOUNT_FAILED));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("badSigns")
    void badSignStopsBeforeTheNextRequest(
            String name, Answer answer, ScriptedCluster.Probes probes, Stop.Code code)
            throws Exception {
        ReloadPlan plan = local(3);
        ScriptedCluster cluster = stage.cluster(plan).answers(answer).probes(probes);
        ReloadRun run = stage.run(cluster, plan);

        assertEquals(1, cluster.sends().size(), name);
        assertEquals(ReloadEvent.Cause.BAD_SIGN, run.stopped().orElseThrow().cause());
        assertEquals(code, run.stopped().get().code());
    }

    @Test
    void participantThatReportsAnErrorStopsBeforeTheNextRequest() throws Exception {
        ReloadPlan plan = Plans.changing(ENTERPRISE, ReloadScope.GLOBAL, Pace.ONE_BY_ONE, 2);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .status(() ->
                                known(
                                        new ReloadStatus(
                                                List.of(
                                                        new ReloadStatus.Report(
                                                                "9a4e", "no such file")))));
        ReloadRun run = stage.run(cluster, plan);

        assertEquals(1, cluster.sends().size());
        assertEquals(ReloadEvent.Cause.BAD_SIGN, run.stopped().orElseThrow().cause());
        assertEquals(Word.PARTIAL, word(run));
    }

    @Test
    void stopAfterThisStepEndsBetweenTwoRequests() throws Exception {
        ReloadPlan plan = local(3);
        ScriptedCluster cluster = stage.cluster(plan);
        CountDownLatch door = cluster.holdReload();
        RunExecution running = stage.start(cluster, plan);
        cluster.awaitReload();
        running.stopAfterThisStep();
        door.countDown();
        running.awaitEnd();
        ReloadRun run = running.progress().run();

        assertEquals(1, cluster.sends().size());
        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 0).state());
        assertEquals(Verdict.Detail.UNFINISHED, run.verdict().orElseThrow().detail());
        assertEquals(ReloadEvent.Cause.PERSON, run.stopped().orElseThrow().cause());
    }

    /// As when the user logs out, and then shuts the computer down. The rest of the plan isn't forgotten, because the journal has
    /// no verdict yet.
    @Test
    void whatLeavingSkipsIsNotCalledTheUsersWish() throws Exception {
        ReloadPlan plan = local(3);
        ScriptedCluster cluster = stage.cluster(plan);
        CountDownLatch door = cluster.holdReload();
        RunExecution running = stage.start(cluster, plan);
        cluster.awaitReload();
        running.leave();
        running.leave();
        door.countDown();
        running.awaitEnd();
        ReloadRun run = running.progress().run();

        assertEquals(
                "Stopped before step 2, because the connection was closing.",
                run.stopped().orElseThrow().why());
        assertTrue(run.verdict().isEmpty());
    }

    @Test
    void stopThatComesWhileTheNextStepIsBeingReadStillComesInTime() throws Exception {
        ReloadPlan plan = local(2);
        AtomicReference<RunExecution> running = new AtomicReference<>();
        CountDownLatch started = new CountDownLatch(1);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .probes((_, mount, since) -> {
                            if (mount.equals("docs-1/") && since == null) {
                                assertTrue(started.getCount() == 0);
                                running.get().stopAfterThisStep();
                            }
                            return SERVES;
                        });
        CountDownLatch door = cluster.holdReload();
        running.set(stage.start(cluster, plan));
        started.countDown();
        door.countDown();
        running.get().awaitEnd();

        assertEquals(1, cluster.sends().size());
        assertEquals(
                ReloadEvent.Cause.PERSON,
                running.get().progress().run().stopped().orElseThrow().cause());
    }

    @Test
    void stopWatchingLeavesCellsUnseenAndAwaitsTheAnswer() throws Exception {
        ReloadPlan plan = global(9);
        ScriptedCluster cluster = stage.cluster(plan).reads((_, _, _) -> own(OLD));
        CountDownLatch door = cluster.holdReload();
        RunExecution running = stage.start(cluster, plan);
        cluster.awaitReload();
        running.stopWatching();
        stage.clock.pass(Duration.ofSeconds(5));
        assertFalse(running.ended());
        door.countDown();
        running.awaitEnd();
        ReloadRun run = running.progress().run();

        assertEquals(1, cluster.sends().size());
        assertInstanceOf(Answer.Done.class, run.answer(0).orElseThrow());
        for (int n = 0; n < 3; n++) {
            assertEquals(new CellState.Unknown("no longer watched"), run.cells().at(0, n).state());
        }
        assertEquals(Word.PARTIAL, word(run));
    }
}
