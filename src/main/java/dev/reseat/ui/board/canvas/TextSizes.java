package dev.reseat.ui.board.canvas;

/// Widths of texts.
public interface TextSizes {
    /// Gives every text enough room.
    TextSizes NONE = (_, _) -> 0;

    /// Returns a width in screen pixels.
    double width(FontFace face, String text);
}
