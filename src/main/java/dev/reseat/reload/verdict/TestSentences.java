package dev.reseat.reload.verdict;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.TestComparison;
import dev.reseat.text.Plurals;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.answer.TestResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Says what the test reads of a run showed.
public final class TestSentences {
    private final ReloadRun run;

    private TestSentences(ReloadRun run) {
        this.run = run;
    }

    /// Returns sentences for the verdict, none without test reads.
    static List<String> of(ReloadRun run) {
        TestSentences all = new TestSentences(run);
        List<String> lines = new ArrayList<>();
        all.add(
                lines,
                "No longer works: ",
                t ->
                        t.before() instanceof TestResult.Works
                                && t.after() instanceof TestResult.Fails);
        all.add(lines, "Works again: ", TestComparison::worksAgain);
        all.add(lines, "Still works: ", t -> t.stillWorks() && sameForm(t));
        all.add(
                lines,
                "Still works, but with other fields or another number of names: ",
                t -> t.stillWorks() && !sameForm(t));
        all.add(
                lines,
                "Worked before, but couldn’t be tried again: ",
                TestSentences::withoutResult);
        List<String> denied = denied(List.of(run));
        if (!denied.isEmpty()) {
            lines.add(
                    "Your token was denied %s. Read that by hand with another token."
                            .formatted(Plurals.some(denied)));
        }
        all.add(
                lines,
                "Already failed before: ",
                t -> t.before() instanceof TestResult.Fails && !t.worksAgain() && !t.required());
        return lines;
    }

    /// Announces the test reads of a plan. Empty if it has none.
    public static Optional<String> planned(ReloadPlan plan) {
        List<String> reads =
                plan.mounts().stream()
                        .map(PlannedMount::testRead)
                        .filter(Objects::nonNull)
                        .map(TestRead::path)
                        .toList();
        return reads.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Tests "
                                + Plurals.some(reads)
                                + (plan.nodes().size() == 1 ? "" : " on each node")
                                + " before and after the reload.");
    }

    /// Names the reads that worked before a run and have had no result since, each with its node.
    ///
    /// @param mounts selects the mounts whose reads count
    public static List<String> unanswered(ReloadRun run, Predicate<PlannedMount> mounts) {
        return new TestSentences(run).reads(mounts, TestSentences::withoutResult);
    }

    /// Names the lost reads that the token of their last reload was denied, each with its nodes.
    ///
    /// @param runs the oldest first
    public static List<String> denied(List<ReloadRun> runs) {
        Map<TestRead, Set<String>> nodes = new LinkedHashMap<>();
        for (ReloadRun run : runs) {
            for (ReloadRun.Placed p : run.placedCells().toList()) {
                TestRead read = p.mount().testRead();
                if (read == null || !run.touched(p.place())) {
                    continue;
                }
                Set<String> here = nodes.computeIfAbsent(read, _ -> new TreeSet<>());
                if (p.cell().tests().lacksRight()) {
                    here.add(p.node().name());
                } else {
                    here.remove(p.node().name());
                }
            }
        }
        return nodes.entrySet().stream()
                .filter(e -> !e.getValue().isEmpty())
                .map(e -> e.getKey() + " on " + Plurals.some(List.copyOf(e.getValue())))
                .toList();
    }

    private static boolean withoutResult(TestComparison tests) {
        return tests.unanswered() && !tests.lacksRight();
    }

    private static boolean sameForm(TestComparison tests) {
        return tests.before() != null && tests.before().equals(tests.after());
    }

    private void add(List<String> lines, String result, Predicate<TestComparison> has) {
        List<String> reads = reads(_ -> true, has);
        if (!reads.isEmpty()) {
            lines.add(result + Plurals.some(reads) + ".");
        }
    }

    private List<String> reads(Predicate<PlannedMount> mounts, Predicate<TestComparison> has) {
        List<String> reads = new ArrayList<>();
        for (int m = 0; m < run.plan().mounts().size(); m++) {
            PlannedMount mount = run.plan().mounts().get(m);
            if (mount.testRead() != null && mounts.test(mount)) {
                List<String> nodes = nodes(m, has);
                if (!nodes.isEmpty()) {
                    String where =
                            nodes.size() == 1 ? nodes.getFirst() : Plurals.of(nodes.size(), "node");
                    reads.add(mount.testRead() + " on " + where);
                }
            }
        }
        return reads;
    }

    private List<String> nodes(int mount, Predicate<TestComparison> has) {
        List<String> nodes = new ArrayList<>();
        for (int n = 0; n < run.plan().nodes().size(); n++) {
            CellRef place = new CellRef(mount, n);
            if (run.touched(place) && has.test(run.cells().at(place).tests())) {
                nodes.add(run.nodes().get(n).name());
            }
        }
        return nodes;
    }
}
