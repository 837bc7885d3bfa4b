package dev.reseat.ui.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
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
            prompts.tell("ssh", "line " + i);
            prompts.tell("ssh", "line " + i);
        }

        assertEquals(8, prompts.linesProperty().get().lines().size());
        assertEquals("line 92", prompts.linesProperty().get().lines().getFirst());
    }

    @Test
    void linesNameTheirProgramAndEndWhenTheRouteIsBack() {
        prompts.tell("ssh", "Connection refused");
        assertEquals("ssh", prompts.linesProperty().get().program());
        prompts.connected();
        assertEquals(List.of(), prompts.linesProperty().get().lines());
    }
}
