package dev.reseat.reload.verdict;

import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.Cells;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnnamedFailure;
import dev.reseat.text.Plurals;
import java.util.Optional;

/// Sums up an ended run for its page in the window and for its report. Pure.
public final class Headline {
    private Headline() {}

    /// Returns the verdict's word, unless the events show more than stored verdicts tell apart.
    public static String word(ReloadRun run, Verdict verdict, Optional<PlainSuccess> plain) {
        if (plain.filter(PlainSuccess::done).isPresent()) {
            return "done";
        }
        return onlyFailed(run) ? "failed" : verdict.shown();
    }

    /// Returns the word for a command, which keeps the stored one unless connections show that their engines work.
    public static String wordInCommand(ReloadRun run, Verdict verdict) {
        Optional<PlainSuccess> plain = PlainSuccess.of(run);
        return plain.isPresent() && PlainSuccess.connected(run)
                ? word(run, verdict, plain)
                : verdict.shown();
    }

    /// Returns true for a *partial* run of which nothing is known but the server's error.
    public static boolean onlyFailed(ReloadRun run) {
        Cells.Counts cells = run.cells().counts();
        return run.verdict().filter(v -> v.word() == Verdict.Word.PARTIAL).isPresent()
                && cells.verified() + cells.unverified() == 0
                && !UnnamedFailure.all(run).isEmpty();
    }

    /// Says what a run did, without a period. Empty before its verdict.
    public static String outcome(ReloadRun run, Optional<PlainSuccess> plain) {
        if (plain.isEmpty()) {
            return FailedChange.of(run)
                    .map(FailedChange::outcome)
                    .or(() -> run.verdict().map(Verdict::firstSentence))
                    .orElse("");
        }
        return switch (plain.get()) {
            case RELOADED ->
                    "Reloaded %s on %s"
                            .formatted(
                                    Plurals.of(run.plan().mounts().size(), "mount"),
                                    Plurals.of(run.nodes().size(), "node"));
            case CONNECTED ->
                    "Reloaded " + Plurals.of(run.plan().mounts().size(), "database engine");
            case ACCEPTED -> "The server accepted the reload";
        };
    }

    /// Says what a plain success rests on, as a sentence. Empty if the verdict's first sentence says it all.
    public static String seen(ReloadRun run, PlainSuccess plain) {
        if (plain == PlainSuccess.RELOADED) {
            return "%s node reported success, and %s mount responds."
                    .formatted(
                            run.nodes().size() == 1 ? "The" : "Each",
                            run.plan().mounts().size() == 1 ? "the" : "every");
        }
        if (plain == PlainSuccess.CONNECTED) {
            return "The active node, which opens the connections, reported success.";
        }
        // That sentence is then about the verified mounts only.
        boolean partly = run.verdict().orElseThrow().detail() == Verdict.Detail.PARTLY_VERIFIED;
        return partly ? "Every mount responds." : "";
    }
}
