package dev.reseat.session;

import dev.reseat.reload.CheckAgain;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ConnectionResults;
import dev.reseat.reload.Damage;
import dev.reseat.reload.NextMove;
import dev.reseat.reload.NextStep;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.Verdict;
import dev.reseat.vault.Probe;
import java.util.List;
import java.util.Optional;

/// The one action that the evidence recommends after a run. Pure.
public sealed interface Recommendation {
    /// Nothing is left to do, or nothing can be done from here.
    record Nothing() implements Recommendation {}

    /// Checks the mounts again, because it isn't known how they are.
    record Check() implements Recommendation {}

    record Plan(NextStep step) implements Recommendation {}

    /// Finds the action. The order is: repair, then finish, and go back only if the new version works nowhere.
    ///
    /// @param known true if it is known how the mounts are now; false for a past run until it is checked again
    /// @param steps the possible reloads, the most urgent first
    static Recommendation of(ReloadRun run, boolean known, List<NextStep> steps) {
        // whatever refused it has to change first
        if (run.verdict().filter(v -> v.word() != Verdict.Word.REFUSED).isEmpty()) {
            return new Nothing();
        }
        if (CheckAgain.finds(run) && (!known || unsure(run))) {
            return new Check();
        }
        // repairing a database connection comes before the rest of the plan
        if (!ConnectionResults.of(run).down().isEmpty()
                && steps.stream().allMatch(s -> s.kind() == NextStep.Kind.CONTINUE)) {
            return new Nothing();
        }
        boolean back = failedEverywhere(run) && !onlyTainted(run);
        return first(steps, back)
                .or(() -> first(steps, false))
                .<Recommendation>map(Plan::new)
                .orElseGet(Nothing::new);
    }

    /// Finds the move of database connections to take if no reload is recommended. It goes back if a connection is down, and goes
    /// on if the new version has connected somewhere.
    static Optional<NextMove> among(List<NextMove> moves, ConnectionResults results) {
        boolean down = !results.down().isEmpty();
        boolean works =
                results.all().stream()
                        .anyMatch(r -> r.result().state() == ConnectionResult.State.CONNECTS);
        return moves.stream()
                .filter(m ->
                        down
                                ? m.kind() == NextStep.Kind.GO_BACK
                                : works && m.kind() == NextStep.Kind.CONTINUE)
                .findFirst();
    }

    /// Returns the reload that opens the database connections again which a reload of their engines has left down.
    static NextStep reopening(ReloadPlan plan, ConnectionResults results) {
        return new NextStep(
                NextStep.Kind.RETRY,
                results.down().stream()
                        .map(d -> d.result().connection().engine())
                        .distinct()
                        .toList(),
                plan.choice().scope(),
                plan.choice().nodes().isEmpty() ? List.of() : plan.nodes(),
                null);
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

    /// Returns true if only tainted mounts are down. They say nothing about the version, and going back doesn't cure them.
    private static boolean onlyTainted(ReloadRun run) {
        Damage damage = Damage.of(run);
        return !damage.none()
                && run.cells().counts().failed() == 0
                && damage.places().stream().allMatch(p -> Probe.Down.tainted(p.words()));
    }

    /// Returns true if the new version works nowhere. At chosen nodes it may work elsewhere, and a step-down tries none.
    private static boolean failedEverywhere(ReloadRun run) {
        return run.verdict().orElseThrow().word() == Verdict.Word.FAILED
                && !run.plan().mounts().isEmpty()
                && run.plan().choice().nodes().isEmpty()
                && run.checkedAgain()
                        .filter(c -> c.down().isEmpty() && c.impaired().isEmpty())
                        .isEmpty();
    }
}
