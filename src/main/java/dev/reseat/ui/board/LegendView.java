package dev.reseat.ui.board;

import dev.reseat.ui.board.canvas.Glyph;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The meaning of the board's icons, for the view menu and the shortcut overview.
public final class LegendView extends VBox {
    public LegendView() {
        getStyleClass().add("shortcut-group");
        getChildren().add(PanelWidgets.label(Messages.text("board.legend"), "section"));
        Stream.of(Glyph.values()).flatMap(LegendView::line).forEach(getChildren()::add);
        getChildren().add(line(PanelWidgets.row("changed-bar"), "board.mark.changed"));
    }

    private static Stream<Label> line(Glyph glyph) {
        return switch (glyph) {
            case BROKEN -> line(glyph, Tone.DANGER, "board.mark.broken");
            case DUE -> line(glyph, Tone.ATTENTION, "board.mark.due");
            case DEPRECATED -> line(glyph, Tone.ATTENTION, "board.mark.deprecated");
            case PIN -> line(glyph, Tone.NEUTRAL, "board.mark.pinned");
            case UNVERSIONED -> line(glyph, Tone.NEUTRAL, "board.mark.unversioned");
            case UNKNOWN -> line(glyph, Tone.NEUTRAL, "board.mark.unknown");
            case INFO -> line(glyph, Tone.NEUTRAL, "board.menu.details");
            case OPEN, FOLDED -> Stream.empty();
        };
    }

    private static Stream<Label> line(Glyph glyph, Tone tone, String key) {
        return Stream.of(line(glyph.node(tone), key));
    }

    private static Label line(Node symbol, String key) {
        StackPane icon = new StackPane(symbol);
        icon.getStyleClass().add("mark-box");
        Label line = new Label(Messages.text(key), icon);
        line.setWrapText(true);
        return line;
    }
}
