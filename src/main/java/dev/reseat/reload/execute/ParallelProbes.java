package dev.reseat.reload.execute;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Works on several mounts of one node at once, because each mount that hangs takes the whole time limit of a probe.
record ParallelProbes(Executor threads) {
    private static final int AT_ONCE = 8;

    /// Returns when all items are done. Throws what a task has thrown.
    <T> void each(List<T> items, Consumer<T> task) {
        if (items.size() < 2) {
            items.forEach(task);
            return;
        }
        AtomicInteger next = new AtomicInteger();
        Runnable lane =
                () -> {
                    for (int i = next.getAndIncrement();
                            i < items.size();
                            i = next.getAndIncrement()) {
                        task.accept(items.get(i));
                    }
                };
        CompletableFuture.allOf(
                        Stream.generate(() -> CompletableFuture.runAsync(lane, threads))
                                .limit(Math.min(AT_ONCE, items.size()))
                                .toArray(CompletableFuture[]::new))
                .join();
    }
}
