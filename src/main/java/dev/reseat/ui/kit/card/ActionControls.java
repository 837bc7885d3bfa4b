package dev.reseat.ui.kit.card;

import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.Messages;
import java.util.function.Consumer;
import javafx.event.ActionEvent;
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
                    case LINK, COPY, COMMANDS_LINK -> PanelWidgets.link(id, text, () -> {});
                    case CLOSE -> button(PanelWidgets.iconButton(id, Icon.CLOSE.node(13), text));
                    case RECOMMENDED -> button(PanelWidgets.primary(id, text, () -> {}));
                    case RISKY, PLAIN, COPY_BUTTON, COMMANDS ->
                            button(PanelWidgets.button(id, text, () -> {}));
                };
        if (action.kind() == Action.Kind.RISKY) {
            control.getStyleClass().add("danger-button");
        }
        if (action.copies() && control instanceof Button) {
            control.getStyleClass().add("small-button");
            control.setGraphic(Icon.COPY.node(13));
        }
        if (action.copiesCommands()) {
            control.setOnAction(_ -> {
                // not by its id, which the commands of another step share
                action.run().run();
                control.fireEvent(new CommandsCopied(text, action.about()));
            });
            return control;
        }
        control.setOnAction(_ -> run.accept(id));
        if (action.copies()) {
            confirmCopy(control, text);
        }
        PanelWidgets.explain(control, action.about());
        return control;
    }

    /// Says *Copied* until the focus leaves. The control keeps its size, or a link could fit into the line above.
    private static void confirmCopy(ButtonBase control, String text) {
        double minWidth = control.getMinWidth();
        control.addEventHandler(
                ActionEvent.ACTION,
                _ -> {
                    control.setMinWidth(control.getWidth());
                    control.setText(Messages.text("card.copied"));
                });
        control.focusedProperty()
                .subscribe(_ -> {
                    control.setMinWidth(minWidth);
                    control.setText(text);
                });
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
