package dev.reseat.ui.table;

/// Width of a column whose texts tell rows apart, in pixels at the default text size. Pure.
final class ColumnWidth {
    /// Width of a letter of the monospaced font.
    private static final double LETTER = 7.2;

    private static final double PADDING = 22;

    /// A column grows by this factor before its texts need a second line.
    private static final double GROWS = 1.2;

    /// Limits the width, so that a single very long text doesn't hide the other columns.
    private static final double WIDEST = 480;

    /// The first of two lines may break early, so a line must have room for more than half of a text.
    private static final double HALF = 0.62;

    /// A column that is usually narrower doesn't shrink for two lines, because it has single words.
    private static final double WORDS = 130;

    /// A column without any text keeps room for its title.
    private static final double EMPTY = 90;

    private ColumnWidth() {}

    /// @param usual the width without long texts
    /// @param letters how many letters of a text must be visible
    /// @param tall true if rows have two lines
    static double width(double usual, int letters, boolean tall) {
        if (letters == 0) {
            return Math.min(usual, EMPTY);
        }
        double single = letters * LETTER + PADDING;
        if (!tall || single <= usual) {
            return Math.max(usual, single);
        }
        double half = Math.min(letters * HALF * LETTER + PADDING, Math.max(usual, WIDEST));
        return Math.max(half, Math.min(usual, WORDS));
    }

    /// Returns true if a column with long texts would become much wider in a single line.
    static boolean needsTwoLines(double usual, double single) {
        return single > usual * GROWS;
    }
}
