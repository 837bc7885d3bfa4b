package dev.reseat.ui.details;

import dev.reseat.ui.kit.Badge;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.kit.card.CardView;
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Shows the details of the open item in the side panel.
public final class DetailsView extends VBox {
    private final DetailsModel model;
    private final Label title = PanelWidgets.words("", "code", "details-title");
    private final Badge badge = new Badge();
    private final ScrollPane scroll;
    private final CardStack cards = new CardStack("details-cards", this::focusContent);

    /// The cards above the field for a node's address.
    private final CardStack own = new CardStack("details-cards", this::focusContent);

    private final DetailsFolds folds;
    private final CardView footer = new CardView("details-footer");

    public DetailsView(DetailsModel model) {
        this.model = model;
        this.folds = new DetailsFolds(model);
        setId("details");
        title.setId("details-title");
        title.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(title, Priority.ALWAYS);
        scroll =
                PanelWidgets.scroll(
                        PanelWidgets.column(
                                "details", own, new NodeRoutePart(model.route), cards, folds));
        scroll.setId("details-scroll");
        scroll.setFocusTraversable(false);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        getChildren().setAll(heading(), scroll, footer);
        model.whenChanged(this::show);
        show();
    }

    private HBox heading() {
        Button close = button("close", Icon.CLOSE, "details.close", model.detailsHistory::close);
        close.setCancelButton(true);
        Button back = button("back", Icon.BACK, "details.back", model.detailsHistory::back);
        Button forward =
                button("forward", Icon.FORWARD, "details.forward", model.detailsHistory::forward);
        ObservableValue<Boolean> ways =
                model.detailsHistory
                        .backProperty()
                        .flatMap(b -> model.detailsHistory.forwardProperty().map(f -> b || f));
        ways.subscribe(shown -> {
            Visibility.show(back, shown);
            Visibility.show(forward, shown);
        });
        back.disableProperty().bind(model.detailsHistory.backProperty().not());
        forward.disableProperty().bind(model.detailsHistory.forwardProperty().not());
        HBox heading = new HBox(back, forward, title, badge, close);
        heading.getStyleClass().addAll("panel-heading", "details-heading");
        return heading;
    }

    private static Button button(String id, Icon icon, String key, Runnable action) {
        Button button = PanelWidgets.iconButton("details-" + id, icon.node(), Messages.text(key));
        button.setOnAction(_ -> action.run());
        return button;
    }

    private void show() {
        model.shownProperty()
                .get()
                .ifPresent(s -> {
                    DetailsContent content = s.content();
                    boolean another = !s.name().equals(title.getText());
                    boolean followed =
                            another && (holdsFocus(cards) || holdsFocus(own) || holdsFocus(folds));
                    if (another) {
                        scroll.setVvalue(0);
                    }
                    title.setText(s.name());
                    badge.show(
                            model.names().shorten(content.badge().word()), content.badge().tone());
                    setAccessibleText(
                            Messages.text("details.say", s.name(), content.badge().word()));
                    List<Card> all = model.cards();
                    int above = above(content, all);
                    own.show(all.subList(0, above));
                    cards.show(all.subList(above, all.size()));
                    folds.show(content);
                    footer.show(model.footer());
                    // the link that opened this item is gone, and the focus with it
                    if (followed) {
                        focusContent();
                    }
                });
    }

    /// Counts the cards that come before the input field.
    private static int above(DetailsContent content, List<Card> all) {
        return content instanceof NodeFacts
                ? (int) all.stream().takeWhile(c -> !c.id().equals("details-past")).count()
                : 0;
    }

    /// Focuses the recommended button, or the first one below the cards.
    public void focusContent() {
        Stream.of(".primary", "#details-reload", "#details-copy-all")
                .map(this::lookup)
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(Node::requestFocus);
    }

    /// Returns true if the focus is in the details, or was in a node that no longer exists.
    public boolean holdsKeyboard() {
        return holdsFocus(this) || (getScene() != null && getScene().getFocusOwner() == null);
    }

    private static boolean holdsFocus(Parent part) {
        return part.getScene() != null && TabStops.holds(part, part.getScene().getFocusOwner());
    }
}
