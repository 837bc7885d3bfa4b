package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.ENTERPRISE;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.LOST;
import static dev.reseat.fakes.ScriptedCluster.own;
import static dev.reseat.reload.SimulatedRun.global;
import static dev.reseat.reload.SimulatedRun.local;
import static dev.reseat.reload.SimulatedRun.word;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.PluginBuild;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// Time limits for nodes and participants after the answer, and the states of late ones.
class RunnerTimeLimitsTest {
    private final SimulatedRun stage = new SimulatedRun();

    @Test
    void aClockSetAheadInMidRunMakesNoNodeLate() throws Exception {
        ReloadPlan plan = global(1);
        AtomicInteger readings = new AtomicInteger();
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .reads((node, _, since) -> {
                            if (since == null || !node.equals("bao-2")) {
                                return own(since == null ? OLD : NEW);
                            }
                            if (readings.incrementAndGet() == 1) {
                                stage.clock.set(Duration.ofHours(1));
                            }
                            return own(readings.get() < 6 ? OLD : NEW);
                        });

        ReloadRun run = stage.run(cluster, plan);

        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 2).state());
        assertEquals(Word.VERIFIED, word(run));
    }

    /// Vault from 1.21 answers about a mount only after its reload.
    @Test
    void aMountThatTellsNothingDuringItsReloadIsReloading() throws Exception {
        ReloadPlan plan = local(1);
        ScriptedCluster cluster = stage.cluster(plan);
        cluster.reads((_, _, since) ->
                        since == null && !stage.journal.events(ReloadEvent.Intended.class).isEmpty()
                                ? new MountReading.NotReadable(
                                        new VaultFailure.TimedOut(
                                                Example.tried(), Duration.ofSeconds(10)))
                                : own(since == null ? OLD : NEW))
                .whenReloadArrives(
                        () -> Await.until("the mount was read", () -> !silences().isEmpty()));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(List.of("no answer while it reloads"), silences());
        assertEquals(Word.VERIFIED, word(run));
    }

    private List<String> silences() {
        return stage.journal.events(ReloadEvent.NotRead.class).stream()
                .map(ReloadEvent.NotRead::why)
                .toList();
    }

    @Test
    void slowNodeIsVerifiedAndOneThatStaysOldIsLateAndOneThatIsAwayIsUnknown() throws Exception {
        ReloadPlan plan = Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.TOGETHER, 3);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .reads((node, mount, since) -> {
                            if (since != null && node.equals("bao-2")) {
                                return switch (mount) {
                                    case "docs-0/" -> own(since.toSeconds() < 6 ? OLD : NEW);
                                    case "docs-1/" -> own(OLD);
                                    default -> new MountReading.NotReadable(Example.refused());
                                };
                            }
                            return own(since == null ? OLD : NEW);
                        });
        ReloadRun run = stage.run(cluster, plan);

        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 2).state());
        CellState late = run.cells().at(1, 2).state();
        assertTrue(
                assertInstanceOf(CellState.Unknown.class, late)
                        .why()
                        .contains("runs v1.0.0, not v2.0.0"),
                late::detail);
        assertInstanceOf(CellState.Unknown.class, run.cells().at(2, 2).state());
        assertEquals(Word.PARTIAL, word(run));
        Duration took = Duration.between(Example.START, stage.clock.now());
        assertTrue(took.toSeconds() >= 15 && took.toSeconds() <= 17, took.toString());
    }

    @Test
    void nodeThatHadFailedBeforeIsGivenItsTime() throws Exception {
        ReloadPlan plan = global(1);
        PluginBuild nothing = Example.build("", "");
        ReloadRun run =
                stage.run(
                        stage.cluster(plan)
                                .reads((node, _, since) ->
                                        node.equals("bao-1")
                                                ? own(
                                                        since == null || since.toMillis() < 1500
                                                                ? nothing
                                                                : NEW)
                                                : own(since == null ? OLD : NEW)),
                        plan);

        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 1).state());
    }

    @Test
    void nodeThatRanAnotherBuildThanTheSameBinaryIsGivenItsTime() throws Exception {
        ReloadPlan plan = Plans.sameBinary(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 1);
        ReloadRun run =
                stage.run(
                        stage.cluster(plan)
                                .reads((node, _, since) ->
                                        new MountReading.Own(
                                                node.equals("bao-1")
                                                                && (since == null
                                                                        || since.toMillis() < 1500)
                                                        ? NEW
                                                        : OLD,
                                                OLD.version(),
                                                "")),
                        plan);

        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 1).state());
        assertInstanceOf(CellState.Unverified.class, run.cells().at(0, 0).state());
        assertEquals(Word.ACCEPTED, word(run));
    }

    @Test
    void lostAnswerIsUnknownWhateverShowsAndTheNodesAreGivenFiveSeconds() throws Exception {
        ReloadPlan plan = local(2);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .answers(LOST)
                        .reads((_, _, since) ->
                                own(since == null || since.toSeconds() < 3 ? OLD : NEW));
        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Word.UNKNOWN, word(run));
        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 0).state());
        assertEquals(1, cluster.sends().size(), "nothing is sent after a lost answer");
    }

    @Test
    void statusOfAClusterWideReloadIsFollowedForFiveMinutes() throws Exception {
        ReloadPlan plan = Plans.changing(ENTERPRISE, ReloadScope.GLOBAL, Pace.CAREFUL, 1);
        ScriptedCluster cluster = stage.cluster(plan);
        cluster.status(() ->
                known(
                        new ReloadStatus(
                                Duration.between(Example.START, stage.clock.now()).toSeconds() < 100
                                        ? List.of()
                                        : List.of(new ReloadStatus.Report("c1fd", "")))));
        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Word.DISPATCHED, word(run));
        assertEquals(1, run.status().orElseThrow().reports().size());
        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 0).state());
        assertInstanceOf(CellState.Unknown.class, run.cells().at(0, 1).state());
        Duration took = Duration.between(Example.START, stage.clock.now());
        assertTrue(took.toSeconds() >= 300 && took.toSeconds() < 310, took.toString());
        assertTrue(cluster.calls().contains("status request-1"));
    }

    @Test
    void statusIsFollowedUntilWatchingEnds() throws Exception {
        ReloadPlan plan = Plans.changing(ENTERPRISE, ReloadScope.GLOBAL, Pace.CAREFUL, 1);
        AtomicReference<RunExecution> running = new AtomicReference<>();
        ScriptedCluster cluster = stage.cluster(plan);
        CountDownLatch door = cluster.holdReload();
        cluster.status(() -> {
            running.get().stopWatching();
            return known(new ReloadStatus(List.of()));
        });
        running.set(stage.start(cluster, plan));
        door.countDown();
        running.get().awaitEnd();

        assertTrue(Duration.between(Example.START, stage.clock.now()).toSeconds() < 30);
        assertEquals(Word.DISPATCHED, word(running.get().progress().run()));
    }
}
