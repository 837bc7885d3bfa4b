package dev.reseat.reload.state;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.vault.answer.Probe;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The evidence that a node's own log gives for a cell.
///
/// @param errors those that may concern the mount
/// @param cause the first of them that no healthy node has logged too; empty if there is none
/// @param coreRestarted true if the node has restarted all its plugins after that error, by its log or by [Judge#awaitsCoreRestart]
public record CellLog(Restart restart, List<String> errors, String cause, boolean coreRestarted) {
    static final CellLog NONE = new CellLog(Restart.NONE, List.of(), "", false);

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
            case CORE_RESTART -> new CellLog(restart, errors, line.text(), true);
            case ERROR -> line.mount() < 0 ? afterOldSdk(line.text()) : afterError(line.text());
            case WARNING, OTHER -> this;
        };
    }

    private CellLog afterError(String error) {
        List<String> all = Stream.concat(errors.stream(), Stream.of(error)).toList();
        return new CellLog(restart, all, cause.isEmpty() ? error : cause, coreRestarted);
    }

    /// The server's line names no mount. Only a plugin with an old SDK has complained of its wrapping token before.
    private CellLog afterOldSdk(String error) {
        boolean meant = errors.stream().anyMatch(own -> own.contains("wrapping token"));
        return meant ? new CellLog(restart, errors, error, coreRestarted) : this;
    }

    CellLog after(Probe probe) {
        return restart == Restart.LOGGED && probe instanceof Probe.Serves
                ? with(Restart.PROBED)
                : this;
    }

    /// Takes the next error for the cause if a node on which the mount works has logged this one too.
    CellLog without(Set<String> harmless) {
        if (!harmless.contains(cause)) {
            return this;
        }
        String next = errors.stream().filter(e -> !harmless.contains(e)).findFirst().orElse("");
        return new CellLog(restart, errors, next, coreRestarted);
    }

    CellLog unprobed() {
        return restart == Restart.PROBED ? with(Restart.LOGGED) : this;
    }

    /// Drops a restart that can't be the one of this reload.
    CellLog withoutRestart() {
        return with(Restart.NONE);
    }

    CellLog withCoreRestart() {
        return new CellLog(restart, errors, cause, true);
    }

    private CellLog with(Restart now) {
        return new CellLog(now, errors, cause, coreRestarted);
    }

    public boolean namesRestart() {
        return restart != Restart.NONE;
    }

    public boolean proves() {
        return restart == Restart.PROBED;
    }
}
