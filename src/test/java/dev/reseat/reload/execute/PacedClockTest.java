package dev.reseat.reload.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.FakePacing;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Time in Reseat's own queue counts against no time limit, and shortens no wait.
class PacedClockTest {
    private final FakeClock real = new FakeClock();
    private final FakePacing pacing = new FakePacing();
    private final PacedClock clock = new PacedClock(real, pacing);

    @Test
    void itStandsWhileReadingsAreQueued() {
        real.pass(Duration.ofSeconds(10));
        pacing.queue(Duration.ofSeconds(7));

        assertEquals(Duration.ofSeconds(3), clock.elapsed());
    }

    @Test
    void aPauseCountsAlthoughOtherReadingsAreQueued() {
        real.after(Duration.ofSeconds(1), () -> pacing.queue(Duration.ofSeconds(2)));

        clock.pause(Duration.ofSeconds(2));

        assertEquals(Duration.ofSeconds(2), clock.elapsed());
    }

    @Test
    void theQueueOfOthersDoesNotHideASlowAnswer() throws Exception {
        real.pass(Duration.ofSeconds(10));
        pacing.queue(Duration.ofSeconds(1));
        Thread.ofVirtual().start(() -> pacing.queue(Duration.ofSeconds(9))).join();

        assertEquals(Duration.ofSeconds(9), clock.elapsedHere());
    }
}
