package dev.reseat.wave;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;

/// Reads many items, a limited number at a time. Each lane of a [Wave] takes the next item when it is done with one.
///
/// @param threads must give each task its own thread
/// @param width the number of lanes
public record Lanes(Executor threads, int width) {
    /// The number of readings that one node gets at a time.
    public static final int PER_NODE = 16;

    /// Lanes for the readings at one node.
    public Lanes() {
        this(PER_NODE);
    }

    public Lanes(int width) {
        this(Wave.VIRTUAL, width);
    }

    /// Lanes for the readings at one node.
    public Lanes(Executor threads) {
        this(threads, PER_NODE);
    }

    /// Returns the results in the order of the items.
    public <S, T> List<T> map(List<S> items, Function<S, T> reading) {
        return map(items, _ -> true, reading);
    }

    /// Reads like [#map(List, Function)], with lanes of its own for each node.
    public <S, T> List<T> map(List<S> items, Function<S, ?> node, Function<S, T> reading) {
        if (items.size() == 1) {
            return List.of(reading.apply(items.getFirst()));
        }
        Map<Object, Queue<Integer>> waiting = new LinkedHashMap<>();
        for (int i = 0; i < items.size(); i++) {
            waiting.computeIfAbsent(node.apply(items.get(i)), _ -> new ConcurrentLinkedQueue<>())
                    .add(i);
        }
        Map<Integer, T> results = new ConcurrentSkipListMap<>();
        try (Wave wave = new Wave(threads)) {
            for (Queue<Integer> queue : waiting.values()) {
                for (int lanes = Math.min(width, queue.size()); lanes > 0; lanes--) {
                    wave.run(() -> drain(queue, i -> results.put(i, reading.apply(items.get(i)))));
                }
            }
        }
        return List.copyOf(results.values());
    }

    private static void drain(Queue<Integer> queue, IntConsumer reading) {
        for (Integer next = queue.poll();
                next != null && !Thread.currentThread().isInterrupted();
                next = queue.poll()) {
            reading.accept(next);
        }
    }

    /// Returns when all items are done.
    public <S> void each(List<S> items, Consumer<S> reading) {
        each(items, _ -> true, reading);
    }

    /// Reads like [#each(List, Consumer)], with lanes of its own for each node.
    public <S> void each(List<S> items, Function<S, ?> node, Consumer<S> reading) {
        var _ =
                map(
                        items,
                        node,
                        item -> {
                            reading.accept(item);
                            return true;
                        });
    }
}
