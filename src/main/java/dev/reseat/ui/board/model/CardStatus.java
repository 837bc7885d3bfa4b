package dev.reseat.ui.board.model;

import dev.reseat.ui.board.canvas.BoardCanvas;
import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Tone;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The state of an element, for its card and its tooltip.
///
/// @param run the state in a reload, if the element is part of one
/// @param badge at the end of the card
/// @param brief the badge's state without nodes, numbers or versions, for a card with little room
/// @param outline the color of a problem; null if there is none
public record CardStatus(
        Optional<RunBadge> run,
        Optional<BadgeText> badge,
        String brief,
        @Nullable BoardColor outline) {
    static CardStatus of(Element element, Optional<RunBadge> run) {
        boolean bad = run.filter(r -> r.badge().tone() == Tone.DANGER).isPresent();
        boolean reloading = run.filter(RunBadge::reloading).isPresent();
        BoardColor own = element.problem().map(BoardCanvas::strong).orElse(null);
        return new CardStatus(
                run,
                run.map(RunBadge::badge).or(element::badge),
                run.map(RunBadge::brief).orElseGet(element::briefBadge),
                bad ? BoardColor.DANGER : reloading ? BoardColor.ACCENT : own);
    }
}
