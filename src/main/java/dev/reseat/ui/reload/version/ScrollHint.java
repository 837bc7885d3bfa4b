package dev.reseat.ui.reload.version;

import dev.reseat.ui.kit.FittedScroll;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.jspecify.annotations.Nullable;

/// A line above the dialog's buttons, which says that a stop or risks lie below the visible part of the form.
final class ScrollHint extends Label {
    private final FittedScroll scroll;
    private final CardStack stack;

    /// The lowest card that the user has to read.
    private final ObjectProperty<@Nullable Node> last = new SimpleObjectProperty<>();

    private final ObservableValue<Double> lastEnd =
            last.flatMap(card -> Objects.requireNonNull(card).boundsInParentProperty())
                    .map(Bounds::getMaxY)
                    .orElse(0.0);
    private String hint = "";

    /// @param stack a child of the pane's content
    ScrollHint(FittedScroll scroll, CardStack stack) {
        this.scroll = scroll;
        this.stack = stack;
        setId("version-below");
        setWrapText(true);
        setMinHeight(USE_PREF_SIZE);
        getStyleClass().addAll("muted", "plan-note", Tone.ATTENTION.styleClass());
        // keeps its room while the user scrolls, so that nothing moves under the pointer
        managedProperty().bind(textProperty().isNotEmpty());
        Stream.of(
                        lastEnd,
                        stack.boundsInParentProperty(),
                        scroll.heightProperty(),
                        scroll.vvalueProperty())
                .forEach(value -> value.addListener((_, _, _) -> update()));
    }

    /// Takes the cards that the stack shows now.
    ///
    /// @param stopped true if the plan can't be sent
    void follow(List<Card> cards, boolean stopped) {
        int risks = 0;
        Node lowest = null;
        for (int i = 0; i < cards.size(); i++) {
            Card card = cards.get(i);
            if (card.tone().compareTo(Tone.ATTENTION) >= 0) {
                risks += card.tone() == Tone.ATTENTION ? card.lines().size() : 1;
                lowest = stack.getChildren().get(i);
            }
        }
        hint = stopped ? Messages.text("reload.hiddenStop") : Messages.text("reload.risks", risks);
        last.set(lowest);
        update();
    }

    private void update() {
        double height = scroll.getHeight();
        double beyond = scroll.getContent().getLayoutBounds().getHeight() - height;
        // A pixel allows for rounding.
        double hidden =
                last.get() == null ? 0 : stack.getLayoutY() + lastEnd.getValue() - height - 1;
        setText(hidden > 0 ? hint : "");
        setVisible(hidden > scroll.getVvalue() * Math.max(0, beyond));
    }
}
