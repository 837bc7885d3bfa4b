package dev.reseat.ui.reload.model;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.ui.state.RunView;
import java.util.Optional;

/// The steps from selection to verdict.
public sealed interface ReloadState {
    record Nothing() implements ReloadState {}

    /// The plan is shown.
    ///
    /// @param trouble why the run could not start, as a message for the user; empty if it was not tried. Nothing was sent.
    record Planning(ReloadPlan plan, String trouble) implements ReloadState {}

    /// The user is asked to confirm the plan.
    ///
    /// @param newer a different plan for a newer snapshot; if present, the old plan must not be sent
    record Confirming(ReloadPlan plan, Optional<ReloadPlan> newer) implements ReloadState {}

    /// The plan is confirmed and is being written to the journal.
    record Starting(ReloadPlan plan) implements ReloadState {}

    record Running(RunView view) implements ReloadState {}

    record Ended(RunView view) implements ReloadState {}

    /// The run in progress, or the one whose verdict is still open.
    default Optional<RunView> run() {
        return switch (this) {
            case Running r -> Optional.of(r.view());
            case Ended e -> Optional.of(e.view());
            case Nothing _, Planning _, Confirming _, Starting _ -> Optional.empty();
        };
    }

    /// Returns true from the confirmation until the verdict.
    default boolean underWay() {
        return this instanceof Starting || this instanceof Running;
    }
}
