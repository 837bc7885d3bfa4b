package dev.reseat.ui.details;

import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.vault.RawJsonTopic;
import java.util.List;

/// The content of the details for an item, computed in the background.
interface DetailsContent {
    default String title(DetailsTarget opened) {
        return opened.name();
    }

    BadgeText badge();

    /// Returns what the panel shows: a problem first, then the facts.
    List<Card> cards(Panel panel);

    /// Returns the cards that stand in folds, with their titles, for a copy.
    default List<Card> folded(Panel panel) {
        return List.of();
    }

    default List<Action> actions(Panel panel) {
        return List.of();
    }

    /// The topics for which the server can return raw JSON; empty if none.
    default List<RawJsonTopic> topics() {
        return List.of();
    }
}
