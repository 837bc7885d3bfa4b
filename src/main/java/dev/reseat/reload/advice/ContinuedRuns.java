package dev.reseat.reload.advice;

import dev.reseat.reload.EarlierRun;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.vault.TestRead;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Finds the runs that a plan continues, repairs or undoes, for its report. Pure.
public final class ContinuedRuns {
    private ContinuedRuns() {}

    /// Includes those that they continue in turn, because the memory skips runs that are old or alike. The oldest comes first.
    ///
    /// @param before as in [RunSeries#of(List, ReloadRun)]
    public static List<EarlierRun> of(ReloadPlan plan, List<ReloadRun> before) {
        List<ReloadRun> runs =
                plan.choice().target() instanceof ReloadTarget.Connections move
                        ? of(move, before)
                        : RunSeries.withRepairs(before, ReloadRun.of(plan)).earlier();
        Map<RunId, EarlierRun> found = new LinkedHashMap<>();
        for (ReloadRun run : runs) {
            run.plan().origin().continues().forEach(e -> found.put(e.id(), e));
            run.verdict()
                    .ifPresent(v ->
                            found.put(
                                    run.plan().id(), EarlierRun.of(run.plan(), v, lostReads(run))));
        }
        return found.values().stream()
                .sorted(Comparator.comparing(EarlierRun::madeAt))
                .skip(Math.max(0, found.size() - EarlierRun.MOST))
                .toList();
    }

    /// Moves of connections form no series, so the last one of the same plugin decides.
    private static List<ReloadRun> of(ReloadTarget.Connections move, List<ReloadRun> before) {
        return before.reversed().stream()
                .filter(run ->
                        run.plan().choice().target() instanceof ReloadTarget.Connections other
                                && other.plugin().equals(move.plugin()))
                .limit(1)
                .filter(run ->
                        !move.earlier().isEmpty() || !run.finished() || AttentionNeeded.after(run))
                .toList();
    }

    private static List<TestRead> lostReads(ReloadRun run) {
        return run.placedCells()
                .filter(p -> run.touched(p.place()) && p.cell().tests().lost())
                .map(p -> p.mount().testRead())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }
}
