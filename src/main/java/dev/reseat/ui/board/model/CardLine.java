package dev.reseat.ui.board.model;

import dev.reseat.ui.board.canvas.BoardCanvas;
import dev.reseat.ui.board.canvas.BoardColor;
import dev.reseat.ui.board.canvas.FontFace;
import dev.reseat.ui.board.canvas.Glyph;
import dev.reseat.ui.board.canvas.TextSizes;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Tone;
import java.util.List;

/// A line of a card: a text at the left, and details at the right.
///
/// @param indent space before the text in layout units, for an icon
public record CardLine(
        FontFace face, String text, BoardColor color, double indent, List<Detail> details) {
    /// Space between a text and its details, in layout units.
    public static final double GAP = 6;

    /// A short addition to a text.
    public sealed interface Detail {
        double width(TextSizes sizes, double unit);
    }

    /// A text on a colored background.
    public record Pill(String text, Tone tone) implements Detail {
        /// Space for the text's round ends, in layout units.
        public static final double ENDS = 16;

        static Pill of(BadgeText badge) {
            return new Pill(badge.word(), badge.tone());
        }

        @Override
        public double width(TextSizes sizes, double unit) {
            return Math.ceil(sizes.width(FontFace.BADGE, text) + ENDS * unit);
        }
    }

    public record Words(FontFace face, String text, BoardColor color) implements Detail {
        @Override
        public double width(TextSizes sizes, double unit) {
            return sizes.width(face, text);
        }
    }

    public record Icon(Glyph glyph, BoardColor color) implements Detail {
        static Icon of(Glyph glyph, Tone tone) {
            return new Icon(glyph, BoardCanvas.strong(tone));
        }

        @Override
        public double width(TextSizes sizes, double unit) {
            return Glyph.SIDE * unit;
        }
    }

    /// A key cap with an arrow up or down.
    public record Cap(boolean up) implements Detail {
        public static final double SIDE = 16;

        @Override
        public double width(TextSizes sizes, double unit) {
            return SIDE * unit;
        }
    }

    CardLine(FontFace face, String text, BoardColor color) {
        this(face, text, color, 0, List.of());
    }

    CardLine with(List<Detail> others) {
        return new CardLine(face, text, color, indent, others);
    }

    CardLine indented(double by) {
        return new CardLine(face, text, color, by, details);
    }

    CardLine withText(String other) {
        return new CardLine(face, other, color, indent, List.of());
    }
}
