package dev.reseat.fakes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.servers.Await;
import dev.reseat.wave.Wave;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// Tasks that begin together share their time, even if a busy machine delays the thread that starts them.
class FakeClockTest {
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final FakeClock clock = new FakeClock();
    private final AtomicReference<Thread> early = new AtomicReference<>();
    private final Object gate = new Object();

    private void pauseEarly() {
        early.set(Thread.currentThread());
        clock.pause(PAUSE);
    }

    private boolean earlyTaskRests() {
        Thread thread = early.get();
        return thread != null && thread.getState() != Thread.State.RUNNABLE;
    }

    private void startBoth(Runnable first) {
        try (Wave wave = new Wave(clock.threads())) {
            wave.run(first);
            synchronized (gate) {
                wave.run(() -> clock.pause(PAUSE));
            }
        }
    }

    /// Lets a task start two others, and holds it up between them.
    private void startBothInTask(Runnable first) {
        try (Wave wave = new Wave(clock.threads())) {
            synchronized (gate) {
                wave.run(() -> startBoth(first));
                Await.until("the early task rests", this::earlyTaskRests);
            }
        }
    }

    @Test
    void noTimePassesWhileTheTestStartsTasks() {
        try (Wave wave = new Wave(clock.threads())) {
            wave.run(this::pauseEarly);
            while (!earlyTaskRests()) {
                Thread.onSpinWait();
            }
            wave.run(() -> clock.pause(PAUSE));
        }

        assertEquals(PAUSE, clock.elapsed());
    }

    @Test
    void norWhileATaskStartsOthers() {
        startBothInTask(this::pauseEarly);

        assertEquals(PAUSE, clock.elapsed());
    }

    @Test
    void norIfTheFirstLeavesItsPauseToAnotherTask() {
        startBothInTask(() -> {
            try (Wave wave = new Wave(clock.threads())) {
                wave.run(this::pauseEarly);
            }
        });

        assertEquals(PAUSE, clock.elapsed());
    }
}
