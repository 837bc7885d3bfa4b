package dev.reseat.ui.kit.card;

import dev.reseat.ui.kit.Children;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.text.NodeNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Cards below each other. Hidden while there are none.
public final class CardStack extends VBox {
    private final Map<String, CardView> views = new LinkedHashMap<>();
    private final Runnable left;

    /// @param left moves the focus on when the card that had it is gone, and no other is there
    public CardStack(String styleClass, Runnable left) {
        this.left = left;
        getStyleClass().add(styleClass);
        show(List.of());
    }

    /// Shows these cards. Those that were shown before, by their ids, stay where the user knows them.
    public void show(List<Card> cards) {
        show(cards, NodeNames.WHOLE);
    }

    /// Shows them with short names of nodes.
    public void show(List<Card> cards, NodeNames names) {
        if (!TabStops.update(this, () -> draw(cards, names))
                && !TabStops.holds(this, getScene().getFocusOwner())) {
            getChildren().stream().findFirst().ifPresentOrElse(Node::requestFocus, left);
        }
    }

    private void draw(List<Card> cards, NodeNames names) {
        List<String> ids = cards.stream().map(Card::id).toList();
        views.keySet().retainAll(ids);
        for (Card card : cards) {
            views.computeIfAbsent(card.id(), CardView::new).show(card, names);
        }
        Children.set(this, ids.stream().map(views::get).toList());
        Visibility.show(this, !cards.isEmpty());
    }
}
