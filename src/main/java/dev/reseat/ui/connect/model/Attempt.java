package dev.reseat.ui.connect.model;

import dev.reseat.ui.state.Threads;
import dev.reseat.ui.text.Messages;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// Blocking work that the Connect screen waits for, and why it failed. FX thread only.
final class Attempt {
    private static final System.Logger LOG = System.getLogger(Attempt.class.getName());

    private final Threads threads;
    private final ReadOnlyBooleanWrapper busy = new ReadOnlyBooleanWrapper();
    private final ReadOnlyObjectWrapper<Optional<Problem>> problem =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private @Nullable Future<Result> running;

    /// The actions that follow the work.
    ///
    /// @param shown runs on the FX thread
    /// @param dropped runs in the background instead if the work was canceled
    record Result(Runnable shown, Runnable dropped) {
        Result(Runnable shown) {
            this(shown, () -> {});
        }
    }

    Attempt(Threads threads) {
        this.threads = threads;
    }

    /// Does work in the background, and shows its result on the FX thread.
    void begin(Supplier<Result> work) {
        AtomicReference<Runnable> dropped = new AtomicReference<>(() -> {});
        FutureTask<Result> task =
                new FutureTask<>(() -> {
                    Result result = work.get();
                    // A canceled task forgets its result.
                    dropped.set(result.dropped());
                    return result;
                });
        running = task;
        busy.set(true);
        clear();
        threads.background()
                .execute(() -> {
                    task.run();
                    threads.fx().execute(() -> end(task, dropped.get()));
                });
    }

    /// Shows how the work ended, unless it was canceled.
    @SuppressWarnings("ReferenceEquality") // each task is itself only
    private void end(Future<Result> task, Runnable dropped) {
        if (task != running) {
            threads.background().execute(dropped);
            return;
        }
        running = null;
        busy.set(false);
        if (task.state() == Future.State.SUCCESS) {
            task.resultNow().shown().run();
        } else {
            // Ports promise not to throw. If one does, the window must not stay busy forever.
            LOG.log(Level.ERROR, "signing in failed", task.exceptionNow());
            show(Problem.typed(Messages.text("connect.failed")));
        }
    }

    /// Stops waiting, and interrupts the work with its requests.
    void cancel() {
        Future<Result> task = running;
        if (task != null) {
            running = null;
            busy.set(false);
            task.cancel(true);
        }
    }

    /// Returns the result for work that failed.
    Result failed(Problem why) {
        return new Result(() -> show(why));
    }

    void show(Problem why) {
        // Otherwise listeners wouldn't be notified of a repeated problem.
        clear();
        problem.set(Optional.of(why));
    }

    void clear() {
        problem.set(Optional.empty());
    }

    ReadOnlyBooleanProperty busyProperty() {
        return busy.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<Optional<Problem>> problemProperty() {
        return problem.getReadOnlyProperty();
    }
}
