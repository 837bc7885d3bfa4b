package dev.reseat.tunnel;

import static dev.reseat.tunnel.Failures.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.tunnel.TunnelFailure.Kind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SharedForwardTest {
    private final AtomicLong now = new AtomicLong();
    private final List<LocalForward> started = new CopyOnWriteArrayList<>();

    private LocalForward start() {
        started.add(new FakeForward(started.size() + 1));
        return started.getLast();
    }

    @Test
    void aForwardThatKeepsEndingIsRestartedThreeTimesAndThenOncePerPause() throws TunnelFailure {
        SharedForward shared = new SharedForward("The forward", this::start, now::get);
        String paused =
                "The forward keeps ending, so Reseat waits a few seconds before the next try.";
        for (int port = 1; port <= SharedForward.BURST; port++) {
            assertEquals(port, shared.local().getPort());
            assertEquals(port, shared.local().getPort());
            started.getLast().close();
        }
        assertFails(Kind.OTHER, paused, shared::local);

        now.addAndGet(SharedForward.PAUSE.toNanos());
        assertEquals(SharedForward.BURST + 1, shared.local().getPort());
        started.getLast().close();
        assertFails(Kind.OTHER, paused, shared::local);
    }

    @Test
    void repeatsTheLastCauseWhileItPauses() {
        AtomicInteger starts = new AtomicInteger();
        SharedForward shared =
                new SharedForward(
                        "The forward",
                        () -> {
                            starts.incrementAndGet();
                            throw new TunnelFailure(Kind.NO_POD, "Gone.");
                        },
                        now::get);

        for (int i = 0; i < 20; i++) {
            assertFails(Kind.NO_POD, "Gone.", shared::local);
        }
        assertEquals(SharedForward.BURST, starts.get());

        shared.retry();
        assertFails(Kind.NO_POD, "Gone.", shared::local);
        assertEquals(SharedForward.BURST + 1, starts.get());
    }

    @Test
    void repeatsTheLastCauseWhileTheNextStartHangs() {
        CompletableFuture<LocalForward> slow = new CompletableFuture<>();
        AtomicInteger starts = new AtomicInteger();
        SharedForward shared =
                new SharedForward(
                        "The forward",
                        () -> {
                            if (starts.incrementAndGet() == 1) {
                                throw new TunnelFailure(Kind.NO_POD, "No kubelet.");
                            }
                            return slow.join();
                        },
                        now::get);

        assertFails(Kind.NO_POD, "No kubelet.", shared::local);
        assertFails(Kind.NO_POD, "No kubelet.", () -> shared.local(Duration.ZERO));
        slow.complete(new FakeForward(1));
    }

    @Test
    void aCanceledReadLeavesTheStartToTheOthers() throws TunnelFailure {
        CompletableFuture<LocalForward> slow = new CompletableFuture<>();
        SharedForward shared = new SharedForward("The forward", slow::join, now::get);

        Thread.currentThread().interrupt();
        assertFails(Kind.CANCELED, "Connecting was canceled.", shared::local);
        assertTrue(Thread.interrupted());

        slow.complete(start());
        assertEquals(1, shared.local().getPort());
    }

    @Test
    void aSlowRestartGoesOnWithoutHoldingReads() throws TunnelFailure {
        CompletableFuture<LocalForward> slow = new CompletableFuture<>();
        SharedForward shared =
                new SharedForward(
                        "The forward", () -> started.isEmpty() ? start() : slow.join(), now::get);
        assertEquals(1, shared.local(Duration.ZERO).getPort());
        started.getFirst().close();

        assertFails(
                Kind.UNREACHABLE,
                "The forward has ended, and hasn’t started again yet.",
                () -> shared.local(Duration.ZERO));

        slow.complete(start());
        assertEquals(2, shared.local().getPort());
    }

    @Test
    void closingEndsAForwardThatWasJustStarting() {
        SharedForward shared =
                new SharedForward(
                        "The forward",
                        () -> {
                            try {
                                new Semaphore(0).acquire();
                            } catch (InterruptedException _) {
                                // It has started all the same.
                            }
                            return start();
                        },
                        now::get);
        var _ = shared.begin();

        shared.close();

        assertFalse(started.getFirst().alive());
        assertFails(Kind.CANCELED, "Connecting was canceled.", shared::local);
    }
}
