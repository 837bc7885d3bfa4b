package dev.reseat.ui.board.paint;

import dev.reseat.ui.board.canvas.BoardCanvas;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.BoardPlan;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.Columns;
import java.util.Optional;

/// Draws the visible part of the board, cables below cards. The time depends on what is visible, not on the number of mounts.
///
/// @param focus true if the board has the focus, to draw the focus ring
public record BoardPainter(BoardCanvas brush, BoardState board, Columns columns, boolean focus) {
    public void paint(double width, double height) {
        brush.clear(width, height);
        Highlighting light = Highlighting.of(board);
        new CablePainter(brush, board, columns, light).paint();
        Optional<Minimap> strip = Minimap.of(board, columns);
        strip.ifPresent(s -> s.paint(brush));
        BoardPlan plan = board.scrolled().plan();
        CardPainter cards = new CardPainter(new CardFrame(brush, board, focus));
        for (BoardColumn lane : plan.lanes()) {
            double up = board.scrolled().of(lane);
            Columns.Band band = columns.of(plan, lane);
            for (BoardColumn.Slot slot : lane.between(up, up + board.scrolled().height())) {
                brush.g().setGlobalAlpha(light.of(slot.element()));
                double y = Math.rint((slot.y() - up) * brush.unit());
                cards.draw(slot, band, y);
            }
        }
        brush.g().setGlobalAlpha(1);
    }
}
