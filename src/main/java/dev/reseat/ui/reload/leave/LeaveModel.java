package dev.reseat.ui.reload.leave;

import dev.reseat.reload.StepState;
import dev.reseat.ui.reload.ReloadModel;
import dev.reseat.ui.reload.ReloadState;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Asks what becomes of the rest of a run when the user disconnects or closes its window. The request that is out ends in any
/// case.
public final class LeaveModel {
    private final ReloadModel reload;
    private final ReadOnlyObjectWrapper<Optional<Question>> question =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<Runnable> onceStarted = Optional.empty();

    /// @param leave disconnects or closes the window
    /// @param rest number of requests that haven't been sent yet
    record Question(Runnable leave, long rest) {}

    public LeaveModel(ReloadModel reload) {
        this.reload = reload;
        reload.stateProperty().addListener((_, _, now) -> follow(now));
    }

    private void follow(ReloadState now) {
        question.get()
                .ifPresent(q ->
                        question.set(
                                rest(now) == 0
                                        ? Optional.empty()
                                        : Optional.of(new Question(q.leave(), rest(now)))));
        if (!(now instanceof ReloadState.Starting)) {
            // one that couldn't start says why in its window
            onceStarted.filter(_ -> now.underWay()).ifPresent(Runnable::run);
            onceStarted = Optional.empty();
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
        long rest = rest(reload.stateProperty().get());
        question.set(rest == 0 ? Optional.empty() : Optional.of(new Question(leave, rest)));
        return rest == 0;
    }

    void stay() {
        question.set(Optional.empty());
    }

    /// Leaves, and sends the rest in the background.
    public void finish() {
        reload.finishInBackground();
        leave(question.get());
    }

    /// Leaves, and sends nothing more.
    public void stop() {
        Optional<Question> asked = question.get();
        // A run that is still being checked needn't begin at all.
        reload.cancel();
        reload.stopAfterThisStep();
        leave(asked);
    }

    private void leave(Optional<Question> asked) {
        Optional<Runnable> agreed = asked.map(Question::leave);
        question.set(Optional.empty());
        if (reload.stateProperty().get() instanceof ReloadState.Starting) {
            onceStarted = agreed;
        } else {
            agreed.ifPresent(Runnable::run);
        }
    }

    ReadOnlyObjectProperty<Optional<Question>> questionProperty() {
        return question.getReadOnlyProperty();
    }
}
