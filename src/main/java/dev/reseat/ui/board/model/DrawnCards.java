package dev.reseat.ui.board.model;

import dev.reseat.ui.board.canvas.FontFace;
import dev.reseat.ui.board.canvas.TextSizes;
import dev.reseat.ui.board.content.BoardPicture;
import dev.reseat.ui.board.content.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Caches the texts of cards without a reload, because breaking them into lines takes longer than drawing them.
final class DrawnCards {
    private final Map<Object, DrawnCard> cards = new HashMap<>();
    private @Nullable Basis basis;

    /// The inputs of the texts. Compared by identity, because comparing the content would take longer than creating the texts.
    private record Basis(BoardPicture picture, CardWidths widths, boolean dense) {
        @SuppressWarnings("ReferenceEquality")
        boolean same(Basis other) {
            return picture == other.picture && widths == other.widths && dense == other.dense;
        }
    }

    /// Returns an element's card as it is without a reload.
    DrawnCard of(Element element, BoardState board) {
        Basis now =
                new Basis(
                        board.model().picture(),
                        board.widths(),
                        board.model().settings().denseProperty().get());
        if (basis == null || !basis.same(now)) {
            basis = now;
            cards.clear();
        }
        // other rows keep their identity while their text changes
        boolean lasting =
                element instanceof Element.OfMount
                        || element instanceof Element.OfPlugin
                        || element instanceof Element.OfGroup;
        return lasting
                ? cards.computeIfAbsent(element.key(), _ -> create(element, board))
                : create(element, board);
    }

    private DrawnCard create(Element element, BoardState board) {
        CardStatus status = CardStatus.of(element, Optional.empty());
        return new DrawnCard(status, lines(element, status, board));
    }

    List<CardLine> lines(Element element, CardStatus status, BoardState board) {
        return lines(element, status, board, board.widths().lines(element));
    }

    /// Returns the states and versions that a card has no room for.
    List<String> omitted(Element element, CardStatus status, BoardState board) {
        List<String> shown = states(lines(element, status, board));
        CardLines unlimited = new CardLines(Integer.MAX_VALUE, 1, TextSizes.NONE);
        return states(lines(element, status, board, unlimited)).stream()
                .filter(text -> !shown.contains(text))
                .toList();
    }

    private static List<String> states(List<CardLine> lines) {
        List<String> texts = new ArrayList<>();
        for (CardLine line : lines) {
            if (line.face() == FontFace.SMALL) {
                texts.add(line.text());
            }
            for (CardLine.Detail detail : line.details()) {
                if (detail instanceof CardLine.Pill pill) {
                    texts.add(pill.text());
                }
            }
        }
        return texts;
    }

    private static List<CardLine> lines(
            Element element, CardStatus status, BoardState board, CardLines room) {
        BoardPicture picture = board.model().picture();
        CardContent content =
                new CardContent(
                        board.model().settings().denseProperty().get(),
                        picture.all().byNamespace(),
                        board.model().names(),
                        room);
        return content.of(element, status);
    }
}
