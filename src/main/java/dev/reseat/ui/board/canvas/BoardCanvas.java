package dev.reseat.ui.board.canvas;

import dev.reseat.ui.text.Tone;
import java.util.function.Function;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.FontSmoothingType;
import javafx.scene.text.TextAlignment;

/// Draws the basic shapes and texts of the board.
public record BoardCanvas(
        GraphicsContext g, Function<BoardColor, Color> colors, TextMetrics metrics, double unit) {
    public void clear(double width, double height) {
        g.setGlobalAlpha(1);
        g.setFontSmoothingType(FontSmoothingType.GRAY);
        g.clearRect(0, 0, width, height);
    }

    /// Draws a card with an outline on whole pixels.
    public void card(
            double x,
            double y,
            double w,
            double h,
            BoardColor fill,
            BoardColor line,
            double thick) {
        double corner = 12 * unit;
        g.setFill(colors.apply(fill));
        g.fillRoundRect(x, y, w, h, corner, corner);
        g.setStroke(colors.apply(line));
        g.setLineWidth(thick);
        double in = thick / 2;
        g.strokeRoundRect(x + in, y + in, w - thick, h - thick, corner - in, corner - in);
    }

    /// Draws a text to the right of `x`, vertically centered. Never fades it, so that it stays readable on a faded card.
    public void text(String text, FontFace face, BoardColor color, double x, double middle) {
        double alpha = g.getGlobalAlpha();
        g.setGlobalAlpha(1);
        g.setFont(metrics.font(face));
        g.setFill(colors.apply(alpha < 1 && color == BoardColor.TEXT ? BoardColor.MUTED : color));
        g.setTextAlign(TextAlignment.LEFT);
        g.setTextBaseline(VPos.CENTER);
        g.fillText(text, Math.rint(x), Math.rint(middle));
        g.setGlobalAlpha(alpha);
    }

    /// Draws a right-aligned label on the board's background, followed by a highlighted text.
    ///
    /// @return false if there is no room; then nothing is drawn
    public boolean label(
            String text, String wrong, Tone tone, double right, double middle, double available) {
        double space = wrong.isEmpty() ? 0 : 6 * unit;
        double first = metrics.width(FontFace.BADGE, text);
        double all = first + space + metrics.width(FontFace.BADGE, wrong) + 12 * unit;
        if (all > available) {
            return false;
        }
        double h = Math.rint(19 * unit);
        double x = Math.rint(right - all);
        g.setFill(colors.apply(BoardColor.GROUND));
        g.fillRoundRect(x, Math.rint(middle - h / 2), all, h, h, h);
        text(text, FontFace.BADGE, BoardColor.MUTED, x + 6 * unit, middle);
        text(wrong, FontFace.BADGE, strong(tone), x + 6 * unit + first + space, middle);
        return true;
    }

    public void dashed(double x, double y, double w, double h, BoardColor line) {
        g.setLineDashes(4 * unit, 3 * unit);
        card(x, y, w, h, BoardColor.GROUND, line, 1);
        g.setLineDashes();
    }

    /// Draws the keyboard focus as a ring.
    public void ring(double x, double y, double w, double h) {
        // Blue means selected, so the focus has the color of the text.
        g.setStroke(colors.apply(BoardColor.TEXT));
        g.setLineWidth(1.5);
        g.strokeRoundRect(x, y, w, h, 16 * unit, 16 * unit);
    }

    /// Draws a key cap with an arrow up or down.
    public void cap(double x, double middle, boolean up) {
        double s = Math.rint(16 * unit);
        double y = Math.rint(middle - s / 2);
        g.setStroke(colors.apply(BoardColor.LINE));
        g.setLineWidth(1);
        g.strokeRoundRect(x + 0.5, y + 0.5, s - 1, s - 1, 6 * unit, 6 * unit);
        g.setStroke(colors.apply(BoardColor.MUTED));
        g.setLineWidth(1.3 * unit);
        double c = x + s / 2;
        double tip = up ? middle - 4 * unit : middle + 4 * unit;
        double back = up ? tip + 3 * unit : tip - 3 * unit;
        g.strokeLine(c, middle + (up ? 4 : -4) * unit, c, tip);
        g.strokePolyline(
                new double[] {c - 3 * unit, c, c + 3 * unit}, new double[] {back, tip, back}, 3);
    }

    public void badge(String text, Tone tone, double x, double middle) {
        double w = Math.ceil(metrics.width(FontFace.BADGE, text) + 16 * unit);
        double h = Math.rint(19 * unit);
        double y = Math.rint(middle - h / 2);
        g.setFill(colors.apply(soft(tone)));
        g.fillRoundRect(x, y, w, h, h, h);
        if (tone == Tone.DANGER_OUTLINE || tone == Tone.SUCCESS_OUTLINE) {
            g.setStroke(colors.apply(strong(tone)));
            g.setLineWidth(1);
            g.strokeRoundRect(x + 0.5, y + 0.5, w - 1, h - 1, h, h);
        }
        text(text, FontFace.BADGE, strong(tone), x + 8 * unit, middle);
    }

    public void frame(double x, double y, double w, double h) {
        double alpha = g.getGlobalAlpha();
        g.setGlobalAlpha(0.16);
        g.setFill(colors.apply(BoardColor.ACCENT));
        g.fillRoundRect(x, y, w, h, 6 * unit, 6 * unit);
        g.setGlobalAlpha(alpha);
        g.setStroke(colors.apply(BoardColor.ACCENT));
        g.setLineWidth(1);
        g.strokeRoundRect(
                Math.rint(x) + 0.5,
                Math.rint(y) + 0.5,
                Math.rint(w) - 1,
                h - 1,
                6 * unit,
                6 * unit);
    }

    public static BoardColor strong(Tone tone) {
        return switch (tone) {
            case NEUTRAL -> BoardColor.NEUTRAL_TEXT;
            case ACCENT -> BoardColor.ACCENT;
            case SUCCESS, SUCCESS_OUTLINE -> BoardColor.SUCCESS;
            case ATTENTION -> BoardColor.ATTENTION;
            case DANGER, DANGER_OUTLINE -> BoardColor.DANGER;
            case UNKNOWN -> BoardColor.UNKNOWN;
        };
    }

    private static BoardColor soft(Tone tone) {
        return switch (tone) {
            case NEUTRAL -> BoardColor.NEUTRAL;
            case ACCENT -> BoardColor.ACCENT_SOFT;
            case SUCCESS -> BoardColor.SUCCESS_SOFT;
            case ATTENTION -> BoardColor.ATTENTION_SOFT;
            case DANGER -> BoardColor.DANGER_SOFT;
            case UNKNOWN -> BoardColor.UNKNOWN_SOFT;
            case SUCCESS_OUTLINE, DANGER_OUTLINE -> BoardColor.CARD;
        };
    }

    /// Draws the end of a cable; filled for a selected element.
    public void socket(double x, double y, BoardColor line, boolean filled) {
        double r = 5 * unit;
        g.setFill(colors.apply(filled ? line : BoardColor.GROUND));
        g.fillOval(x - r, y - r, 2 * r, 2 * r);
        g.setStroke(colors.apply(line));
        g.setLineWidth(1.6 * unit);
        g.strokeOval(x - r, y - r, 2 * r, 2 * r);
    }

    public void bar(double x, double y, double w, double h) {
        g.setFill(colors.apply(BoardColor.CHANGED));
        g.fillRoundRect(x, y, w, h, w, w);
    }

    public void lamp(double x, double y, BoardColor color) {
        double r = 4.5 * unit;
        g.setFill(colors.apply(color));
        g.fillOval(x - r, y - r, 2 * r, 2 * r);
    }
}
