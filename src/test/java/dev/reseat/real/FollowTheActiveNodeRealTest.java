package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.WallClock;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.SharedVault;
import dev.reseat.servers.Steering;
import dev.reseat.session.StartResult;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Another node becomes active during or right after a reload. Only the active node of HashiCorp Vault runs plugins, so the
/// verdict is about the one that is active at the end.
@SharedVault
class FollowTheActiveNodeRealTest {
    private static final PluginFile NEXT = LabPlugins.engine("v1.1.0");
    private static final int ELECTIONS = 5;

    private final RaftCluster cluster;
    private final MemoryJournal journal = new MemoryJournal();
    private final ServerNode active;
    private final long audited;

    FollowTheActiveNodeRealTest(RaftCluster cluster) {
        this.cluster = cluster;
        this.active = cluster.active();
        this.audited = active.audit().size();
    }

    @BeforeEach
    void mount() {
        for (String mount : new String[] {"first", "second"}) {
            cluster.setUp().mount(mount, LabPlugins.engine("v1.0.0"));
            cluster.setUp().tune(mount, "v1.1.0");
        }
    }

    @AfterEach
    void restore() {
        for (ServerNode node : cluster.nodes()) {
            NEXT.installInto(node.pluginDirectory());
            NEXT.unsteer(node.pluginDirectory());
        }
        cluster.revive();
        cluster.api().delete("sys/mounts/first").ok();
        cluster.api().delete("sys/mounts/second").ok();
    }

    @Test
    void thePlanNamesTheNodesThatNeedTheNewFile() {
        try (Operator operator = Operator.at(active.address(), cluster.rootToken())) {
            List<String> standbys =
                    Operator.known(operator.read().nodes()).stream()
                            .filter(n -> !n.active())
                            .map(Node::name)
                            .toList();

            ReloadPlan plan = operator.plan(Operator.mounts("first/"), ReloadScope.LOCAL);

            assertEquals(2, standbys.size());
            assertTrue(
                    plan.checks().stream()
                            .map(Check::text)
                            .anyMatch(text ->
                                    standbys.stream().allMatch(text::contains)
                                            && text.contains(NEXT.sha256().substring(0, 8))),
                    plan.checks()::toString);
        }
    }

    /// A sealed node proves nothing. After the last answer, only the node's next answers can show the step-down.
    @ParameterizedTest
    @CsvSource({"step-down, 1", "seal, 0"})
    void aMountThatTheNextActiveNodeCannotStartIsDown(String lost, int step) {
        // The same node can win the election after its step-down, which is no failover.
        for (int election = 0; election < ELECTIONS; election++) {
            Instant since = RaftCluster.leadsSince(active);
            ReloadRun run = reloadLosingTheLead(lost, step);
            if (leaderAfter(since) != active) {
                assertDeadAtTheNext(run);
                return;
            }
            restore();
            mount();
        }
        fail(active.name() + " has won each election");
    }

    /// Waits for a node whose lead has begun after that time.
    private ServerNode leaderAfter(Instant since) {
        return Await.value(
                "an election has ended",
                Await.PATIENCE,
                () -> {
                    ServerNode leader = cluster.leading();
                    return leader != null && RaftCluster.leadsSince(leader).isAfter(since)
                            ? leader
                            : null;
                });
    }

    private ReloadRun reloadLosingTheLead(String lost, int step) {
        removeFromStandbys();
        cluster.awaitCatchUp();
        return reload(
                progress -> {
                    if (progress.run().newest().orElse(null) instanceof ReloadEvent.Answered a
                            && a.step() == step) {
                        cluster.api(active).put("sys/" + lost, Map.of()).ok();
                    }
                },
                _ -> {});
    }

    @Test
    void aNodeThatStandsStillHasFailedNothingThatTheNextOneServes() {
        NEXT.steer(active.pluginDirectory(), Steering.asBuilt().setUpTakes(Duration.ofSeconds(1)));

        ReloadRun run =
                during(
                        1,
                        () -> {
                            awaitReloads(1);
                            active.pause();
                            new WallClock().pause(Duration.ofSeconds(12));
                            next();
                            active.resume();
                        });

        ServerNode next = next();
        // The node that stood still may go on calling itself active until it restarts.
        cluster.stop(active);

        assertServedBy(next, run);
        // Unknown if the answer counted as lost before the node went on, otherwise unfinished.
        Findings found = new Findings(run);
        assertTrue(
                List.of(Verdict.Word.UNKNOWN, Verdict.Word.PARTIAL).contains(found.word()),
                found::whole);
    }

    @Test
    void afterACrashTheNextNodeIsCheckedAgain() {
        NEXT.steer(active.pluginDirectory(), Steering.asBuilt().setUpTakes(Duration.ofSeconds(3)));

        ReloadRun run =
                during(
                        2,
                        () -> {
                            awaitReloads(2);
                            cluster.kill(active);
                        });

        assertEquals(Verdict.Word.UNKNOWN, run.verdict().orElseThrow().word());
        assertServedBy(next(), run);
    }

    /// Waits until the active node has received so many reloads in this test. The plugin is still being set up then.
    private void awaitReloads(int count) {
        Await.until(
                "the request arrived",
                () ->
                        active.audit().requestsSince(audited, "sys/plugins/reload/backend").size()
                                == count);
    }

    private ServerNode next() {
        return Await.value(
                "another node is active",
                Await.PATIENCE,
                () ->
                        cluster.nodes().stream()
                                .filter(n -> n != active && n.running() && n.api().health() == 200)
                                .findFirst()
                                .orElse(null));
    }

    private void removeFromStandbys() {
        cluster.standbys().forEach(node -> NEXT.removeFrom(node.pluginDirectory()));
    }

    /// Acts once so many requests are sent.
    private ReloadRun during(int sent, Runnable act) {
        return reload(
                _ -> {},
                running -> {
                    Await.until(
                            "the request is sent",
                            () ->
                                    running.ended()
                                            || journal.events(ReloadEvent.Sent.class).size()
                                                    >= sent);
                    act.run();
                });
    }

    /// Reloads both mounts, one after the other.
    ///
    /// @param atEvent the run waits for it
    private ReloadRun reload(Consumer<Progress> atEvent, Consumer<StartResult.Begun> meanwhile) {
        ServerNode entry = cluster.standbys().getFirst();
        try (Operator operator = Operator.at(entry.address(), cluster.rootToken())) {
            ReloadPlan plan =
                    operator.plan(
                            Operator.mounts("first/", "second/"),
                            ReloadScope.LOCAL,
                            Pace.ONE_BY_ONE);
            StartResult.Begun running = operator.start(plan, journal, atEvent);
            meanwhile.accept(running);
            ReloadRun run = Operator.ended(running);
            for (ReloadEvent e :
                    EndedRuns.checkAgain(
                            run,
                            operator.cluster(),
                            new WallClock(),
                            Executors.newVirtualThreadPerTaskExecutor())) {
                run = run.after(e);
            }
            return run;
        }
    }

    private void assertDeadAtTheNext(ReloadRun run) {
        ServerNode next = next();
        assertEquals(404, cluster.api(next).get("first/info").status());
        assertInstanceOf(CellState.Down.class, run.cells().at(0, 0).state());
        assertEquals(next.address().toString(), run.nodes().getFirst().asked().value());
        Verdict verdict = run.verdict().orElseThrow();
        assertEquals(Verdict.Word.FAILED, verdict.word(), verdict::toString);
        assertTrue(verdict.sentence().contains(" down on "), verdict::sentence);
        NextStep heal = EndedRuns.nextSteps(run).getFirst();
        assertEquals(NextStep.Kind.HEAL, heal.kind());
        assertEquals(next.address().toString(), heal.nodes().getFirst().asked().value());
    }

    private void assertServedBy(ServerNode next, ReloadRun run) {
        assertEquals("v1.1.0", cluster.setUp().info("first").version());
        assertEquals(next.address().toString(), run.nodes().getFirst().asked().value());
        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 0).state());
        assertTrue(run.checkedAgain().orElseThrow().down().isEmpty(), run.checkedAgain()::toString);
    }
}
