package dev.reseat.reload.execute;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.Cells;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Answer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Decides from when a node's answers count for a step that has ended, and until when they are awaited. Records a standby that lags.
/// A line of its log doesn't show the arrival, because somebody else's reload causes the same.
final class ReloadArrival {
    /// A standby that is still behind after this time is recorded as lagging.
    private static final Duration LAG = Duration.ofSeconds(1);

    private final EventRecorder recorder;
    private final RunClock clock;
    private final Step step;
    private final int node;
    private final Duration answered;
    private final boolean asked;

    /// Null at the node that answered, and after a lost answer, whose reload may not have reached raft yet.
    private final @Nullable RaftWait raft;

    private volatile boolean lagged;

    /// @param answered when the step had its answer, by [RunClock#elapsed()]
    ReloadArrival(
            Cluster cluster,
            EventRecorder recorder,
            RunClock clock,
            Step step,
            int node,
            Duration answered) {
        this.recorder = recorder;
        this.clock = clock;
        this.step = step;
        this.node = node;
        this.answered = answered;
        ReloadRun run = recorder.run();
        this.asked = node == run.plan().askedNode(step);
        this.raft =
                asked || run.answer(step.number()).orElse(null) instanceof Answer.Lost
                        ? null
                        : new RaftWait(
                                cluster,
                                clock,
                                step.asked(),
                                run.nodes().get(node).asked(),
                                answered,
                                delay(run, step));
    }

    /// A standby reloads a list one mount after the other, and may begin only when it has all of it. So it also gets the time that the
    /// active node took for all mounts but the last.
    private static Duration delay(ReloadRun run, Step step) {
        int mounts = step.mounts().size();
        return RaftWait.START.plus(run.facts().took().dividedBy(mounts).multipliedBy(mounts - 1L));
    }

    /// Asks for the index. Records that the standby lags, again if it has logged a restart meanwhile, and that it has caught up.
    void check() {
        RaftWait wait = raft;
        if (wait == null) {
            return;
        }
        Cells cells = recorder.run().cells();
        boolean logged =
                step.mounts().stream().anyMatch(m -> cells.at(m, node).log().namesRestart());
        wait.look();
        boolean reached = wait.applied().isPresent();
        boolean recorded = recorder.run().facts().lags(step.number(), node);
        if (reached ? recorded : passed(answered, LAG) && (!recorded || logged)) {
            lagged = true;
            recorder.record((n, at) ->
                    new ReloadEvent.RaftChecked(n, at, step.number(), node, wait.goal(), reached));
        }
    }

    /// Returns true once the node works on the step, or has finished.
    boolean begun() {
        return raft == null ? asked || passed(answered, WaitTimes.FOR_STANDBYS) : raft.begun();
    }

    /// Returns true if a probe of a mount counts now. A new build spares the delay, unless it can have come before this reload.
    boolean counts(Cell cell) {
        return begun()
                || (cell.changed()
                        && (raft == null
                                || raft.goal() == 0
                                || (raft.applied().isPresent() && !lagged)));
    }

    /// Returns true after the time limit. That of a standby runs from the moment at which it had the reload.
    boolean late(Duration grace) {
        RaftWait wait = raft;
        if (wait == null) {
            return passed(answered, grace);
        }
        return wait.applied()
                .map(applied -> wait.begun() && passed(applied, grace))
                .orElseGet(() ->
                        lagged && passed(answered, wait.behind() ? WaitTimes.FOR_CHANGE : grace));
    }

    /// Pauses for some time, but only until a standby has [#begun()].
    void await(Duration most) {
        if (raft == null) {
            clock.pause(most);
        } else {
            raft.pause(most);
        }
    }

    private boolean passed(Duration since, Duration time) {
        return clock.elapsed().minus(since).compareTo(time) > 0;
    }
}
