package dev.reseat.client.http;

import java.time.Duration;

/// Time that passes only by pauses, and at once.
final class PassingTime implements RequestPace.Time {
    private Duration elapsed = Duration.ZERO;

    @Override
    public synchronized Duration elapsed() {
        return elapsed;
    }

    @Override
    public synchronized void pause(Duration time) {
        elapsed = elapsed.plus(time);
    }
}
