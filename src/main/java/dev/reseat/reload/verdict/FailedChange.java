package dev.reseat.reload.verdict;

import dev.reseat.reload.state.ReloadRun;
import java.util.Optional;

/// A change of the catalog or of database connections that the server has answered with an error. Holds the parts of its verdict,
/// so that a page can lay them out. Pure.
///
/// @param outcome what didn't happen, without a period
/// @param error the server's words
/// @param cure the cause and its remedy, as sentences; empty if the error is unknown
/// @param rest what else the run has changed or left, as sentences; may be empty
public record FailedChange(String outcome, String error, String cure, String rest) {
    /// Empty before the verdict, for any other end, and if a connection was down at the end.
    public static Optional<FailedChange> of(ReloadRun run) {
        if (run.verdict().isEmpty() || !run.plan().changesSettings()) {
            return Optional.empty();
        }
        return new VerdictWithoutCells(run).failedChange();
    }
}
