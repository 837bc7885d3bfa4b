package dev.reseat.app.system;

import dev.reseat.reload.execute.RunClock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

public final class SystemClock implements RunClock {
    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime());
    }

    @Override
    public void pause(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
