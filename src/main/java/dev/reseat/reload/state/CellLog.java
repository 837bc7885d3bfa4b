package dev.reseat.reload.state;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.vault.answer.Probe;

/// The evidence that a node's own log gives for a cell.
///
/// @param cause the first error that may concern the mount; empty if there is none
/// @param coreRestarted true if the node has restarted all its plugins after that error, by its log or by [Judge#awaitsCoreRestart]
public record CellLog(Restart restart, String cause, boolean coreRestarted) {
    static final CellLog NONE = new CellLog(Restart.NONE, "", false);

    public enum Restart {
        NONE,
        /// The log names the restart, and no probe has answered since.
        LOGGED,
        /// A probe has answered after the line.
        PROBED
    }

    CellLog after(ReloadEvent.Logged line) {
        return switch (line.says()) {
            case RESTART -> restart == Restart.NONE ? with(Restart.LOGGED) : this;
            case CORE_RESTART -> new CellLog(restart, line.text(), true);
            case ERROR -> cause.isEmpty() ? new CellLog(restart, line.text(), coreRestarted) : this;
            case WARNING, OTHER -> this;
        };
    }

    CellLog after(Probe probe) {
        return restart == Restart.LOGGED && probe instanceof Probe.Serves
                ? with(Restart.PROBED)
                : this;
    }

    CellLog unprobed() {
        return restart == Restart.PROBED ? with(Restart.LOGGED) : this;
    }

    /// Drops a restart that can't be the one of this reload.
    CellLog withoutRestart() {
        return with(Restart.NONE);
    }

    CellLog withCoreRestart() {
        return new CellLog(restart, cause, true);
    }

    private CellLog with(Restart now) {
        return new CellLog(now, cause, coreRestarted);
    }

    public boolean namesRestart() {
        return restart != Restart.NONE;
    }

    public boolean proves() {
        return restart == Restart.PROBED;
    }
}
