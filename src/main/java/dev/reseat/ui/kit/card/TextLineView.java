package dev.reseat.ui.kit.card;

import dev.reseat.ui.kit.Fold;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PairPane;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.LocalTimes;
import dev.reseat.ui.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

/// A line of a card.
final class TextLineView extends HBox {
    private final TextLine line;
    private final Label text;
    private final Label beside;

    /// @param step its number among the steps
    /// @param controls creates the controls of its actions
    /// @param id of the link that unfolds a quote
    TextLineView(TextLine line, int step, Function<Action, ButtonBase> controls, String id) {
        this.line = line;
        this.text = PanelWidgets.words(LocalTimes.in(line.text()));
        this.beside = PanelWidgets.words(line.beside(), "muted");
        getStyleClass().add("reload-line");
        setMinHeight(0);
        switch (line.mark()) {
            case PLAIN -> {}
            case STRONG -> text.getStyleClass().add("strong");
            case MUTED -> text.getStyleClass().add("muted");
            case CODE -> text.getStyleClass().add("code");
            case QUOTE -> text.getStyleClass().addAll("code", "card-quote");
            case STEP -> {
                String style = line.text().isEmpty() ? "at-button" : "at-text";
                getChildren().add(PanelWidgets.label(String.valueOf(step), "strong", style));
            }
            case GOOD -> icon(Icon.CHECK, Tone.SUCCESS);
            case WARNING -> icon(Icon.WARNING, Tone.ATTENTION);
            case BAD -> icon(Icon.CLOSE, Tone.DANGER);
            case UNKNOWN -> icon(Icon.UNSEEN, Tone.NEUTRAL);
        }
        VBox column = PanelWidgets.column("card-column");
        column.getChildren().setAll(content(controls, id));
        column.setMinHeight(0);
        HBox.setHgrow(column, Priority.ALWAYS);
        getChildren().add(column);
    }

    private void icon(Icon icon, Tone tone) {
        getStyleClass().add(tone.styleClass());
        getChildren().add(icon.node(14));
    }

    private List<Node> content(Function<Action, ButtonBase> controls, String id) {
        boolean step = line.mark() == TextLine.Mark.STEP;
        if (!line.beside().isEmpty() && line.mark() == TextLine.Mark.QUOTE) {
            Fold fold = new Fold(id, text);
            fold.title(line.beside(), "");
            return List.of(fold);
        }
        if (!line.beside().isEmpty() && !step) {
            return List.of(new PairPane(text, beside));
        }
        boolean words = !line.text().isEmpty();
        List<ButtonBase> links = new ArrayList<>();
        List<ButtonBase> below = new ArrayList<>();
        for (Action action : line.actions()) {
            ButtonBase control = controls.apply(action);
            if (control instanceof Button && !action.copies()) {
                control.setMaxWidth(Double.MAX_VALUE);
            }
            (words && !(control instanceof Button) ? links : below).add(control);
        }
        boolean commands = line.actions().stream().anyMatch(Action::copiesCommands);
        if (words && !step && !commands && links.isEmpty() && below.size() == 1) {
            return List.of(new PairPane(text, below.getFirst()));
        }
        List<Node> content = new ArrayList<>(below);
        if (words) {
            content.addFirst(links.isEmpty() ? text : flow(links));
        }
        if (!line.beside().isEmpty()) {
            content.add(beside);
        }
        return List.copyOf(content);
    }

    /// Lets links follow the words, which a label can't do.
    private TextFlow flow(List<ButtonBase> links) {
        TextFlow flow = new TextFlow();
        String style =
                switch (line.mark()) {
                    case MUTED -> "muted";
                    case CODE -> "code";
                    default -> "plain";
                };
        Text words = new Text(text.getText());
        words.getStyleClass().addAll("flow-text", style);
        flow.getChildren().add(words);
        for (Node link : links) {
            flow.getChildren().addAll(new Text(" "), link);
        }
        return flow;
    }
}
