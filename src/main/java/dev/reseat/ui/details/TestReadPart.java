package dev.reseat.ui.details;

import dev.reseat.ui.kit.SteadyCaret;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardView;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.text.Messages;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Field for the read that shows whether a mount works, with the result of trying it.
final class TestReadPart extends VBox {
    private final TestReadModel model;
    private final TextField path = SteadyCaret.in(new TextField());
    private final Button attempt = new Button();
    private final String id;
    private final CardView result;
    private Optional<TestReadModel.Subject> of = Optional.empty();

    /// @param id prefix of the node ids
    /// @param title empty inside a fold, which has its own
    /// @param why message key of the explanation
    TestReadPart(String id, String title, String why, TestReadModel model) {
        this.id = id;
        this.result = new CardView(id + "-said");
        CardView about = new CardView(id);
        this.model = model;
        getStyleClass().add("details-part");
        path.setId(id + "-path");
        path.getStyleClass().add("code");
        path.setAccessibleText(Messages.text("details.test.say"));
        path.setMinWidth(0);
        path.setOnAction(_ -> model.attempt(path.getText()));
        HBox.setHgrow(path, Priority.ALWAYS);
        attempt.setId(id + "-try");
        attempt.setMinWidth(Region.USE_PREF_SIZE);
        attempt.setOnAction(_ -> model.attempt(path.getText()));
        HBox line = new HBox(path, attempt);
        line.getStyleClass().add("details-line");
        about.show(Card.section(id, title).with(TextLine.muted(Messages.text(why))));
        getChildren().setAll(about, line, result);
        model.property().subscribe(this::show);
    }

    private void show(TestReadModel.Shown shown) {
        if (!shown.of().equals(of)) {
            of = shown.of();
            path.setText(model.saved());
            path.setPromptText(of.map(s -> s.mount() + "…").orElse(""));
        }
        attempt.setText(Messages.text(shown.trying() ? "details.test.trying" : "details.test.try"));
        TextLine.Mark mark =
                switch (shown.tone()) {
                    case SUCCESS -> TextLine.Mark.GOOD;
                    case DANGER -> TextLine.Mark.BAD;
                    default -> TextLine.Mark.PLAIN;
                };
        result.show(Card.section(id + "-said", "").with(new TextLine(mark, shown.said())));
        Visibility.show(result, !shown.said().isEmpty());
    }
}
