package dev.reseat.reload.verdict;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.ENTERPRISE;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.DONE;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.LOST;
import static dev.reseat.fakes.RecordedCalls.REFUSED;
import static dev.reseat.reload.Endings.global;
import static dev.reseat.reload.Endings.local;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.Cause;
import dev.reseat.reload.execute.NodeWatcher;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.RulesVersion;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Whether the user has to see the end of a run that they wanted to leave.
class AttentionNeededTest {
    private static final String SILENT = "connection refused";

    private static RecordedCalls changed(int mounts) {
        return local(mounts).read(OLD).step(0, DONE).serving(NEW).inspected();
    }

    static Stream<Arguments> ends() {
        return Stream.of(
                end(false, "verified", changed(1)),
                end(true, "nothing was seen", local(1).step(0, DONE)),
                end(false, "sent to cluster", global(ENTERPRISE).step(0, DONE).serving(NEW)),
                end(false, "stopped by the user", changed(2).stopped(Cause.PERSON, "By you.")),
                end(
                        true,
                        "no longer watched",
                        local(1).step(0, DONE)
                                .notRead(NodeWatcher.UNWATCHED)
                                .givenUp(NodeWatcher.UNWATCHED)),
                end(true, "one node only", global(BAO_2_6).step(0, DONE)),
                end(true, "failed", local(1).step(0, DONE).probed(DOWN)),
                end(true, "unknown", local(1).step(0, LOST)),
                end(true, "refused", local(1).step(0, REFUSED)),
                end(true, "the rest was refused", changed(2).step(1, REFUSED)),
                end(true, "the rest was not sent", changed(2).stopped(Cause.GATE, "No token.")),
                end(
                        true,
                        "a node fell silent",
                        global(BAO_2_7).step(0, DONE).notRead(0, 1, SILENT).givenUp(0, 1, SILENT)));
    }

    private static Arguments end(boolean needed, String what, RecordedCalls calls) {
        ReloadRun run = calls.run();
        ReloadEvent closed =
                new ReloadEvent.Closed(
                        run.last() + 1,
                        Example.START,
                        Verdicts.of(run),
                        RulesVersion.CURRENT.version());
        return Arguments.of(needed, what, run.after(closed));
    }

    @ParameterizedTest(name = "{1}: {0}")
    @MethodSource("ends")
    void onlyASuccessThatLeftNothingOutCanGoUnseen(boolean needed, String what, ReloadRun run) {
        assertEquals(needed, AttentionNeeded.after(run), what);
    }
}
