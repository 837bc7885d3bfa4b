package dev.reseat.ui.window;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.verdict.PlainSuccess;
import dev.reseat.text.Plurals;
import dev.reseat.ui.reload.plan.PlanSummary;
import dev.reseat.ui.runstate.VerdictBadge;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.answer.Answer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Sums up a run that has ended while nobody watched. Its page has the rest. Pure.
///
/// @param begun the time at which it began, for the user
record UnseenEnd(ReloadRun run, String begun) {
    /// Returns two texts: how the run ended, and how things stand.
    ///
    /// @param hasPage false if the user can't open the run now. A run that wasn't cut off then has its whole verdict.
    List<String> sentences(boolean hasPage) {
        ReloadPlan plan = run.plan();
        String name = PlanSummary.run(plan);
        String cluster = plan.origin().connection();
        Optional<PlainSuccess> plain = PlainSuccess.of(run);
        boolean crashed =
                run.stopped().filter(s -> s.cause() == ReloadEvent.Cause.CRASH).isPresent();
        // the verdict of a rehearsal says that it was cut off
        if (crashed && !plan.rehearses()) {
            boolean unanswered = run.steps().stream().anyMatch(StepState::unanswered);
            return List.of(
                    Messages.text("left.cut", name, cluster, begun, howFar(), unanswered ? 1 : 0),
                    cutOffState());
        }
        BadgeText verdict = VerdictBadge.of(run, plain);
        String ended = Messages.text("left.ended", name, cluster, begun, verdict.word());
        if (!hasPage || plan.rehearses()) {
            return List.of(ended, verdict.why());
        }
        String state = harm().orElseGet(() -> VerdictBadge.now(run, Damage.of(run), plain));
        return List.of(ended, state.isEmpty() ? "" : state + ".");
    }

    /// Says only what is wrong, because the server may have dropped a mount after the run's last record.
    private String cutOffState() {
        String failed = hasFailed() ? Messages.text("run.brief.impaired") + "." : "";
        return harm().map(harm -> harm + ".").orElse(failed);
    }

    /// Counts the mounts that a request has reached. If that is all or none of them, counts the requests.
    private String howFar() {
        int all = run.plan().mounts().size();
        int reached = all - run.mountsNotTouched();
        if (reached > 0 && reached < all) {
            return Messages.text("left.cut.after", reached, Plurals.of(all, "mount"));
        }
        long sent =
                run.steps().stream()
                        .filter(s -> !(s instanceof StepState.Pending) && !s.neverLeft())
                        .count();
        return sent == 0
                ? Messages.text("left.cut.before")
                : Messages.text("left.cut.after", sent, Plurals.of(run.steps().size(), "request"));
    }

    /// Names the nodes, mounts and connections that are down, without a period. Empty if none is known to be.
    private Optional<String> harm() {
        Damage damage = Damage.of(run);
        String all =
                Stream.of(
                                run.outage().map(EventText::outage).orElse(""),
                                damage.none()
                                        ? ""
                                        : damage.sentence(run.plan().origin().namespace()),
                                ConnectionResults.of(run).downSentence())
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(". "));
        return all.isEmpty() ? Optional.empty() : Optional.of(all);
    }

    private boolean hasFailed() {
        if (run.checkedAgain().filter(ReloadEvent.CheckedAgain::allWell).isPresent()) {
            return false;
        }
        return run.cells().counts().failed() > 0
                || run.reportedErrors() > 0
                || run.checkedAgain().filter(check -> !check.impaired().isEmpty()).isPresent()
                || run.steps().stream()
                        .anyMatch(s -> s instanceof StepState.Ended(_, Answer.Failed _));
    }
}
