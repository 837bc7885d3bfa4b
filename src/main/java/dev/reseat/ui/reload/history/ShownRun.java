package dev.reseat.ui.reload.history;

import dev.reseat.ui.reload.model.OpenedRun;
import java.util.Optional;

/// The content of the Results screen.
sealed interface ShownRun {
    /// The current run, or the last one of this window.
    record AtNow() implements ShownRun {}

    /// The list of recent runs.
    ///
    /// @param marked the past run that the panel shows beside it
    record AtList(Optional<OpenedRun.Shown> marked) implements ShownRun {}

    /// A past run. It can't be sent again.
    record AtPast(OpenedRun.Shown run) implements ShownRun {}

    /// A past run that is still being read, or can't be.
    record Message(String heading, String why) implements ShownRun {}

    default Optional<OpenedRun.Shown> past() {
        return switch (this) {
            case AtPast(var run) -> Optional.of(run);
            case AtList(var marked) -> marked;
            case AtNow _, Message _ -> Optional.empty();
        };
    }
}
