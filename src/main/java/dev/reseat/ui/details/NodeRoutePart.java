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

/// Field for the address at which a node answers from here, with the result of using it.
final class NodeRoutePart extends VBox {
    private final TextField address = SteadyCaret.in(new TextField());
    private final CardView result = new CardView("details-route-said");
    private Optional<NodeRouteModel.Shown> last = Optional.empty();

    NodeRoutePart(NodeRouteModel model) {
        getStyleClass().add("details-part");
        address.setId("details-route-address");
        address.getStyleClass().add("code");
        address.setPromptText("https://localhost:8201");
        address.setAccessibleText(Messages.text("details.route.say"));
        address.setMinWidth(0);
        address.setOnAction(_ -> model.give(address.getText()));
        HBox.setHgrow(address, Priority.ALWAYS);
        Button use = new Button(Messages.text("details.route.use"));
        use.setId("details-route-use");
        use.setMinWidth(Region.USE_PREF_SIZE);
        use.setOnAction(_ -> model.give(address.getText()));
        HBox line = new HBox(address, use);
        line.getStyleClass().add("details-line");
        CardView about = new CardView("details-route");
        about.show(
                Card.section("details-route", Messages.text("details.route"))
                        .with(TextLine.muted(Messages.text("details.route.why"))));
        getChildren().setAll(about, line, result);
        model.property().subscribe(this::show);
    }

    private void show(Optional<NodeRouteModel.Shown> now) {
        Visibility.show(this, now.isPresent());
        now.ifPresent(shown -> {
            if (last.filter(l -> l.sameNode(shown) && l.given().equals(shown.given())).isEmpty()) {
                address.setText(shown.given());
            }
            TextLine said = shown.result();
            result.show(Card.section("details-route-said", "").with(said));
            Visibility.show(result, !said.text().isEmpty());
        });
        last = now;
    }
}
