package dev.reseat.ui.reload.leave;

import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.popup.Overlay;
import dev.reseat.ui.text.Messages;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// The dialog before leaving a run that has more to send.
public final class LeaveView extends Overlay {
    private final Button finish;
    private final Label rest = PanelWidgets.words("");

    public LeaveView(LeaveModel model) {
        super("reload-leave", model::stay);
        Button stay =
                PanelWidgets.button("reload-leave-stay", Messages.text("leave.stay"), model::stay);
        finish =
                PanelWidgets.primary(
                        "reload-leave-finish", Messages.text("leave.finish"), model::finish);
        Button stop =
                PanelWidgets.button("reload-leave-stop", Messages.text("reload.stop"), model::stop);
        ask(
                new VBox(
                        PanelWidgets.words(Messages.text("leave.title"), "overlay-title"),
                        rest,
                        PanelWidgets.muted(Messages.text("leave.finish.words")),
                        PanelWidgets.row(
                                "reload-buttons", stop, PanelWidgets.space(), stay, finish)));
        model.askedProperty().subscribe(this::show);
    }

    private void show(Number requests) {
        if (requests.longValue() == 0) {
            close();
        } else {
            rest.setText(Messages.text("leave.rest", requests));
            open();
        }
    }

    @Override
    public Node first() {
        return finish;
    }
}
