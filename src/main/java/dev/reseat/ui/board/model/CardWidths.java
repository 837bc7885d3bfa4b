package dev.reseat.ui.board.model;

import dev.reseat.ui.board.canvas.TextSizes;
import dev.reseat.ui.board.content.Element;

/// The widths that are available for the texts of the cards.
public record CardWidths(Columns columns, TextSizes sizes) {
    static final CardWidths UNLIMITED = new CardWidths(Columns.of(1200, 1), TextSizes.NONE);

    /// Space at the left of a card's texts, in layout units.
    public static final double LEFT = 13;

    /// Returns the space at the right of a card's texts, in layout units. The icon for the details stands there.
    public static double right(Element element) {
        return element.hasInfo() ? 25 : 10;
    }

    /// Returns the lines of an element's card, each of which fits.
    CardLines lines(Element element) {
        double unit = columns.unit();
        Columns.Band band =
                switch (element) {
                    case Element.OfPlugin _ -> columns.plugins();
                    case Element.OfNode _ -> columns.nodes();
                    case Element _ -> columns.mounts().indented(element.indent() * unit);
                };
        boolean card = !(element instanceof Element.Heading);
        return new CardLines(band.width() - (card ? LEFT + right(element) : 0) * unit, unit, sizes);
    }
}
