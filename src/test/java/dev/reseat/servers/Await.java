package dev.reseat.servers;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Polls something until it is true or a time limit is over.
public final class Await {
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(25);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(250);

    /// Long enough for a busy machine. Only a test that fails waits so long.
    public static final Duration PATIENCE = Duration.ofMinutes(1);

    private Await() {}

    /// Returns as soon as `reached` is true, or fails with `what` in its message.
    public static void until(String what, BooleanSupplier reached) {
        until(what, PATIENCE, reached);
    }

    /// Returns as soon as `reached` is true. After the time limit it fails with `what` in its message.
    public static void until(String what, Duration limit, BooleanSupplier reached) {
        value(what, limit, () -> reached.getAsBoolean() ? Boolean.TRUE : null);
    }

    /// Returns the first value of `look` that isn't null. After the time limit it fails with `what` in its message.
    public static <T> T value(String what, Duration limit, Supplier<@Nullable T> look) {
        long began = System.nanoTime();
        while (true) {
            T value = look.get();
            if (value != null) {
                return value;
            }
            long waited = System.nanoTime() - began;
            if (waited > limit.toNanos()) {
                throw new AssertionError("not within " + limit.toMillis() + " ms: " + what);
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("interrupted while waiting: " + what);
            }
            // Each look costs a server as much as a request of the product.
            LockSupport.parkNanos(
                    Math.clamp(waited / 8, SHORTEST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos()));
        }
    }
}
