package dev.reseat.tour;

import dev.reseat.reload.Step;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.text.Plurals;
import dev.reseat.vault.answer.Answer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Prints a run as it progresses: one line per step and per cell, each time its state changes.
final class TourLines implements Consumer<Progress> {
    private final Consumer<String> out;
    private final Map<String, String> said = new HashMap<>();

    TourLines(Consumer<String> out) {
        this.out = out;
    }

    @Override
    public synchronized void accept(Progress progress) {
        ReloadRun run = progress.run();
        for (Step step : run.plan().steps()) {
            say("step " + step.number(), step(step, run.steps().get(step.number())));
        }
        run.placedCells()
                .filter(p -> run.touched(p.place()))
                .forEach(p -> {
                    CellState state = p.cell().state();
                    String where = p.node().name() + "  " + p.mount().path();
                    say(where, "  " + where + "  " + state.shown() + detail(state));
                });
        run.verdict()
                .map(v -> "verdict: %s. %s %s".formatted(v.shown(), v.sentence(), v.beside()))
                .ifPresent(line -> say("verdict", line.strip()));
        say(
                "recorded",
                progress.notRecorded().isEmpty() ? "" : "not recorded: " + progress.notRecorded());
    }

    private void say(String about, String line) {
        if (!line.isEmpty() && !line.equals(said.put(about, line))) {
            out.accept(harmless(line));
        }
    }

    /// Replaces control characters, because a terminal would execute those in server text.
    private static String harmless(String line) {
        return line.replaceAll("[\\p{Cc}\\p{Cf}\\u2028\\u2029]", "\ufffd");
    }

    private static String detail(CellState state) {
        String detail = state.detail().replaceAll("\\s+", " ");
        return detail.isEmpty() ? "" : " (" + detail + ")";
    }

    private static String step(Step step, StepState state) {
        String mounts = Plurals.of(step.mounts().size(), "mount");
        String name = "step " + (step.number() + 1) + ", " + mounts + ": ";
        return switch (state) {
            case StepState.Pending _ -> "";
            case StepState.Out _ -> name + "sent to " + step.asked();
            case StepState.Ended(_, Answer.Done d) ->
                    name + "answered " + d.status() + ", request " + d.requestId();
            case StepState.Ended(_, Answer.Failed f) -> name + "failed with " + f.status();
            case StepState.Ended(_, Answer.Refused r) -> name + "refused, " + r.proof();
            case StepState.Ended(_, Answer.Lost l) -> name + "answer lost, " + l.why();
        };
    }
}
