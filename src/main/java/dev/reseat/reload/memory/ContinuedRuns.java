package dev.reseat.reload.memory;

import dev.reseat.reload.EarlierRun;
import dev.reseat.reload.EarlierRun.Excuse;
import dev.reseat.reload.EarlierRun.ExcusedRead;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.TestComparison;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.vault.TestRead;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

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
                        : RunSeries.of(before, ReloadRun.of(plan)).earlier();
        Map<RunId, EarlierRun> found = new LinkedHashMap<>();
        Set<String> reloaded = new HashSet<>();
        Set<ExcusedRead> excused = new LinkedHashSet<>();
        for (ReloadRun run : runs) {
            for (EarlierRun earlier : run.plan().origin().continues()) {
                if (found.put(earlier.id(), earlier) == null) {
                    // Only its summary is left, so it may have reloaded any of its mounts.
                    reloaded.addAll(earlier.mounts());
                    excused.removeIf(e -> earlier.lostReads().contains(e.read()));
                    excused.addAll(earlier.excusedReads());
                }
            }
            run.placedCells().forEach(p -> updateExcuses(excused, run, p, reloaded));
            run.placedCells()
                    .filter(p -> run.touched(p.place()))
                    .forEach(p -> reloaded.add(p.mount().path().value()));
            run.verdict().ifPresent(v -> found.put(run.plan().id(), summary(run, v, excused)));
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

    /// Excuses a node where the read failed or was forwarded before its mount's first reload. That ends once it has worked there.
    /// A denial counts until the mount's next reload on that node.
    ///
    /// @param reloaded the mounts that earlier runs have reloaded
    private static void updateExcuses(
            Set<ExcusedRead> excused, ReloadRun run, ReloadRun.Placed p, Set<String> reloaded) {
        TestRead read = p.mount().testRead();
        if (read == null) {
            return;
        }
        String node = run.plan().nodes().get(p.place().node()).name();
        ExcusedRead failed = new ExcusedRead(read, node, Excuse.FAILED);
        ExcusedRead forwarded = new ExcusedRead(read, node, Excuse.FORWARDED);
        ExcusedRead denied = new ExcusedRead(read, node, Excuse.DENIED);
        boolean first = !reloaded.contains(p.mount().path().value());
        if (p.cell().tests().worked()) {
            excused.removeAll(List.of(failed, forwarded));
        } else if (first && p.cell().tests().failedBefore()) {
            excused.add(failed);
        } else if (first && p.cell().forwardedTestBefore()) {
            excused.add(forwarded);
        }
        if (p.cell().tests().lacksRight()) {
            excused.add(denied);
        } else if (run.touched(p.place())) {
            excused.remove(denied);
        }
    }

    private static EarlierRun summary(ReloadRun run, Verdict verdict, Set<ExcusedRead> excused) {
        List<TestRead> lost = reads(run, TestComparison::lost);
        return EarlierRun.of(
                run.plan(),
                verdict,
                lost,
                reads(run, TestComparison::deniedByReload),
                excused.stream().filter(e -> lost.contains(e.read())).toList());
    }

    private static List<TestRead> reads(ReloadRun run, Predicate<TestComparison> which) {
        return run.placedCells()
                .filter(p -> run.touched(p.place()) && which.test(p.cell().tests()))
                .map(p -> p.mount().testRead())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }
}
