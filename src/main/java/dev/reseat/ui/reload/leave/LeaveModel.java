package dev.reseat.ui.reload.leave;

import dev.reseat.reload.state.StepState;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;

/// Asks what becomes of the rest of a run when the user disconnects or closes its window. The current request finishes in any case.
public final class LeaveModel {
    private final ReloadModel reload;

    /// Number of unsent requests that the open question is about; 0 while there is no question.
    private final ReadOnlyLongWrapper asked = new ReadOnlyLongWrapper();

    private Runnable leave = () -> {};
    private boolean onceStarted;

    public LeaveModel(ReloadModel reload) {
        this.reload = reload;
        reload.stateProperty().addListener((_, _, now) -> follow(now));
    }

    private void follow(ReloadState now) {
        asked.set(asked.get() == 0 ? 0 : rest(now));
        if (onceStarted && !(now instanceof ReloadState.Starting)) {
            onceStarted = false;
            // one that couldn't start says why in its window
            if (now.underWay()) {
                leave.run();
            }
        }
    }

    private static long rest(ReloadState state) {
        return switch (state) {
            case ReloadState.Starting s -> s.plan().steps().size();
            case ReloadState.Running r when r.view().run().stopped().isEmpty() ->
                    r.view().run().steps().stream()
                            .filter(StepState.Pending.class::isInstance)
                            .count();
            default -> 0;
        };
    }

    /// Returns true if nothing more would be sent, so that the user can leave at once. Otherwise asks, and leaves after the answer.
    public boolean mayLeave(Runnable leave) {
        this.leave = leave;
        asked.set(rest(reload.stateProperty().get()));
        return asked.get() == 0;
    }

    void stay() {
        asked.set(0);
    }

    /// Leaves, and sends the rest in the background.
    public void finish() {
        reload.finishInBackground();
        leave(asked.get() > 0);
    }

    /// Leaves, and sends nothing more.
    public void stop() {
        boolean agreed = asked.get() > 0;
        // A run that is still being checked needn't begin at all.
        reload.cancel();
        reload.stopAfterThisStep();
        leave(agreed);
    }

    private void leave(boolean agreed) {
        asked.set(0);
        onceStarted = agreed && reload.stateProperty().get() instanceof ReloadState.Starting;
        if (agreed && !onceStarted) {
            leave.run();
        }
    }

    ReadOnlyLongProperty askedProperty() {
        return asked.getReadOnlyProperty();
    }
}
