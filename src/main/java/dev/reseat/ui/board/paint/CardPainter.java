package dev.reseat.ui.board.paint;

import dev.reseat.ui.board.canvas.BoardCanvas;
import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.canvas.CableLine;
import dev.reseat.ui.board.canvas.Glyph;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.CardLine;
import dev.reseat.ui.board.model.CardLine.Detail;
import dev.reseat.ui.board.model.CardStatus;
import dev.reseat.ui.board.model.CardWidths;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.ui.board.model.DrawnCard;
import dev.reseat.ui.text.Tone;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Draws the elements of all columns.
record CardPainter(CardFrame frame) {
    /// @param y top of the card on the screen
    void draw(BoardColumn.Slot slot, Columns.Band column, double y) {
        Element element = slot.element();
        double u = frame.brush().unit();
        double h = Math.rint(slot.height() * u);
        Columns.Band b = column.indented(Math.rint(element.indent() * u));
        DrawnCard card = frame.board().card(element);
        CardStatus status = card.status();
        List<CardLine> lines = card.lines();
        double step = frame.board().scrolled().plan().sizes().line(element) * u;
        double first = y + (h - (lines.size() - 1) * step) / 2;
        if (element instanceof Element.Heading) {
            texts(lines, b.left(), _ -> b.right(), first, step);
            return;
        }
        if (element instanceof Element.OfMore || element instanceof Element.OfRest) {
            frame.brush().dashed(b.left(), y, b.width(), h, frame.line(element, BoardColor.CABLE));
            frame.marks(element, b, y, h);
        } else {
            frame.box(element, status, b, y, h);
        }
        double left = b.left() + CardWidths.LEFT * u;
        texts(lines, left, line -> b.right() - CardWidths.right(element, line) * u, first, step);
        if (element.hasInfo()) {
            BoardColor color = frame.board().points(element) ? BoardColor.ACCENT : BoardColor.CABLE;
            Glyph.INFO.draw(frame.brush(), color, Math.rint(b.right() - 20 * u), first);
        }
        icon(element, status, left, first);
        socket(element, status, b, y + h / 2);
    }

    private void texts(
            List<CardLine> lines,
            double left,
            ToDoubleFunction<CardLine> right,
            double first,
            double step) {
        BoardCanvas brush = frame.brush();
        for (int i = 0; i < lines.size(); i++) {
            CardLine line = lines.get(i);
            double middle = first + i * step;
            brush.text(
                    line.text(),
                    line.face(),
                    line.color(),
                    left + line.indent() * brush.unit(),
                    middle);
            double end = right.applyAsDouble(line);
            for (Detail detail : line.details().reversed()) {
                end -= detail.width(brush.metrics(), brush.unit());
                switch (detail) {
                    case CardLine.Pill p -> brush.badge(p.text(), p.tone(), end, middle);
                    case CardLine.Words w -> brush.text(w.text(), w.face(), w.color(), end, middle);
                    case CardLine.Icon i2 -> i2.glyph().draw(brush, i2.color(), end, middle);
                    case CardLine.Cap c -> brush.cap(end, middle, c.up());
                }
                end -= CardLine.GAP * brush.unit();
            }
        }
    }

    /// Draws the icon before the name of a group or node.
    private void icon(Element element, CardStatus status, double left, double middle) {
        BoardCanvas brush = frame.brush();
        if (element instanceof Element.OfNode n) {
            boolean silent = status.run().filter(r -> r.badge().tone() == Tone.NEUTRAL).isPresent();
            boolean well = n.card().seen().tone() == Tone.SUCCESS;
            Tone health = n.card().seen().tone();
            Tone tone =
                    well && !silent
                            ? status.run().map(r -> r.badge().tone()).orElse(health)
                            : health;
            brush.lamp(left + 5 * brush.unit(), middle, BoardCanvas.strong(tone));
        } else if (element.folds().isPresent()) {
            Glyph fold = element.open() ? Glyph.OPEN : Glyph.FOLDED;
            fold.draw(brush, BoardColor.MUTED, left, middle);
        }
    }

    private void socket(Element e, CardStatus status, Columns.Band b, double middle) {
        if (e instanceof Element.OfPlugin p) {
            if (p.card().used()) {
                frame.socket(p, b.right(), middle, null);
            }
        } else if (e.shares(frame.board().scrolled().plan().all()).findAny().isPresent()) {
            @Nullable BoardColor state =
                    status.run()
                            .map(r -> CableLine.color(r.standing()))
                            .orElse(e.turns() && e.folds().isEmpty() ? null : status.outline());
            frame.socket(e, b.left(), middle, state);
        }
    }
}
