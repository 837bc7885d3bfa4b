package dev.reseat.reload.state;

import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.Step;
import dev.reseat.vault.answer.Answer;
import java.util.List;

/// Finds the mounts of a reload that the server has answered with an error that names none. A mount whose initialization failed
/// responds like any other, so its cell stays unknown. Pure.
public final class UnnamedFailure {

    private UnnamedFailure() {}

    /// Returns true if this mount may be the one that has failed at this node.
    public static boolean at(ReloadRun run, CellRef place) {
        if (!(run.cells().at(place).state() instanceof CellState.Unknown) || !unexplained(run)) {
            return false;
        }
        Step step = run.plan().steps().get(run.stepOf(place));
        return place.node() == run.plan().askedNode(step) && namesNone(run, step);
    }

    /// Lists the cells for which [#at] holds.
    public static List<CellRef> all(ReloadRun run) {
        if (run.cells().counts().unknown() == 0) {
            return List.of();
        }
        return run.plan().steps().stream()
                .filter(step -> namesNone(run, step) && run.plan().askedNode(step) >= 0)
                .flatMap(step ->
                        step.mounts().stream().map(m -> new CellRef(m, run.plan().askedNode(step))))
                .filter(place -> at(run, place))
                .toList();
    }

    /// Returns true if there is such a failure, and its mounts were read since. Another check would find the same.
    public static boolean eludesCheck(ReloadRun run) {
        List<CellRef> all = all(run);
        return !all.isEmpty()
                && all.stream().allMatch(place -> run.cells().at(place).seen() != null);
    }

    /// Returns true if its request had no other mount, so that this one has failed.
    public static boolean isAlone(ReloadRun run, CellRef place) {
        return run.plan().steps().get(run.stepOf(place)).mounts().size() == 1;
    }

    /// A mount that is down accounts for the error. After a failover, the cells are about another node.
    private static boolean unexplained(ReloadRun run) {
        return run.cells().counts().down() == 0 && !run.activeChanged();
    }

    private static boolean namesNone(ReloadRun run, Step step) {
        return step instanceof Step.Reload
                && run.answer(step.number()).orElse(null) instanceof Answer.Failed failed
                && failed.items().isEmpty();
    }
}
