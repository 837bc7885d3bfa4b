package dev.reseat.reload.execute;

import dev.reseat.reload.ReloadPlan;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Reads a setting after the request that has changed it.
record Readback(ReloadPlan plan, RunClock clock, BooleanSupplier watching) {
    private static final Duration PAUSE = Duration.ofMillis(250);

    /// Returns true if a standby may answer in place of the active node, before raft has brought it the change.
    boolean mayLag() {
        return plan.traits().othersRunPlugins() && plan.nodes().getFirst().unseen() != null;
    }

    /// Returns the first reading that shows the change, or else the last one. Reads only once if no answer can lag.
    <T> T until(Supplier<T> read, Predicate<T> showsChange) {
        Duration end = clock.elapsed().plus(WaitTimes.AFTER_TROUBLE);
        T seen = read.get();
        while (mayLag()
                && !showsChange.test(seen)
                && watching.getAsBoolean()
                && clock.elapsed().compareTo(end) < 0) {
            clock.pause(PAUSE);
            seen = read.get();
        }
        return seen;
    }
}
