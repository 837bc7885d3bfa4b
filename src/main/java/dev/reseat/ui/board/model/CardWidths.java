package dev.reseat.ui.board.model;

import dev.reseat.ui.board.canvas.FontFace;
import dev.reseat.ui.board.canvas.TextSizes;
import dev.reseat.ui.board.content.Element;

/// The widths that are available for the texts of the cards.
public record CardWidths(Columns columns, TextSizes sizes) {
    static final CardWidths UNLIMITED = new CardWidths(Columns.of(1200, 1), TextSizes.NONE);

    /// Space at the left of a card's texts, in layout units.
    public static final double LEFT = 13;

    /// Space for the icon that opens the details, in layout units. It stands in the first line.
    static final double INFO = 15;

    /// Returns the space at the right of a card's line, in layout units. Below its name, a plugin has the icon's space too.
    public static double right(Element element, CardLine line) {
        return right(element)
                - (element instanceof Element.OfPlugin && line.face() != FontFace.NAME ? INFO : 0);
    }

    /// Returns the space at the right of a card's name, in layout units.
    public static double right(Element element) {
        return element.hasInfo() ? 10 + INFO : 10;
    }

    /// Returns the room for the lines of an element's card.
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
