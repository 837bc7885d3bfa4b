package dev.reseat.tunnel;

import dev.reseat.tunnel.TunnelFailure.Kind;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A forward for reads, which is restarted on demand: three times at once, then once in five seconds.
///
/// A start has its own thread, so that a canceled read doesn't cancel it for the others.
final class SharedForward implements AutoCloseable {
    static final int BURST = 3;
    static final Duration PAUSE = Duration.ofSeconds(5);

    private static final Duration RESTART_LIMIT = Duration.ofSeconds(10);

    interface Start {
        LocalForward start() throws TunnelFailure;
    }

    private final String name;
    private final Start start;
    private final LongSupplier nanos;
    private @Nullable CompletableFuture<LocalForward> current;
    private @Nullable Thread starter;
    private long nextStart;
    private boolean closed;
    private volatile boolean restarted;
    private volatile @Nullable TunnelFailure lastCause;

    /// @param name such as "The forward to vault-0"
    SharedForward(String name, Start start, LongSupplier nanos) {
        this.name = name;
        this.start = start;
        this.nanos = nanos;
        nextStart = nanos.getAsLong() - BURST * PAUSE.toNanos();
    }

    /// Waits for the first start as long as that takes, and for a restart only as long as a read may take.
    InetSocketAddress local() throws TunnelFailure {
        return local(RESTART_LIMIT);
    }

    InetSocketAddress local(Duration restartLimit) throws TunnelFailure {
        try {
            CompletableFuture<LocalForward> forward = begin();
            return (restarted
                            ? forward.get(restartLimit.toMillis(), TimeUnit.MILLISECONDS)
                            : forward.get())
                    .local();
        } catch (TimeoutException _) {
            // A slow start fails after its read has timed out, so later reads report the cause.
            TunnelFailure cause = lastCause;
            throw cause == null
                    ? new TunnelFailure(
                            Kind.UNREACHABLE, name + " has ended, and hasn’t started again yet.")
                    : copy(cause);
        } catch (InterruptedException _) {
            throw TunnelFailure.interrupted();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TunnelFailure failure) {
                throw copy(failure);
            }
            throw new IllegalStateException(e);
        }
    }

    private static TunnelFailure copy(TunnelFailure failure) {
        return new TunnelFailure(failure.kind(), failure.sentence(), failure.output());
    }

    /// Ends the pause, so that the next read may start the forward.
    synchronized void retry() {
        nextStart = Math.min(nextStart, nanos.getAsLong());
    }

    /// Starts the forward unless it runs, is starting or must pause. Doesn't wait.
    synchronized CompletableFuture<LocalForward> begin() {
        if (closed) {
            return CompletableFuture.failedFuture(TunnelFailure.canceled());
        }
        CompletableFuture<LocalForward> last = current;
        if (last != null) {
            if (!last.isDone() || (!last.isCompletedExceptionally() && last.resultNow().alive())) {
                return last;
            }
            if (nanos.getAsLong() - nextStart < 0) {
                return last.isCompletedExceptionally() ? last : paused();
            }
        }
        long earliest = nanos.getAsLong() - (BURST - 1) * PAUSE.toNanos();
        nextStart = Math.max(nextStart, earliest) + PAUSE.toNanos();
        CompletableFuture<LocalForward> next = new CompletableFuture<>();
        restarted = last != null;
        current = next;
        starter = Thread.ofPlatform().daemon().name("tunnel-start").start(() -> run(next));
        return next;
    }

    private CompletableFuture<LocalForward> paused() {
        return CompletableFuture.failedFuture(
                new TunnelFailure(
                        Kind.OTHER,
                        name
                                + " keeps ending, so Reseat waits a few seconds before the next try."));
    }

    private void run(CompletableFuture<LocalForward> result) {
        try {
            LocalForward forward = start.start();
            lastCause = null;
            result.complete(forward);
        } catch (TunnelFailure e) {
            lastCause = e;
            result.completeExceptionally(e);
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    /// Ends the forward, also one that is starting, and waits for that.
    @Override
    public void close() {
        CompletableFuture<LocalForward> last;
        synchronized (this) {
            closed = true;
            last = current;
            if (starter != null) {
                starter.interrupt();
            }
        }
        if (last != null) {
            var _ = last.thenAccept(LocalForward::close).exceptionally(_ -> null).join();
        }
    }
}
