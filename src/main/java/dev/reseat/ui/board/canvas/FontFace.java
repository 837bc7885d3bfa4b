package dev.reseat.ui.board.canvas;

/// Fonts of the board by their use.
public enum FontFace {
    NAME,
    SMALL,
    CODE,
    BADGE,
    HEADING
}
