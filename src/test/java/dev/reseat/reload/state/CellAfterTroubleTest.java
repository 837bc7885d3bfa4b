package dev.reseat.reload.state;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.CANNOT_TELL;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.LOST;
import static dev.reseat.fakes.RecordedCalls.REFUSED;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static dev.reseat.fakes.RecordedCalls.failed;
import static dev.reseat.reload.state.CellStories.CHANGES;
import static dev.reseat.reload.state.CellStories.EMPTY;
import static dev.reseat.reload.state.CellStories.NO_SHA;
import static dev.reseat.reload.state.CellStories.answered;
import static dev.reseat.reload.state.CellStories.assertState;
import static dev.reseat.reload.state.CellStories.begun;
import static dev.reseat.reload.state.CellStories.row;
import static dev.reseat.reload.state.CellStories.told;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// All states of a cell after a failure, a lost answer, a crash or a refusal. Each case is a list of events.
class CellAfterTroubleTest {
    static Stream<Arguments> states() {
        return Stream.of(
                // after a failure
                row(
                        "named in the error",
                        answered(failed("docs-0/")).read(NEW).probed(SERVES),
                        "Failed"),
                row("named and dead", answered(failed("docs-0/")).read(NEW).probed(DOWN), "Down"),
                row("not named, values alone", answered(failed("x/")).read(NEW), "Reloading"),
                row(
                        "not named, new, serves",
                        told(Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.TOGETHER, 2))
                                .read(OLD)
                                .step(0, failed("docs-1/"))
                                .serving(NEW),
                        "Verified"),
                row(
                        "a name fits no mount, new, serves",
                        answered(failed("x/")).serving(NEW),
                        "Unknown"),
                row(
                        "not named, new, nobody knows if it serves",
                        answered(failed("x/")).read(NEW).probed(CANNOT_TELL),
                        "Unknown"),
                row(
                        "not named, new, given up without a probe",
                        answered(failed("x/")).read(NEW).givenUp("5 s"),
                        "Unknown"),
                row(
                        "not named, old, serves",
                        answered(failed("x/")).read(OLD).probed(SERVES),
                        "Failed"),
                row(
                        "not named, no sha",
                        answered(failed("x/")).read(NO_SHA).probed(SERVES),
                        "Failed"),
                row(
                        "serves by a probe made before the failure",
                        begun().sent(0).probed(SERVES).answered(0, failed("x/")).read(NEW),
                        "Reloading"),
                row(
                        "same binary, another mount of the list is named",
                        told(Plans.sameBinary(BAO_2_7, ReloadScope.GLOBAL, Pace.TOGETHER, 2))
                                .read(OLD)
                                .step(0, failed("docs-1/"))
                                .serving(OLD),
                        "Unverified"),
                // after a lost answer
                row("lost, not read", answered(LOST), "Reloading"),
                row("lost, new, serves", answered(LOST).read(NEW).probed(SERVES), "Verified"),
                row("lost, values alone", answered(LOST).read(NEW), "Reloading"),
                row(
                        "lost, new, given up without a probe",
                        answered(LOST).read(NEW).givenUp("5 s"),
                        "Unknown"),
                row("lost, old", answered(LOST).read(OLD).probed(SERVES), "Unknown"),
                row("lost, old, given up", answered(LOST).read(OLD).givenUp("5 s"), "Unknown"),
                row("lost, dead", answered(LOST).read(OLD).probed(DOWN), "Down"),
                row(
                        "lost, serves by a probe made before",
                        begun().sent(0).probed(SERVES).read(NEW).answered(0, LOST),
                        "Reloading"),
                // A crash ends what was in flight.
                row(
                        "crash while out",
                        begun().sent(0).stopped(ReloadEvent.Cause.CRASH, "ended"),
                        "Reloading"),
                row(
                        "crash, read again, new, serves",
                        begun().sent(0)
                                .stopped(ReloadEvent.Cause.CRASH, "ended")
                                .read(NEW)
                                .probed(SERVES),
                        "Verified"),
                row(
                        "crash, read again, old",
                        begun().sent(0)
                                .stopped(ReloadEvent.Cause.CRASH, "ended")
                                .read(OLD)
                                .probed(SERVES),
                        "Unknown"),
                // refused
                row("refused", answered(REFUSED), "Waiting"),
                row("refused, and down as it was", answered(REFUSED).probed(DOWN), "Waiting"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("states")
    void cellIsWhatItsEventsSay(String name, RecordedCalls told, String state) {
        assertState(name, told, state);
    }

    /// If the next request restarts a failed mount, one whose initialization failed looks like a good one. It shows the new
    /// build and serves (recorded as "broken-init-error-5-reload-by-plugin").
    @Test
    void unnamedFailureLeavesNeitherProofNorBlameWhereAMountHeals() {
        ReloadPlan heals = Plans.changing(BAO_2_6, ReloadScope.LOCAL, Pace.TOGETHER, 2);
        RecordedCalls told =
                told(heals)
                        .read(OLD)
                        .read(1, 0, OLD)
                        .step(0, failed())
                        .read(NEW)
                        .probed(SERVES)
                        .read(1, 0, OLD)
                        .probed(1, 0, SERVES);
        assertInstanceOf(CellState.Unknown.class, told.run().cells().at(0, 0).state());
        assertInstanceOf(CellState.Unknown.class, told.run().cells().at(1, 0).state());
        RecordedCalls named =
                told(heals)
                        .read(OLD)
                        .read(1, 0, OLD)
                        .step(0, failed("docs-1/"))
                        .read(NEW)
                        .probed(SERVES)
                        .read(1, 0, NEW)
                        .probed(1, 0, SERVES);
        assertInstanceOf(CellState.Verified.class, named.run().cells().at(0, 0).state());
        assertInstanceOf(CellState.Failed.class, named.run().cells().at(1, 0).state());
    }

    @Test
    void emptySha256ThatWasEmptyBeforeSaysNothingOfALostReload() {
        RecordedCalls told = told(CHANGES).read(EMPTY).step(0, LOST).read(EMPTY);
        assertInstanceOf(
                CellState.Unknown.class, told.probed(SERVES).run().cells().at(0, 0).state());
    }

    @Test
    void errorTextSpeaksOnlyForTheNodeThatWasAsked() {
        // OpenBao 2.7.2: standbys follow after a failed initialization, and hide their own.
        ReloadRun run = answered(failed("docs-0/")).read(0, 1, NEW).probed(0, 1, SERVES).run();

        assertInstanceOf(CellState.Failed.class, run.cells().at(0, 0).state());
        assertInstanceOf(CellState.Unknown.class, run.cells().at(0, 1).state());
    }

    @Test
    void initialisationErrorThatShowsNewValuesSaysThatTheNewVersionServesWithoutIt() {
        CellState state =
                answered(failed("docs-0/")).read(NEW).probed(SERVES).run().cells().at(0, 0).state();

        assertEquals(
                new CellState.Failed(
                        "checksums did not match (the new version responds, but wasn’t initialized)"),
                state);
    }

    /// Seen on OpenBao 2.7.2.
    @Test
    void aMountThatIsDownShowsTheCauseFromTheAnswer() {
        CellState down = answered(failed("docs-0/")).probed(DOWN).run().cells().at(0, 0).state();

        assertEquals(new CellState.Down("checksums did not match"), down);
    }
}
