package dev.reseat.history;

import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.Headline;
import dev.reseat.reload.verdict.PlainSuccess;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.text.Plurals;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The result at the top of a report, in plain text. It begins like the run's page in the window.
///
/// @param text the headline, what was seen, and the verdict's remarks
record ReportedVerdict(String word, String text) {
    /// A run without an end gets the verdict that its events support now.
    static ReportedVerdict of(ReloadRun stored) {
        // A later check has a paragraph of its own.
        ReloadRun run = stored.atVerdict();
        Verdict verdict = run.verdict().orElseGet(() -> Verdicts.of(run));
        Optional<PlainSuccess> plain = PlainSuccess.of(run);
        String said =
                plain.map(kind -> plainly(run, verdict, kind))
                        .orElseGet(() -> withHeadline(run, verdict));
        return new ReportedVerdict(
                Headline.word(run, verdict, plain), joined(said, verdict.beside()));
    }

    /// Leaves out the verdict's words about the limit of the evidence, which [#unseenRestarts] has.
    private static String plainly(ReloadRun run, Verdict verdict, PlainSuccess kind) {
        return joined(
                Headline.outcome(run, Optional.of(kind)) + ".",
                kind == PlainSuccess.RELOADED ? "" : verdict.firstSentence() + ".",
                Headline.seen(run, kind));
    }

    /// Puts what was down at the end first, unless the verdict says the same or begins with a stopped node.
    private static String withHeadline(ReloadRun run, Verdict verdict) {
        Damage damage = Damage.ofCellsAndSurvey(run);
        String headline =
                damage.none() || run.outage().isPresent()
                        ? Headline.outcome(run, Optional.empty())
                        : damage.sentence(run.plan().origin().namespace());
        return verdict.sentence().startsWith(headline)
                ? verdict.sentence()
                : joined(headline + ".", verdict.sentence());
    }

    private static String joined(String... sentences) {
        return Stream.of(sentences).filter(s -> !s.isEmpty()).collect(Collectors.joining(" "));
    }

    /// Returns true if a mount works as planned on a node, and only its restart can't be seen.
    static boolean unseenRestart(ReloadRun run, ReloadRun.Placed placed) {
        return placed.cell().state() instanceof CellState.Unverified
                && run.confirmed(placed.place());
    }

    /// Says why those restarts can't be seen, once for all nodes with the same reason and mounts.
    static List<String> unseenRestarts(ReloadRun run) {
        record AtNode(String why, String node) {}
        record Alike(String why, Set<String> mounts) {}
        Map<AtNode, Set<String>> mounts = new LinkedHashMap<>();
        for (var p : run.placedCells().filter(at -> unseenRestart(run, at)).toList()) {
            AtNode at = new AtNode(p.cell().state().detail(), p.node().name());
            mounts.computeIfAbsent(at, _ -> new LinkedHashSet<>()).add(p.mount().path().value());
        }
        Map<Alike, Set<String>> nodes = new LinkedHashMap<>();
        mounts.forEach((at, paths) ->
                nodes.computeIfAbsent(new Alike(at.why(), paths), _ -> new LinkedHashSet<>())
                        .add(at.node()));
        return nodes.entrySet().stream()
                .map(e ->
                        "The restart of %s on %s: %s."
                                .formatted(
                                        Plurals.some(e.getKey().mounts()),
                                        Plurals.some(e.getValue()),
                                        e.getKey().why()))
                .toList();
    }
}
