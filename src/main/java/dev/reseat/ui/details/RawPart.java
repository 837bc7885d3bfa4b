package dev.reseat.ui.details;

import dev.reseat.ui.kit.CopyButtons;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.SteadyCaret;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardView;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.text.Messages;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows the server's JSON about the item. The user can search and copy it.
final class RawPart extends VBox {
    private final DetailsModel model;
    private final CardView card = new CardView("details-raw");
    private final TextArea text = new TextArea();
    private final TextField search = SteadyCaret.in(new TextField());
    private final Label places = PanelWidgets.muted("");
    private final HBox tools;
    private final TextSearch finder = new TextSearch();

    RawPart(DetailsModel model) {
        this.model = model;
        getStyleClass().add("details-part");
        text.setId("details-raw-text");
        text.setEditable(false);
        text.getStyleClass().addAll("code", "details-raw-text");
        text.setAccessibleText(Messages.text("details.raw.say"));
        text.setPrefRowCount(14);
        tools = tools();
        getChildren().setAll(card, tools, text);
        model.raw.property().subscribe(this::show);
    }

    private HBox tools() {
        search.setId("details-raw-search");
        search.setPromptText(Messages.text("details.raw.search"));
        search.setAccessibleText(Messages.text("details.raw.search"));
        search.setMinWidth(0);
        HBox.setHgrow(search, Priority.ALWAYS);
        search.textProperty().addListener((_, _, _) -> find());
        search.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        places.setId("details-raw-places");
        places.setMinWidth(Region.USE_PREF_SIZE);
        return PanelWidgets.row(
                "details-line",
                search,
                places,
                button("before", Icon.BACK, "details.raw.before", -1),
                button("next", Icon.FORWARD, "details.raw.next", 1),
                new CopyButtons().button("raw", Messages.text("details.raw.copy"), text::getText));
    }

    private Button button(String id, Icon icon, String key, int steps) {
        Button button =
                PanelWidgets.iconButton("details-raw-" + id, icon.node(13), Messages.text(key));
        button.setOnAction(_ -> go(steps));
        return button;
    }

    private void pressed(KeyEvent e) {
        if (e.getCode() == KeyCode.ENTER) {
            go(e.isShiftDown() ? -1 : 1);
        } else if (e.getCode() == KeyCode.ESCAPE && !search.getText().isEmpty()) {
            search.clear();
        } else {
            return;
        }
        e.consume();
    }

    private void find() {
        finder.find(text.getText(), search.getText());
        go(0);
    }

    private void go(int steps) {
        finder.go(steps);
        finder.match().ifPresentOrElse(m -> text.selectRange(m.start(), m.end()), text::deselect);
        places.setText(
                search.getText().isEmpty()
                        ? ""
                        : Messages.text("details.raw.places", finder.number(), finder.count()));
    }

    private void show(RawJsonModel.Result result) {
        boolean here = result.of().isPresent();
        boolean waits = result.going() && result.answers().isEmpty();
        RawText raw = here && !waits ? RawText.of(result.answers()) : new RawText("", List.of());
        String ask = Messages.text(result.going() ? "details.nodes.asking" : "details.nodes.again");
        card.show(
                Card.section("details-raw", "")
                        .with(raw.said().stream().map(TextLine::muted).toArray(TextLine[]::new))
                        .with(Action.link("details-raw-ask", ask, model::askRaw)));
        Visibility.show(tools, !raw.json().isEmpty());
        Visibility.show(text, !raw.json().isEmpty());
        if (!raw.json().equals(text.getText())) {
            text.setText(raw.json());
            find();
        }
    }
}
