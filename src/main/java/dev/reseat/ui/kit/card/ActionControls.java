package dev.reseat.ui.kit.card;

import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.Messages;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.MouseEvent;

/// Creates the buttons and links of a card.
final class ActionControls {
    private ActionControls() {}

    /// @param run runs the newest action with this id, because a control stays while it says the same
    static ButtonBase of(Action action, Consumer<String> run) {
        String id = action.id();
        String text = action.text();
        ButtonBase control =
                switch (action.kind()) {
                    case LINK, COPY -> PanelWidgets.link(id, text, () -> {});
                    case CLOSE -> button(PanelWidgets.iconButton(id, Icon.CLOSE.node(13), text));
                    case RECOMMENDED -> button(PanelWidgets.primary(id, text, () -> {}));
                    case RISKY, PLAIN, COPY_BUTTON ->
                            button(PanelWidgets.button(id, text, () -> {}));
                };
        if (action.kind() == Action.Kind.RISKY) {
            control.getStyleClass().add("danger-button");
        }
        if (action.kind() == Action.Kind.COPY_BUTTON) {
            control.getStyleClass().add("small-button");
            control.setGraphic(Icon.COPY.node(13));
        }
        control.setOnAction(_ -> {
            run.accept(id);
            if (action.copies()) {
                control.setText(Messages.text("card.copied"));
            }
        });
        if (action.copies()) {
            control.focusedProperty().subscribe(_ -> control.setText(text));
        }
        PanelWidgets.explain(control, action.about());
        return control;
    }

    private static Button button(Button button) {
        // The second click of a double click could hit a button of the next card.
        button.addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                e -> {
                    if (e.getClickCount() > 1) {
                        e.consume();
                    }
                });
        return button;
    }
}
