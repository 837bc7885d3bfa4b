package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.draw.BoardCanvas;
import dev.reseat.ui.board.draw.BoardColor;
import dev.reseat.ui.text.BadgeText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The state of an element, for its card and its tooltip. A mount that is down says so, whatever a reload has shown before. No
/// other class decides that.
///
/// @param run the state in a reload, if the element is part of one
/// @param badge at the end of the card
/// @param outline the color of a problem; null if there is none
public record CardStatus(
        Optional<RunBadge> run, Optional<BadgeText> badge, @Nullable BoardColor outline) {
    public static CardStatus of(Element element, BoardState board) {
        // the states at a hovered node are about that node only
        boolean atNode = board.pointedAt().filter(Element.OfNode.class::isInstance).isPresent();
        return of(
                element,
                board.sign(element).filter(s -> atNode || !element.down() || s.reloading()));
    }

    static CardStatus of(Element element, Optional<RunBadge> run) {
        boolean bad = run.filter(r -> r.standing().bad()).isPresent();
        boolean reloading = run.filter(RunBadge::reloading).isPresent();
        BoardColor own = element.problem().map(BoardCanvas::strong).orElse(null);
        return new CardStatus(
                run,
                run.map(RunBadge::mark).or(element::badge),
                bad ? BoardColor.DANGER : reloading ? BoardColor.ACCENT : own);
    }
}
