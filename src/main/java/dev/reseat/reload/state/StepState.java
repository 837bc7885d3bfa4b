package dev.reseat.reload.state;

import dev.reseat.vault.answer.Answer;
import java.time.Instant;

/// Progress of a step.
public sealed interface StepState {
    /// Stands for the answer to a request that was in flight when the program ended. It is never stored.
    Answer CUT_OFF = new Answer.Lost("Reseat closed before the server answered");

    record Pending() implements StepState {}

    /// Sent or about to be sent, without an answer so far. If none ever comes, the result is *unknown*.
    record Out() implements StepState {}

    record Ended(Instant at, Answer answer) implements StepState {}

    /// Returns true if its request never left this computer, so no server or audit log has it.
    default boolean neverLeft() {
        return this instanceof Ended(_, Answer.Refused r) && r.status() == 0;
    }

    /// Returns true if a control group holds its request for approval.
    default boolean held() {
        return this instanceof Ended(_, Answer.Refused r) && r.held();
    }

    /// Returns true if it was sent, but no answer tells how it ended.
    default boolean unanswered() {
        return this instanceof Out || this instanceof Ended(_, Answer.Lost _);
    }

    /// Returns true if the step may have affected mounts.
    default boolean touched() {
        return switch (this) {
            case Pending _ -> false;
            case Out _ -> true;
            case Ended e -> !(e.answer() instanceof Answer.Refused);
        };
    }
}
