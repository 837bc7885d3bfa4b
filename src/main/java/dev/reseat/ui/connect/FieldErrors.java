package dev.reseat.ui.connect;

import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.Tone;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;

/// Says below a field what was wrong with it at the last attempt to sign in. Checks nothing before, because nobody wants to be
/// corrected while typing.
final class FieldErrors {
    private final Map<Node, Supplier<Optional<String>>> mistakes = new LinkedHashMap<>();
    private HBox shown = new HBox();

    /// Adds a field.
    ///
    /// @param mistake returns what is wrong now, as a sentence
    void check(TextField field, Supplier<Optional<String>> mistake) {
        check(field, field.textProperty(), mistake);
    }

    void check(Node field, StringProperty text, Supplier<Optional<String>> mistake) {
        mistakes.put(field, mistake);
        text.addListener((_, _, _) -> hide());
    }

    /// Shows this sentence below its field, and moves the focus there.
    ///
    /// @return false if it is about something else
    boolean show(String sentence) {
        for (Map.Entry<Node, Supplier<Optional<String>>> each : mistakes.entrySet()) {
            Node field = each.getKey();
            if (field.getScene() != null
                    && field.getParent() instanceof Pane around
                    && each.getValue().get().filter(sentence::equals).isPresent()) {
                shown =
                        PanelWidgets.row(
                                "reload-line", Icon.WARNING.node(14), PanelWidgets.words(sentence));
                shown.getStyleClass().addAll("field-error", Tone.DANGER.styleClass());
                around.getChildren().add(shown);
                field.requestFocus();
                return true;
            }
        }
        return false;
    }

    void hide() {
        if (shown.getParent() instanceof Pane around) {
            around.getChildren().remove(shown);
        }
    }
}
