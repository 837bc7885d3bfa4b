package dev.reseat.ui.state;

import dev.reseat.reload.RunId;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.verdict.PlainSuccess;
import dev.reseat.session.RunHistory;
import dev.reseat.ui.runstate.VerdictBadge;
import dev.reseat.ui.text.BadgeText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The badges of past runs, in the words of their own pages. Only the events tell whether an accepted run is *done*, or a partial
/// one *failed*, so each such run is read once. Immutable.
///
/// @param read the badges of the runs that were read
public record PastBadges(Map<RunId, BadgeText> read) {
    public static final PastBadges NONE = new PastBadges(Map.of());

    /// Limits the runs that one call reads, so that a list needn't wait for rows that are out of sight.
    public static final int AT_ONCE = 20;

    public PastBadges {
        read = Map.copyOf(read);
    }

    /// Returns the badge of the stored verdict until the run has been read.
    public BadgeText of(Journal.Summary run) {
        return read.getOrDefault(run.run(), VerdictBadge.of(run));
    }

    public boolean complete(List<Journal.Summary> runs) {
        return unread(runs).findAny().isEmpty();
    }

    /// Adds the first runs that are still unread. Blocks.
    public PastBadges withNext(List<Journal.Summary> runs, RunHistory history) {
        List<Journal.Summary> next = unread(runs).limit(AT_ONCE).toList();
        Map<RunId, BadgeText> all = new HashMap<>(read);
        // a damaged run keeps its stored verdict, and isn't tried again
        next.forEach(row -> all.put(row.run(), VerdictBadge.of(row)));
        history.runs(next)
                .forEach(run ->
                        all.put(run.plan().id(), VerdictBadge.of(run, PlainSuccess.of(run))));
        return new PastBadges(all);
    }

    private Stream<Journal.Summary> unread(List<Journal.Summary> runs) {
        return runs.stream()
                .filter(run ->
                        run.verdict().equals(Verdict.Word.ACCEPTED.label())
                                || (run.verdict().equals(Verdict.Word.PARTIAL.label())
                                        && run.detail() == Verdict.Detail.NONE))
                .filter(run -> !read.containsKey(run.run()));
    }
}
