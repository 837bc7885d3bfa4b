package dev.reseat.ui.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class TunnelPromptsTest {
    private final TunnelPrompts prompts = new TunnelPrompts(Runnable::run);

    private void whenAsked(Runnable action) {
        prompts.questionProperty().subscribe(now -> now.ifPresent(_ -> action.run()));
    }

    @Test
    void closingTheWindowCancelsThisQuestionAndLaterOnes() {
        whenAsked(prompts::close);

        assertEquals(Optional.empty(), prompts.ask("Code:", true));
        assertEquals(Optional.empty(), prompts.ask("Code:", true));
        assertEquals(Optional.empty(), prompts.questionProperty().get());
    }

    @Test
    void aQuestionGoesWhenSshGivesUp() {
        whenAsked(Thread.currentThread()::interrupt);

        Optional<String> answer = prompts.ask("Code:", true);

        assertEquals(true, Thread.interrupted());
        assertEquals(Optional.empty(), answer);
        assertEquals(Optional.empty(), prompts.questionProperty().get());
    }

    @Test
    void aTalkativeHelperLeavesItsNewestLinesOnce() {
        for (int i = 0; i < 100; i++) {
            prompts.tell("line " + i);
            prompts.tell("line " + i);
        }

        assertEquals(8, prompts.linesProperty().get().size());
        assertEquals("line 92", prompts.linesProperty().get().getFirst());
    }
}
