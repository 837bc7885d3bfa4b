package dev.reseat.ui.board.canvas;

import java.util.Locale;

/// Colors of the board. The stylesheet sets their values, so that they follow the theme.
public enum BoardColor {
    GROUND,
    CARD,
    GROUP,
    HOVER,
    CHOSEN,
    LINE,
    CABLE,
    TEXT,
    MUTED,
    SUBTLE,
    NEUTRAL,
    NEUTRAL_TEXT,
    ACCENT,
    ACCENT_SOFT,
    SUCCESS,
    SUCCESS_SOFT,
    ATTENTION,
    ATTENTION_SOFT,
    DANGER,
    DANGER_SOFT,
    CHANGED,
    UNKNOWN,
    UNKNOWN_SOFT;

    String property() {
        return "-board-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
