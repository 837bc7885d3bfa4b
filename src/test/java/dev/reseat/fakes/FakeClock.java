package dev.reseat.fakes;

import dev.reseat.reload.execute.RunClock;
import dev.reseat.servers.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Clock that advances only when every task of a run waits for it. A run's behavior therefore depends on its script and not
/// on the order of threads. Start all tasks with [#threads()].
public final class FakeClock implements RunClock {
    private final Map<Thread, Task> tasks = new HashMap<>();
    private final List<Instant> waiting = new ArrayList<>();
    private final List<Alarm> alarms = new ArrayList<>();
    private Instant now = Example.START;
    private Duration set = Duration.ZERO;
    private int held;

    private record Alarm(Instant at, Runnable action) {}

    private static final class Task {
        private final @Nullable Task parent;
        private final Thread starter = Thread.currentThread();
        private volatile boolean siblingsBegun;
        private int children;

        Task(@Nullable Task parent) {
            this.parent = parent;
        }

        /// A thread may start more tasks until it waits or ends.
        boolean siblingsBegun() {
            Thread.State state = starter.getState();
            if (state != Thread.State.RUNNABLE && state != Thread.State.BLOCKED) {
                siblingsBegun = true;
            }
            return siblingsBegun;
        }
    }

    @Override
    public synchronized Instant now() {
        return now.plus(set);
    }

    @Override
    public synchronized Duration elapsed() {
        return Duration.between(Example.START, now);
    }

    /// Sets the wall-clock time forward or back.
    public synchronized void set(Duration ahead) {
        set = set.plus(ahead);
    }

    @Override
    public void pause(Duration time) {
        for (Task task = current(); task != null; task = task.parent) {
            Await.until("the thread that has started a task waits", task::siblingsBegun);
        }
        waitFor(time);
    }

    private synchronized @Nullable Task current() {
        return tasks.get(Thread.currentThread());
    }

    private synchronized void waitFor(Duration time) {
        Instant until = now.plus(time);
        waiting.add(until);
        passIfAllWait();
        try {
            while (now.isBefore(until)) {
                wait();
            }
        } catch (InterruptedException e) {
            throw new AssertionError("nobody interrupts a run", e);
        }
    }

    /// Starts and counts one thread per task.
    public Executor threads() {
        return task -> {
            Thread thread =
                    Thread.ofVirtual()
                            .unstarted(() -> {
                                try {
                                    task.run();
                                } finally {
                                    end();
                                }
                            });
            begin(thread);
            thread.start();
        };
    }

    private synchronized void begin(Thread thread) {
        Task parent = current();
        if (parent != null) {
            parent.children++;
        }
        tasks.put(thread, new Task(parent));
    }

    private synchronized void end() {
        Task ended = tasks.remove(Thread.currentThread());
        if (ended != null && ended.parent != null) {
            ended.parent.children--;
        }
        passIfAllWait();
    }

    /// Runs an action once that much time has passed, before any task wakes up.
    public synchronized void after(Duration time, Runnable action) {
        alarms.add(new Alarm(now.plus(time), action));
    }

    /// Stops time until [#release()], because something waits for the test.
    public synchronized void hold() {
        held++;
    }

    public synchronized void release() {
        held--;
        passIfAllWait();
    }

    /// Advances time, even while it is stopped.
    public synchronized void pass(Duration time) {
        passTo(now.plus(time));
    }

    private void passIfAllWait() {
        // A task with children waits for those.
        long busy = tasks.values().stream().filter(t -> t.children == 0).count() - waiting.size();
        if (held == 0 && busy <= 0 && !waiting.isEmpty()) {
            passTo(waiting.stream().min(Instant::compareTo).orElseThrow());
        }
    }

    private void passTo(Instant then) {
        now = then;
        List<Alarm> due = alarms.stream().filter(alarm -> !alarm.at().isAfter(then)).toList();
        alarms.removeAll(due);
        due.forEach(alarm -> alarm.action().run());
        Iterator<Instant> each = waiting.iterator();
        while (each.hasNext()) {
            if (!each.next().isAfter(now)) {
                each.remove();
            }
        }
        notifyAll();
    }
}
