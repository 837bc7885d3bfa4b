package dev.reseat.reload.execute;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.RaftPosition;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Waits until a standby has received a change that the active node has answered. On raft, the standby shows that by its applied
/// index. Without an index, a fixed time has to pass.
final class RaftWait {
    /// Time from applying a reload to starting the plugin, with a margin. See `StandbyDelayBenchmark`.
    static final Duration START = Duration.ofMillis(500);

    private static final Duration SHORTEST = Duration.ofMillis(20);
    private static final Duration LONGEST = Duration.ofMillis(250);

    private final Cluster cluster;
    private final RunClock clock;
    private final NodeAddress active;
    private final NodeAddress standby;
    private final Duration answered;
    private final Duration delay;
    private @Nullable RaftPosition goal;
    private @Nullable Duration applied;
    private @Nullable Duration ready;
    private boolean behind;

    /// @param active the node that has answered
    /// @param answered the time of the answer, by [RunClock#elapsed()]
    /// @param delay the time that the standby needs from applying the change to acting on it
    RaftWait(
            Cluster cluster,
            RunClock clock,
            NodeAddress active,
            NodeAddress standby,
            Duration answered,
            Duration delay) {
        this.cluster = cluster;
        this.clock = clock;
        this.active = active;
        this.standby = standby;
        this.answered = answered;
        this.delay = delay;
    }

    /// Asks the nodes, unless the standby has shown the index already. A node that gives no answer shows nothing.
    void look() {
        if (ready != null) {
            return;
        }
        if (goal == null) {
            goal = read(active).orElse(null);
        }
        RaftPosition wanted = goal;
        if (wanted == null) {
            return;
        }
        Optional<RaftPosition> own = wanted.applied() == 0 ? Optional.of(wanted) : read(standby);
        if (own.isEmpty()) {
            return;
        }
        Duration fixed = answered.plus(WaitTimes.FOR_STANDBYS);
        long index = own.get().applied();
        behind = index > 0 && index < wanted.applied();
        if (index == 0) {
            applied = answered;
            ready = fixed;
        } else if (!behind) {
            applied = clock.elapsed();
            Duration begun = applied.plus(delay);
            // A node that has only passed the request on can be behind itself.
            ready = wanted.active() ? begun : Collections.max(List.of(begun, fixed));
        }
    }

    private Optional<RaftPosition> read(NodeAddress node) {
        return cluster.readRaftPosition(node).known();
    }

    /// Pauses for some time, but only until the standby has [#begun()].
    void pause(Duration most) {
        Duration end = clock.elapsed().plus(most);
        while (!begun() && clock.elapsed().compareTo(end) < 0) {
            Duration next = ready == null ? clock.elapsed().plus(interval()) : ready;
            clock.pause(Collections.min(List.of(next, end)).minus(clock.elapsed()));
            look();
        }
    }

    private Duration interval() {
        Duration part = clock.elapsed().minus(answered).dividedBy(4);
        return Collections.min(List.of(Collections.max(List.of(part, SHORTEST)), LONGEST));
    }

    /// Returns true once the standby works on the change, or has finished. A reload that runs holds probes back, so they count.
    boolean begun() {
        return ready != null && clock.elapsed().compareTo(ready) >= 0;
    }

    /// The time at which the standby had the change, by [RunClock#elapsed()]. Empty while nothing shows that.
    Optional<Duration> applied() {
        return Optional.ofNullable(applied);
    }

    /// Returns true if the standby's last answer had a lower index than the active node.
    boolean behind() {
        return behind;
    }

    /// The index that the standby has to reach; 0 if the active node hasn't told it.
    long goal() {
        return goal == null ? 0 : goal.applied();
    }
}
