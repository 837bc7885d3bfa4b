package dev.reseat.reload.execute;

import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.RunningReload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Asks a node which reloads it is working on. Without the right to that, nothing changes.
record RunningReloads(Readings readings) {
    /// Servers end a request after 90 seconds.
    private static final Duration LONGEST = Duration.ofSeconds(100);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    static List<Question<?>> questions(Step step) {
        return isDisturbed(step) ? List.of(new Question.OfRunningReloads(step.asked())) : List.of();
    }

    private static boolean isDisturbed(Step step) {
        return !(step instanceof Step.StepDown || step instanceof Step.ChangeCatalog);
    }

    /// Returns why a step must not be sent now: two reloads of a plugin disturb each other (Vault 2.0), and the other
    /// one would start a version that is set meanwhile. Waits for it if the run has already begun.
    Optional<Stop> reasonToStop(Step step, BooleanSupplier watching) {
        if (!isDisturbed(step)) {
            return Optional.empty();
        }
        List<RunningReload> others =
                step.number() == 0 ? running(step) : awaitEnd(step, watching).others();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        String from = others.getFirst().from();
        String text =
                "A reload is still running on this server%s. Try again when that has ended."
                        .formatted(from.isEmpty() ? "" : " (from " + from + ")");
        return Optional.of(new Stop(Stop.Code.RELOAD_RUNNING, text));
    }

    /// Waits until the server has finished a reload whose answer was lost, because before that no reading counts.
    Answer ended(Step step, Answer answer, BooleanSupplier watching) {
        if (!(answer instanceof Answer.Lost(var why)) || !(step instanceof Step.Reload)) {
            return answer;
        }
        Awaited end = awaitEnd(step, watching);
        if (!end.others().isEmpty()) {
            return new Answer.Lost(why + "; the server is still working on it");
        }
        return end.took().compareTo(PAUSE) < 0
                ? answer
                : new Answer.Lost(
                        why + "; the server went on with it for " + end.took().toSeconds() + " s");
    }

    private record Awaited(List<RunningReload> others, Duration took) {}

    private Awaited awaitEnd(Step step, BooleanSupplier watching) {
        RunClock clock = readings.clock();
        Duration begun = clock.elapsed();
        List<RunningReload> running = running(step);
        while (!running.isEmpty()
                && watching.getAsBoolean()
                && clock.elapsed().minus(begun).compareTo(LONGEST) < 0) {
            readings.discard();
            clock.pause(PAUSE);
            running = running(step);
        }
        return new Awaited(running, clock.elapsed().minus(begun));
    }

    private List<RunningReload> running(Step step) {
        return readings.part(new Question.OfRunningReloads(step.asked())).known().orElse(List.of());
    }
}
