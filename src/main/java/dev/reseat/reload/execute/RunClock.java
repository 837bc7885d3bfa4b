package dev.reseat.reload.execute;

import java.time.Duration;
import java.time.Instant;

/// Clock of a run. Tests replace it to control time.
public interface RunClock {
    /// Wall-clock time, for display and the journal. It jumps when the computer's clock is set.
    Instant now();

    /// Monotonic time since a fixed moment. Use it for time limits.
    Duration elapsed();

    /// Monotonic time without the calling thread's waits in Reseat's own queue. Use it to measure how long a server took.
    default Duration elapsedHere() {
        return elapsed();
    }

    /// Blocks the calling thread.
    void pause(Duration time);
}
