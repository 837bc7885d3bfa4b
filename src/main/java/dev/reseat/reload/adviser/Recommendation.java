package dev.reseat.reload.adviser;

import dev.reseat.reload.RunId;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.execute.CheckAgain;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnnamedFailure;
import java.util.List;

/// The one action that the evidence recommends after a run. Pure.
public sealed interface Recommendation {
    /// Nothing is left to do, or nothing can be done from here.
    record Nothing() implements Recommendation {}

    /// Checks the mounts again, because it isn't known how they are, or because only a manual step helps.
    record Check() implements Recommendation {}

    record Plan(FollowUp step) implements Recommendation {}

    /// A later run has changed the same mounts or connections, so only that one knows what is left to do.
    record Later(RunId run) implements Recommendation {}

    /// Returns true if only a check can tell what is left to do.
    ///
    /// @param known true if it is known how the mounts are now; false for a past run until it is checked again
    static boolean checksFirst(ReloadRun run, boolean known) {
        return run.verdict().isPresent()
                && !refused(run)
                && CheckAgain.finds(run)
                && (!known || unsure(run));
    }

    /// Returns true if the server has refused a run, or if it never began.
    static boolean refused(ReloadRun run) {
        return run.verdict().orElseThrow().word() == Verdict.Word.REFUSED;
    }

    /// Returns true if an answer was lost, or if a node wasn't seen or may only be slow. Checking again can decide that.
    private static boolean unsure(ReloadRun run) {
        Verdict verdict = run.verdict().orElseThrow();
        boolean bad =
                run.cells().counts().down() + run.cells().counts().failed() > 0
                        || !run.otherMounts().down().isEmpty()
                        || run.reportedErrors() > 0
                        || UnnamedFailure.eludesCheck(run);
        boolean open =
                verdict.word() == Verdict.Word.PARTIAL
                        || verdict.detail() == Verdict.Detail.UNCONFIRMED;
        return run.checkedAgain().isEmpty()
                && run.outage().isEmpty()
                && (verdict.word() == Verdict.Word.UNKNOWN
                        || (open && !bad && hasNewUnconfirmedNodes(run)));
    }

    /// No check reaches the nodes that the plan already named as unseen.
    private static boolean hasNewUnconfirmedNodes(ReloadRun run) {
        List<String> accepted =
                run.plan().unseenNodeChecks().stream().flatMap(c -> c.nodes().stream()).toList();
        return run.inspected()
                .map(end -> !accepted.containsAll(end.unconfirmed()))
                .orElse(run.cells().counts().unknown() > 0);
    }
}
