package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.reload.SimulatedRun.word;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.ContinuedRuns;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.CheckedRun;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A read that a person named for a mount, compared before and after its reload.
class TestReadRunTest {
    private static final TestResult WORKS = new TestResult.Works(List.of("max_ttl"), 0);
    private static final TestResult FAILS = new TestResult.Fails(500, "no key");
    private static final TestResult UNCLEAR = new TestResult.Unclear("no answer");

    private final SimulatedRun stage = new SimulatedRun();

    /// A careful plan for every node whose first mount has a test read.
    private static ReloadPlan plan(int mounts) {
        return withTestRead(Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, mounts));
    }

    private static ReloadPlan withTestRead(ReloadPlan p) {
        return withTestRead(p, "docs-0/config");
    }

    static ReloadPlan withTestRead(ReloadPlan p, String path) {
        List<PlannedMount> tested =
                p.mounts().stream()
                        .map(m ->
                                new PlannedMount(
                                        m.path(),
                                        m.plugin(),
                                        m.before(),
                                        m.configuredVersion(),
                                        m.expectation(),
                                        m.accessor(),
                                        "",
                                        false,
                                        m.path().value().equals("docs-0/")
                                                ? new TestRead(path)
                                                : null,
                                        null))
                        .toList();
        return Plans.with(p, p.choice(), tested, p.steps(), p.interrupted(), p.checks());
    }

    /// Runs the plan. The first result is that before the reload.
    private ReloadRun run(
            ScriptedCluster cluster, ReloadPlan plan, TestResult before, TestResult after)
            throws Exception {
        cluster.testing((_, _) -> cluster.sends().isEmpty() ? before : after);
        return stage.run(cluster, plan);
    }

    @Test
    void aReadThatStillWorksIsSentTwiceToEachNodeAndSaid() throws Exception {
        ReloadPlan plan = plan(1);
        ScriptedCluster cluster = stage.cluster(plan);

        ReloadRun run = run(cluster, plan, WORKS, WORKS);

        assertEquals(Word.VERIFIED, word(run));
        assertEquals(
                "Still works: docs-0/config on 3 nodes.", run.verdict().orElseThrow().beside());
        assertEquals(6, cluster.tested().size());
        assertEquals(3, Set.copyOf(cluster.tested()).size());
    }

    @Test
    void aReadThatNoLongerWorksOnOneNodeIsAFailureAndStopsTheRun() throws Exception {
        ReloadPlan plan = plan(3);
        ScriptedCluster cluster = stage.cluster(plan);
        cluster.testing((node, _) ->
                node.value().contains("bao-1") && !cluster.sends().isEmpty() ? FAILS : WORKS);

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(
                new CellState.Failed("docs-0/config worked before and now fails: no key"),
                run.cells().at(0, 1).state());
        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 0).state());
        assertEquals(1, cluster.sends().size());
        assertEquals(Word.PARTIAL, word(run));
        Verdict verdict = run.verdict().orElseThrow();
        assertEquals(
                "Reloaded, but the test read now fails for docs-0/ on bao-1.", verdict.sentence());
        assertTrue(
                verdict.beside().contains("No longer works: docs-0/config on bao-1."),
                verdict.beside());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReadThatAnEarlierRunHasBrokenMustWorkAgainBeforeTheRestFollows(boolean wasDown)
            throws Exception {
        ReloadPlan first = plan(3);
        ReloadRun broken = run(stage.cluster(first), first, WORKS, FAILS);
        ReloadPlan next = plan(3);
        next = next.continuing(ContinuedRuns.of(next, List.of(broken)));
        SimulatedRun later = new SimulatedRun();
        ScriptedCluster cluster = later.cluster(next);
        cluster.probes((_, _, since) ->
                since == null && wasDown ? RecordedCalls.DOWN : RecordedCalls.SERVES);
        cluster.testing((_, _) -> FAILS);

        ReloadRun run = later.run(cluster, next);

        assertEquals(
                new CellState.Failed(
                        "docs-0/config worked before an earlier reload and still fails: no key"),
                run.cells().at(0, 0).state());
        assertEquals(1, cluster.sends().size());
    }

    @Test
    void theErrorOfAReadStaysInTheVerdictAfterAFailover() {
        ReloadEvent.CellRef cell = new ReloadEvent.CellRef(0, 0);
        FakeRuns runs = FakeRuns.willing();
        runs.start(
                withTestRead(
                        Plans.changing(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.CAREFUL, 1)),
                _ -> {});
        runs.then(n -> new ReloadEvent.Tested(n, Example.START, cell, WORKS, 1));
        runs.sent(0).done(0).seen(0, 0, Plans.NEW);
        runs.then(n -> new ReloadEvent.Tested(n, Example.START, cell, FAILS, 1));
        runs.then(n ->
                new ReloadEvent.TakenOver(n, Example.START, "bao-1", Example.address("bao-1")));

        Verdict verdict = runs.seen(0, 0, Plans.NEW).closed();

        assertEquals("unconfirmed", verdict.shown());
        assertTrue(verdict.beside().contains("no key"), verdict::toString);
    }

    static Stream<Arguments> results() {
        return Stream.of(
                Arguments.of(FAILS, FAILS, "Already failed before"),
                Arguments.of(FAILS, WORKS, "Works again"),
                Arguments.of(
                        WORKS,
                        new TestResult.Works(List.of("ttl"), 0),
                        "Still works, but with other fields or another number of names"),
                Arguments.of(
                        WORKS,
                        new TestResult.Unclear("no answer"),
                        "Worked before, but couldn’t be tried again"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("results")
    void whatIsNoFailureIsOnlySaid(TestResult before, TestResult after, String words)
            throws Exception {
        ReloadPlan plan = plan(1);

        ReloadRun run = run(stage.cluster(plan), plan, before, after);

        assertEquals(
                !(before instanceof TestResult.Works && after instanceof TestResult.Unclear),
                run.verdict().orElseThrow().confirmed());
        assertEquals(words + ": docs-0/config on 3 nodes.", run.verdict().orElseThrow().beside());
    }

    @Test
    void aReadThatWasNotSentAgainIsSaid() throws Exception {
        ReloadPlan plan = plan(1);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .probes((node, _, since) ->
                                since != null && node.equals("bao-1")
                                        ? RecordedCalls.CANNOT_TELL
                                        : RecordedCalls.SERVES);

        ReloadRun run = run(cluster, plan, WORKS, WORKS);

        assertEquals(
                "Still works: docs-0/config on 2 nodes."
                        + " Worked before, but couldn’t be tried again: docs-0/config on bao-1.",
                run.verdict().orElseThrow().beside());
    }

    /// Runs a plan of three mounts whose first read is unclear, and checks it again.
    private ReloadRun checked(TestResult atCheck) throws Exception {
        ReloadPlan plan = plan(3);
        ScriptedCluster cluster = stage.cluster(plan);
        ReloadRun run = run(cluster, plan, WORKS, UNCLEAR);
        cluster.testing((_, _) -> atCheck);
        return stage.again(run, cluster);
    }

    private static NextSteps advice(ReloadRun run) {
        return advice(RunSeries.of(List.of(), run));
    }

    static NextSteps advice(RunSeries series) {
        return advice(series, List.of());
    }

    /// Advises while only the first of three mounts runs the new version.
    static NextSteps advice(RunSeries series, List<FailedReload> standing) {
        List<Mount> mounts =
                List.of(
                        Example.mount("docs-0/", "docs", Plans.NEW.version(), Plans.NEW),
                        Example.mount("docs-1/", "docs", Plans.NEW.version(), Plans.OLD),
                        Example.mount("docs-2/", "docs", Plans.NEW.version(), Plans.OLD));
        FailedReloads memory =
                new FailedReloads(standing, List.of(), List.of(), List.of(), List.of(), "", "");
        return Plans.after(
                series, Assessment.of(Example.snapshot(BAO_2_7, mounts, Plans.ROWS)).with(memory));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anUnclearReadIsCheckedAgainBeforeAnythingElse(int mounts) throws Exception {
        ReloadPlan plan = plan(mounts);

        assertEquals(NextSteps.CHECK_FIRST, advice(run(stage.cluster(plan), plan, WORKS, UNCLEAR)));
    }

    @Test
    void aReadThatStaysUnclearIsTriedByHandBeforeContinuing() throws Exception {
        NextSteps next = advice(checked(UNCLEAR));

        assertEquals(NextStep.Kind.CONTINUE, next.recommended().orElseThrow().kind());
        assertEquals(
                List.of(ManualStep.Kind.TRY_READ),
                next.first().stream().map(ManualStep::kind).toList());
        assertTrue(
                next.first().getFirst().text().contains("docs-0/config on 3 nodes"),
                next::toString);
    }

    @Test
    void onlyTheLastReloadOfAMountDecidesWhetherItsReadIsTriedByHand() throws Exception {
        ReloadRun unclear = checked(UNCLEAR);
        ReloadPlan again = plan(1);
        SimulatedRun later = new SimulatedRun();
        ScriptedCluster cluster = later.cluster(again);
        cluster.testing((_, _) -> WORKS);
        ReloadRun works = later.run(cluster, again);

        NextSteps next = advice(RunSeries.of(List.of(unclear), works));

        assertEquals(List.of(), next.of(NextStep.Kind.CONTINUE).getFirst().before());
    }

    @Test
    void aReadThatStillFailsIsOneFault() throws Exception {
        ReloadPlan plan = plan(1);
        ScriptedCluster cluster = stage.cluster(plan);
        ReloadRun run = run(cluster, plan, WORKS, FAILS);

        assertEquals(
                Stream.of("bao-0", "bao-1", "bao-2")
                        .map(node -> "docs-0/config fails on " + node)
                        .toList(),
                stage.again(run, cluster).checkedAgain().orElseThrow().impaired());
    }

    @Test
    void aReadThatWorksAtTheCheckNeedsNoManualStep() throws Exception {
        NextSteps next = advice(checked(WORKS));

        assertEquals(NextStep.Kind.CONTINUE, next.recommended().orElseThrow().kind());
        assertEquals(List.of(), next.first());
    }

    @Test
    void aReadThatFailsAtTheCheckIsAFailureAndHoldsTheRest() throws Exception {
        ReloadRun run = checked(FAILS);

        assertTrue(run.failsTest(new ReloadEvent.CellRef(0, 0)));
        assertTrue(
                advice(run)
                        .recommended()
                        .filter(o -> o.kind() == NextStep.Kind.CONTINUE)
                        .isEmpty());
    }

    @Test
    void aCommandLearnsWhichReadOnlyItsCheckHasSeenFailing() throws Exception {
        ReloadRun run = checked(FAILS);
        Assessment now = Assessment.of(Example.snapshot(BAO_2_7, List.of(), Plans.ROWS));
        Function<TestResult, List<String>> found =
                result ->
                        new CheckedRun(
                                        RunSeries.of(run),
                                        List.of(
                                                new ReloadEvent.Tested(
                                                        1,
                                                        Example.START,
                                                        new ReloadEvent.CellRef(0, 1),
                                                        result,
                                                        0)),
                                        now)
                                .newFailures();

        assertEquals(List.of("docs-0/config on bao-1 (no key)"), found.apply(FAILS));
        assertEquals(List.of(), found.apply(UNCLEAR));
    }

    @Test
    void aMountThatIsDownIsNotRead() throws Exception {
        ReloadPlan plan = plan(1);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .probes((_, _, since) ->
                                since == null ? RecordedCalls.SERVES : RecordedCalls.DOWN);

        ReloadRun run = run(cluster, plan, WORKS, WORKS);

        assertEquals(3, cluster.tested().size());
        assertInstanceOf(CellState.Down.class, run.cells().at(0, 0).state());
    }

    @Test
    void theEventNamesNodePathAndWords() {
        assertEquals(
                "bao-1: docs-0/config fails with 500: no key",
                EventText.of(
                        new ReloadEvent.Tested(
                                1, Example.START, new ReloadEvent.CellRef(0, 1), FAILS, 3),
                        ReloadRun.of(plan(1))));
    }
}
