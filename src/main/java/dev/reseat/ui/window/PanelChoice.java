package dev.reseat.ui.window;

import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.ui.reload.history.HistoryModel;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.state.RunView;

/// Lets the side panel show what the user clicked last. A run stays if it is under way, needs attention or has a recommended next
/// step. FX thread only.
final class PanelChoice {
    private final WindowModel window;
    private final ReloadModel reload;
    private final HistoryModel history;
    private final Runnable returnKeyboard;
    private final Runnable showPanel;

    /// True if the user has moved on from a result whose next steps aren't known yet.
    private boolean leaving;

    /// @param returnKeyboard moves the focus from the panel to the screen
    /// @param showPanel opens the panel, which a narrow window hides
    PanelChoice(
            WindowModel window,
            ReloadModel reload,
            HistoryModel history,
            Runnable returnKeyboard,
            Runnable showPanel) {
        this.returnKeyboard = returnKeyboard;
        this.showPanel = showPanel;
        this.window = window;
        this.reload = reload;
        this.history = history;
        window.selection().whenPicked(this::uncoverPlan);
        window.whenGoneTo(this::uncoverRun);
        window.selection()
                .mountsProperty()
                .addListener((_, _, now) -> {
                    leaving = false;
                    if (!now.isEmpty()) {
                        leaveResult();
                    }
                });
        window.detailsHistory().acceptOffersWhile(() -> !runStays());
        reload.stateProperty().addListener((_, _, _) -> leaving = false);
        reload.nextSteps()
                .whenAnswered(() -> {
                    if (leaving) {
                        leaveResult();
                    }
                });
    }

    private void uncoverPlan() {
        window.detailsHistory().close();
        if (history.openedProperty().getValue().isPresent()) {
            history.now();
        }
    }

    /// The Results screen has no next steps, so the panel has to show them.
    private void uncoverRun(Screen screen) {
        boolean run =
                reload.stateProperty().get().run().isPresent()
                        || history.openedProperty().getValue().isPresent();
        if (screen == Screen.RESULTS && run) {
            window.detailsHistory().close();
            showNextStep(screen);
        }
    }

    /// Opens the panel beside the Results screen if the ended run leaves something to do.
    void showNextStep(Screen screen) {
        if (screen == Screen.RESULTS && !reload.stateProperty().get().underWay() && runStays()) {
            showPanel.run();
        }
    }

    /// Closes a past run, or a result that needn't stay. The details close themselves.
    void escape() {
        if (window.detailsHistory().isOpen()) {
            return;
        }
        if (window.screenProperty().get() == Screen.RESULTS
                && history.openedProperty().getValue().isPresent()) {
            history.list();
        } else {
            returnKeyboard.run();
            leaveResult();
        }
    }

    private void leaveResult() {
        leaving = false;
        if (reload.stateProperty().get() instanceof ReloadState.Ended(RunView view)
                && !runStays()) {
            leaving =
                    reload.reaches(view.run().plan())
                            && reload.nextSteps().recommendation(view.run()).isEmpty();
            if (!leaving) {
                reload.done();
            }
        }
    }

    private boolean runStays() {
        ReloadState state = reload.stateProperty().get();
        if (!(state instanceof ReloadState.Ended(RunView view))) {
            return state.underWay();
        }
        return AttentionNeeded.after(view.run())
                || view.worse()
                || !view.damage().none()
                || !view.progress().notRecorded().isEmpty()
                || reload.nextSteps()
                        .recommendation(view.run())
                        .filter(best ->
                                best instanceof Recommendation.Plan
                                        || best instanceof Recommendation.Check)
                        .isPresent();
    }
}
