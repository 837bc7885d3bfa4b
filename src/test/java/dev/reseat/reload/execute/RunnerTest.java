package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static dev.reseat.fakes.ScriptedCluster.own;
import static dev.reseat.reload.SimulatedRun.global;
import static dev.reseat.reload.SimulatedRun.local;
import static dev.reseat.reload.SimulatedRun.word;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Order and number of the requests, readings and probes. Neither a failing view nor a bug ends a run.
class RunnerTest {
    private final SimulatedRun stage = new SimulatedRun();

    @Test
    void oneMountOnOneNodeIsReadProbedIntendedSentAnsweredReadProbedAndClosed() throws Exception {
        // The same binary: no reading is needed while the request is in flight, so the order is
        // always the same.
        ReloadPlan plan = Plans.sameBinary(BAO_2_7, ReloadScope.LOCAL, Pace.CAREFUL, 1);
        ReloadRun run =
                stage.run(
                        stage.cluster(plan)
                                .reads((_, _, _) -> new MountReading.Own(OLD, OLD.version(), "")),
                        plan);

        assertEquals(
                List.of(
                        "Read",
                        "Probed",
                        "Intended!",
                        "Sent",
                        "Answered!",
                        "Read",
                        "Probed",
                        "Inspected",
                        "Closed!"),
                kinds());
        assertEquals(Word.ACCEPTED, word(run));
        assertEquals(
                List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L),
                stage.journal.events().stream().map(ReloadEvent::number).toList());
    }

    /// An administrator deletes the mount and creates another at its path while the request is in flight. The new one
    /// proves nothing.
    @Test
    void mountMadeAnewAtTheSamePathProvesNothingOfTheReviewedOne() throws Exception {
        ReloadPlan plan = local(1);
        ReloadRun run =
                stage.run(
                        stage.cluster(plan)
                                .reads((_, _, since) ->
                                        since == null
                                                ? own(OLD)
                                                : new MountReading.Own(
                                                        NEW, NEW.version(), "docs_2"))
                                .probes((_, _, since) ->
                                        since == null ? SERVES : new Probe.Down(404, "nil")),
                        plan);

        assertEquals(
                new CellState.Unknown("another mount is at this path now"),
                run.cells().at(0, 0).state());
        assertEquals(Word.ACCEPTED, word(run));
    }

    private List<String> kinds() {
        return stage.journal.written().stream()
                .map(w -> w.event().getClass().getSimpleName() + (w.durable() ? "!" : ""))
                .toList();
    }

    @Test
    void everyStepIsSentOnceAsThePlanShowsIt() throws Exception {
        ReloadPlan plan = global(60);
        ScriptedCluster cluster = stage.cluster(plan);
        stage.run(cluster, plan);

        assertEquals(plan.steps().stream().map(Step::wire).toList(), cluster.sends());
    }

    @Test
    void whileTheRequestIsOutOnlySingleMountsAreReadAndNothingIsProbed() throws Exception {
        ReloadPlan plan = global(1);
        ScriptedCluster cluster = stage.cluster(plan);
        CountDownLatch door = cluster.holdReload();
        RunExecution running = stage.start(cluster, plan);
        cluster.awaitReload();
        for (int i = 0; i < 5; i++) {
            stage.clock.pass(Duration.ofSeconds(1));
        }
        door.countDown();
        running.awaitEnd();

        List<String> calls = cluster.calls();
        List<String> out =
                calls.subList(calls.indexOf("reload bao-0") + 1, calls.indexOf("answered"));
        assertTrue(out.stream().allMatch(c -> c.startsWith("read ")), out.toString());
        assertFalse(calls.contains("lists"));
        assertEquals(1, cluster.sends().size());
    }

    @Test
    void eachMountIsProbedBeforeAndAfterAtEachNodeAndTheCanaryAgainAtTheEnd() throws Exception {
        ReloadPlan plan = global(6);
        ScriptedCluster cluster = stage.cluster(plan);
        stage.run(cluster, plan);

        for (PlannedNode n : plan.nodes()) {
            for (PlannedMount m : plan.mounts()) {
                assertEquals(
                        m.equals(plan.mounts().getFirst()) ? 3 : 2,
                        Collections.frequency(
                                cluster.calls(), "probe " + n.name() + " " + m.path()),
                        n + " " + m);
            }
        }
    }

    @Test
    void planWithAStopIsNotBegun() {
        ReloadPlan plan =
                Plans.ofMounts(
                        Example.snapshot(BAO_2_7, List.of(), List.of()),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        List.of());

        assertThrows(IllegalArgumentException.class, () -> stage.start(stage.cluster(plan), plan));
        assertFalse(stage.journal.leased());
    }

    @Test
    void aRunThatCannotBeShownIsNotBegunAndGivesItsLeaseBack() {
        ReloadPlan plan = local(1);
        ScriptedCluster cluster = stage.cluster(plan);
        Runner runner = stage.runner(cluster);

        assertThrows(
                IllegalStateException.class,
                () ->
                        runner.start(
                                plan,
                                SecretValues.NONE,
                                _ -> {
                                    throw new IllegalStateException("no window");
                                }));

        assertFalse(stage.journal.leased());
        assertEquals(List.of(), cluster.sends());
    }

    @Test
    void viewThatFallsDoesNotTakeTheRunWithIt() throws Exception {
        ReloadPlan plan = local(2);
        RunExecution running =
                stage.runner(stage.cluster(plan))
                        .start(
                                plan,
                                SecretValues.NONE,
                                p -> {
                                    if (p.run().last() > 0) {
                                        throw new IllegalStateException("a view fell");
                                    }
                                });
        running.awaitEnd();

        assertEquals(Word.VERIFIED, word(running.progress().run()));
    }

    static Stream<Supplier<Part<List<Node>>>> defects() {
        return Stream.of(
                () -> {
                    throw new IllegalStateException("a defect");
                },
                () -> {
                    throw new OutOfMemoryError("made by the test");
                });
    }

    @ParameterizedTest
    @MethodSource("defects")
    void aDefectInMidRunStillEndsInAVerdict(Supplier<Part<List<Node>>> defect) throws Exception {
        ReloadPlan plan = global(9);
        ScriptedCluster cluster = stage.cluster(plan);
        int[] asked = {0};
        cluster.nodes(() -> ++asked[0] > 1 ? defect.get() : Example.known(Example.threeNodes()));

        ReloadRun run = stage.run(cluster, plan);

        assertTrue(run.verdict().isPresent());
        assertEquals(ReloadEvent.Cause.CRASH, run.stopped().orElseThrow().cause());
        assertEquals(1, cluster.sends().size());
    }
}
