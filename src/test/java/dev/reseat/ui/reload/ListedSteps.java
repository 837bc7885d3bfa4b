package dev.reseat.ui.reload;

import dev.reseat.ui.reload.model.ReloadModel;

/// Lets a test of the whole program wait for the steps after a run.
public final class ListedSteps {
    private ListedSteps() {}

    public static boolean areCurrent(ReloadModel model) {
        return !model.nextSteps().planning();
    }
}
