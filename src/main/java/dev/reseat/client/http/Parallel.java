package dev.reseat.client.http;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// Runs blocking tasks in parallel and waits for all.
public final class Parallel {
    private Parallel() {}

    /// Returns the results in the order of the tasks. An interrupt cancels running tasks and omits their results.
    ///
    /// @param tasks must not throw expected exceptions
    public static <T> List<T> all(List<Callable<T>> tasks) {
        ExecutorService workers =
                Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("read-", 0).factory());
        List<T> results = new ArrayList<>();
        try {
            for (Future<T> done : workers.invokeAll(tasks)) {
                results.add(done.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "a read failed in a way that it should have told", e.getCause());
        } finally {
            workers.shutdown();
        }
        return results;
    }

    public static <S, T> List<T> each(List<S> things, Function<S, T> task) {
        return few(things.size(), things, task);
    }

    /// Processes many items with a limited number of parallel tasks. After an interrupt, returns only the finished results.
    public static <S, T> List<T> few(int most, List<S> things, Function<S, T> task) {
        AtomicInteger next = new AtomicInteger();
        Map<Integer, T> results = new ConcurrentSkipListMap<>();
        Callable<Boolean> runner =
                () -> {
                    for (int i = next.getAndIncrement();
                            i < things.size() && !Thread.interrupted();
                            i = next.getAndIncrement()) {
                        results.put(i, task.apply(things.get(i)));
                    }
                    return true;
                };
        all(Collections.nCopies(Math.min(most, things.size()), runner));
        return List.copyOf(results.values());
    }
}
