package dev.reseat.fakes;

import dev.reseat.vault.Pacing;
import java.time.Duration;
import java.util.Optional;

/// The waits of a connection, as a test sets them. At first no limit has refused anything.
public final class FakePacing implements Pacing {
    private final ThreadLocal<Duration> here = ThreadLocal.withInitial(() -> Duration.ZERO);
    private Duration queued = Duration.ZERO;
    private int longWaits;
    private Optional<String> blocked = Optional.empty();

    /// Adds a wait of the calling thread. The caller lets that time pass.
    public synchronized void queue(Duration time) {
        queued = queued.plus(time);
        here.set(here.get().plus(time));
    }

    public synchronized void waitLong() {
        longWaits++;
    }

    public synchronized void block(String clause) {
        blocked = Optional.of(clause);
    }

    @Override
    public synchronized Duration queued() {
        return queued;
    }

    @Override
    public Duration queuedHere() {
        return here.get();
    }

    @Override
    public synchronized int longWaits() {
        return longWaits;
    }

    @Override
    public synchronized Optional<String> blocked() {
        return blocked;
    }

    @Override
    public void makeRoom() {}
}
