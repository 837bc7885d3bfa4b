package dev.reseat.ui.board.paint;

import dev.reseat.ui.board.canvas.BoardCanvas;
import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.CardStatus;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.ui.board.model.RunBadge;
import org.jspecify.annotations.Nullable;

/// The common parts of all cards: box, focus ring and sockets.
record CardFrame(BoardCanvas brush, BoardState board, boolean focus) {
    void box(Element e, CardStatus status, Columns.Band b, double y, double h) {
        boolean blue = selected(e) || status.run().filter(RunBadge::reloading).isPresent();

        BoardColor ground = e instanceof Element.OfGroup ? BoardColor.GROUP : BoardColor.CARD;
        BoardColor fill = blue ? BoardColor.CHOSEN : board.points(e) ? BoardColor.HOVER : ground;
        BoardColor problem = status.outline();
        BoardColor line = problem != null ? problem : line(e, BoardColor.LINE);
        brush.card(b.left(), y, b.width(), h, fill, line, blue ? 2 : 1);
        marks(e, b, y, h);
    }

    private boolean selected(Element e) {
        return board.selection().selected(e) && board.showsSelection();
    }

    /// Returns the color of an outline, which shows what is hovered or selected.
    BoardColor line(Element e, BoardColor usual) {
        boolean some = board.selection().parts().of(e) > 0 && board.showsSelection();
        return board.points(e) || some ? BoardColor.ACCENT : usual;
    }

    /// Draws a bar on a recently changed card, on the side without cables, and the focus ring.
    void marks(Element e, Columns.Band b, double y, double h) {
        double u = brush.unit();
        if (board.recentChanges().of(e) > 0) {
            boolean left = e instanceof Element.OfPlugin || e instanceof Element.OfNode;
            double x = Math.rint(left ? b.left() + 4 * u : b.right() - 5 * u);
            brush.bar(x, y + Math.rint(7 * u), Math.rint(3 * u), h - 2 * Math.rint(7 * u));
        }
        if (focus && board.focuses(e)) {
            brush.ring(b.left() - 3, y - 3, b.width() + 6, h + 6);
        }
    }

    /// Draws the end of an element's cables.
    void socket(Element e, double x, double middle, @Nullable BoardColor state) {
        BoardColor line = state == null ? line(e, BoardColor.CABLE) : state;
        brush.socket(x, middle, line, selected(e));
    }
}
