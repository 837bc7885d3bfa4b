package dev.reseat.ui.state;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Processes only the newest request, one at a time, in the background. Skips requests that were replaced before their turn.
/// Results arrive in request order.
///
/// @param <T> an immutable request
public final class LatestOnlyWorker<T> {
    private final AtomicReference<@Nullable T> next = new AtomicReference<>();
    private final AtomicBoolean busy = new AtomicBoolean();
    private final Executor background;
    private final Consumer<T> work;

    /// @param work handles a request; runs on `background` only
    public LatestOnlyWorker(Executor background, Consumer<T> work) {
        this.background = background;
        this.work = work;
    }

    /// Submits a request. Returns at once; callable on any thread.
    public void ask(T question) {
        next.set(question);
        begin();
    }

    private void begin() {
        if (next.get() != null && busy.compareAndSet(false, true)) {
            background.execute(this::drain);
        }
    }

    private void drain() {
        try {
            finish();
        } finally {
            busy.set(false);
            // the work may have failed, or a request arrived just before the flag was cleared
            begin();
        }
    }

    /// Processes what is left before it returns, because the process may end then.
    public synchronized void finish() {
        for (T q = next.getAndSet(null); q != null; q = next.getAndSet(null)) {
            work.accept(q);
        }
    }
}
