package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.RecordedCalls.LOST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.RunningReload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Servers list the requests that they are working on.
class RunningReloadsTest {
    private static final List<RunningReload> ONE = List.of(new RunningReload("10.0.0.5"));

    private final SimulatedRun stage = new SimulatedRun();

    @Test
    void nothingIsSentWhileSomebodyElseReloads() throws Exception {
        ReloadPlan plan = SimulatedRun.local(1);
        ScriptedCluster cluster = stage.cluster(plan).running(() -> known(ONE));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(List.of(), cluster.sends());
        assertEquals(
                "A reload is still running on this server (from 10.0.0.5). Try again when that has"
                        + " ended.",
                run.stopped().orElseThrow().why());
    }

    @Test
    void aRunThatHasBegunWaitsForTheOther() throws Exception {
        ReloadPlan plan = SimulatedRun.local(2);
        ScriptedCluster cluster = stage.cluster(plan);
        AtomicInteger asked = new AtomicInteger();
        cluster.running(() ->
                known(
                        cluster.sends().size() == 1 && asked.getAndIncrement() < 5
                                ? ONE
                                : List.of()));

        assertEquals(Word.VERIFIED, SimulatedRun.word(stage.run(cluster, plan)));
        assertEquals(2, cluster.sends().size());
    }

    @Test
    void afterALostAnswerTheServersEndIsAwaited() throws Exception {
        ReloadPlan plan = SimulatedRun.local(1);
        ScriptedCluster cluster = stage.cluster(plan).answers(LOST);
        AtomicInteger asked = new AtomicInteger();
        cluster.running(() ->
                known(
                        !cluster.sends().isEmpty() && asked.getAndIncrement() < 20
                                ? ONE
                                : List.of()));

        Verdict verdict = stage.run(cluster, plan).verdict().orElseThrow();

        assertEquals(Word.UNKNOWN, verdict.word());
        assertTrue(
                verdict.sentence().contains("the server went on with it for 20 s"),
                verdict::sentence);
        assertTrue(verdict.sentence().contains("1 mount now runs"), verdict::sentence);
    }

    @Test
    void nothingIsSaidOfAServerThatHadEnded() throws Exception {
        ReloadPlan plan = SimulatedRun.local(1);
        ScriptedCluster cluster = stage.cluster(plan).answers(LOST);
        cluster.running(() -> {
            stage.clock.pause(Duration.ofMillis(40));
            return known(List.of());
        });

        String sentence = stage.run(cluster, plan).verdict().orElseThrow().sentence();

        assertTrue(sentence.startsWith("The connection broke, but "), sentence);
    }

    @Test
    void withoutTheRightNothingChanges() throws Exception {
        ReloadPlan plan = SimulatedRun.local(1);
        ScriptedCluster cluster =
                stage.cluster(plan).running(() -> Example.denied("read on sys/in-flight-req"));

        assertEquals(Word.VERIFIED, SimulatedRun.word(stage.run(cluster, plan)));
    }
}
