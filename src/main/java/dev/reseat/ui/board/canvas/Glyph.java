package dev.reseat.ui.board.canvas;

import dev.reseat.ui.text.Tone;
import javafx.scene.Node;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.shape.SVGPath;
import javafx.scene.shape.StrokeLineCap;

/// Small icons for states and properties, so that color is never the only sign. Drawn on a grid of ten by ten.
public enum Glyph {
    /// Serves no requests, failed to reload or can't start: bold cross.
    BROKEN(
            "M2.2 0.4L5 3.2L7.8 0.4L9.6 2.2L6.8 5L9.6 7.8L7.8 9.6L5 6.8L2.2 9.6L0.4 7.8L3.2 5L0.4 2.2Z",
            true),
    /// Needs a reload: triangle.
    DUE("M5 1L9.6 9H0.4Z", true),
    /// Deprecated: triangle pointing down.
    DEPRECATED("M0.8 1.6H9.2L5 9Z", false),
    /// Pinned: pin.
    PIN("M3 0.8H7M3.6 0.8V4.4L2 6.2H8L6.4 4.4V0.8M5 6.2V9.6", false),
    /// Without a version: dashed box.
    UNVERSIONED("M1 3V1H3M7 1H9V3M9 7V9H7M3 9H1V7", false),
    /// Unknown: question mark.
    UNKNOWN("M3 3.2C3 0.2 7.4 0.6 6.9 3.4C6.6 4.7 5 4.8 5 6.4M5 8.6V9.2", false),
    /// Opens the details: letter i in a circle.
    INFO("M5 -0.5A5.5 5.5 0 0 0 5 10.5A5.5 5.5 0 0 0 5 -0.5ZM5 4.9V7.6M5 2.5V2.6", false),
    /// Expanded group: solid triangle pointing down.
    OPEN("M1.5 2.5H8.5L5 8.2Z", true),
    /// Collapsed group: solid triangle pointing right.
    FOLDED("M2.5 1.5V8.5L8.2 5Z", true);

    /// Side length in layout units.
    public static final double SIDE = 10;

    private final String path;
    private final boolean filled;

    Glyph(String path, boolean filled) {
        this.path = path;
        this.filled = filled;
    }

    /// Returns the icon as a node, colored by the stylesheet.
    public Node node(Tone tone) {
        SVGPath shape = new SVGPath();
        shape.setContent(path);
        shape.getStyleClass().addAll("mark", filled ? "filled" : "line", tone.styleClass());
        return shape;
    }

    public void draw(BoardCanvas brush, BoardColor color, double x, double middle) {
        GraphicsContext g = brush.g();
        double u = brush.unit();
        g.save();
        g.translate(x, Math.rint(middle - SIDE / 2 * u));
        g.scale(u, u);
        g.beginPath();
        g.appendSVGPath(path);
        if (filled) {
            g.setFill(brush.colors().apply(color));
            g.fill();
        } else {
            g.setStroke(brush.colors().apply(color));
            g.setLineWidth(1.4);
            // the last cable leaves its own cap behind
            g.setLineCap(StrokeLineCap.ROUND);
            g.stroke();
        }
        g.restore();
    }
}
