package dev.reseat.wave;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WaveTest {
    @Test
    void readingsRunAtTheSameTime() throws Exception {
        CyclicBarrier both = new CyclicBarrier(2);
        try (Wave wave = new Wave()) {
            var one = wave.start(() -> both.await(1, TimeUnit.MINUTES));
            var other = wave.start(() -> both.await(1, TimeUnit.MINUTES));

            assertEquals(Set.of(0, 1), Set.of(one.get(), other.get()));
        }
    }

    @Test
    void theFailureThatIsAskedForFirstCounts() {
        IOException first = new IOException("first");
        CompletableFuture<Boolean> secondFailed = new CompletableFuture<>();
        try (Wave wave = new Wave()) {
            var one =
                    wave.start(() -> {
                        secondFailed.join();
                        throw first;
                    });
            var _ =
                    wave.start(() -> {
                        secondFailed.complete(true);
                        throw new IOException("second");
                    });

            assertSame(first, assertThrows(IOException.class, one::get));
        }
    }

    @Test
    void aBugIsThrownAlsoIfNobodyAsksForItsResult() {
        RuntimeException bug = new ArithmeticException();
        Wave wave = new Wave();
        wave.run(() -> {
            throw bug;
        });

        assertSame(bug, assertThrows(IllegalStateException.class, wave::close).getCause());
    }

    @Test
    void anInterruptCancelsTheReadings() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch ended = new CountDownLatch(1);
        Wave wave = new Wave();
        var _ =
                wave.start(() -> {
                    try {
                        begun.countDown();
                        return new CountDownLatch(1).await(1, TimeUnit.HOURS);
                    } finally {
                        ended.countDown();
                    }
                });
        begun.await();

        Thread.currentThread().interrupt();
        assertThrows(CancellationException.class, wave::close);

        assertTrue(Thread.interrupted());
        assertTrue(ended.await(1, TimeUnit.MINUTES));
    }

    @Test
    void eachNodeHasItsOwnLanesAndResultsKeepTheirOrder() {
        List<Integer> items = IntStream.range(0, 60).boxed().toList();
        // No item ends before all lanes of both nodes are busy.
        Phaser lanes = new Phaser(2 * 3);
        Set<Thread> threads = ConcurrentHashMap.newKeySet();

        List<Integer> results =
                new Lanes(3)
                        .map(
                                items,
                                i -> i % 2,
                                i -> {
                                    threads.add(Thread.currentThread());
                                    lanes.arriveAndAwaitAdvance();
                                    return i;
                                });

        assertEquals(items, results);
        assertEquals(2 * 3, threads.size());
    }
}
