package dev.reseat.reload.verdict;

import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds what is wrong where another node has become active and started the mounts by itself. Pure.
///
/// @param touched the cells of all requests that were sent
record TakeoverVerdict(ReloadRun run, List<CellRef> touched, VerdictSentences sentences) {
    /// Returns the word and the sentence. Empty if the active node is the same as before, or if no reload failed and all is well on
    /// the new one.
    Optional<Verdict> decide() {
        if (!run.activeChanged() || touched.isEmpty()) {
            return Optional.empty();
        }
        if (run.takenOver().filter(t -> t.asked() == null).isPresent()) {
            return said(
                    Verdict.Word.UNKNOWN,
                    "Reseat finds no active node, so it’s unknown what the mounts run.");
        }
        String node = run.nodes().getFirst().name();
        String active = ", which has become the active node.";
        List<CellRef> bad = which(CellState::bad);
        if (!bad.isEmpty()) {
            Damage damage = Damage.of(run);
            return said(
                    bad.size() == touched.size() ? Verdict.Word.FAILED : Verdict.Word.PARTIAL,
                    damage.none()
                            ? sentences.mounts(bad)
                                    + (bad.size() == 1 ? " doesn’t" : " don’t")
                                    + " run as planned on "
                                    + node
                                    + active
                            : damage.sentence(run.plan().origin().namespace()) + active);
        }
        List<CellRef> unknown =
                touched.stream()
                        .filter(p ->
                                run.cells().at(p).state() instanceof CellState.Unknown
                                        && !run.confirmed(p)
                                        && !(run.errorBeforeFailover(p).isPresent()
                                                && run.cells().at(p).responds()))
                        .toList();
        if (!unknown.isEmpty()) {
            return said(
                    Verdict.Word.UNKNOWN,
                    "%s has become the active node, and %s couldn’t be checked there."
                            .formatted(node, sentences.mounts(unknown)));
        }
        if (!run.otherMounts().down().isEmpty()) {
            return said(
                    Verdict.Word.PARTIAL,
                    node + " has become the active node, and other mounts are down there.");
        }
        Optional<String> former = sentences.errorBeforeFailover().map(e -> e.node().name());
        if (former.isEmpty()) {
            return Optional.empty();
        }
        String sentence =
                "The reload failed on %s. Then %s became the active node, where a failed initialization can’t be seen."
                        .formatted(former.get(), node);
        return run.finished()
                ? Optional.of(
                        new Verdict(
                                Verdict.Word.ACCEPTED, Verdict.Detail.UNCONFIRMED, sentence, ""))
                : said(Verdict.Word.PARTIAL, sentence);
    }

    private static Optional<Verdict> said(Verdict.Word word, String sentence) {
        return Optional.of(new Verdict(word, sentence, ""));
    }

    private List<CellRef> which(Predicate<CellState> test) {
        return touched.stream().filter(p -> test.test(run.cells().at(p).state())).toList();
    }
}
