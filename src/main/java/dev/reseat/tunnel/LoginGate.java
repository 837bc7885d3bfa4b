package dev.reseat.tunnel;

import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Keeps forwards that start from prompting the user twice at once, or repeatedly. Each kubectl and ssh logs in by itself.
///
/// Starts run one at a time, and in parallel only just after one has succeeded. After a failed login, starts for reads pause
/// for a minute. After three they stop, until a start for a change succeeds or the user asks for another try.
final class LoginGate {
    static final Duration FRESH = Duration.ofSeconds(10);
    static final Duration PAUSE = Duration.ofMinutes(1);
    static final int ATTEMPTS = 3;

    private final ReentrantLock alone = new ReentrantLock();
    private final LongSupplier nanos;
    private @Nullable TunnelFailure refusal;
    private int refusals;
    private boolean succeeded;
    private long since;

    LoginGate(LongSupplier nanos) {
        this.nanos = nanos;
    }

    LocalForward forReads(SharedForward.Start start) throws TunnelFailure {
        return pass(() -> {
            refuseWhilePaused();
            return noted(start);
        });
    }

    /// Never pauses, because the user has asked for the change.
    LocalForward forChange(SharedForward.Start start) throws TunnelFailure {
        return pass(() -> noted(start));
    }

    /// Allows one more start for reads at once, because the user may have logged in again.
    synchronized void retry() {
        refusal = null;
    }

    synchronized void loggedIn() {
        refusal = null;
        refusals = 0;
        succeeded = true;
        since = nanos.getAsLong();
    }

    private LocalForward pass(SharedForward.Start start) throws TunnelFailure {
        try {
            alone.lockInterruptibly();
        } catch (InterruptedException _) {
            throw TunnelFailure.interrupted();
        }
        try {
            if (!fresh()) {
                return start.start();
            }
        } finally {
            alone.unlock();
        }
        return start.start();
    }

    private LocalForward noted(SharedForward.Start start) throws TunnelFailure {
        try {
            LocalForward forward = start.start();
            loggedIn();
            return forward;
        } catch (TunnelFailure e) {
            if (e.needsUser() && !Thread.currentThread().isInterrupted()) {
                refused(e);
            } else if (e.kind() == TunnelFailure.Kind.NO_POD) {
                // The login has worked, so other starts needn't wait for this pod's next try.
                loggedIn();
            }
            throw e;
        }
    }

    private synchronized void refused(TunnelFailure failure) {
        refusal = failure;
        refusals++;
        succeeded = false;
        since = nanos.getAsLong();
    }

    private synchronized boolean fresh() {
        return succeeded && nanos.getAsLong() - since < FRESH.toNanos();
    }

    private synchronized void refuseWhilePaused() throws TunnelFailure {
        if (refusal != null
                && (refusals >= ATTEMPTS || nanos.getAsLong() - since < PAUSE.toNanos())) {
            throw refusal;
        }
    }
}
