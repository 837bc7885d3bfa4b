package dev.reseat.reload.state;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.DONE;
import static dev.reseat.fakes.RecordedCalls.REFUSED;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static dev.reseat.fakes.RecordedCalls.failed;
import static dev.reseat.reload.state.CellStories.answered;
import static dev.reseat.reload.state.CellStories.told;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.verdict.Verdicts;
import org.junit.jupiter.api.Test;

/// Facts about a whole run: its steps, untouched mounts, and its state after the end.
class ReloadRunTest {
    @Test
    void stepsNotSentAreCountedAsNotTouched() {
        ReloadPlan plan = Plans.changing(BAO_2_7, ReloadScope.LOCAL, Pace.CAREFUL, 9);

        assertEquals(9, new RecordedCalls(plan).run().mountsNotTouched());
        assertEquals(8, new RecordedCalls(plan).step(0, DONE).run().mountsNotTouched());
        assertEquals(
                8, new RecordedCalls(plan).step(0, DONE).step(1, REFUSED).run().mountsNotTouched());
        assertEquals(
                3,
                new RecordedCalls(plan).step(0, DONE).step(1, failed()).run().mountsNotTouched());
        assertEquals(3, new RecordedCalls(plan).step(0, DONE).sent(1).run().mountsNotTouched());
    }

    @Test
    void readingsAfterTheCloseChangeCellsButNotWhatWasSaid() {
        RecordedCalls told =
                answered(DONE)
                        .read(NEW)
                        .read(0, 1, OLD)
                        .givenUp(0, 1, "15 s")
                        .givenUp(0, 2, "15 s");
        Verdict said = Verdicts.of(told.run());
        ReloadRun closed =
                told.run()
                        .after(
                                new ReloadEvent.Closed(
                                        told.run().last() + 1,
                                        Example.START,
                                        said,
                                        RulesVersion.CURRENT.version()));
        ReloadEvent.CellRef late = new ReloadEvent.CellRef(0, 1);
        long last = closed.last();
        ReloadRun later =
                closed.after(new ReloadEvent.Read(last + 1, Example.START, late, NEW, 3))
                        .after(new ReloadEvent.Probed(last + 2, Example.START, late, SERVES, 3));

        assertEquals(Verdict.Word.PARTIAL, said.word());
        assertInstanceOf(CellState.Verified.class, later.cells().at(0, 1).state());
        assertSame(said, later.verdict().orElseThrow());
    }
}
