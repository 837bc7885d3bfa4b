package dev.reseat.reload.execute;

import dev.reseat.vault.answer.Probe;
import dev.reseat.wave.Lanes;
import java.util.concurrent.atomic.AtomicInteger;

/// Limits how many mounts that hang are waited for, because each takes the whole time limit of a probe. Thread-safe.
final class HangBudget {
    private static final int MOST = Lanes.PER_NODE;

    private final AtomicInteger left = new AtomicInteger(MOST);

    /// Returns a budget that allows no probe.
    static HangBudget spent() {
        HangBudget none = new HangBudget();
        none.end();
        return none;
    }

    boolean lasts() {
        return left.get() > 0;
    }

    /// Counts a probe if its mount hangs.
    Probe spend(Probe probe) {
        if (probe instanceof Probe.Down d && d.silent()) {
            left.decrementAndGet();
        }
        return probe;
    }

    void end() {
        left.set(0);
    }
}
