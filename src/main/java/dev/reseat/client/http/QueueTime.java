package dev.reseat.client.http;

import java.time.Duration;
import java.util.concurrent.CancellationException;

/// Adds up the time that requests wait before they are sent, so that deadlines can leave it out. Thread-safe.
final class QueueTime {
    private static final ThreadLocal<Duration> OF_THREAD =
            ThreadLocal.withInitial(() -> Duration.ZERO);

    private final RequestPace.Time time;
    private int waiting;
    private Duration total = Duration.ZERO;
    private Duration counted = Duration.ZERO;

    interface Wait {
        void run() throws InterruptedException;
    }

    QueueTime(RequestPace.Time time) {
        this.time = time;
    }

    /// Counts the time of a wait. An interrupt cancels it.
    void during(Wait wait) {
        Duration begun = count(1);
        try {
            wait.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the user has canceled while waiting");
        } finally {
            OF_THREAD.set(OF_THREAD.get().plus(count(-1).minus(begun)));
        }
    }

    void pause(Duration pause) {
        during(() -> time.pause(pause));
    }

    /// The time in which at least one thread has waited.
    synchronized Duration total() {
        var _ = count(0);
        return total;
    }

    Duration ofThisThread() {
        return OF_THREAD.get();
    }

    /// Returns the present time.
    private synchronized Duration count(int moreWaiting) {
        Duration now = time.elapsed();
        if (waiting > 0) {
            total = total.plus(now.minus(counted));
        }
        counted = now;
        waiting += moreWaiting;
        return now;
    }
}
