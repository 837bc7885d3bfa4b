package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.reload.SimulatedRun.word;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.EarlierRun;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.ContinuedRuns;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A test read that a reload has broken must work again, but only where it can.
class LostReadTest {
    private static final TestRead READ = new TestRead("docs-0/config");
    private static final TestResult WORKS = new TestResult.Works(List.of("max_ttl"), 0);
    private static final TestResult FAILS = new TestResult.Fails(500, "no key");
    private static final TestResult DENIED =
            new TestResult.Fails(403, "the token lacks read", true);
    private static final TestResult FORWARDED = new TestResult.Unclear("a standby", false, true);
    private static final TestResult SILENT = new TestResult.Unclear("no answer");
    private static final CellRef ON_LAST_NODE = new CellRef(0, 2);

    private final List<ReloadRun> runs = new ArrayList<>();

    /// The read's result on each node.
    private interface Results extends Function<String, TestResult> {}

    private static Results all(TestResult result) {
        return _ -> result;
    }

    private static Results lastNode(TestResult there, TestResult elsewhere) {
        return node -> node.contains("bao-2") ? there : elsewhere;
    }

    private static ReloadPlan global(int mounts) {
        return TestReadRunTest.withTestRead(SimulatedRun.global(mounts), READ.path());
    }

    /// Returns the plan as *Continue* makes it, which knows its move.
    private static ReloadPlan continued(ReloadPlan p) {
        ReloadChoice c = p.choice();
        ReloadChoice following =
                new ReloadChoice(
                        c.target(),
                        c.scope(),
                        c.pace(),
                        c.nodes(),
                        null,
                        false,
                        c.pinning(),
                        p.mounts());
        return Plans.with(p, following, p.mounts(), p.steps(), p.interrupted(), p.checks());
    }

    private ReloadPlan continuing(ReloadPlan plan) {
        return plan.continuing(ContinuedRuns.of(plan, runs));
    }

    private ReloadRun run(ReloadPlan plan, Results before, Results after) throws Exception {
        return run(plan, before, after, _ -> {});
    }

    /// Runs a plan after the earlier ones.
    private ReloadRun run(
            ReloadPlan alone, Results before, Results after, Consumer<ScriptedCluster> script)
            throws Exception {
        ReloadPlan plan = continuing(alone);
        SimulatedRun stage = new SimulatedRun();
        ScriptedCluster cluster = stage.cluster(plan);
        cluster.testing(
                (node, _) -> (cluster.sends().isEmpty() ? before : after).apply(node.value()));
        script.accept(cluster);
        runs.add(stage.run(cluster, plan));
        return runs.getLast();
    }

    private void breakRead() throws Exception {
        run(global(3), all(WORKS), all(FAILS));
    }

    private static void downAtFirst(ScriptedCluster cluster) {
        cluster.probes((_, _, since) -> since == null ? RecordedCalls.DOWN : RecordedCalls.SERVES);
    }

    private static ReloadRun checked(ReloadRun run, TestResult result) {
        SimulatedRun stage = new SimulatedRun();
        ScriptedCluster cluster =
                stage.cluster(run.plan()).reads((_, _, _) -> ScriptedCluster.own(Plans.NEW));
        cluster.testing((_, _) -> result);
        return stage.again(run, cluster);
    }

    static Stream<TestResult> excuses() {
        return Stream.of(FAILS, FORWARDED);
    }

    @ParameterizedTest
    @MethodSource("excuses")
    void aNodeWhereItNeverWorkedHoldsNoRepairUp(TestResult there) throws Exception {
        run(global(3), lastNode(there, WORKS), lastNode(there, FAILS));
        ReloadRun tooEarly = run(global(3), lastNode(there, FAILS), lastNode(there, FAILS));
        ReloadRun repair = run(global(3), lastNode(there, FAILS), lastNode(there, WORKS));

        assertTrue(tooEarly.failsTest(new CellRef(0, 0)));
        assertEquals(Word.VERIFIED, word(repair));
        assertTrue(repair.finished());
    }

    @Test
    void aStandbyThatForwardsEverythingIsExcused() throws Exception {
        run(
                global(1),
                all(WORKS),
                all(FAILS),
                cluster ->
                        cluster.reads((node, _, since) ->
                                        node.equals("bao-2")
                                                ? new MountReading.Forwarded()
                                                : ScriptedCluster.own(
                                                        since == null ? Plans.OLD : Plans.NEW))
                                .probes((node, _, _) ->
                                        node.equals("bao-2")
                                                ? RecordedCalls.CANNOT_TELL
                                                : RecordedCalls.SERVES));

        ReloadPlan repair = continuing(global(1));

        assertEquals(
                List.of(true, true, false),
                repair.nodes().stream().map(n -> repair.needsAgain(READ, n)).toList());
    }

    @Test
    void aStandbyThatHasBecomeActiveIsNotExcusedForForwarding() throws Exception {
        run(global(1), lastNode(FORWARDED, WORKS), lastNode(FORWARDED, FAILS));
        ReloadPlan repair = continuing(global(1));
        PlannedNode standby = repair.nodes().getLast();

        assertTrue(
                repair.needsAgain(
                        READ,
                        new PlannedNode(standby.name(), standby.asked(), NodeRole.ACTIVE, null)));
    }

    static Stream<TestResult> noExcuses() {
        return Stream.of(SILENT, DENIED, WORKS);
    }

    @ParameterizedTest
    @MethodSource("noExcuses")
    void aNodeThatFailsOnlySinceTheFirstReloadIsNeverExcused(TestResult atFirst) throws Exception {
        run(global(3), lastNode(atFirst, WORKS), all(FAILS));

        for (int attempt = 0; attempt < 2; attempt++) {
            assertTrue(run(global(3), all(FAILS), lastNode(FAILS, WORKS)).failsTest(ON_LAST_NODE));
        }
    }

    @Test
    void aNodeThatTheFirstRunNeverReachedIsNotExcused() throws Exception {
        run(
                TestReadRunTest.withTestRead(SimulatedRun.local(3), READ.path()),
                all(WORKS),
                all(FAILS));

        for (int attempt = 0; attempt < 2; attempt++) {
            assertTrue(run(global(3), all(FAILS), lastNode(FAILS, WORKS)).failsTest(ON_LAST_NODE));
        }
    }

    @Test
    void anExcuseEndsOnceTheReadHasWorkedThere() throws Exception {
        run(global(3), lastNode(FAILS, WORKS), all(FAILS));
        run(global(3), all(FAILS), lastNode(WORKS, FAILS));

        assertTrue(run(global(3), all(FAILS), lastNode(FAILS, WORKS)).failsTest(ON_LAST_NODE));
    }

    @Test
    void anExcuseOutlivesTheRunsThatThePlanNoLongerNames() throws Exception {
        run(global(1), lastNode(FAILS, WORKS), all(FAILS));
        for (int attempt = 0; attempt <= EarlierRun.MOST; attempt++) {
            run(global(1), all(FAILS), all(FAILS));
            runs.removeFirst();
        }

        ReloadPlan repair = continuing(global(1));

        assertEquals(
                List.of(true, true, false),
                repair.nodes().stream().map(n -> repair.needsAgain(READ, n)).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTokenThatIsDeniedBeforeAndAfterLeavesTheRepairUnconfirmed(boolean wasDown)
            throws Exception {
        breakRead();

        ReloadRun repair =
                run(
                        global(1),
                        all(DENIED),
                        all(DENIED),
                        wasDown ? LostReadTest::downAtFirst : _ -> {});

        Verdict verdict = repair.verdict().orElseThrow();
        assertEquals(Verdict.Detail.UNCONFIRMED, verdict.detail());
        assertEquals(
                "Your token was denied docs-0/config on bao-0, bao-1, bao-2. Read that by hand with another token.",
                verdict.beside());
    }

    @Test
    void aDeniedReadEndsNoFailureOfItsOwnBuild() throws Exception {
        breakRead();
        ReloadRun repair = run(global(3), all(DENIED), all(DENIED));

        List<FailedReload> open = Ledger.of(runs.getFirst(), repair).open();
        NextSteps next =
                TestReadRunTest.advice(
                        RunSeries.of(List.of(runs.getFirst()), checked(repair, DENIED)), open);

        assertEquals(Ledger.of(runs.getFirst()).open(), open);
        assertEquals(Optional.empty(), next.recommended());
        assertEquals(
                List.of(ManualStep.Kind.TRY_READ, ManualStep.Kind.SIGN_IN),
                next.first().stream().map(ManualStep::kind).toList());
        assertEquals(1, next.of(NextStep.Kind.CONTINUE).size());
    }

    /// The canary stays down, so its read has no result.
    private void takeDown() throws Exception {
        run(
                global(3),
                all(WORKS),
                all(SILENT),
                cluster ->
                        cluster.probes((_, _, since) ->
                                since == null ? RecordedCalls.SERVES : RecordedCalls.DOWN));
    }

    @Test
    void onlyATokenThatMayDoTheReadEndsTheFailureOfAMountThatWasDown() throws Exception {
        takeDown();

        ReloadRun denied = run(global(1), all(DENIED), all(DENIED), LostReadTest::downAtFirst);
        assertEquals(Ledger.of(runs.getFirst()).open(), Ledger.of(runs.getFirst(), denied).open());

        ReloadRun allowed = run(global(1), all(WORKS), all(WORKS));
        assertEquals(List.of(), Ledger.of(runs.getFirst(), denied, allowed).open());
    }

    @Test
    void aCommandThatIsOnlyRepeatedNeverPassesADeniedRead() throws Exception {
        breakRead();

        for (int attempt = 0; attempt < 3; attempt++) {
            assertEquals(2, run(global(3), all(DENIED), all(DENIED)).mountsNotTouched());
        }
    }

    @Test
    void theRestWaitsForADeniedReadByHand() throws Exception {
        takeDown();
        ReloadRun repair = run(global(3), all(DENIED), all(DENIED));

        ReloadRun checked = checked(repair, DENIED);
        NextSteps next = TestReadRunTest.advice(RunSeries.of(List.of(runs.getFirst()), checked));

        assertEquals(2, repair.mountsNotTouched());
        assertEquals(List.of(), checked.checkedAgain().orElseThrow().impaired());
        assertEquals(NextStep.Kind.CONTINUE, next.recommended().orElseThrow().kind());
        assertEquals(
                List.of(ManualStep.Kind.TRY_READ),
                next.first().stream().map(ManualStep::kind).toList());
    }

    @Test
    void aCheckWithAnotherTokenDecidesADeniedRead() throws Exception {
        breakRead();
        ReloadRun repair = run(global(3), all(DENIED), all(DENIED));

        assertTrue(checked(repair, WORKS).confirmed(ON_LAST_NODE));
        assertTrue(checked(repair, FAILS).failsTest(ON_LAST_NODE));
    }

    @Test
    void aDenialStopsOnceAtEachNode() throws Exception {
        breakRead();
        List<Integer> sent = new ArrayList<>();
        ReloadPlan rest =
                continued(TestReadRunTest.withTestRead(Plans.nodeByNode(BAO_2_7, 2), READ.path()));

        for (int attempt = 0; attempt < 4; attempt++) {
            ReloadRun run = run(rest, all(DENIED), all(DENIED));
            sent.add((int) run.placedCells().filter(p -> run.touched(p.place())).count());
            assertFalse(run.verdict().orElseThrow().confirmed());
        }

        assertEquals(List.of(1, 2, 3, 6), sent);
    }

    @Test
    void aReadThatWasLeftToTheUserStillFailsForATokenThatMayTryIt() throws Exception {
        breakRead();
        run(global(3), all(DENIED), all(DENIED));

        assertEquals(Word.FAILED, word(run(global(3), all(FAILS), all(FAILS))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDenialThatBeginsWithTheRepairFailsItAndTheNextOne(boolean wasDown) throws Exception {
        breakRead();

        assertEquals(
                Word.FAILED,
                word(
                        run(
                                global(3),
                                all(FAILS),
                                all(DENIED),
                                wasDown ? LostReadTest::downAtFirst : _ -> {})));
        assertEquals(Word.FAILED, word(run(global(3), all(DENIED), all(DENIED))));
    }

    @Test
    void aDenialThatBeganWithTheFirstReloadFailsTheRepair() throws Exception {
        run(global(3), all(WORKS), all(DENIED));

        assertEquals(Word.FAILED, word(run(global(3), all(DENIED), all(DENIED))));
    }

    @Test
    void anotherTestReadReplacesAPathThatTheNewVersionDrops() throws Exception {
        breakRead();

        ReloadRun retry =
                run(
                        TestReadRunTest.withTestRead(SimulatedRun.global(3), "docs-0/roles/"),
                        all(WORKS),
                        all(WORKS));

        assertEquals(Word.VERIFIED, word(retry));
        assertEquals(List.of(), Ledger.of(runs.getFirst(), retry).open());
    }
}
