package dev.reseat.truth;

import dev.reseat.reload.state.Cells;
import java.util.List;
import java.util.stream.Stream;

/// How far Reseat's words about one run hold.
///
/// @param verdict what was said and did not happen, or happened and was not said
/// @param prediction what happened and was not announced, or was announced and did not happen
/// @param advice what went wrong for somebody who followed the recommended steps
/// @param hidden what is wrong with praised mounts and no server interface shows: one that serves uninitialised (standbys of
///     OpenBao 2.7, without logs), or can't save since a repair that Reseat never saw (Vault). It counts in neither figure.
/// @param cells how many cells had to be decided
/// @param unseen how many of them stayed *unknown*, which claims nothing
record Judgement(
        List<String> verdict,
        List<String> prediction,
        List<String> advice,
        List<String> hidden,
        long cells,
        long unseen) {
    /// Compares what was said with the truth.
    static Judgement of(Played played) {
        Cells.Counts counts = played.run().cells().counts();
        long all = (long) played.plan().mounts().size() * played.plan().nodes().size();
        VerdictRules verdict = new VerdictRules(played);
        return new Judgement(
                Stream.of(
                                verdict.problems(),
                                new EvidenceRules(played).problems(),
                                played.forgotten())
                        .flatMap(List::stream)
                        .toList(),
                new PredictionRules(played).problems(),
                played.advice().problems(),
                verdict.hidden(),
                all,
                counts.unknown());
    }

    /// Whether all of it holds.
    boolean ok() {
        return verdict.isEmpty() && prediction.isEmpty() && advice.isEmpty();
    }
}
