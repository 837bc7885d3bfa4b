package dev.reseat.ui.runstate;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.execute.CheckAgain;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.Headline;
import dev.reseat.reload.verdict.PlainSuccess;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import java.util.Arrays;
import java.util.Optional;

/// Colors of the nine verdicts. No other class decides them.
public final class VerdictBadge {
    private VerdictBadge() {}

    /// Returns the badge of a verdict, with its sentence and remark as the tooltip.
    public static BadgeText of(Verdict verdict) {
        String why =
                verdict.beside().isEmpty()
                        ? verdict.sentence()
                        : verdict.sentence() + " " + verdict.beside();
        return new BadgeText(verdict.shown(), tone(verdict.word(), verdict.detail()), why);
    }

    /// Returns the badge of a run, also if it has no verdict.
    public static BadgeText of(ReloadRun run, Optional<PlainSuccess> plain) {
        if (run.verdict().isEmpty()) {
            return none();
        }
        String word = Headline.word(run, run.verdict().get(), plain);
        if (plain.filter(PlainSuccess::done).isPresent()) {
            return new BadgeText(word, CellStatus.DONE.tone(), Headline.outcome(run, plain) + ".");
        }
        BadgeText stored = of(run.verdict().get());
        return Headline.onlyFailed(run)
                ? new BadgeText(word, CellStatus.FAILED.tone(), stored.why())
                : stored;
    }

    /// Returns the badge of a run that is still open.
    public static BadgeText none() {
        return new BadgeText(Messages.text("verdict.none"), Tone.UNKNOWN, "");
    }

    /// Says how the mounts of an ended run are now, without a period: what is down, or that they respond again, or else
    /// what the reload did.
    public static String now(ReloadRun run, Damage damage, Optional<PlainSuccess> plain) {
        if (!damage.none()) {
            return damage.sentence(run.plan().origin().namespace());
        }
        return run.checkedAgain()
                .filter(_ -> !checkKeepsHeadline(run))
                .map(check -> checked(run, check))
                .orElseGet(() -> Headline.outcome(run, plain));
    }

    /// Returns true if a later check had no mount to ask, and has learned nothing about a connection.
    public static boolean checkKeepsHeadline(ReloadRun run) {
        ReloadEvent.CheckedAgain check = run.checkedAgain().orElse(null);
        if (check == null || !check.down().isEmpty() || !check.impaired().isEmpty()) {
            return false;
        }
        if (!Damage.ofCellsAndSurvey(run.atVerdict()).none()) {
            // the mount that was down may be gone
            return false;
        }
        if (run.plan().changesSettings()) {
            return ConnectionResults.of(run).equals(ConnectionResults.of(run.atVerdict()));
        }
        return check.looked() == 0 && (check.untold().isEmpty() || !CheckAgain.finds(run));
    }

    private static String checked(ReloadRun run, ReloadEvent.CheckedAgain check) {
        if (!check.impaired().isEmpty()) {
            return Messages.text(
                    "run.impaired", check.impaired().getFirst(), check.impaired().size() - 1);
        }
        if (run.plan().changesSettings()) {
            // reading a connection doesn't show that it works
            return Messages.text(check.allWell() ? "run.connections.read" : "run.well.partly");
        }
        return Messages.text(
                check.allWell()
                        ? "run.well"
                        : check.looked() == 0 ? "run.unchecked" : "run.well.partly");
    }

    public static Tone tone(Verdict.Word word, Verdict.Detail detail) {
        return switch (word) {
            case UNKNOWN -> Tone.UNKNOWN;
            case REFUSED -> Tone.DANGER_OUTLINE;
            case NOTHING_MATCHED, PARTIAL, LOCAL_ONLY -> Tone.ATTENTION;
            case FAILED -> Tone.DANGER;
            case DISPATCHED ->
                    switch (detail) {
                        case REPORTED -> Tone.SUCCESS;
                        case UNCONFIRMED -> Tone.ATTENTION;
                        default -> Tone.NEUTRAL;
                    };
            case ACCEPTED ->
                    detail == Verdict.Detail.UNCONFIRMED ? Tone.ATTENTION : Tone.SUCCESS_OUTLINE;
            case VERIFIED -> Tone.SUCCESS;
        };
    }

    /// Returns the badge of a stored verdict.
    public static BadgeText of(Journal.Summary run) {
        String label = run.verdict();
        String sentence = run.sentence();
        if (label.isEmpty()) {
            return none();
        }
        return Arrays.stream(Verdict.Word.values())
                .filter(w -> w.label().equals(label))
                .findFirst()
                .map(w -> new BadgeText(w.shown(run.detail()), tone(w, run.detail()), sentence))
                .orElse(new BadgeText(label, Tone.NEUTRAL, sentence));
    }
}
