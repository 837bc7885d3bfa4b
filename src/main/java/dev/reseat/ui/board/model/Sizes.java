package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.Element;

/// Heights of elements with their usual number of lines, in pixels at the default text size.
///
/// @param gap below each card
/// @param line distance of two lines
public record Sizes(
        double heading, double plugin, double mount, double node, double gap, double line) {
    static final Sizes USUAL = new Sizes(20, 52, 32, 70, 8, 18);

    /// The compact layout, with one line per plugin and two per node.
    static final Sizes DENSE = new Sizes(18, 26, 22, 42, 4, 16);

    static Sizes of(boolean dense) {
        return dense ? DENSE : USUAL;
    }

    /// Returns the height of a card with this number of lines.
    double height(Element element, int lines) {
        return switch (element) {
            case Element.Heading _ -> heading + (lines - 1) * line;
            case Element.OfPlugin _ -> plugin + (lines - (dense() ? 1 : 2)) * line(element);
            case Element.OfNode _ -> node + (lines - (dense() ? 2 : 3)) * line;
            case Element e when e.part() -> (dense() ? 19 : 25) + (lines - 1) * line;
            case Element _ -> mount + (lines - 1) * line;
        };
    }

    /// Returns the distance of two lines. A plugin's badge needs more, because it stands below an icon.
    public double line(Element element) {
        return element instanceof Element.OfPlugin ? line + 2 : line;
    }

    public boolean dense() {
        return this.equals(DENSE);
    }
}
