package dev.reseat.reload.state;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Properties of every list of events, however unlikely. The seed is fixed, so each run uses the same lists.
class FoldPropertyTest {
    private static final int LISTS = 300;
    private static final int LENGTH = 60;
    private static final List<PluginBuild> BUILDS =
            List.of(
                    OLD,
                    NEW,
                    Example.build("v1.0.0", ""),
                    Example.build("", ""),
                    Example.build("v2.0.0", "beef"));
    private static final List<Answer> ANSWERS =
            List.of(
                    RecordedCalls.DONE,
                    RecordedCalls.DONE,
                    RecordedCalls.LOST,
                    RecordedCalls.REFUSED,
                    RecordedCalls.failed(),
                    RecordedCalls.failed("docs-0/", "docs-3/"));
    private static final List<Probe> PROBES =
            List.of(RecordedCalls.SERVES, RecordedCalls.DOWN, RecordedCalls.CANNOT_TELL);

    @ParameterizedTest
    @CsvSource({
        "OPENBAO,2.7.2",
        "OPENBAO,2.6.1",
        "VAULT_ENTERPRISE,1.19.2",
        "VAULT_COMMUNITY,1.15.4"
    })
    void foldIsTheSameInOnePieceOrTwoAndKeepsItsCounts(
            dev.reseat.vault.traits.Product product, String version) {
        var traits = Example.traits(product, version);
        Random random = new Random(20_260_304);
        for (int i = 0; i < LISTS; i++) {
            ReloadPlan plan =
                    switch (i % 3) {
                        case 0 -> Plans.changing(traits, ReloadScope.GLOBAL, Pace.CAREFUL, 8);
                        case 1 -> Plans.sameBinary(traits, ReloadScope.GLOBAL, Pace.CAREFUL, 8);
                        default -> Plans.nodeByNode(traits, 8);
                    };
            List<ReloadEvent> events = random(plan, random);
            ReloadRun whole = ReloadRun.of(plan, events);

            int cut = random.nextInt(events.size());
            ReloadRun prefix = ReloadRun.of(plan, events.subList(0, cut));
            String prefixBefore = said(prefix);
            ReloadRun both = prefix;
            for (ReloadEvent e : events.subList(cut, events.size())) {
                both = both.after(e);
            }

            assertEquals(said(whole), said(both));
            assertEquals(prefixBefore, said(prefix), "folding on changed what was there");
            assertEquals(recount(whole), whole.cells().counts());
            assertEquals(LENGTH, whole.last());
            assertNothingIsVerifiedWithoutItsReasons(whole, events);
        }
    }

    private static List<ReloadEvent> random(ReloadPlan plan, Random random) {
        List<ReloadEvent> events = new ArrayList<>();
        Set<Integer> out = new HashSet<>();
        Set<Integer> ended = new HashSet<>();
        for (long n = 1; n <= LENGTH; n++) {
            // The fold ignores times, so they may run backwards.
            var at = Example.START.plusSeconds(random.nextInt(100));
            CellRef place =
                    new CellRef(
                            random.nextInt(plan.mounts().size()),
                            random.nextInt(plan.nodes().size()));
            int step = random.nextInt(plan.steps().size());
            int kind = random.nextInt(12);
            ReloadEvent next = new ReloadEvent.Read(n, at, place, pick(BUILDS, random), 1);
            if (kind < 3 && !ended.contains(step)) {
                if (out.add(step)) {
                    next = new ReloadEvent.Intended(n, at, step);
                } else {
                    ended.add(step);
                    next = new ReloadEvent.Answered(n, at, step, pick(ANSWERS, random));
                }
            } else if (kind == 4) {
                next = new ReloadEvent.NotRead(n, at, place, "no answer");
            } else if (kind == 5 || kind == 6) {
                next = new ReloadEvent.Probed(n, at, place, pick(PROBES, random), 1);
            } else if (kind == 7) {
                next = new ReloadEvent.GivenUp(n, at, place, "15 s after the answer");
            } else if (kind == 8) {
                next = new ReloadEvent.Reported(n, at, new ReloadStatus(List.of()), null);
            }
            events.add(next);
        }
        return events;
    }

    private static <T> T pick(List<T> from, Random random) {
        return from.get(random.nextInt(from.size()));
    }

    private static String said(ReloadRun run) {
        StringBuilder out = new StringBuilder();
        run.placedCells().forEach(p -> out.append(p.cell()).append('\n'));
        return out.append(run.steps()).append(Verdicts.of(run)).toString();
    }

    /// Counts every cell again, and compares the run's counts of its mounts and nodes.
    private static Cells.Counts recount(ReloadRun run) {
        int mounts = run.plan().mounts().size();
        int nodes = run.plan().nodes().size();
        Cells.Counts counts = Cells.Counts.NONE;

        for (int m = 0; m < mounts; m++) {
            Cells.Counts row = Cells.Counts.NONE;
            for (int n = 0; n < nodes; n++) {
                row = row.plus(run.cells().at(m, n).state(), 1);
                counts = counts.plus(run.cells().at(m, n).state(), 1);
            }
            assertEquals(row, run.cells().countsOfMount(m));
        }

        for (int n = 0; n < nodes; n++) {
            Cells.Counts column = Cells.Counts.NONE;
            @Nullable Instant latest = null;
            for (int m = 0; m < mounts; m++) {
                Cell cell = run.cells().at(m, n);
                column = column.plus(cell.state(), 1);
                latest = later(latest, cell.at());
            }
            assertEquals(column, run.cells().countsOf(n));
            @Nullable Instant said = run.cells().latest(n);
            assertEquals(said, later(said, latest));
        }
        assertEquals(mounts * nodes, counts.all());
        return counts;
    }

    private static @Nullable Instant later(@Nullable Instant a, @Nullable Instant b) {
        return a == null || (b != null && b.isAfter(a)) ? b : a;
    }

    /// Checks the conditions for *verified* from the events alone, without the fold:
    ///
    /// - The node's newest own reading is the expected build. It differs from the last one before the step, or the mount had
    ///   no backend before the step and answers now.
    /// - The answer was successful, or a probe has answered since then.
    /// - No probe since then found the mount dead.
    private static void assertNothingIsVerifiedWithoutItsReasons(
            ReloadRun run, List<ReloadEvent> events) {
        for (int m = 0; m < run.plan().mounts().size(); m++) {
            for (int n = 0; n < run.plan().nodes().size(); n++) {
                if (!(run.cells().at(m, n).state() instanceof CellState.Verified verified)) {
                    continue;
                }
                Known known = new Known(new CellRef(m, n), run.stepOf(new CellRef(m, n)));
                events.forEach(known::learn);
                PluginBuild expected =
                        run.plan().mounts().get(m).expectation()
                                        instanceof ExpectedBuild.Changes(var to)
                                ? to
                                : OLD;
                assertEquals(expected, verified.now());
                assertEquals(expected, known.after);
                boolean revived =
                        run.plan().traits().afterFailure() == ServerTraits.AfterFailure.STAYS_DEAD
                                && known.probeBefore instanceof Probe.Down(int status, _)
                                && status == 404
                                && known.probe instanceof Probe.Serves;
                assertTrue(revived || (known.before != null && !expected.equals(known.before)));
                assertTrue(
                        known.answer instanceof Answer.Done || known.probe instanceof Probe.Serves);
                assertTrue(
                        !(known.probe instanceof Probe.Down)
                                && !(known.answer instanceof Answer.Refused));
                assertEquals(null, run.plan().nodes().get(n).unseen());
            }
        }
    }

    private static final class Known {
        private final CellRef place;
        private final int step;
        private boolean begun;
        private @org.jspecify.annotations.Nullable PluginBuild before;
        private @org.jspecify.annotations.Nullable PluginBuild after;
        private @org.jspecify.annotations.Nullable Answer answer;
        private @org.jspecify.annotations.Nullable Probe probe;
        private @org.jspecify.annotations.Nullable Probe probeBefore;

        Known(CellRef place, int step) {
            this.place = place;
            this.step = step;
        }

        void learn(ReloadEvent event) {
            switch (event) {
                case ReloadEvent.Intended e when e.step() == step -> begun = true;
                case ReloadEvent.Answered e when e.step() == step -> answer = e.answer();
                case ReloadEvent.Read e when e.place().equals(place) -> {
                    if (begun) {
                        after = e.build();
                    } else {
                        before = e.build();
                    }
                }
                case ReloadEvent.Probed e when e.place().equals(place) && answer != null -> {
                    if (!(e.probe() instanceof Probe.CannotTell)) {
                        probe = e.probe();
                    }
                }
                case ReloadEvent.Probed e when e.place().equals(place) && !begun ->
                        probeBefore = e.probe();
                default -> {}
            }
        }
    }
}
