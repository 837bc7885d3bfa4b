package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnconfirmedNodes;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RaftPosition;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A standby's answers count from the moment at which raft has brought it the reload.
class LaggingStandbyTest {
    private static final MountReading SAME = new MountReading.Own(OLD, OLD.version(), "");
    private static final String LATE = "bao-1";
    private static final long NEVER = Long.MAX_VALUE;

    private final SimulatedRun stage = new SimulatedRun();

    private static ReloadPlan same(Pace pace, int mounts) {
        return Plans.sameBinary(BAO_2_7, ReloadScope.GLOBAL, pace, mounts);
    }

    /// @param until the time at which the late standby catches up, in milliseconds
    private ScriptedCluster lagging(ReloadPlan plan, long until) {
        return stage.cluster(plan).reads((_, _, _) -> SAME).raft(node -> position(node, until));
    }

    private Part<RaftPosition> position(String node, long until) {
        boolean behind = node.equals(LATE) && now() < until;
        return Example.known(new RaftPosition(behind ? 37 : 38, node.equals("bao-0")));
    }

    private long now() {
        return stage.clock.elapsed().toMillis();
    }

    /// The time of the late standby's last probe, in milliseconds.
    private long probedAt() {
        return stage.journal.events(ReloadEvent.Probed.class).stream()
                .filter(e -> e.place().node() == 1)
                .mapToLong(e -> Duration.between(Example.START, e.at()).toMillis())
                .max()
                .orElseThrow();
    }

    private static boolean after(@Nullable Duration since, long millis) {
        return since != null && since.toMillis() >= millis;
    }

    @ParameterizedTest
    @ValueSource(longs = {700, 4_000, 14_500})
    void aMountThatDiesWhenTheReloadArrivesIsDown(long lag) throws Exception {
        ReloadPlan plan = same(Pace.CAREFUL, 2);
        ScriptedCluster cluster =
                lagging(plan, lag)
                        .probes((node, _, since) ->
                                node.equals(LATE) && after(since, lag + 300) ? DOWN : SERVES);

        ReloadRun run = stage.run(cluster, plan);

        assertInstanceOf(CellState.Down.class, run.cells().at(0, 1).state());
        assertEquals(1, cluster.sends().size());
    }

    @Test
    void aHealthyStandbyThatCatchesUpIsGreen() throws Exception {
        ReloadPlan plan = same(Pace.CAREFUL, 1);

        ReloadRun run = stage.run(lagging(plan, 9_000), plan);

        assertTrue(run.verdict().orElseThrow().confirmed());
        assertTrue(probedAt() <= 9_250 + RaftWait.START.toMillis(), "no pause overshoots");
    }

    @Test
    void standbysThatFollowAtOnceCostOnlyTheMeasuredDelay() throws Exception {
        ReloadPlan plan = same(Pace.CAREFUL, 1);

        ReloadRun run = stage.run(lagging(plan, 0), plan);

        assertTrue(run.verdict().orElseThrow().confirmed());
        assertTrue(probedAt() < RaftWait.START.toMillis() + 100, probedAt() + " ms");
        assertEquals(List.of(), stage.journal.events(ReloadEvent.RaftChecked.class));
    }

    @Test
    void withoutAnIndexTwoSecondsPass() throws Exception {
        ReloadPlan plan = same(Pace.CAREFUL, 1);

        ReloadRun run = stage.run(stage.cluster(plan).reads((_, _, _) -> SAME), plan);

        assertTrue(run.verdict().orElseThrow().confirmed());
        assertEquals(2, stage.clock.elapsed().toSeconds());
    }

    @Test
    void aStandbyThatStaysBehindIsUnconfirmedAndStopsTheRun() throws Exception {
        ReloadPlan plan = same(Pace.CAREFUL, 2);
        ScriptedCluster cluster = lagging(plan, NEVER);

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(1, cluster.sends().size());
        assertEquals(Stop.Code.UNCONFIRMED, run.stopped().orElseThrow().code());
        assertInstanceOf(CellState.Unknown.class, run.cells().at(0, 1).state());
        assertTrue(run.verdict().orElseThrow().beside().contains("on its way to bao-1"));
    }

    @Test
    void aMoveThatAStandbyHasNotReceivedIsUnconfirmedToo() throws Exception {
        ReloadPlan plan = SimulatedRun.global(1);
        ScriptedCluster cluster =
                lagging(plan, NEVER)
                        .reads((node, _, since) ->
                                ScriptedCluster.own(
                                        since == null || node.equals(LATE) ? OLD : NEW));

        Verdict verdict = stage.run(cluster, plan).verdict().orElseThrow();

        assertEquals(Verdict.Detail.UNCONFIRMED, verdict.detail());
        assertTrue(verdict.sentence().startsWith("bao-1 couldn’t be checked."), verdict::sentence);
    }

    @Test
    void aNewBuildThatSomebodyElseStartedThereDoesNotEndTheWait() throws Exception {
        ReloadPlan plan = SimulatedRun.global(1);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .raft(node -> position(node, 4_000))
                        .probes((node, _, since) ->
                                node.equals(LATE) && after(since, 4_300) ? DOWN : SERVES);

        assertInstanceOf(CellState.Down.class, stage.run(cluster, plan).cells().at(0, 1).state());
    }

    @Test
    void aMoveThatShowsAtOnceWaitsForNothing() throws Exception {
        ReloadPlan plan = SimulatedRun.global(1);

        ReloadRun run = stage.run(stage.cluster(plan).raft(node -> position(node, 0)), plan);

        assertEquals(Word.VERIFIED, SimulatedRun.word(run));
        assertTrue(probedAt() < 100, probedAt() + " ms");
    }

    @Test
    void aMoveHasItsWholeTimeLimitAfterTheStandbyHasCaughtUp() throws Exception {
        ReloadPlan plan = SimulatedRun.global(1);
        ScriptedCluster cluster =
                lagging(plan, 14_000)
                        .reads((node, _, since) ->
                                ScriptedCluster.own(
                                        after(since, node.equals(LATE) ? 18_000 : 0) ? NEW : OLD));

        assertEquals(Word.VERIFIED, SimulatedRun.word(stage.run(cluster, plan)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bao-0", LATE})
    void anIndexThatCannotBeReadShowsNothing(String silent) throws Exception {
        ReloadPlan plan = same(Pace.CAREFUL, 1);
        ScriptedCluster cluster =
                lagging(plan, 0)
                        .raft(node ->
                                node.equals(silent)
                                        ? new Part.Unreadable<>(Example.refused())
                                        : position(node, 0));

        assertEquals(
                Verdict.Detail.UNCONFIRMED,
                stage.run(cluster, plan).verdict().orElseThrow().detail());
    }

    @Test
    void aTokenThatMayOnlyProbeDoesNotTrustTheOldProcessEither() throws Exception {
        ReloadPlan plan = same(Pace.CAREFUL, 1);
        ScriptedCluster cluster =
                lagging(plan, NEVER).reads((_, _, _) -> new MountReading.NotTold());

        assertEquals(List.of(LATE), UnconfirmedNodes.nodes(stage.run(cluster, plan)));
    }

    @Test
    void aStandbyGetsTheTimeThatTheActiveNodeTookForAList() throws Exception {
        ReloadPlan plan = same(Pace.TOGETHER, 4);
        ScriptedCluster cluster =
                lagging(plan, 4_000)
                        .whenReloadArrives(() -> stage.clock.pause(Duration.ofSeconds(4)))
                        .probes((node, mount, since) ->
                                node.equals(LATE) && mount.equals("docs-3/") && after(since, 3_000)
                                        ? DOWN
                                        : SERVES);

        assertInstanceOf(CellState.Down.class, stage.run(cluster, plan).cells().at(3, 1).state());
    }

    @Test
    void aListIsProbedAgainWhileASlowStandbyHoldsProbesBack() throws Exception {
        ReloadPlan plan = same(Pace.TOGETHER, 2);
        ScriptedCluster cluster =
                lagging(plan, 0)
                        .probes((node, mount, since) -> {
                            if (!node.equals(LATE) || since == null) {
                                return SERVES;
                            }
                            if (mount.equals("docs-0/") && !after(since, 3_000)) {
                                stage.clock.pause(Duration.ofSeconds(3).minus(since));
                            }
                            return mount.equals("docs-1/") && after(since, 3_000) ? DOWN : SERVES;
                        });

        assertInstanceOf(CellState.Down.class, stage.run(cluster, plan).cells().at(1, 1).state());
    }

    @Test
    void checkingAgainTrustsTheStandbyOnlyOnceItHasCaughtUp() throws Exception {
        ReloadPlan plan = same(Pace.CAREFUL, 1);
        ScriptedCluster cluster = lagging(plan, 60_000);
        ReloadRun run = stage.run(cluster, plan);

        ReloadRun behind = stage.again(run, cluster);
        stage.clock.pass(Duration.ofMinutes(1));
        ReloadRun caughtUp = stage.again(behind, cluster);

        assertFalse(behind.checkedAgain().orElseThrow().allWell());
        assertInstanceOf(CellState.Unknown.class, behind.cells().at(0, 1).state());
        assertTrue(caughtUp.checkedAgain().orElseThrow().allWell());
        assertInstanceOf(CellState.Unverified.class, caughtUp.cells().at(0, 1).state());
    }

    @Test
    void aStandbyIsNotReloadedBeforeItHasTheVersionThatWasSet() throws Exception {
        Mount docs = Example.mount("docs/", "docs", OLD);
        ReloadChoice choice =
                new ReloadChoice(
                        new ReloadTarget.OfMounts(List.of(docs.path())),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        Example.threeNodes().stream().map(Node::asked).toList(),
                        null);
        ReloadPlan plan =
                Plans.of(
                        Example.snapshot(BAO_2_7, List.of(docs), Plans.ROWS),
                        Plans.moving(choice, NEW.version()));
        ScriptedCluster cluster = lagging(plan, NEVER);
        cluster.reads((_, _, _) ->
                new MountReading.Own(
                        cluster.sends().size() > 1 ? NEW : OLD,
                        (cluster.sends().isEmpty() ? OLD : NEW).version(),
                        ""));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(2, cluster.sends().size(), "the version, and the active node");
        assertTrue(
                run.stopped().orElseThrow().why().contains("bao-1 lags behind"),
                run.stopped()::toString);
    }

    @Test
    void aStandbyIsNotReloadedBeforeItHasWhatTheActiveNodeHasMigrated() throws Exception {
        ReloadPlan plan = Plans.nodeByNode(BAO_2_7, 1);
        ScriptedCluster cluster = stage.cluster(plan).raft(node -> position(node, NEVER));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(1, cluster.sends().size());
        assertTrue(
                run.stopped().orElseThrow().why().contains("bao-1 lags behind"),
                run.stopped()::toString);
    }
}
