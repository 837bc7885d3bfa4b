package dev.reseat.ui.kit.card;

import dev.reseat.ui.kit.Children;
import dev.reseat.ui.kit.CopyButtons;
import dev.reseat.ui.kit.PairPane;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import java.util.List;
import java.util.function.Function;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A list of facts. A long value takes more lines, so that it is never cut.
final class FactList extends VBox {
    private final CopyButtons copying = new CopyButtons();
    private final ReusedNodes<Fact, Row> rows = new ReusedNodes<>();
    private final Function<Action, ButtonBase> controls;

    /// @param controls creates the controls of the links
    FactList(Function<Action, ButtonBase> controls) {
        this.controls = controls;
        getStyleClass().add("facts");
    }

    void show(List<Fact> facts) {
        List<Row> now = rows.show(facts, Row::new);
        List<PairPane> states =
                now.stream().filter(r -> r.fact.state().isPresent()).map(r -> r.pair).toList();
        states.forEach(pair -> pair.align(states));
        Children.set(this, now);
    }

    private final class Row extends HBox {
        /// Longer values, such as a checksum, always show their copy button. For others, it appears under the mouse or the focus.
        private static final int SHORT = 40;

        private final Fact fact;
        private final PairPane pair;

        Row(Fact fact) {
            this.fact = fact;
            getStyleClass()
                    .addAll("fact", fact.value().length() > SHORT ? "fact-long" : "fact-short");
            boolean prose = fact.value().contains(" ");
            Label value =
                    PanelWidgets.words(
                            fact.shownValue(),
                            "fact-value",
                            prose || fact.words() ? "plain" : "code",
                            fact.state().map(Tone::styleClass).orElse("fact-plain"));
            Visibility.show(value, !fact.value().isEmpty());
            PanelWidgets.explain(
                    value, fact.shownValue().equals(fact.value()) ? fact.source() : fact.value());
            HBox state = PanelWidgets.row("fact-state", value);
            fact.state().ifPresent(tone -> state.getChildren().addFirst(PanelWidgets.dot(tone)));
            Labeled left = PanelWidgets.words(fact.name(), "muted");
            Region right = state;
            for (Action link : fact.links()) {
                ButtonBase control = controls.apply(link);
                boolean name = link.text().equals(fact.name());
                if (name || link.text().equals(fact.value())) {
                    control.setWrapText(true);
                    control.setAccessibleText(fact.text());
                    left = name ? control : left;
                    right = name ? right : control;
                } else {
                    control.setAccessibleText(fact.text() + ". " + link.text());
                    getChildren().add(control);
                }
            }
            if (fact.state().isEmpty() && !fact.value().isEmpty()) {
                Button copy = copying.button(fact.id(), Messages.text("card.copy"), fact::value);
                copy.setAccessibleText(fact.text());
                copy.setAccessibleHelp(fact.source());
                getChildren().add(copy);
            }
            pair = PairPane.columns(left, right, prose);
            HBox.setHgrow(pair, Priority.ALWAYS);
            getChildren().addFirst(pair);
        }
    }
}
