package dev.reseat.ui.connect.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.ui.state.Threads;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class AttemptTest {
    private final Queue<Runnable> background = new ArrayDeque<>();
    private final Attempt attempt = new Attempt(new Threads(Runnable::run, background::add));
    private final List<String> shown = new ArrayList<>();

    @Test
    void anErrorLeavesTheWindowUsable() {
        attempt.begin(() -> {
            throw new IllegalStateException("a mistake of ours");
        });
        assertTrue(attempt.busyProperty().get());
        background.remove().run();
        assertFalse(attempt.busyProperty().get());
        assertTrue(
                attempt.problemProperty()
                        .get()
                        .orElseThrow()
                        .what()
                        .startsWith("Couldn’t sign in because of an error in Reseat."));
    }

    @Test
    void whatIsCanceledShowsNothingLater() {
        attempt.begin(() -> new Attempt.Result(() -> shown.add("first")));
        attempt.cancel();
        assertFalse(attempt.busyProperty().get());
        attempt.begin(() -> new Attempt.Result(() -> shown.add("second")));
        background.remove().run();
        assertTrue(attempt.busyProperty().get());
        background.remove().run();
        assertEquals(List.of("second"), shown);
    }

    @Test
    void whatHasEndedBeforeItIsShownCanStillBeCanceled() {
        Queue<Runnable> window = new ArrayDeque<>();
        Attempt slow = new Attempt(new Threads(window::add, Runnable::run));
        slow.begin(() -> new Attempt.Result(() -> shown.add("late")));
        slow.cancel();
        window.remove().run();
        assertEquals(List.of(), shown);
    }

    @Test
    void whatIsMadeAfterCancelingIsDropped() {
        attempt.begin(() -> {
            attempt.cancel();
            return new Attempt.Result(() -> shown.add("late"), () -> shown.add("dropped"));
        });
        background.remove().run();
        assertTrue(Thread.interrupted(), "the work was told");
        background.remove().run();
        assertEquals(List.of("dropped"), shown);
    }
}
