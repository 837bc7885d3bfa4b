package dev.reseat.ui.board.canvas;

import dev.reseat.ui.runstate.CellStatus;

/// Line styles of cables, so that color isn't the only difference between states of a reload.
public enum CableLine {
    FULL(2),
    THIN(1),
    DASHED(1.6),
    DOTTED(1.8),
    CROSSED(2);

    private final double width;

    CableLine(double width) {
        this.width = width;
    }

    public double width() {
        return width;
    }

    public static CableLine of(CellStatus status) {
        return switch (status) {
            case NOT_RELOADED, WAITING, UNKNOWN -> DOTTED;
            case VERIFIED -> FULL;
            case DONE, UNVERIFIED, REPORTED, UNCONFIRMED -> THIN;
            case RELOADING -> DASHED;
            case SUSPECTED, FAILED, DOWN -> CROSSED;
        };
    }

    public static BoardColor color(CellStatus status) {
        return status.begun() ? BoardCanvas.strong(status.tone()) : BoardColor.CABLE;
    }
}
