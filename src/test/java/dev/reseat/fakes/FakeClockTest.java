package dev.reseat.fakes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.wave.Wave;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// Tasks that begin together share their time, even if a busy machine delays the thread that starts them.
class FakeClockTest {
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final FakeClock clock = new FakeClock();
    private final AtomicReference<Thread> early = new AtomicReference<>();

    private void pauseEarly() {
        early.set(Thread.currentThread());
        clock.pause(PAUSE);
    }

    /// Runs a task, and stays busy until [#pauseEarly()] can't go on. Only then does it start a second pause.
    private void runWithLateSibling(Runnable first) {
        try (Wave wave = new Wave(clock.threads())) {
            wave.run(first);
            while (early.get() == null || early.get().getState() == Thread.State.RUNNABLE) {
                Thread.yield();
            }
            wave.run(() -> clock.pause(PAUSE));
        }
    }

    private void asTask(Runnable task) {
        try (Wave wave = new Wave(clock.threads())) {
            wave.run(task);
        }
    }

    @Test
    void noTimePassesWhileTheTestStartsTasks() {
        runWithLateSibling(this::pauseEarly);

        assertEquals(PAUSE, clock.elapsed());
    }

    @Test
    void norWhileATaskStartsOthers() {
        asTask(() -> runWithLateSibling(this::pauseEarly));

        assertEquals(PAUSE, clock.elapsed());
    }

    @Test
    void norIfTheFirstLeavesItsPauseToAnotherTask() {
        asTask(() -> runWithLateSibling(() -> asTask(this::pauseEarly)));

        assertEquals(PAUSE, clock.elapsed());
    }
}
