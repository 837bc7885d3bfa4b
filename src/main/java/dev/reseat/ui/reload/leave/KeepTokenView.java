package dev.reseat.ui.reload.leave;

import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.popup.Overlay;
import dev.reseat.ui.text.Messages;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// The dialog before giving up a token that may be the last one.
public final class KeepTokenView extends Overlay {

    private final Label why = PanelWidgets.words("");
    private final Button stay;
    private final Button next;

    public KeepTokenView(KeepTokenModel model) {
        super("keep-token", model::stay);
        stay = PanelWidgets.button("keep-token-stay", Messages.text("leave.stay"), model::stay);
        next =
                PanelWidgets.primary(
                        "keep-token-next", Messages.text("leave.token.next"), model::showNextStep);
        Button leave =
                PanelWidgets.button(
                        "keep-token-leave", Messages.text("leave.token.anyway"), model::giveUp);
        PanelWidgets.emphasize(leave, "danger-button");
        ask(
                new VBox(
                        PanelWidgets.words(Messages.text("leave.token.title"), "overlay-title"),
                        why,
                        PanelWidgets.muted(Messages.text("leave.token.words")),
                        PanelWidgets.row(
                                "reload-buttons", leave, PanelWidgets.space(), stay, next)));
        model.askedProperty().subscribe(this::show);
    }

    private void show(Optional<KeepTokenModel.Question> question) {
        if (question.isEmpty()) {
            close();
            return;
        }
        why.setText(question.get().text());
        boolean down = question.get().down().isPresent();
        Visibility.show(next, down);
        PanelWidgets.emphasize(stay, down ? "" : "primary");
        open();
    }

    @Override
    public Node first() {
        return next.isVisible() ? next : stay;
    }
}
