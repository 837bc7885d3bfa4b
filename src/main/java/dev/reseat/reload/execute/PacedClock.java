package dev.reseat.reload.execute;

import dev.reseat.vault.Pacing;
import java.time.Duration;
import java.time.Instant;

/// A clock whose time limits leave out the time that readings wait in Reseat's own queue. It never runs faster than the real one,
/// so no wait for a standby gets shorter. Thread-safe.
public final class PacedClock implements RunClock {
    private final RunClock real;
    private final Pacing pacing;
    private Duration elapsed;
    private Duration lastReal;
    private Duration lastQueued;

    /// The clock runs during a pause, so that each loop reaches its limit while other readings fill the queue.
    private int pausing;

    public PacedClock(RunClock real, Pacing pacing) {
        this.real = real;
        this.pacing = pacing;
        this.lastReal = real.elapsed();
        this.lastQueued = pacing.queued();
        this.elapsed = lastReal;
    }

    @Override
    public Instant now() {
        return real.now();
    }

    @Override
    public synchronized Duration elapsed() {
        Duration now = real.elapsed();
        Duration queued = pacing.queued();
        Duration passed = now.minus(lastReal);
        if (pausing == 0) {
            passed = passed.minus(queued.minus(lastQueued));
        }
        if (passed.isPositive()) {
            elapsed = elapsed.plus(passed);
        }
        lastReal = now;
        lastQueued = queued;
        return elapsed;
    }

    @Override
    public Duration elapsedHere() {
        return real.elapsed().minus(pacing.queuedHere());
    }

    @Override
    public void pause(Duration time) {
        count(1);
        try {
            real.pause(time);
        } finally {
            count(-1);
        }
    }

    private synchronized void count(int morePausing) {
        var _ = elapsed();
        pausing += morePausing;
    }
}
