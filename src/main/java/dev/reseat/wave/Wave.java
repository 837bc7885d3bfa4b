package dev.reseat.wave;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

/// Readings that don't depend on each other. Each begins at once on its own thread, and closing the wave waits for all.
///
/// ```java
/// try (Wave wave = new Wave()) {
///     var secrets = wave.start(tables::secrets);
///     var auths = wave.start(tables::auths);
///     return List.of(secrets.get(), auths.get());
/// }
/// ```
///
/// If several readings fail, the caller gets the failure that it asks for first. An interrupt cancels all readings, and
/// causes a [CancellationException]. Only the thread that has opened a wave may start readings.
public final class Wave implements AutoCloseable {
    /// Gives each task its own virtual thread.
    static final Executor VIRTUAL = task -> Thread.ofVirtual().name("read").start(task);

    private final Executor threads;
    private final List<FutureTask<?>> started = new ArrayList<>();

    /// Blocks until it has a result.
    @FunctionalInterface
    public interface Reading<T, E extends Exception> {
        T get() throws E;
    }

    public Wave() {
        this(VIRTUAL);
    }

    /// @param threads must give each task its own thread
    public Wave(Executor threads) {
        this.threads = threads;
    }

    /// Begins a reading.
    ///
    /// @return waits for its result, or throws what it has thrown
    public <T, E extends Exception> Reading<T, E> start(Reading<T, E> reading) {
        FutureTask<T> task = begin(new FutureTask<>(reading::get));
        return () -> {
            try {
                return await(task);
            } catch (ExecutionException e) {
                throw Wave.<E>declared(e);
            }
        };
    }

    /// Begins a reading that passes on its own result.
    public void run(Runnable reading) {
        var _ = begin(new FutureTask<>(reading, true));
    }

    private <T> FutureTask<T> begin(FutureTask<T> task) {
        started.add(task);
        threads.execute(task);
        return task;
    }

    private <T> T await(FutureTask<T> task) throws ExecutionException {
        try {
            return task.get();
        } catch (InterruptedException e) {
            cancel();
            Thread.currentThread().interrupt();
            throw new CancellationException("the user has canceled");
        }
    }

    /// Interrupts the readings that still run, because nobody needs them. Closing then waits for none.
    public void cancel() {
        started.forEach(task -> task.cancel(true));
    }

    /// Returns the checked exception of a reading. Throws a new one for any other, because [#close()] reports it again.
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <E extends Exception> E declared(ExecutionException failure) {
        return switch (Objects.requireNonNull(failure.getCause())) {
            case CancellationException _ ->
                    throw new CancellationException("the user has canceled");
            case RuntimeException _, Error _ ->
                    throw new IllegalStateException(
                            "a reading ended with a bug", failure.getCause());
            case Throwable checked -> (E) checked;
        };
    }

    /// Waits for all readings. Then throws the first unchecked exception, so that no bug passes for a missing answer.
    @Override
    public void close() {
        List<ExecutionException> failures = new ArrayList<>();
        for (FutureTask<?> task : started) {
            try {
                if (!task.isCancelled()) {
                    var _ = await(task);
                }
            } catch (ExecutionException e) {
                failures.add(e);
            }
        }
        for (ExecutionException failure : failures) {
            Exception _ = declared(failure);
        }
    }
}
