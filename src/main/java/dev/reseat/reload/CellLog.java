package dev.reseat.reload;

import dev.reseat.vault.Probe;

/// The evidence that a node's own log gives for a cell.
///
/// @param cause the first error that may concern the mount; empty if there is none
public record CellLog(Restart restart, String cause) {
    static final CellLog NONE = new CellLog(Restart.NONE, "");

    public enum Restart {
        NONE,
        /// The log names the restart, and no probe has answered since.
        LOGGED,
        /// A probe has answered after the line.
        PROBED
    }

    CellLog after(ReloadEvent.Logged line) {
        return switch (line.says()) {
            case RESTART -> restart == Restart.NONE ? new CellLog(Restart.LOGGED, cause) : this;
            case CORE_RESTART -> new CellLog(restart, line.text());
            case ERROR -> cause.isEmpty() ? new CellLog(restart, line.text()) : this;
            case WARNING, OTHER -> this;
        };
    }

    CellLog after(Probe probe) {
        return restart == Restart.LOGGED && probe instanceof Probe.Serves
                ? new CellLog(Restart.PROBED, cause)
                : this;
    }

    CellLog unprobed() {
        return restart == Restart.PROBED ? new CellLog(Restart.LOGGED, cause) : this;
    }

    boolean namesRestart() {
        return restart != Restart.NONE;
    }

    public boolean proves() {
        return restart == Restart.PROBED;
    }
}
