package dev.reseat.reload.adviser;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;
import java.util.Optional;

/// The move that also has the mounts which a user's plan would leave down. It is tried out like any step. Pure.
///
/// @param before what the user does outside Reseat first
/// @param overrides those that its plan may still need after them
public record MoveAlong(
        ReloadChoice choice,
        boolean recommended,
        List<ManualStep> before,
        List<NeededOverride> overrides) {
    public MoveAlong {
        overrides = List.copyOf(overrides);
        before = List.copyOf(before);
    }

    /// Returns empty if a check stops the move.
    public static Optional<MoveAlong> of(Assessment now, ReloadChoice choice, ReloadPlan plan) {
        NextStep step =
                new NextStep(
                        NextStep.Kind.MOVE,
                        plan.mounts().stream().map(PlannedMount::path).toList(),
                        choice.scope(),
                        List.of(),
                        choice.version(),
                        true,
                        choice.pinning());
        Situation s = Situation.of(now, List.of(), Optional.empty(), PastRuns.NONE);
        return new Objections(s, _ -> plan)
                .tryOut(List.of(step)).stream()
                        .filter(TriedStep::offered)
                        .map(tried ->
                                new MoveAlong(
                                        choice,
                                        tried.unopposed(),
                                        tried.before(),
                                        tried.offer().overrides()))
                        .findFirst();
    }
}
