package dev.reseat.ui.window;

import dev.reseat.ui.kit.ClickGuard;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.StackPane;

/// Shows one of the window's [Banners] at a time, so that they take little room. A link leads to the next one.
final class BannerBar extends StackPane {
    private final Banners banners;
    private final CardStack stack;
    private final ClickGuard guard = new ClickGuard(this);
    private List<Object> offered = List.of();
    private List<String> texts = List.of();
    private int turn;

    /// @param left moves the focus on when the last message is gone
    BannerBar(Banners banners, Runnable left) {
        this.banners = banners;
        this.stack = new CardStack("banners", left);
        getChildren().setAll(stack);
        banners.cardsProperty().subscribe(this::show);
    }

    private void show(List<Card> cards) {
        List<String> now = cards.stream().map(Card::text).toList();
        boolean isNew = !cards.isEmpty() && !texts.contains(now.getFirst());
        boolean answers = isNew && cards.getFirst().id().equals(Banners.ANSWER);
        boolean ended = isNew && Banners.endedBadly(cards.getFirst());
        boolean blocks = isNew && Banners.blocks(cards.getFirst());
        if (!now.equals(texts)) {
            int same = texts.isEmpty() ? -1 : now.indexOf(texts.get(turn));
            boolean stays =
                    same >= 0
                            && !answers
                            && !ended
                            && !blocks
                            && cards.getFirst().tone().compareTo(cards.get(same).tone()) <= 0;
            // only a more serious or blocking message may put another button under the pointer
            turn = stays ? same : 0;
            texts = now;
        }
        stack.show(cards.isEmpty() ? List.of() : List.of(shown(cards)), banners.names());
        cards.stream()
                .skip(turn)
                .findFirst()
                .ifPresentOrElse(this::guard, () -> offered = List.of());
        // The window has just come up for it, and a screen reader reads only what has the focus.
        if (answers || (ended && banners.beforeSigningIn() && !isTyping())) {
            stack.getChildren().getFirst().requestFocus();
        }
    }

    /// Guards the dangerous buttons of a card that has replaced another. A question about other addresses is another card.
    private void guard(Card card) {
        List<Object> now = List.of(card.actions(), Banners.blocks(card) ? card.text() : "");
        if (!now.equals(offered)) {
            offered = now;
            guard.hold(
                    card.actions().stream()
                            .filter(Banners::dangerous)
                            .flatMap(a -> stack.lookupAll("#" + a.id()).stream())
                            .toList());
        }
    }

    private boolean isTyping() {
        return getScene() != null
                && getScene().getFocusOwner() instanceof TextInputControl field
                && !field.getText().isEmpty();
    }

    private Card shown(List<Card> cards) {
        Card card = cards.get(turn);
        if (cards.size() == 1) {
            return card;
        }
        Action next =
                Action.link(
                                "banner-next",
                                Messages.text("banner.next", turn + 1, cards.size()),
                                this::next)
                        .about(Messages.text("banner.next.about"));
        List<Action> actions = Stream.concat(Stream.of(next), card.actions().stream()).toList();
        return new Card(
                card.id(),
                card.look(),
                card.tone(),
                card.title(),
                card.lines(),
                card.facts(),
                actions);
    }

    private void next() {
        List<Card> cards = banners.cardsProperty().get();
        turn = (turn + 1) % cards.size();
        show(cards);
    }
}
