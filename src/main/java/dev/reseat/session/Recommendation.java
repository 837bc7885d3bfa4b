package dev.reseat.session;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextConnectionMove;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.advice.RunSeries;
import dev.reseat.reload.execute.CheckAgain;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.vault.answer.Probe;
import java.util.List;
import java.util.Optional;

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

    /// Finds the action. The order is: repair, then finish. It goes back if the new version works nowhere, if a repair has failed
    /// again, or if none can be sent.
    ///
    /// @param steps those that can be sent, the most urgent first
    /// @param stopped repairs and continuations that can't be sent
    static Recommendation of(RunSeries series, List<FollowUp> steps, List<FollowUp> stopped) {
        ReloadRun run = series.last();
        ConnectionResults connections = ConnectionResults.of(run);
        boolean down =
                Damage.of(run).places().stream().anyMatch(p -> !Probe.Down.tainted(p.words()));
        boolean leftSet =
                PendingVersions.of(run).entries().stream().anyMatch(PendingVersions.Entry::pending);
        // The cause of the refusal has to be removed first.
        if (refused(run) && !down && !leftSet && series.earlier().isEmpty()) {
            return new Nothing();
        }
        // A reload would bring mounts back only until they can't save either.
        if (stopped.stream().anyMatch(s -> s.kind() == Kind.STEP_DOWN)) {
            return new Check();
        }
        // The count may be wrong, so a missing report is no reason to go back.
        if (run.reports().unconfirmed()
                && run.verdict().orElseThrow().detail() == Verdict.Detail.UNCONFIRMED
                && !down) {
            return new Check();
        }
        Optional<FollowUp> reopening = NextStep.reopening(run).map(s -> s);
        List<FollowUp> reloads =
                steps.stream()
                        .filter(s -> s instanceof NextStep && !reopening.equals(Optional.of(s)))
                        .toList();
        List<FollowUp> moves = steps.stream().filter(NextConnectionMove.class::isInstance).toList();
        Optional<FollowUp> back = first(reloads, Kind.GO_BACK);
        boolean givesUp =
                !onlyTainted(run)
                        && ((failedEverywhere(run) && !onlyUnsaved(reloads))
                                || series.failedAgain());
        Optional<FollowUp> best =
                back.filter(_ -> givesUp)
                        .or(() -> first(reloads, Kind.STEP_DOWN, Kind.HEAL, Kind.RETRY));
        if (!connections.down().isEmpty()) {
            best =
                    best.or(() -> first(moves, Kind.GO_BACK))
                            .or(() -> reopening.filter(steps::contains));
        } else if (!ConnectionResults.unanswered(run).isEmpty()) {
            best = best.or(() -> first(steps, Kind.RETRY)).or(() -> first(steps, Kind.GO_BACK));
        } else if (down || !stopped.isEmpty()) {
            best = best.or(() -> back.filter(_ -> down || leftSet));
        } else {
            best =
                    best.or(() -> first(reloads, Kind.CONTINUE))
                            .or(() -> back.filter(_ -> series.wentBack()));
            best = best.or(() -> first(moves, Kind.CONTINUE).filter(_ -> anyConnects(connections)));
        }
        boolean open =
                !Damage.of(run).none()
                        || !connections.down().isEmpty()
                        || !stopped.isEmpty()
                        || (leftSet && AttentionNeeded.after(run));
        return best.<Recommendation>map(Plan::new).orElse(open ? new Check() : new Nothing());
    }

    private static boolean refused(ReloadRun run) {
        return run.verdict().orElseThrow().word() == Verdict.Word.REFUSED;
    }

    private static boolean anyConnects(ConnectionResults results) {
        return results.all().stream()
                .anyMatch(r -> r.result().state() == ConnectionResult.State.CONNECTS);
    }

    /// Returns true if the mounts have started, and only can't save. They can't with the earlier version either.
    private static boolean onlyUnsaved(List<FollowUp> steps) {
        return first(steps, Kind.STEP_DOWN).isPresent()
                && first(steps, Kind.HEAL, Kind.RETRY).isEmpty();
    }

    private static Optional<FollowUp> first(List<FollowUp> steps, Kind... kinds) {
        return steps.stream().filter(s -> List.of(kinds).contains(s.kind())).findFirst();
    }

    /// Returns true if an answer was lost, or if a node wasn't seen or may only be slow. Checking again can decide that.
    private static boolean unsure(ReloadRun run) {
        Verdict verdict = run.verdict().orElseThrow();
        boolean bad =
                run.cells().counts().down() + run.cells().counts().failed() > 0
                        || !run.otherMounts().down().isEmpty()
                        || run.reportedErrors() > 0;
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

    /// Returns true if only tainted mounts are down. They say nothing about the version, and going back doesn't repair them.
    private static boolean onlyTainted(ReloadRun run) {
        Damage damage = Damage.of(run);
        return !damage.none()
                && run.cells().counts().failed() == 0
                && damage.places().stream().allMatch(p -> Probe.Down.tainted(p.words()));
    }

    /// Returns true if the new version works nowhere. At chosen nodes it may work elsewhere, and a step-down tries none.
    static boolean failedEverywhere(ReloadRun run) {
        return run.verdict().orElseThrow().word() == Verdict.Word.FAILED
                && !run.plan().mounts().isEmpty()
                && !run.plan().atChosenNodes()
                && run.checkedAgain()
                        .filter(c -> c.down().isEmpty() && c.impaired().isEmpty())
                        .isEmpty();
    }
}
