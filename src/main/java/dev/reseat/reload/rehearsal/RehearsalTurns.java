package dev.reseat.reload.rehearsal;

import dev.reseat.vault.address.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Knows which rehearsals, trials and removals of their leftovers are under way on each cluster. Thread-safe.
public final class RehearsalTurns {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition closed = lock.newCondition();
    private final List<Turn> open = new ArrayList<>();

    /// Lasts until no request of its work is open, which can be long after the result.
    public final class Turn implements AutoCloseable {
        private final Site cluster;
        private volatile boolean hasResult;

        private Turn(Site cluster) {
            this.cluster = cluster;
            open.add(this);
        }

        public void gotResult() {
            hasResult = true;
        }

        @Override
        public void close() {
            locked(() -> {
                closed.signalAll();
                return open.remove(this);
            });
        }
    }

    /// Waits until a cluster has no turn, and takes one.
    public Turn take(Site cluster) {
        return locked(() -> {
            while (at(cluster).findAny().isPresent()) {
                closed.awaitUninterruptibly();
            }
            return new Turn(cluster);
        });
    }

    /// Takes a turn, unless the cluster has one.
    public Optional<Turn> tryTake(Site cluster) {
        return tryTake(cluster, _ -> true);
    }

    /// Takes a turn, unless one at the cluster has no result yet. So a request to a node that hangs holds up no later plan.
    public Optional<Turn> tryTakeAfterResults(Site cluster) {
        return tryTake(cluster, turn -> !turn.hasResult);
    }

    private Optional<Turn> tryTake(Site cluster, Predicate<Turn> blocks) {
        return locked(() ->
                at(cluster).anyMatch(blocks) ? Optional.empty() : Optional.of(new Turn(cluster)));
    }

    public boolean any() {
        return locked(() -> !open.isEmpty());
    }

    /// Blocks until no cluster has a turn, with no time limit.
    public void awaitNone() {
        locked(() -> {
            while (!open.isEmpty()) {
                closed.awaitUninterruptibly();
            }
            return true;
        });
    }

    private Stream<Turn> at(Site cluster) {
        return open.stream().filter(turn -> turn.cluster.isSameCluster(cluster));
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
