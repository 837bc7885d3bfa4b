package dev.reseat.practice.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// Elects the active node. After a step-down there is none for some seconds, then the next node. The others report to that
/// node a little later (recorded as "step-down").
public final class Leadership {
    static final Duration ELECTION = Duration.ofSeconds(4);

    /// Time until the new active node has heard from the others.
    private static final Duration UNHEARD = Duration.ofSeconds(3);

    /// The moment at which the active node steps down by itself.
    public enum Moment {
        NEVER,
        /// In place of doing the next reload.
        BEFORE_RELOAD,
        /// Right after the next reload.
        AFTER_RELOAD
    }

    private final AtomicReference<Moment> armed = new AtomicReference<>(Moment.NEVER);
    private volatile int leader;
    private volatile Instant since = Instant.now().minus(Duration.ofHours(1));
    private volatile long elected = System.nanoTime() - ELECTION.plus(UNHEARD).toNanos();

    /// Index of the active node. Empty while there is none.
    Optional<Integer> leader() {
        return System.nanoTime() < elected ? Optional.empty() : Optional.of(leader);
    }

    public boolean heardOfOthers() {
        return System.nanoTime() - elected >= UNHEARD.toNanos();
    }

    /// Makes the active node step down at the next reload.
    public void arm(Moment moment) {
        armed.set(moment);
    }

    /// Returns true once if the active node has to step down now.
    public boolean due(Moment now) {
        return armed.compareAndSet(now, Moment.NEVER);
    }

    void passTo(int next, Duration election) {
        elected = System.nanoTime() + election.toNanos();
        leader = next;
        since = Instant.now().plus(election);
    }

    /// Returns when the active node took over. A new cluster has had its leader for an hour.
    public Instant since() {
        return since;
    }
}
