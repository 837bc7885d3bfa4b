package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.ScriptedCluster.own;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.RunningReload;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The checks before a step share one wave of readings. None of them is dropped or older for that.
class StepChecksTest {
    private static final Part<List<Node>> OTHER_LEADER =
            known(
                    List.of(
                            Example.node("bao-0", NodeRole.STANDBY),
                            Example.node("bao-1", NodeRole.ACTIVE)));

    private final SimulatedRun stage = new SimulatedRun();
    private final ReloadPlan plan = SimulatedRun.local(1);
    private final ScriptedCluster cluster = stage.cluster(plan);

    /// The calls of the checks. The request doesn't mark their end, because a watcher starts to read beside it.
    private List<String> checks = List.of();

    @BeforeEach
    void keepTheCallsOfTheChecks() {
        stage.journal.atIntent(() -> checks = cluster.calls());
    }

    private Stop.Code stop(ReloadRun run) {
        return run.stopped().orElseThrow().code();
    }

    private long beforeReload(String call) {
        return cluster.calls().stream()
                .takeWhile(c -> !c.startsWith("reload"))
                .filter(c -> c.startsWith(call))
                .count();
    }

    private boolean passed(int seconds) {
        return stage.clock.elapsed().toSeconds() >= seconds;
    }

    @Test
    void eachFactIsReadOnce() throws Exception {
        // Nothing follows the checks if the intent can't be written.
        stage.journal.failFrom(1);

        stage.run(cluster, plan);

        assertEquals(
                List.of("nodes", "probe bao-0 docs-0/", "read bao-0 docs-0/", "token"),
                cluster.calls().stream().sorted().toList());
    }

    @Test
    void ofSeveralReasonsTheFirstCheckHasItsSayAndTheOthersLeaveNoEvent() throws Exception {
        cluster.reads((_, _, _) -> new MountReading.NoMount())
                .running(() -> known(List.of(new RunningReload(""))))
                .nodes(() -> OTHER_LEADER)
                .token(() -> {
                    stage.clock.pause(Duration.ofMillis(200));
                    return new Part.Unreadable<>(new VaultFailure.TokenRefused(Example.tried()));
                });

        assertEquals(Stop.Code.TOKEN_REFUSED, stop(stage.run(cluster, plan)));
        assertEquals(List.of(), stage.journal.events(ReloadEvent.NotRead.class));
        assertEquals(List.of(), stage.journal.events(ReloadEvent.Probed.class));
    }

    @Test
    void aNodeThatHasNotShownItsClusterGetsNoTokenBeforeTheNodesAreChecked() throws Exception {
        cluster.unidentified(plan.nodes().getFirst().asked());
        cluster.nodes(() -> OTHER_LEADER);

        stage.run(cluster, plan);

        assertEquals(Set.of("token", "nodes"), Set.copyOf(cluster.calls()));
    }

    @Test
    void aSlowListOfNodesDoesNotLeaveTheMountsReadingOld() throws Exception {
        cluster.nodes(
                        () -> {
                            stage.clock.pause(Duration.ofSeconds(9));
                            return known(Example.threeNodes());
                        })
                .reads((_, _, _) -> passed(9) ? new MountReading.NoMount() : own(OLD));

        assertEquals(Stop.Code.MOUNTS_CHANGED, stop(stage.run(cluster, plan)));
    }

    @Test
    void aSlowProbeIsSentOnce() throws Exception {
        cluster.probes((_, _, _) -> {
            stage.clock.pause(Duration.ofSeconds(9));
            return RecordedCalls.SERVES;
        });

        stage.run(cluster, plan);

        assertEquals(1, beforeReload("probe"));
    }

    @Test
    void afterASlowAnswerTheLeadIsCheckedAgain() throws Exception {
        cluster.nodes(() -> passed(10) ? OTHER_LEADER : known(Example.threeNodes()))
                .probes((_, _, _) -> {
                    stage.clock.pause(Duration.ofSeconds(40));
                    return RecordedCalls.SERVES;
                });

        assertEquals(Stop.Code.NODES_CHANGED, stop(stage.run(cluster, plan)));
        assertEquals(List.of(), cluster.sends());
    }

    /// Lets a reading wait in the client's queue.
    private void queue(int seconds) {
        stage.clock.pause(Duration.ofSeconds(seconds));
        cluster.pacing().queue(Duration.ofSeconds(seconds));
    }

    @Test
    void afterEachLongWaitTheChecksAreMadeAgainWithTheLeaderLast() throws Exception {
        AtomicInteger refused = new AtomicInteger();
        cluster.reads((_, _, since) -> {
            if (refused.incrementAndGet() <= 2) {
                cluster.pacing().waitLong();
            }
            return own(since == null ? OLD : NEW);
        });

        assertEquals(Word.VERIFIED, SimulatedRun.word(stage.run(cluster, plan)));
        assertEquals(3, beforeReload("token"));
        assertEquals("nodes", checks.getLast());
    }

    @Test
    void aThirdOutdatedPassStopsWithoutSending() throws Exception {
        cluster.reads((_, _, _) -> {
            cluster.pacing().waitLong();
            return own(OLD);
        });

        assertEquals(Stop.Code.CHECK_FAILED, stop(stage.run(cluster, plan)));
        assertEquals(3, beforeReload("token"));
        assertEquals(List.of(), cluster.sends());
    }

    @Test
    void aDistantServerStillGetsItsChange() throws Exception {
        cluster.nodes(() -> {
            stage.clock.pause(Duration.ofSeconds(2));
            return known(Example.threeNodes());
        });

        assertEquals(Word.VERIFIED, SimulatedRun.word(stage.run(cluster, plan)));
    }

    @Test
    void spacingCausesNoSecondPassButTheLeaderIsReadLast() throws Exception {
        cluster.probes((_, _, _) -> {
            queue(20);
            return RecordedCalls.SERVES;
        });

        assertEquals(Word.VERIFIED, SimulatedRun.word(stage.run(cluster, plan)));
        assertEquals(1, beforeReload("token"));
        assertEquals("nodes", checks.getLast());
    }

    @Test
    void afterASecondBlockTheStepIsFinishedAndNoOtherBegins() throws Exception {
        ReloadPlan two = SimulatedRun.local(2);
        ScriptedCluster blocking = stage.cluster(two);
        blocking.probes((_, _, since) -> {
            if (since != null) {
                blocking.pacing().block("a quota has blocked Reseat");
            }
            return RecordedCalls.SERVES;
        });

        ReloadRun run = stage.run(blocking, two);

        assertEquals(1, blocking.sends().size());
        assertEquals(1, run.cells().counts().verified());
        assertTrue(run.stopped().orElseThrow().why().contains("a quota has blocked Reseat"));
    }

    @Test
    void aReadingThatALimitKeepsRefusingStopsTheRun() throws Exception {
        cluster.nodes(() ->
                new Part.Unreadable<>(
                        new VaultFailure.RateLimited(
                                Example.tried(), VaultFailure.RATE_LIMITED, "")));

        assertTrue(stage.run(cluster, plan).stopped().orElseThrow().why().contains("rate limit"));
        assertEquals(List.of(), cluster.sends());
    }

    @Test
    void waitingForAStandbyRepeatsNoFailedProbe() throws Exception {
        ReloadPlan global = SimulatedRun.global(1);
        ScriptedCluster lagging =
                stage.cluster(global)
                        .reads((node, _, since) ->
                                node.equals("bao-2")
                                        ? new MountReading.Own(OLD, OLD.version(), "")
                                        : own(since == null ? OLD : NEW))
                        .probes((_, _, since) ->
                                since == null ? RecordedCalls.DOWN : RecordedCalls.SERVES);

        stage.run(lagging, global);

        assertEquals(1, lagging.sends().size());
        assertEquals(
                3,
                lagging.calls().stream()
                        .takeWhile(c -> !c.startsWith("reload"))
                        .filter(c -> c.startsWith("probe"))
                        .count());
    }

    @Test
    void aLimitedTokenReadsTheLeadBeforeTheLastProbesTakeItsUses() throws Exception {
        ReloadPlan limited = limited(SimulatedRun.local(2));
        ScriptedCluster scripted = stage.cluster(limited);

        stage.run(scripted, limited);

        List<String> calls = scripted.calls();
        List<String> last = calls.subList(calls.lastIndexOf("answered"), calls.size());
        assertTrue(last.indexOf("nodes") < last.indexOf("read bao-0 docs-0/"), last::toString);
    }

    private static ReloadPlan limited(ReloadPlan plan) {
        return plan.with(
                plan.origin(),
                List.of(
                        new Check(
                                Check.Level.WARNING,
                                Check.Code.TOKEN_USES_LIMITED,
                                "40 uses left")));
    }

    @Test
    void aFailedProbeIsNotRepeatedForItsAge() throws Exception {
        cluster.nodes(
                        () -> {
                            stage.clock.pause(Duration.ofSeconds(9));
                            return known(Example.threeNodes());
                        })
                .probes((_, _, since) -> since == null ? RecordedCalls.DOWN : RecordedCalls.SERVES);

        stage.run(cluster, plan);

        assertEquals(1, beforeReload("probe"));
    }

    @Test
    void afterWaitingForAnotherReloadTheLeadIsCheckedAgain() throws Exception {
        ReloadPlan two = SimulatedRun.local(2);
        ScriptedCluster busy = stage.cluster(two);
        busy.running(() ->
                        known(
                                busy.sends().isEmpty() || passed(20)
                                        ? List.of()
                                        : List.of(new RunningReload(""))))
                .nodes(() -> passed(10) ? OTHER_LEADER : known(Example.threeNodes()));

        assertEquals(Stop.Code.NODES_CHANGED, stop(stage.run(busy, two)));
        assertEquals(1, busy.sends().size());
    }

    @Test
    void whatAnotherReloadHasCausedMeanwhileIsNoStateBeforeTheStep() throws Exception {
        ReloadPlan two = SimulatedRun.local(2);
        ScriptedCluster busy = stage.cluster(two);
        BooleanSupplier other = () -> !busy.sends().isEmpty() && !passed(20);
        busy.running(() -> known(other.getAsBoolean() ? List.of(new RunningReload("")) : List.of()))
                .probes((_, mount, _) ->
                        other.getAsBoolean() && mount.equals("docs-1/")
                                ? RecordedCalls.DOWN
                                : RecordedCalls.SERVES);

        ReloadRun run = stage.run(busy, two);

        assertEquals(Word.VERIFIED, SimulatedRun.word(run));
        assertTrue(
                stage.journal.events(ReloadEvent.Probed.class).stream()
                        .noneMatch(e -> e.probe() instanceof Probe.Down));
    }

    @Test
    void whatWasRefusedToAReplacedTokenIsAskedAgain() throws Exception {
        AtomicBoolean first = new AtomicBoolean(true);
        cluster.replaceToken();
        cluster.running(() ->
                first.getAndSet(false)
                        ? new Part.Unreadable<>(new VaultFailure.TokenRefused(Example.tried()))
                        : known(List.of(new RunningReload(""))));

        assertEquals(Stop.Code.RELOAD_RUNNING, stop(stage.run(cluster, plan)));
    }

    @Test
    void aLimitedTokenSpendsNoUseOnChecksAfterTheOneThatStops() throws Exception {
        ReloadPlan limited = limited(plan);
        ScriptedCluster changed = stage.cluster(limited).nodes(() -> OTHER_LEADER);

        stage.run(changed, limited);

        assertEquals(List.of("token", "nodes"), changed.calls());
    }

    @Test
    void aChangeOfTheLeadDuringTheLastProbesIsNoticed() throws Exception {
        ReloadPlan two = SimulatedRun.local(2);
        ScriptedCluster moving = stage.cluster(two);
        AtomicBoolean moved = new AtomicBoolean();
        moving.nodes(() -> moved.get() ? OTHER_LEADER : known(Example.threeNodes()))
                .probes((_, mount, _) -> {
                    moved.compareAndSet(
                            false, moving.sends().size() == 2 && mount.equals("docs-0/"));
                    return RecordedCalls.SERVES;
                });

        assertEquals("bao-1", stage.run(moving, two).takenOver().orElseThrow().node());
    }
}
