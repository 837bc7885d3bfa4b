package dev.reseat.client;

import dev.reseat.vault.Cluster;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/// Closes a connection once the user has left it and no run uses it.
final class ConnectionLeases {
    private final Runnable close;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Set<Cluster.Hold> open = new HashSet<>();
    private final Cluster.Hold user = add();

    ConnectionLeases(Runnable close) {
        this.close = close;
    }

    /// Returns empty once the user has left, because nothing may begin then.
    synchronized Optional<Cluster.Hold> hold() {
        return open.contains(user) ? Optional.of(add()) : Optional.empty();
    }

    void leave() {
        user.close();
    }

    private Cluster.Hold add() {
        Cluster.Hold hold =
                new Cluster.Hold() {
                    @Override
                    public void close() {
                        release(this);
                    }
                };
        open.add(hold);
        return hold;
    }

    private void release(Cluster.Hold hold) {
        synchronized (this) {
            if (!open.remove(hold) || !open.isEmpty()) {
                return;
            }
        }
        close.run();
        closed.countDown();
    }

    void awaitClosed() {
        try {
            closed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
