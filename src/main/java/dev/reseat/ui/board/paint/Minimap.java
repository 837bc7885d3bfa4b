package dev.reseat.ui.board.paint;

import dev.reseat.ui.board.canvas.BoardCanvas;
import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.content.BoardPicture;
import dev.reseat.ui.board.content.MountIndex;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.board.model.Columns;
import dev.reseat.ui.board.model.ScrollPosition;
import dev.reseat.ui.board.model.Sizes;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Tone;
import java.util.BitSet;
import java.util.Optional;

/// Minimap of all rows: the mounts and, below them, the unreadable namespaces. Each tick stands for equally many rows and is
/// colored if one has a problem. The frame marks the visible part.
public record Minimap(
        Columns.Band band,
        double top,
        double height,
        MountIndex all,
        Range seen,
        BitSet reloading) {
    /// Few enough that each tick is visible.
    private static final int TICKS = 128;

    /// Least height of the frame, so that the user can see and grab it.
    private static final double LEAST_FRAME = 14;

    /// Returns the minimap if the board is long enough for one.
    public static Optional<Minimap> of(BoardState board, Columns columns) {
        ScrollPosition scrolled = board.scrolled();
        Sizes sizes = scrolled.plan().sizes();
        MountIndex all = scrolled.plan().all();
        double top = (sizes.heading() + sizes.gap()) * columns.unit();
        double height = scrolled.height() * columns.unit() - top - 8 * columns.unit();
        return all.rows() > BoardPicture.FOLDS_ABOVE && height > 0
                ? Optional.of(
                        new Minimap(
                                columns.strip(),
                                top,
                                height,
                                all,
                                scrolled.seen(),
                                board.reloadingNow()))
                : Optional.empty();
    }

    /// Returns the number of the row at a height.
    public int number(double y) {
        return Math.clamp((long) ((y - top) / height * all.rows()), 0, all.rows() - 1);
    }

    double y(int number) {
        return top + height * number / all.rows();
    }

    double frameTop() {
        return Math.max(top, Math.min(y(seen.from()), top + height - frameHeight()));
    }

    double frameHeight() {
        return Math.max(LEAST_FRAME, y(seen.to()) - y(seen.from()));
    }

    void paint(BoardCanvas brush) {
        int ticks = Math.min(TICKS, all.rows());
        double step = height / ticks;
        double tall = Math.max(1, Math.min(step - 1, Math.rint(step * 0.62)));
        double wide = Math.rint(band.width() * 0.56);
        double x = Math.rint(band.left() + (band.width() - wide) / 2);
        for (int i = 0; i < ticks; i++) {
            Range rows = tick(i, ticks);
            // draw unreadable namespaces with a gap, so that color isn't the only difference
            boolean unread = rows.to() > all.size();
            BoardColor usual = unread ? BoardColor.UNKNOWN : BoardColor.LINE;
            brush.g()
                    .setFill(
                            brush.colors()
                                    .apply(worst(rows).map(BoardCanvas::strong).orElse(usual)));
            double part = unread ? Math.floor(wide * 0.34) : wide;
            double y = Math.rint(top + i * step);
            brush.g().fillRect(x, y, part, tall);
            brush.g().fillRect(x + wide - part, y, part, tall);
        }
        if (seen.from() > 0 || seen.to() < all.rows()) {
            brush.frame(band.left(), frameTop(), band.width(), frameHeight());
        }
    }

    private Range tick(int place, int ticks) {
        return new Range(
                (int) ((long) place * all.rows() / ticks),
                (int) ((long) (place + 1) * all.rows() / ticks));
    }

    /// Returns the worst tone among the mounts of a range, or that of a reload; empty if all are in order.
    Optional<Tone> worst(Range rows) {
        Range mounts = rows.below(all.size());
        return mounts.in(all.problems()).stream()
                .mapToObj(i -> all.mount(mounts.from() + i).shownBadge())
                .map(badge -> badge.map(BadgeText::tone).orElse(Tone.ATTENTION))
                .reduce((a, b) -> a == Tone.ATTENTION ? b : a)
                .filter(t -> t != Tone.ATTENTION || mounts.in(reloading).isEmpty())
                .or(() ->
                        mounts.in(reloading).isEmpty()
                                ? Optional.empty()
                                : Optional.of(Tone.ACCENT));
    }
}
