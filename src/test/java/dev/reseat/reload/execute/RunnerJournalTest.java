package dev.reseat.reload.execute;

import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.ScriptedCluster.own;
import static dev.reseat.reload.SimulatedRun.global;
import static dev.reseat.reload.SimulatedRun.local;
import static dev.reseat.reload.SimulatedRun.word;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// The journal of a run: its content, its order, and disk failures.
class RunnerJournalTest {
    private final SimulatedRun stage = new SimulatedRun();

    @Test
    void journalAloneGivesTheRunThatWasShown() throws Exception {
        ReloadPlan plan = global(9);
        ReloadRun run = stage.run(stage.cluster(plan), plan);
        ReloadRun again = ReloadRun.of(plan, stage.journal.events());

        assertEquals(run.verdict(), again.verdict());
        assertEquals(run.cells().counts(), again.cells().counts());
        assertEquals(27, again.cells().counts().verified());
        assertFalse(stage.journal.leased());
    }

    @Test
    void intentIsDurableBeforeTheRequestLeaves() throws Exception {
        ReloadPlan plan = local(2);
        List<MemoryJournal.Written> atArrival = new ArrayList<>();
        ScriptedCluster cluster = stage.cluster(plan);
        cluster.whenReloadArrives(() -> atArrival.addAll(stage.journal.written()));
        stage.run(cluster, plan);

        assertTrue(
                atArrival.stream()
                        .anyMatch(w ->
                                w.durable()
                                        && w.event() instanceof ReloadEvent.Intended i
                                        && i.step() == 0));
    }

    @Test
    void answerIsOnDiskBeforeItIsShown() throws Exception {
        ReloadPlan plan = local(1);
        AtomicInteger early = new AtomicInteger();
        RunExecution running =
                stage.runner(stage.cluster(plan))
                        .start(
                                plan,
                                SecretValues.NONE,
                                p -> {
                                    long written = stage.journal.written().size();
                                    if (p.run().last() > written) {
                                        early.incrementAndGet();
                                    }
                                });
        running.awaitEnd();

        assertEquals(0, early.get());
    }

    @Test
    void waitingNodeIsJournaledOnlyWhenItSaysSomethingNew() throws Exception {
        ReloadPlan plan = local(1);
        stage.run(stage.cluster(plan).reads((_, _, _) -> own(OLD)), plan);

        long reads = stage.journal.events(ReloadEvent.Read.class).size();
        assertTrue(reads <= 4, "before, while out, after, and after the bad sign: " + reads);
    }

    @Test
    void runThatCannotBeRecordedIsNotBegun() {
        ReloadPlan plan = local(1);
        ScriptedCluster cluster = stage.cluster(plan);
        stage.journal.beginsNothing();

        assertThrows(JournalException.class, () -> stage.start(cluster, plan));
        assertEquals(List.of(), cluster.calls());
    }

    @Test
    void diskThatFailsBeforeTheIntentSendsNothing() throws Exception {
        ReloadPlan plan = local(2);
        ScriptedCluster cluster = stage.cluster(plan);
        stage.journal.failFrom(3);
        RunExecution running = stage.start(cluster, plan);
        running.awaitEnd();

        assertEquals(List.of(), cluster.sends());
        assertEquals(Word.REFUSED, word(running.progress().run()));
        assertEquals("The journal is full.", running.progress().notRecorded());
        assertEquals(
                ReloadEvent.Cause.DISK, running.progress().run().stopped().orElseThrow().cause());
    }

    @Test
    void diskThatFailsBetweenIntentAndAnswerIsShownAndEndsThePlan() throws Exception {
        ReloadPlan plan = local(2);
        ScriptedCluster cluster = stage.cluster(plan);
        stage.journal.failFrom(5);
        RunExecution running = stage.start(cluster, plan);
        running.awaitEnd();
        Progress end = running.progress();

        assertEquals(1, cluster.sends().size());
        assertInstanceOf(
                CellState.Verified.class,
                end.run().cells().at(0, 0).state(),
                "what came is shown all the same");
        assertEquals("The journal is full.", end.notRecorded());
        assertEquals(ReloadEvent.Cause.DISK, end.run().stopped().orElseThrow().cause());
        assertEquals(4, stage.journal.written().size(), "and the journal has no gap");
        assertInstanceOf(StepState.Pending.class, end.run().steps().get(1));

        assertTrue(stage.shown.stream().anyMatch(p -> p.notRecorded().isEmpty()));
    }
}
