package dev.reseat.tour;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;

/// Calls the window's models on their own thread, and waits there for values. The models need no toolkit, so without a
/// window this is any single thread.
public class ModelThread {
    private static final Duration ANSWER = Duration.ofSeconds(30);

    private final Executor thread;

    public static final class Stuck extends Exception {
        private static final long serialVersionUID = 1L;

        Stuck(String message) {
            super(message);
        }
    }

    /// @param thread runs one task at a time, in order
    public ModelThread(Executor thread) {
        this.thread = thread;
    }

    public <T> T call(Callable<T> work) throws Stuck {
        FutureTask<T> task = new FutureTask<>(work);
        thread.execute(task);
        return result(task, ANSWER, "the window answers");
    }

    public void run(Runnable work) throws Stuck {
        call(() -> {
            work.run();
            return true;
        });
    }

    /// Waits until a value meets a condition, and returns it.
    ///
    /// @param what completes the sentence "waited in vain until …"
    public <T> T await(
            String what, Duration limit, ObservableValue<T> value, Predicate<T> condition)
            throws Stuck {
        CompletableFuture<T> met = new CompletableFuture<>();
        Subscription watching =
                call(() ->
                        value.subscribe(now -> {
                            if (condition.test(now)) {
                                met.complete(now);
                            }
                        }));
        try {
            return result(met, limit, what);
        } finally {
            thread.execute(watching::unsubscribe);
        }
    }

    /// Waits for a result, and turns every failure into a sentence.
    static <T> T result(Future<T> future, Duration limit, String what) throws Stuck {
        try {
            return future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            throw new Stuck("waited " + limit.toSeconds() + " s in vain until " + what + ".");
        } catch (ExecutionException e) {
            throw new Stuck("it went wrong while " + what + ": " + e.getCause() + ".");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Stuck("interrupted.");
        }
    }
}
