package dev.reseat.client.http;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.wave.Lanes;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Paces the readings of one connection. A node gets [Lanes#PER_NODE] at a time. After a 429, the reading waits as long as it was
/// told and is sent again, and the node gets fewer until readings pass again. Thread-safe.
public final class ReadPace {
    /// Time for which one reading is repeated. Once that is over, no reading of its node waits for as long again.
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Duration LONG_WAIT = Duration.ofSeconds(5);

    /// Longest wait for a free lane. Mounts that hang would otherwise hold up every other reading of their node.
    private static final Duration LONGEST_QUEUE = Duration.ofSeconds(2);

    private final Time time;
    private final Map<NodeAddress, NodePace> nodes = new ConcurrentHashMap<>();

    /// Monotonic time. Tests replace it.
    public interface Time {
        Duration elapsed();

        void pause(Duration time) throws InterruptedException;
    }

    public record SystemTime() implements Time {
        @Override
        public Duration elapsed() {
            return Duration.ofNanos(System.nanoTime());
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            Thread.sleep(time);
        }
    }

    /// Sends a request once.
    interface Attempt {
        ReadResponse send() throws RequestFailedException;
    }

    public ReadPace(Time time) {
        this.time = time;
    }

    /// Returns the first answer that no rate limit has refused, or the last one.
    ///
    /// @param queues false for a request that has to leave at once, such as one that tells whether the node hangs
    /// @param afterLongWait runs before an attempt that follows [#LONG_WAIT] of refusals
    ReadResponse read(NodeAddress at, boolean queues, Attempt attempt, Runnable afterLongWait)
            throws RequestFailedException {
        NodePace node = nodes.computeIfAbsent(at, _ -> new NodePace());
        Duration end = time.elapsed().plus(PATIENCE);
        Duration waited = Duration.ZERO;
        try {
            while (true) {
                ReadResponse reply = node.send(queues, attempt);
                Optional<Duration> pause = FailureParser.pauseAfter(reply);
                if (pause.isEmpty()) {
                    node.speedUp();
                    return reply;
                }
                if (!node.slowDown(time.elapsed(), pause.get(), end)) {
                    return reply;
                }
                time.pause(pause.get());
                waited = waited.plus(pause.get());
                if (waited.compareTo(LONG_WAIT) >= 0) {
                    afterLongWait.run();
                    waited = Duration.ZERO;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the user has canceled while waiting");
        }
    }

    /// The number of readings that a node gets at a time now.
    int lanes(NodeAddress at) {
        return nodes.computeIfAbsent(at, _ -> new NodePace()).lanes();
    }

    private static final class NodePace {
        private double lanes = Lanes.PER_NODE;
        private int out;
        private @Nullable Duration impatientUntil;

        synchronized int lanes() {
            return (int) lanes;
        }

        ReadResponse send(boolean queues, Attempt attempt)
                throws RequestFailedException, InterruptedException {
            enter(queues);
            try {
                return attempt.send();
            } finally {
                leave();
            }
        }

        private synchronized void enter(boolean queues) throws InterruptedException {
            long end = System.nanoTime() + LONGEST_QUEUE.toNanos();
            while (queues && out >= lanes() && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
            out++;
        }

        private synchronized void leave() {
            out--;
            notifyAll();
        }

        /// Adds one lane for each round of answers.
        synchronized void speedUp() {
            lanes = Math.min(Lanes.PER_NODE, lanes + 1 / lanes);
        }

        /// Halves the lanes. Returns true if the reading may wait.
        synchronized boolean slowDown(Duration now, Duration pause, Duration end) {
            lanes = Math.max(1, lanes / 2);
            if (impatientUntil != null && now.compareTo(impatientUntil) < 0) {
                return false;
            }
            if (now.plus(pause).compareTo(end) > 0) {
                impatientUntil = now.plus(PATIENCE);
                return false;
            }
            return true;
        }
    }
}
