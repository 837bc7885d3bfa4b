package dev.reseat.ui.window;

import dev.reseat.ui.kit.Badge;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.card.CommandsCopied;
import dev.reseat.ui.kit.popup.Overlay;
import dev.reseat.ui.text.CommandsText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// Shows the shell commands that the user has just copied. It lies above the window, so nothing moves, and long lines have room.
final class CopiedCommandsView extends Overlay {
    /// The letters that fit into a row at the least.
    private static final int COLUMNS = 96;

    private static final int MOST_ROWS = 20;

    private final Label title = PanelWidgets.words("", "overlay-title");
    private final Label howToRun = PanelWidgets.words("");
    private final TextArea text = new TextArea();

    private CopiedCommandsView(Runnable close) {
        super("copied-commands", close);
        Badge copied = new Badge();
        copied.show(Messages.text("card.commands.copied"), Tone.SUCCESS);
        howToRun.setId("copied-commands-how");
        howToRun.setMinHeight(USE_PREF_SIZE);
        text.setId("copied-commands-text");
        text.setEditable(false);
        text.setWrapText(true);
        text.getStyleClass().addAll("code", "reload-request");
        Button done =
                PanelWidgets.button(
                        "copied-commands-close", Messages.text("card.commands.close"), close);
        ask(
                new VBox(
                        heading(title, copied),
                        howToRun,
                        text,
                        PanelWidgets.row("reload-buttons", PanelWidgets.space(), done)));
    }

    /// Shows the commands that are copied anywhere in these layers.
    static void follow(StackPane layers) {
        layers.addEventHandler(
                CommandsCopied.COPIED,
                e -> {
                    CopiedCommandsView view = new CopiedCommandsView(() -> leave(layers));
                    layers.getChildren().add(view);
                    view.show(e);
                });
    }

    private static void leave(StackPane layers) {
        for (Node layer : List.copyOf(layers.getChildren())) {
            if (layer instanceof CopiedCommandsView view) {
                view.close();
                layers.getChildren().remove(view);
            }
        }
    }

    private void show(CommandsCopied copied) {
        title.setText(copied.title());
        howToRun.setText(new CommandsText(copied.commands()).howToRun());
        text.setText(copied.commands());
        text.setAccessibleText(copied.title());
        text.setAccessibleHelp(Messages.text("card.copied") + ". " + howToRun.getText());
        int rows = copied.commands().lines().mapToInt(line -> 1 + line.length() / COLUMNS).sum();
        text.setPrefRowCount(Math.min(rows + 1, MOST_ROWS));
        open();
    }

    @Override
    public Node first() {
        return text;
    }
}
