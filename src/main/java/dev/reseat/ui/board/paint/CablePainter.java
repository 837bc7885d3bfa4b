package dev.reseat.ui.board.paint;

import dev.reseat.ui.board.canvas.BoardCanvas;
import dev.reseat.ui.board.canvas.CableLine;
import dev.reseat.ui.board.content.MountIndex;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountTrouble;
import dev.reseat.ui.text.Tone;
import java.util.Optional;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.shape.StrokeLineCap;

/// Draws the cables, and the counts of mounts outside the view.
record CablePainter(BoardCanvas brush, BoardState board, Columns columns, Highlighting light) {
    void paint() {
        new Cables(board, columns, light).all().forEach(this::draw);
        brush.g().setGlobalAlpha(1);
        counts(board.scrolled().seen().below(board.scrolled().plan().all().size()));
    }

    private void draw(Cables.Cable c) {
        Cables.Style style = c.style();
        double alpha = light.ofCable(style.lights());
        // draw a bundle of mounts in order more faintly than a single important cable
        boolean bundle = style.thick() > Cables.SINGLE && style.quiet();
        brush.g().setGlobalAlpha(bundle ? alpha * 0.6 : alpha);
        cable(brush, c, style);
    }

    /// Shows the number of mounts, and of those with problems, above and below the visible part.
    private void counts(Range seen) {
        MountIndex all = board.scrolled().plan().all();
        if (seen.to() == 0) {
            return;
        }
        double bottom = board.scrolled().height() - 15;
        count(true, new Range(0, seen.from()), 15);
        count(false, new Range(seen.to(), all.size()), bottom);
    }

    private void count(boolean above, Range hidden, double y) {
        int mounts = hidden.size();
        if (mounts <= 0) {
            return;
        }
        MountIndex all = board.scrolled().plan().all();
        Optional<BadgeText> trouble =
                new MountTrouble(all.down(hidden), 0, all.problems(hidden)).brief();
        double right = columns.mounts().left() - 6 * brush.unit();
        double available = right - columns.plugins().right() - 8 * brush.unit();
        double at = y * brush.unit();
        String whole = Messages.text(above ? "board.above" : "board.below", mounts);
        String brief = Messages.text(above ? "board.above.brief" : "board.below.brief", mounts);
        String wrong = trouble.map(BadgeText::word).orElse("");
        Tone tone = trouble.map(BadgeText::tone).orElse(Tone.NEUTRAL);
        // draw the most complete text that fits
        if (!brush.label(whole, wrong, tone, right, at, available)
                && !brush.label(brief, wrong, tone, right, at, available)) {
            brush.label(brief, "", tone, right, at, available);
        }
    }

    /// Draws a cable. A cable to a failure ends with a cross.
    private static void cable(BoardCanvas brush, Cables.Cable c, Cables.Style style) {
        GraphicsContext g = brush.g();
        double unit = brush.unit();
        double thick = style.thick();
        CableLine line = style.line();
        g.setStroke(brush.colors().apply(style.color()));
        g.setLineWidth(thick * unit);
        g.setLineCap(line == CableLine.DOTTED ? StrokeLineCap.ROUND : StrokeLineCap.BUTT);
        switch (line) {
            case FULL, THIN, CROSSED -> {}
            // scale the dashes, because short ones look solid on a thick cable
            case DASHED ->
                    g.setLineDashes(
                            Math.max(6, thick * 2.4) * unit, Math.max(4, thick * 1.4) * unit);
            case DOTTED -> g.setLineDashes(0.1, 4.5 * unit);
        }
        double bend = (c.x2() - c.x1()) * 0.55;
        g.beginPath();
        g.moveTo(c.x1(), c.y1());
        g.bezierCurveTo(c.x1() + bend, c.y1(), c.x2() - bend, c.y2(), c.x2(), c.y2());
        g.stroke();
        g.setLineDashes();
        if (line == CableLine.CROSSED) {
            double r = 3.5 * unit;
            double x = c.x2() - Math.signum(bend) * 13 * unit;
            g.setLineWidth(1.8 * unit);
            g.strokeLine(x - r, c.y2() - r, x + r, c.y2() + r);
            g.strokeLine(x - r, c.y2() + r, x + r, c.y2() - r);
        }
    }
}
