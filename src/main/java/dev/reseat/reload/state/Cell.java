package dev.reseat.reload.state;

import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.NotRead;
import dev.reseat.reload.ReloadEvent.Trouble;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.PluginBuild;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// State of one mount at one node, with the evidence for it.
///
/// @param before the node's own reading before the step; null if there was none
/// @param probeBefore the newest probe before the step; null if there was none
/// @param seen the node's newest own reading since the step began, or once it was answered, since the answer; null if there
///     is none
/// @param probe the newest probe since the step was answered; null if there is none
/// @param tests results of the mount's test read, if the user named one
/// @param unread the newest reading if it failed; null otherwise
/// @param evidence number of the node's newest own reading, or of a later event that changed the state; 0 for none
/// @param at time of that event; null for none
public record Cell(
        CellState state,
        @Nullable PluginBuild before,
        @Nullable Probe probeBefore,
        @Nullable PluginBuild seen,
        @Nullable Probe probe,
        TestComparison tests,
        @Nullable NotRead unread,
        long evidence,
        @Nullable Instant at,
        CellLog log) {
    static final Cell WAITING =
            new Cell(
                    new CellState.Waiting(),
                    null,
                    null,
                    null,
                    null,
                    TestComparison.NONE,
                    null,
                    0,
                    null,
                    CellLog.NONE);

    static Cell unknown(String why) {
        return WAITING.as(new CellState.Unknown(why));
    }

    Cell as(CellState next) {
        return new Cell(next, before, probeBefore, seen, probe, tests, unread, evidence, at, log);
    }

    /// Returns this cell if the state is unchanged, because an event that changes nothing is no evidence.
    Cell to(CellState next, ReloadEvent event) {
        return next.equals(state) ? this : as(next).by(event);
    }

    Cell by(ReloadEvent event) {
        return new Cell(
                state,
                before,
                probeBefore,
                seen,
                probe,
                tests,
                unread,
                event.number(),
                event.at(),
                log);
    }

    Cell withBefore(PluginBuild build) {
        return new Cell(state, build, probeBefore, seen, probe, tests, null, evidence, at, log);
    }

    Cell withSeen(PluginBuild build) {
        return new Cell(state, before, probeBefore, build, probe, tests, null, evidence, at, log);
    }

    Cell withProbeBefore(Probe answer) {
        return new Cell(state, before, answer, seen, probe, tests, unread, evidence, at, log);
    }

    /// An inconclusive probe doesn't overwrite an earlier result.
    Cell withProbe(Probe answer) {
        if (answer instanceof Probe.CannotTell && probe != null) {
            return this;
        }
        return new Cell(
                state,
                before,
                probeBefore,
                seen,
                answer,
                tests,
                unread,
                evidence,
                at,
                log.after(answer));
    }

    /// Drops what was found before the answer, because it says nothing about the state afterwards.
    Cell answered() {
        return probe == null && seen == null
                ? this
                : new Cell(
                        state,
                        before,
                        probeBefore,
                        null,
                        null,
                        tests,
                        unread,
                        evidence,
                        at,
                        log.unprobed());
    }

    /// Drops everything found since the step began.
    Cell forgotten() {
        TestComparison first = tests.with(tests.before(), null);
        return new Cell(
                state, before, probeBefore, null, null, first, null, evidence, at, CellLog.NONE);
    }

    Cell withTests(TestComparison results) {
        return new Cell(
                state, before, probeBefore, seen, probe, results, unread, evidence, at, log);
    }

    Cell withLog(CellLog lines) {
        return new Cell(
                state, before, probeBefore, seen, probe, tests, unread, evidence, at, lines);
    }

    /// Drops the signs of life of a node that hasn't received the reload, because the old process gave them.
    Cell beforeReceipt() {
        return new Cell(
                state,
                before,
                probeBefore,
                seen,
                responds() ? null : probe,
                tests,
                unread,
                evidence,
                at,
                log);
    }

    Cell withTrouble(NotRead reading) {
        return new Cell(state, before, probeBefore, seen, probe, tests, reading, evidence, at, log);
    }

    /// Says why the newest reading failed. Empty if it succeeded.
    public String trouble() {
        return unread == null ? "" : unread.why();
    }

    private boolean has(Trouble code) {
        return unread != null && unread.code() == code;
    }

    /// Returns true if the mount had no backend at all before the step. Only on some versions does a failed start alone
    /// cause this.
    public boolean hadNoBackend() {
        return probeBefore instanceof Probe.Down d && d.noBackend();
    }

    /// Returns true if the node's newest reading shows another build than the step should bring.
    public boolean runsAnotherThan(ExpectedBuild expected) {
        return seen != null
                && switch (expected) {
                    case ExpectedBuild.Changes(var to) -> !to.equals(seen);
                    case ExpectedBuild.SameBinary(var same) -> !same.equals(seen);
                    case ExpectedBuild.Builtin _, ExpectedBuild.Unknown _ -> false;
                };
    }

    /// Returns true if the newest reading found no such mount.
    public boolean unmounted() {
        return has(Trouble.NO_MOUNT);
    }

    /// Returns true if the node answered, but the token may not read the mount there.
    boolean denied() {
        return has(Trouble.DENIED);
    }

    /// Returns true if the mount has answered a probe since its step ended.
    public boolean responds() {
        return probe instanceof Probe.Serves;
    }

    /// Returns true if the mount responds, and this token or server could never tell what it runs.
    boolean respondsUnread() {
        return responds() && before == null && seen == null && (denied() || has(Trouble.NOT_TOLD));
    }

    /// Returns true if the node passed every question on, before the step and since. Such a standby runs no plugins.
    public boolean alwaysForwarded() {
        return before == null
                && seen == null
                && has(Trouble.FORWARDED)
                && probeBefore instanceof Probe.CannotTell
                && probe instanceof Probe.CannotTell;
    }

    /// Returns true if the node left the test read to the active one before the step, or every question about the mount.
    public boolean forwardedTestBefore() {
        if (tests.before() instanceof TestResult.Unclear unclear) {
            return unclear.forwarded();
        }
        return before == null && has(Trouble.FORWARDED) && probeBefore instanceof Probe.CannotTell;
    }

    /// Returns true if version or sha256 differ from those before the step.
    public boolean changed() {
        return before != null && seen != null && !seen.equals(before);
    }
}
