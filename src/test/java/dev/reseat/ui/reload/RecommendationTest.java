package dev.reseat.ui.reload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ReloadEvent.Cause;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.reload.model.RunSituation;
import dev.reseat.ui.reload.run.RunCardsTest;
import dev.reseat.ui.state.RunView;
import dev.reseat.vault.answer.Answer;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// The action that is blue in each situation.
class RecommendationTest {
    private static final Answer LOST = new Answer.Lost("the connection broke");
    private static final Answer REFUSED = new Answer.Refused(403, "permission denied", "by policy");

    /// The first request reloads one of three mounts, the second one the others.
    private static FakeRuns run(Consumer<FakeRuns> events) {
        FakeRuns runs = FakeRuns.willing();
        runs.start(PastRun.partial().plan(), _ -> {});
        events.accept(runs);
        return runs;
    }

    private static void works(FakeRuns runs, int step) {
        runs.sent(step).done(step);
        for (int m : runs.run().plan().steps().get(step).mounts()) {
            IntStream.range(0, 5).forEach(n -> runs.seen(m, n, SampleCluster.CORP_NEW));
        }
    }

    private static void downOn(FakeRuns runs, int... nodes) {
        runs.sent(0).done(0);
        IntStream.range(0, 5)
                .filter(n -> IntStream.of(nodes).noneMatch(d -> d == n))
                .forEach(n -> runs.seen(0, n, SampleCluster.CORP_NEW));
        IntStream.of(nodes).forEach(n -> runs.down(0, n));
        runs.stopped(Cause.BAD_SIGN, "Stopped early.");
    }

    private static DynamicTest after(String what, Consumer<FakeRuns> events, String action) {
        return row(
                what,
                action,
                () -> {
                    FakeRuns runs = run(events);
                    runs.closed();
                    return RunCardsTest.situation(view(runs.run()), false, true, true);
                });
    }

    private static DynamicTest row(
            String what, String action, java.util.function.Supplier<RunSituation> situation) {
        return DynamicTest.dynamicTest(
                what + ": " + action,
                () -> {
                    RunSituation now = situation.get();
                    assertEquals(action, words(now.next().best()));
                });
    }

    private static RunView view(ReloadRun run) {
        return RunView.of(new Progress(run, ""), List.of());
    }

    private static String words(Recommendation action) {
        return switch (action) {
            case Recommendation.Nothing _ -> "nothing";
            case Recommendation.Later _ -> "the later run";
            case Recommendation.Check _ -> "check again";
            case Recommendation.Plan p ->
                    p.step().kind() + " on " + ((NextStep) p.step()).namedNodes().size();
        };
    }

    @TestFactory
    Stream<DynamicTest> theBlueButtonFollowsTheEvidence() {
        ReloadRun past = PastRun.partial().run();
        return Stream.of(
                after(
                        "everything works",
                        r -> {
                            works(r, 0);
                            works(r, 1);
                        },
                        "nothing"),
                after("down on one node", r -> downOn(r, 3), "HEAL on 1"),
                after("down on two nodes, which take turns", r -> downOn(r, 2, 3), "HEAL on 2"),
                after(
                        "the new version works nowhere",
                        r -> downOn(r, 0, 1, 2, 3, 4),
                        "GO_BACK on 0"),
                after("the answer was lost", r -> r.sent(0).answered(0, LOST), "check again"),
                after("refused", r -> r.sent(0).answered(0, REFUSED), "nothing"),
                after(
                        "the user stopped it after the first request",
                        r -> {
                            works(r, 0);
                            r.stopped(Cause.PERSON, "You stopped it.");
                        },
                        "CONTINUE on 0"),
                row(
                        "a node was down, but responds since",
                        "CONTINUE on 0",
                        () -> {
                            FakeRuns runs = run(r -> downOn(r, 3));
                            runs.closed();
                            runs.checkedAgain();
                            return RunCardsTest.situation(view(runs.run()), false, true, true);
                        }),
                row(
                        "still running",
                        "nothing",
                        () ->
                                RunCardsTest.situation(
                                        view(run(r -> r.sent(0)).run()), false, true, true)),
                row(
                        "from the history",
                        "check again",
                        () -> RunCardsTest.situation(view(past), true, false, true)),
                row(
                        "from the history, checked again",
                        "HEAL on 1",
                        () -> RunCardsTest.situation(view(past), true, true, true)),
                row(
                        "on another cluster",
                        "nothing",
                        () -> RunCardsTest.situation(view(past), true, false, false)));
    }
}
