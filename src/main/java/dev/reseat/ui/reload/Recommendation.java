package dev.reseat.ui.reload;

import dev.reseat.reload.CheckAgain;
import dev.reseat.reload.ConnectionResults;
import dev.reseat.reload.NextStep;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.Verdict;
import java.util.List;
import java.util.Optional;

/// The one action that the evidence recommends after a run. Only its button is blue. Pure.
sealed interface Recommendation {
    /// Nothing is left to do, or nothing can be done from this window.
    record Nothing() implements Recommendation {}

    /// Checks the mounts again, because it isn't known how they are.
    record Check() implements Recommendation {}

    record Plan(NextStep step) implements Recommendation {}

    /// Finds the action. The order is: repair, then finish, and go back only if the new version works nowhere.
    ///
    /// @param steps the possible reloads, the most urgent first
    static Recommendation of(RunSituation now, List<NextStep> steps) {
        ReloadRun run = now.run();
        // whatever refused it has to change first
        if (!now.open()
                || run.verdict().filter(v -> v.word() == Verdict.Word.REFUSED).isPresent()) {
            return new Nothing();
        }
        if (CheckAgain.finds(run) && (!now.known() || unsure(run))) {
            return new Check();
        }
        // repairing a database connection comes before the rest of the plan
        if (!ConnectionResults.of(run).down().isEmpty()
                && steps.stream().allMatch(s -> s.kind() == NextStep.Kind.CONTINUE)) {
            return new Nothing();
        }
        boolean back = failedEverywhere(run);
        return first(steps, back)
                .or(() -> first(steps, false))
                .<Recommendation>map(Plan::new)
                .orElseGet(Nothing::new);
    }

    private static Optional<NextStep> first(List<NextStep> steps, boolean back) {
        return steps.stream().filter(s -> (s.kind() == NextStep.Kind.GO_BACK) == back).findFirst();
    }

    /// Returns true if an answer was lost, or if a node wasn't seen or may only be slow. A second check ends the doubt.
    private static boolean unsure(ReloadRun run) {
        Verdict verdict = run.verdict().orElseThrow();
        boolean bad =
                run.cells().counts().down() + run.cells().counts().failed() > 0
                        || !run.outside().down().isEmpty();
        boolean open =
                verdict.word() == Verdict.Word.PARTIAL
                        || verdict.detail() == Verdict.Detail.UNCONFIRMED;
        return run.checkedAgain().isEmpty()
                && (verdict.word() == Verdict.Word.UNKNOWN || (open && !bad && lostSight(run)));
    }

    /// No check reaches the nodes that the plan already named as unseen.
    private static boolean lostSight(ReloadRun run) {
        List<String> accepted =
                run.plan().unseen().stream().flatMap(c -> c.nodes().stream()).toList();
        return run.inspected()
                .map(end -> !accepted.containsAll(end.unconfirmed()))
                .orElse(run.cells().counts().unseen() > 0);
    }

    /// Returns true if the new version works nowhere. At chosen nodes it may work elsewhere, and a step-down tries none.
    private static boolean failedEverywhere(ReloadRun run) {
        return run.verdict().orElseThrow().word() == Verdict.Word.FAILED
                && !run.plan().mounts().isEmpty()
                && run.plan().choice().nodes().isEmpty()
                && run.checkedAgain().filter(c -> c.down().isEmpty()).isEmpty();
    }
}
