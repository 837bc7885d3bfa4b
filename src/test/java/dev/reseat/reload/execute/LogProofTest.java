package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.RecordedCalls.CANNOT_TELL;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.reload.verdict.StopConditions;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.LogLine;
import dev.reseat.vault.answer.LogLine.Kind;
import dev.reseat.vault.answer.LogLine.Level;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.RaftPosition;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.FailedReload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The lines that verify a restart, and those that don't.
class LogProofTest {
    private static final List<String> NODES = List.of("bao-0", "bao-1", "bao-2");

    private final SimulatedRun stage = new SimulatedRun();

    /// Plans `docs-0/`, ... with the same binary and the accessors `docs_0`, ...
    private static ReloadPlan plan(ReloadScope scope, int mounts) {
        return named(Plans.sameBinary(BAO_2_7, scope, Pace.TOGETHER, mounts));
    }

    private static ReloadPlan named(ReloadPlan p) {
        List<PlannedMount> mounts =
                p.mounts().stream()
                        .map(m ->
                                new PlannedMount(
                                        m.path(),
                                        m.plugin(),
                                        m.before(),
                                        m.configuredVersion(),
                                        m.expectation(),
                                        "docs_" + p.mounts().indexOf(m),
                                        "",
                                        false,
                                        null,
                                        null))
                        .toList();
        return new ReloadPlan(
                p.id(),
                p.origin(),
                p.choice(),
                mounts,
                p.nodes(),
                p.steps(),
                p.leftOut(),
                p.interrupted(),
                p.checks());
    }

    private ScriptedCluster cluster(ReloadPlan plan) {
        MountReading same =
                new MountReading.Own(Plans.OLD, plan.mounts().getFirst().configuredVersion(), "");
        ScriptedCluster cluster = stage.cluster(plan).reads((_, _, _) -> same);
        cluster.allowLogs(true);
        return cluster;
    }

    private static LogLine reloaded(String plugin, String path, @Nullable Namespace namespace) {
        return new LogLine(
                Kind.RELOADED,
                Level.INFO,
                List.of("core"),
                plugin,
                path,
                namespace,
                "reloaded",
                "");
    }

    private static LogLine of(String accessor, Kind kind, Level level, String message) {
        return new LogLine(
                kind,
                level,
                List.of("secrets", accessor.split("_", 2)[0], accessor),
                "",
                "",
                null,
                message,
                "");
    }

    private static LogLine exited(String accessor) {
        return of(accessor, Kind.EXITED, Level.INFO, "exited");
    }

    private ReloadRun run(ReloadPlan plan, Consumer<ScriptedCluster> during) throws Exception {
        ScriptedCluster cluster = cluster(plan);
        cluster.whenReloadArrives(() -> during.accept(cluster));
        ReloadRun run = stage.run(cluster, plan);
        assertEquals(0, cluster.openLogs());
        return run;
    }

    private static void restartEverywhere(ScriptedCluster cluster) {
        cluster.log("bao-0", reloaded("docs_0", "docs-0/", null));
        NODES.forEach(node -> cluster.log(node, exited("docs_0")));
    }

    @Test
    void aLineAndAProbeVerify() throws Exception {
        ReloadRun run = run(plan(ReloadScope.GLOBAL, 1), LogProofTest::restartEverywhere);

        assertEquals(Word.VERIFIED, SimulatedRun.word(run));
        assertEquals(
                "docs-0/ restarted and responds on 3 nodes.",
                run.verdict().orElseThrow().sentence());
    }

    @Test
    void somebodyElsesReloadOfAStandbyThatLagsVerifiesNothing() throws Exception {
        ReloadRun run =
                run(
                        plan(ReloadScope.GLOBAL, 1),
                        c -> {
                            restartEverywhere(c);
                            c.raft(node -> {
                                boolean behind =
                                        node.equals("bao-1")
                                                && stage.clock.elapsed().toSeconds() < 4;
                                return Example.known(
                                        new RaftPosition(behind ? 37 : 38, node.equals("bao-0")));
                            });
                        });

        assertEquals(Verdict.Detail.PARTLY_VERIFIED, run.verdict().orElseThrow().detail());
        assertInstanceOf(CellState.Unverified.class, run.cells().at(0, 1).state());
    }

    private static LogLine coreRestart() {
        return of("core", Kind.CORE_RESTART, Level.ERROR, "no migration");
    }

    @Test
    void aStandbyThatRestartsItsCoreHasFailedAndStopsTheRun() throws Exception {
        ReloadRun run =
                run(
                        named(Plans.sameBinary(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 2)),
                        c -> {
                            restartEverywhere(c);
                            c.log("bao-1", coreRestart());
                        });

        assertEquals(
                new CellState.Failed("bao-1 restarted all plugins after this error: no migration"),
                run.cells().at(0, 1).state());
        assertEquals(
                "The reload failed for docs-0/ on bao-1.", run.verdict().orElseThrow().sentence());
        assertEquals(1, run.mountsNotTouched());
        assertTrue(AttentionNeeded.after(run));
    }

    @Test
    void soHasOneThatFinishesItsLogBeforeThatLine() throws Exception {
        ReloadRun run =
                run(
                        named(Plans.sameBinary(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 2)),
                        c -> {
                            restartEverywhere(c);
                            c.finishLog("bao-0");
                            c.finishLog("bao-1");
                        });

        assertEquals(
                "The reload failed for docs-0/ on bao-1.", run.verdict().orElseThrow().sentence());
        assertEquals(1, run.mountsNotTouched());
        assertEquals(List.of(), run.logs().quotes());
    }

    @Test
    void thatLineCountsIfItFollowsTheLastProbe() throws Exception {
        ReloadPlan plan = named(SimulatedRun.global(1));
        ScriptedCluster cluster = stage.cluster(plan);
        cluster.allowLogs(true);
        // The other standby is later, and lends its thread to the line.
        cluster.probes((node, _, since) -> {
            if (since != null && node.equals("bao-1")) {
                stage.clock.pause(Duration.ofMillis(100));
                cluster.log("bao-2", coreRestart());
            }
            return new Probe.Serves();
        });

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Word.PARTIAL, SimulatedRun.word(run));
        assertInstanceOf(CellState.Failed.class, run.cells().at(0, 2).state());
    }

    @Test
    void nodeByNodeTheCauseCountsIfItFollowsTheProbeOfAMountThatIsDown() throws Exception {
        ReloadPlan plan = named(Plans.nodeByNode(BAO_2_7, 1));
        ScriptedCluster cluster = stage.cluster(plan);
        cluster.allowLogs(true);
        LogLine cause = of("docs_0", Kind.OTHER, Level.ERROR, "no hsm");
        cluster.probes((node, _, _) -> {
            if (!node.equals("bao-1") || cluster.sends().size() < 2) {
                return SERVES;
            }
            stage.clock.after(Duration.ofMillis(100), () -> cluster.log("bao-1", cause));
            return DOWN;
        });

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Word.PARTIAL, SimulatedRun.word(run));
        assertEquals("no hsm", run.cells().at(0, 1).log().cause());
    }

    /// Lets `bao-1` give these answers after the reload, without a log. The last one stays.
    private ReloadRun standbyAnswers(Probe... answers) throws Exception {
        ReloadPlan plan = named(SimulatedRun.global(1));
        ScriptedCluster cluster = stage.cluster(plan);
        AtomicInteger asked = new AtomicInteger();
        cluster.probes((node, _, since) ->
                since != null && node.equals("bao-1")
                        ? answers[Math.min(asked.getAndIncrement(), answers.length - 1)]
                        : SERVES);
        return stage.run(cluster, plan);
    }

    @Test
    void withoutALogAStandbyThatWasDownAndAnswersByItselfHasFailed() throws Exception {
        ReloadRun run = standbyAnswers(DOWN, SERVES);

        assertEquals(Word.PARTIAL, SimulatedRun.word(run));
        assertInstanceOf(CellState.Failed.class, run.cells().at(0, 1).state());
    }

    @Test
    void aRestartingCoreIsAwaitedSoThatItsLaterAnswerEndsNoFailure() throws Exception {
        ReloadRun run = standbyAnswers(DOWN, CANNOT_TELL, CANNOT_TELL, CANNOT_TELL, SERVES);

        assertEquals(FailedReload.Sign.NAMED, ReloadResults.of(run).failed().getFirst().sign());
    }

    @Test
    void inAListThatLineSparesNoMountOfTheNode() throws Exception {
        ReloadRun run = run(plan(ReloadScope.GLOBAL, 2), c -> c.log("bao-1", coreRestart()));

        assertEquals(2, run.cells().countsOf(1).failed());
        assertEquals(2, run.cells().counts().failed());
    }

    @Test
    void thatLineIsNoFailureWhereAGoodTuneCausesIt() throws Exception {
        ReloadPlan plan =
                named(Plans.sameBinary(Example.BAO_2_7_1, ReloadScope.LOCAL, Pace.CAREFUL, 1));

        ReloadRun run = run(plan, c -> c.log("bao-0", coreRestart()));

        assertEquals(1, run.logs().quotes().size());
        assertEquals(Optional.empty(), StopConditions.badSign(run, 0));
    }

    @Test
    void aRunOfAnEarlierReleaseKeepsItsResultsDespiteThatLine() throws Exception {
        ReloadPlan plan = plan(ReloadScope.GLOBAL, 1);
        run(
                plan,
                c -> {
                    restartEverywhere(c);
                    c.log("bao-1", coreRestart());
                });
        List<ReloadEvent> old =
                stage.journal.events().stream()
                        .map(e ->
                                e instanceof ReloadEvent.Closed c
                                        ? new ReloadEvent.Closed(
                                                c.number(), c.at(), c.verdict(), 10)
                                        : e)
                        .toList();

        assertEquals(3, ReloadRun.of(plan, old).cells().counts().verified());
    }

    @Test
    void withoutAnyNodesLineOrLaterProbeItIsNotVerified() throws Exception {
        ReloadPlan plan = plan(ReloadScope.GLOBAL, 1);
        run(plan, LogProofTest::restartEverywhere);
        List<ReloadEvent> events =
                stage.journal.events().stream()
                        .filter(e -> !(e instanceof ReloadEvent.Closed))
                        .toList();

        for (int n = 0; n < NODES.size(); n++) {
            int node = n;
            Predicate<ReloadEvent> line =
                    e -> e instanceof ReloadEvent.Logged l && l.node() == node;
            Predicate<ReloadEvent> probe =
                    e -> e instanceof ReloadEvent.Probed p && p.place().node() == node;
            for (Stream<ReloadEvent> less :
                    List.of(
                            events.stream().filter(line.negate()),
                            events.stream().filter(probe.negate()),
                            Stream.concat(
                                    events.stream().filter(line.negate()),
                                    events.stream().filter(line)))) {
                assertNotEquals(
                        Word.VERIFIED, Verdicts.of(ReloadRun.of(plan, less.toList())).word());
            }
        }
    }

    @Test
    void aSharedProcessVerifiesOnlyTheMountThatStartedIt() throws Exception {
        ReloadRun run =
                run(
                        plan(ReloadScope.GLOBAL, 2),
                        c -> {
                            restartEverywhere(c);
                            c.log("bao-0", reloaded("docs_1", "docs-1/", null));
                        });

        assertEquals(
                "2 mounts respond on 3 nodes. No log line shows the restart of docs-1/ on bao-1, bao-2.",
                run.verdict().orElseThrow().sentence());
    }

    @Test
    void aLineFromBeforeTheRequestProvesNothing() throws Exception {
        ReloadPlan plan = plan(ReloadScope.LOCAL, 1);
        ScriptedCluster cluster = cluster(plan);
        cluster.whenLogOpens(() -> restartEverywhere(cluster));

        assertEquals(Word.ACCEPTED, SimulatedRun.word(stage.run(cluster, plan)));
    }

    @Test
    void linesOfOtherPeoplesReloadsAreDropped() throws Exception {
        ReloadRun run =
                run(
                        plan(ReloadScope.LOCAL, 1),
                        c -> {
                            c.log("bao-0", reloaded("auth_docs_0", "docs-0/", null));
                            c.log("bao-0", reloaded("docs", "docs-0/", null));
                            c.log("bao-0", of("kv_7", Kind.OTHER, Level.ERROR, "a secret"));
                        });

        assertEquals(Word.ACCEPTED, SimulatedRun.word(run));
        assertEquals(List.of(), stage.journal.events(ReloadEvent.Logged.class));
    }

    @Test
    void byNameALineMustFitPluginPathAndNamespace() {
        ReloadPlan plan =
                Plans.ofPlugin(
                        Example.snapshot(
                                BAO_2_7,
                                List.of(Example.mount("docs-0/", "docs", Plans.OLD)),
                                Plans.ROWS),
                        ReloadScope.LOCAL,
                        PluginType.SECRET,
                        "docs");
        LogFilter filter = new LogFilter(plan, plan.steps().getFirst());

        assertTrue(filter.keep(reloaded("docs", "docs-0/", Namespace.ROOT)).isPresent());
        assertTrue(filter.keep(reloaded("docs", "docs-0/", new Namespace("team"))).isEmpty());
        assertTrue(filter.keep(reloaded("docs", "docs-1/", null)).isEmpty());
        assertTrue(filter.keep(reloaded("wiki", "docs-0/", null)).isEmpty());
    }

    @Test
    void aLineVerifiesNothingIfTheAnswerIsLost() throws Exception {
        ReloadRun run =
                run(
                        plan(ReloadScope.LOCAL, 1),
                        c -> restartEverywhere(c.answers(new Answer.Lost("the line broke"))));

        assertEquals(0, run.cells().counts().verified());
    }

    @Test
    void theLogOfAPerformanceStandbyIsNotReadAndSoNotMissing() throws Exception {
        ReloadRun run =
                run(
                        named(
                                Plans.sameBinary(
                                        Example.ENTERPRISE, ReloadScope.GLOBAL, Pace.TOGETHER, 1)),
                        _ -> {});

        String gaps = String.join(" ", run.logs().gaps());
        assertTrue(gaps.contains("Reseat doesn’t read the logs of performance standbys"), gaps);
        assertFalse(gaps.contains("missing"), gaps);
    }

    @Test
    void aFloodIsBoundedAndHidesNoProof() throws Exception {
        ReloadRun run =
                run(
                        plan(ReloadScope.LOCAL, 1),
                        c -> {
                            IntStream.range(0, 150_000)
                                    .forEach(i ->
                                            c.log(
                                                    "bao-0",
                                                    of(
                                                            "docs_0",
                                                            Kind.OTHER,
                                                            Level.ERROR,
                                                            "error " + i)));
                            restartEverywhere(c);
                        });

        assertEquals(Word.VERIFIED, SimulatedRun.word(run));
        assertEquals(LogWatcher.MOST + 2, stage.journal.events(ReloadEvent.Logged.class).size());
        assertEquals(1, run.logs().gaps().size());
        assertTrue(
                run.verdict()
                        .orElseThrow()
                        .beside()
                        .contains("bao-0 logged an error about docs-0/: “error 0”."));
    }

    @Test
    void leavingARunClosesItsStreamsWhileTheRequestIsOut() throws Exception {
        ReloadPlan plan = plan(ReloadScope.GLOBAL, 1);
        ScriptedCluster cluster = cluster(plan);
        CountDownLatch door = cluster.holdReload();
        RunExecution running = stage.start(cluster, plan);
        cluster.awaitReload();
        assertEquals(3, cluster.openLogs());

        running.leave();

        assertEquals(0, cluster.openLogs());
        door.countDown();
        running.awaitEnd();
    }

    @Test
    void noLogIsOpenedUnlessTheUserAllowsIt() throws Exception {
        ReloadPlan plan = plan(ReloadScope.GLOBAL, 1);
        ScriptedCluster cluster = cluster(plan);
        cluster.allowLogs(false);
        cluster.whenReloadArrives(() -> restartEverywhere(cluster));

        assertEquals(0, stage.run(cluster, plan).cells().counts().verified());
    }

    @Test
    void aProbeThatLeftBeforeTheLineVerifiesNothing() throws Exception {
        ReloadPlan plan = plan(ReloadScope.LOCAL, 1);
        ScriptedCluster cluster = cluster(plan);
        AtomicBoolean sent = new AtomicBoolean();
        AtomicBoolean restarted = new AtomicBoolean();
        cluster.whenReloadArrives(() -> sent.set(true));
        cluster.probes((_, _, _) -> {
            if (restarted.get()) {
                return new Probe.Down(500, "it exits");
            }
            if (sent.get()) {
                restarted.set(true);
                cluster.log("bao-0", reloaded("docs_0", "docs-0/", null));
            }
            return new Probe.Serves();
        });

        stage.run(cluster, plan);

        List<ReloadEvent> events = stage.journal.events();
        int probes = events.indexOf(stage.journal.events(ReloadEvent.Logged.class).getFirst()) + 1;
        assertEquals(
                2,
                events.stream()
                        .skip(probes)
                        .limit(2)
                        .filter(ReloadEvent.Probed.class::isInstance)
                        .count());
        assertEquals(0, ReloadRun.of(plan, events).cells().counts().verified());
    }

    @Test
    void noStreamOpensAgainAfterAHandoverHasBegun() throws Exception {
        ReloadPlan plan = named(Plans.sameBinary(BAO_2_7, ReloadScope.LOCAL, Pace.ONE_BY_ONE, 2));
        List<Integer> open = new CopyOnWriteArrayList<>();

        run(
                plan,
                c -> {
                    open.add(c.openLogs());
                    c.log(
                            "bao-0",
                            of("core", Kind.HANDOVER, Level.INFO, "entering candidate state"));
                });

        assertEquals(List.of(1, 0), open);
    }
}
