package dev.reseat.ui.reload.leave;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.Connection;
import dev.reseat.session.OwnSignIn;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Asks before the user disconnects or closes the window, if the token may be the last one: the auth mount that has issued it is
/// down, or a run restarts it.
public final class KeepTokenModel {

    private final ReloadModel reload;
    private final BooleanSupplier refused;
    private final Consumer<MountLocation> showNextStep;
    private final ReadOnlyObjectWrapper<Optional<Question>> asked =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Runnable leave = () -> {};

    /// @param down the auth mount; empty while a run restarts it
    record Question(String text, Optional<MountLocation> down) {}

    /// @param refused true while the server refuses the token, so that nothing is lost with it
    /// @param showNextStep shows how to repair a mount
    public KeepTokenModel(
            ReloadModel reload, BooleanSupplier refused, Consumer<MountLocation> showNextStep) {
        this.reload = reload;
        this.refused = refused;
        this.showNextStep = showNextStep;
        reload.connectionProperty().addListener((_, _, _) -> stay());
    }

    /// Returns true if the user can sign in again, and so can leave at once. Otherwise asks, and leaves if the user insists.
    public boolean mayLeave(Runnable leave) {
        this.leave = leave;
        asked.set(question());
        return asked.get().isEmpty();
    }

    private Optional<Question> question() {
        Connection on = reload.connectionProperty().get().orElse(null);
        Assessment now = reload.assessmentProperty().get().orElse(null);
        if (on == null || now == null || !on.cluster().ownsToken() || refused.getAsBoolean()) {
            return Optional.empty();
        }
        ReloadState state = reload.stateProperty().get();
        Optional<ReloadRun> run =
                state.run().map(view -> view.run()).filter(r -> on.reaches(r.plan()));
        Optional<ReloadPlan> plan =
                state instanceof ReloadState.Starting s
                        ? Optional.of(s.plan())
                        : run.map(ReloadRun::plan);
        if (state.underWay() && plan.filter(p -> p.says(Check.Code.OWN_SIGN_IN)).isPresent()) {
            return Optional.of(
                    new Question(Messages.text("leave.token.restarts"), Optional.empty()));
        }
        Damage damage = run.map(Damage::of).orElse(new Damage(List.of()));
        return OwnSignIn.down(on, now.snapshot().token(), now, damage)
                .map(mount ->
                        new Question(
                                Messages.text(
                                        "leave.token.down",
                                        mount.seenFrom(now.snapshot().namespace())),
                                Optional.of(mount)));
    }

    void stay() {
        asked.set(Optional.empty());
    }

    /// Stays, and shows the next step. Sends nothing.
    void showNextStep() {
        Optional<MountLocation> down = asked.get().flatMap(Question::down);
        stay();
        down.ifPresent(showNextStep);
    }

    void giveUp() {
        if (asked.get().isPresent()) {
            stay();
            leave.run();
        }
    }

    ReadOnlyObjectProperty<Optional<Question>> askedProperty() {
        return asked.getReadOnlyProperty();
    }
}
