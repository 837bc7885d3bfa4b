package dev.reseat.ui.reload.history;

import dev.reseat.ui.reload.model.OpenedRun;

/// The content of the Results screen.
sealed interface ShownRun {
    /// The current run, or the last one of this window.
    record AtNow() implements ShownRun {}

    /// The list of recent runs.
    record AtList() implements ShownRun {}

    /// A past run. It can't be sent again.
    record AtPast(OpenedRun.Shown run) implements ShownRun {}

    /// A past run that is still being read, or can't be.
    record Message(String heading, String why) implements ShownRun {}
}
