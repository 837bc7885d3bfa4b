package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.DONE;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static dev.reseat.fakes.ScriptedCluster.own;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.RunName;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.MountReading;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class CrashRecoveryTest {
    private final FakeClock clock = new FakeClock();
    private final ReloadPlan plan = Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 9);
    private final MemoryJournal journal = new MemoryJournal();
    private final ScriptedCluster cluster = new ScriptedCluster(plan, clock);

    private static RecordedCalls untilTheCrash(ReloadPlan plan) {
        return new RecordedCalls(plan).read(OLD).read(0, 1, OLD).read(0, 2, OLD).sent(0);
    }

    private CrashRecovery recover(RecordedCalls told) throws JournalException {
        return CrashRecovery.ofAll(journal.leftBehind(plan, told.events()), clock, Assertions::fail)
                .getFirst();
    }

    private ReloadRun checkAgain(CrashRecovery recovery) {
        ReloadRun run = recovery.progress().run();
        recovery.record(EndedRuns.checkAgain(run, cluster, clock, clock.threads()));
        return recovery.progress().run();
    }

    @Test
    void aRecordThatMakesNoSenseIsSaid() throws Exception {
        ReloadEvent ofNoStep = new ReloadEvent.Sent(1, clock.now(), 99);
        List<String> said = new ArrayList<>();
        assertEquals(
                List.of(),
                CrashRecovery.ofAll(
                        journal.leftBehind(plan, List.of(ofNoStep)),
                        clock,
                        e -> said.add(String.valueOf(e.getMessage()))));
        assertTrue(said.getFirst().contains(RunName.of(plan)), said::toString);
        assertFalse(journal.leased());
    }

    @Test
    void crashWhileARequestWasOutIsClosedAsUnknownOnDisk() throws Exception {
        CrashRecovery recovery = recover(untilTheCrash(plan));

        ReloadRun run = recovery.progress().run();
        assertTrue(run.steps().getFirst().unanswered());
        assertEquals(Verdict.Word.UNKNOWN, run.verdict().orElseThrow().word());
        assertEquals(ReloadEvent.Cause.CRASH, run.stopped().orElseThrow().cause());
        MemoryJournal.Written last = journal.written().getLast();
        assertTrue(last.durable() && last.event() instanceof ReloadEvent.Closed);
        assertEquals(List.of(), cluster.calls(), "nothing is asked before there is a connection");
    }

    @Test
    void crashBetweenStepsLeavesNothingOut() throws Exception {
        RecordedCalls told =
                untilTheCrash(plan).answered(0, DONE).serving(NEW).read(0, 1, NEW).read(0, 2, NEW);
        CrashRecovery recovery = recover(told.probed(0, 1, SERVES).probed(0, 2, SERVES));

        assertFalse(recovery.progress().run().steps().getFirst().unanswered());
        assertEquals(
                Verdict.Detail.UNFINISHED,
                recovery.progress().run().verdict().orElseThrow().detail());
    }

    @Test
    void whatEndedUnseenWasNotInterrupted() throws Exception {
        RecordedCalls told = untilTheCrash(plan).answered(0, RecordedCalls.LOST);
        told.stopped(ReloadEvent.Cause.PERSON, "Stopped by you before step 2.");
        ReloadRun run = recover(told).progress().run();

        assertEquals(Verdict.Word.UNKNOWN, run.verdict().orElseThrow().word());
        assertEquals(ReloadEvent.Cause.PERSON, run.stopped().orElseThrow().cause());
        assertEquals(told.events().getLast().at(), run.endedAt().orElseThrow());
    }

    @Test
    void readingAgainDecidesOnlyWhatWasTouchedSendsNothingAndKeepsTheVerdict() throws Exception {
        cluster.reads((node, _, _) ->
                switch (node) {
                    case "bao-0" -> own(NEW);
                    case "bao-1" -> own(OLD);
                    default -> new MountReading.NotReadable(Example.refused());
                });
        CrashRecovery recovery = recover(untilTheCrash(plan));
        ReloadRun run = checkAgain(recovery);
        recovery.close();

        assertEquals(List.of(), cluster.sends());
        assertTrue(cluster.calls().contains("probe bao-1 docs-8/"), cluster.calls()::toString);
        assertEquals(run.atVerdict().cells().at(8, 1), run.cells().at(8, 1));
        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 0).state());
        assertInstanceOf(CellState.Unknown.class, run.cells().at(0, 1).state());
        assertInstanceOf(CellState.Unknown.class, run.cells().at(0, 2).state());
        assertEquals(Verdict.Word.UNKNOWN, run.verdict().orElseThrow().word());
        assertFalse(journal.leased());
    }

    @Test
    void mountMadeAnewSinceTheCrashProvesNothing() throws Exception {
        cluster.reads((_, _, _) -> new MountReading.Own(NEW, NEW.version(), "docs_2"));
        ReloadRun run = checkAgain(recover(untilTheCrash(plan)));

        assertInstanceOf(CellState.Unknown.class, run.cells().at(0, 0).state());
        assertEquals("another mount is at this path now", run.cells().at(0, 0).trouble());
    }

    @Test
    void cellThatWasAwaitedAfterACleanAnswerIsDecidedByReadingAgain() throws Exception {
        cluster.reads((node, _, _) -> own(node.equals("bao-1") ? OLD : NEW));
        ReloadRun run = checkAgain(recover(untilTheCrash(plan).answered(0, DONE)));

        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 0).state());
        assertInstanceOf(CellState.Unknown.class, run.cells().at(0, 1).state());
    }
}
