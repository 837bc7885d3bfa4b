package dev.reseat.reload.verdict;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnconfirmedNodes;

/// Decides if the user has to see how a run ended, even if they wanted to leave after it. Pure.
public final class AttentionNeeded {
    private AttentionNeeded() {}

    /// Returns false after a green verdict, after a reload that the server has passed on to its cluster, and after a stop by the
    /// user that left nothing behind.
    public static boolean after(ReloadRun run) {
        return run.verdict()
                .filter(v -> v.confirmed() || dispatched(run, v) || harmlessStop(run, v))
                .isEmpty();
    }

    private static boolean dispatched(ReloadRun run, Verdict verdict) {
        return verdict.word() == Verdict.Word.DISPATCHED
                && verdict.detail() != Verdict.Detail.UNCONFIRMED
                && !ConnectionResults.of(run).open()
                && StopConditions.after(run, run.steps().size() - 1).isEmpty();
    }

    private static boolean harmlessStop(ReloadRun run, Verdict verdict) {
        return verdict.detail() == Verdict.Detail.UNFINISHED
                && run.stopped().filter(s -> s.cause() == ReloadEvent.Cause.PERSON).isPresent()
                && PendingVersions.of(run).entries().stream()
                        .allMatch(e -> e.by() == PendingVersions.By.EARLIER)
                && !UnconfirmedNodes.any(run)
                && !ConnectionResults.of(run).open();
    }
}
