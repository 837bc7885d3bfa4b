package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.RunId;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.TemporaryMount;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class JournaledRunsTest {
    private final ReloadPlan plan =
            Plans.sameBinary(
                    TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.7.2")),
                    ReloadScope.LOCAL,
                    Pace.CAREFUL,
                    1);
    private final ScriptedCluster cluster = new ScriptedCluster(plan, new FakeClock());
    private final JournaledRuns runs =
            new JournaledRuns(
                    MemoryJournal::new,
                    new FakeClock(),
                    Runnable::run,
                    new MemoryTemporaryMounts());

    /// A connection to the cluster that a plan is for.
    private static Connection here(Cluster cluster, ReloadPlan plan) {
        return Example.connection(
                cluster, "here", Environment.LOCAL, new NodeAddress(plan.origin().address()));
    }

    @Test
    void whatARehearsalLeftIsRemovedAtTheNextConnection() throws Exception {
        NodeAddress address = new NodeAddress(plan.origin().address());
        MemoryTemporaryMounts left = new MemoryTemporaryMounts();
        left.add(
                new TemporaryMount(
                        "reseat-rehearsal-1",
                        address,
                        "",
                        Namespace.ROOT,
                        PluginType.SECRET,
                        "v1.0.0",
                        "v2.0.0"));
        cluster.reads((_, _, _) -> new MountReading.NoMount());

        JournaledRuns leaving =
                new JournaledRuns(MemoryJournal::new, new FakeClock(), Runnable::run, left);
        leaving.connected(here(cluster, plan));

        assertEquals(List.of(), left.all());
        assertEquals(
                List.of("DELETE", "DELETE"),
                cluster.sends().stream().map(PlannedRequest::method).toList());
    }

    /// No server tells which mounts can't save, so the next connection would take them for healthy.
    @Test
    void aMountThatCannotSaveIsRememberedAfterARestart() throws Exception {
        ReloadPlan stuck = Plans.changing(Example.BAO_2_6, ReloadScope.LOCAL, Pace.CAREFUL, 1);
        MemoryJournal journal = new MemoryJournal();
        FakeClock clock = new FakeClock();
        RunExecution run =
                new Runner(
                                new ScriptedCluster(stuck, clock)
                                        .probes((_, _, since) ->
                                                since == null
                                                        ? new Probe.Down(404, "backend is nil")
                                                        : RecordedCalls.SERVES),
                                journal,
                                clock,
                                clock.threads())
                        .start(stuck, SecretValues.NONE, _ -> {});
        run.awaitEnd();
        ScriptedCluster later = new ScriptedCluster(stuck, clock);

        new JournaledRuns(() -> journal, clock, Runnable::run, new MemoryTemporaryMounts())
                .connected(here(later, stuck));

        assertEquals(List.of("docs-0/ at " + stuck.nodes().getFirst().asked()), later.unsaved());
    }

    /// A cut reload can leave a mount dead, and a left rehearsal has something to remove.
    @Test
    void aRehearsalKeepsItsConnectionToTheEnd() {
        Connection on = here(cluster, plan);
        AtomicInteger rehearsed = new AtomicInteger();
        whileRehearsing(() -> {
            assertEquals(1, cluster.holds(), "disconnecting doesn't close it");
            assertTrue(runs.busy(), "the program waits before it ends");
            rehearsed.incrementAndGet();
        });

        runs.rehearse(on, plan, _ -> {});
        assertEquals(0, cluster.holds());
        assertFalse(runs.busy());
        runs.finish();
        runs.rehearse(on, plan, _ -> {});
        assertEquals(1, rehearsed.get(), "none begins while Reseat closes");
    }

    /// Runs in place of a rehearsal's first reading, after which it finds no node.
    private void whileRehearsing(Runnable work) {
        cluster.nodes(() -> {
            work.run();
            return Example.known(List.of());
        });
    }

    private List<Trial> checkOfFile() {
        return List.of(Trial.ofFile(PluginChange.startedBy(plan).getFirst(), Optional.of("docs")));
    }

    @Test
    void aTrialThatWaitsHoldsUpTheNextOnlyAtItsOwnCluster() {
        Connection on = here(cluster, plan);
        Connection other = new FakeCluster(SampleCluster.full()).connection(Environment.LOCAL);
        List<Boolean> made = new ArrayList<>();
        cluster.intercepts((_, request) -> {
            if (request.method().equals("POST")) {
                made.add(runs.tryFirst(on, plan, List.of()).isPresent());
                made.add(runs.tryFirst(other, plan, List.of()).isPresent());
            }
            return Optional.empty();
        });

        assertTrue(runs.tryFirst(on, plan, checkOfFile()).isPresent());

        assertEquals(List.of(false, true), made);
        assertTrue(runs.tryFirst(on, plan, List.of()).isPresent());
    }

    /// Until then the plan's button to reload is disabled.
    @Test
    void theResultOfARehearsalDoesNotWaitForAServerThatStaysSilent() {
        Deque<Runnable> silent = new ArrayDeque<>();
        JournaledRuns patient =
                new JournaledRuns(
                        MemoryJournal::new,
                        new FakeClock(),
                        silent::add,
                        new MemoryTemporaryMounts());

        whileRehearsing(() -> {});
        patient.rehearse(here(cluster, plan), plan, _ -> {});
        assertEquals(1, cluster.holds(), "the request isn't cut");
        assertTrue(patient.busy());
        assertTrue(
                patient.tryFirst(here(cluster, plan), plan, List.of()).isPresent(),
                "it holds up no trial");
        silent.forEach(Runnable::run);
        assertEquals(0, cluster.holds());
        assertFalse(patient.busy());
    }

    /// The other one may wait for a server that never answers.
    @Test
    void aSecondRehearsalIsRefusedWithItsReason() {
        Connection on = here(cluster, plan);

        List<String> refusals = new ArrayList<>();
        whileRehearsing(() -> refusals.add(runs.rehearse(on, plan, _ -> {}).left()));

        runs.rehearse(on, plan, _ -> {});

        assertEquals(
                List.of(
                        "Nothing was tried, because another rehearsal is still waiting for its server. Try again when that has answered or restarted."),
                refusals);
    }

    /// Leaves a run while its reload is out. Returns true if the journal then has a verdict.
    ///
    /// @param leaving runs on its own thread, and must wait for the end or return at once
    private static boolean closedAfter(Answer answer, Leaving leaving) throws Exception {
        ReloadPlan one =
                Plans.changing(
                        TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.7.2")),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        1);
        FakeClock clock = new FakeClock();
        MemoryJournal journal = new MemoryJournal();
        ScriptedCluster slow = new ScriptedCluster(one, clock).answers(answer);
        CountDownLatch held = slow.holdReload();
        JournaledRuns runs =
                new JournaledRuns(
                        () -> journal, clock, clock.threads(), new MemoryTemporaryMounts());
        var _ = runs.start(here(slow, one), one, SecretValues.NONE, _ -> {});
        slow.awaitReload();
        Thread left =
                Thread.startVirtualThread(() -> {
                    try {
                        leaving.of(runs, one.id());
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                });
        Await.until(
                "it is left",
                () ->
                        left.getState() == Thread.State.WAITING
                                || left.getState() == Thread.State.TERMINATED);
        held.countDown();
        Await.until("the end", () -> !runs.busy());
        return !journal.events(ReloadEvent.Closed.class).isEmpty();
    }

    private interface Leaving {
        void of(JournaledRuns runs, RunId run) throws InterruptedException;
    }

    /// Only a run without a verdict is reported.
    @Test
    void whatEndedBadlyWhileTheComputerShutDownIsReportedAtTheNextStart() throws Exception {
        assertFalse(closedAfter(RecordedCalls.LOST, (runs, _) -> runs.finish()));
        assertTrue(closedAfter(RecordedCalls.DONE, (runs, _) -> runs.finish()));
    }

    @Test
    void whatEndsBadlyAfterDisconnectingIsToldThen() throws Exception {
        BlockingQueue<ReloadRun> told = new LinkedBlockingQueue<>();
        var _ =
                closedAfter(
                        RecordedCalls.LOST,
                        (runs, id) -> {
                            runs.followLeft(left -> {
                                if (left.over()) {
                                    runs.leftBehind(
                                            Assertions::fail); // as another run that ends now
                                    told.add(runs.ended(left.run()));
                                }
                            });
                            runs.leave(id);
                        });
        ReloadRun run = Objects.requireNonNull(told.poll(30, TimeUnit.SECONDS));
        assertEquals(Verdict.Word.UNKNOWN, run.verdict().orElseThrow().word());
        assertTrue(closedAfter(RecordedCalls.LOST, (_, _) -> {}), "somebody has seen it");
    }

    @Test
    void aRunThatIsLeftWhileItStartsIsFollowed() {
        ReloadPlan sent = Plans.changing(plan.traits(), ReloadScope.LOCAL, Pace.CAREFUL, 1);
        FakeClock clock = new FakeClock();
        ScriptedCluster slow = new ScriptedCluster(sent, clock);
        CountDownLatch answer = slow.holdReload();
        JournaledRuns starting =
                new JournaledRuns(
                        MemoryJournal::new, clock, clock.threads(), new MemoryTemporaryMounts());
        AtomicInteger followed = new AtomicInteger();
        starting.followLeft(_ -> followed.incrementAndGet());

        var _ =
                starting.start(
                        here(slow, sent), sent, SecretValues.NONE, _ -> starting.leave(sent.id()));

        Await.until("it is followed", () -> followed.get() > 0);
        answer.countDown();
        Await.until("the end", () -> !starting.busy());
    }

    @Test
    void finishingWaitsForTheRequestThatIsOutAndSendsNoOther() throws Exception {
        ReloadPlan two =
                Plans.changing(
                        TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.7.2")),
                        ReloadScope.LOCAL,
                        Pace.ONE_BY_ONE,
                        2);
        FakeClock clock = new FakeClock();
        ScriptedCluster slow = new ScriptedCluster(two, clock);
        CountDownLatch answer = slow.holdReload();
        JournaledRuns held =
                new JournaledRuns(
                        MemoryJournal::new, clock, clock.threads(), new MemoryTemporaryMounts());
        Connection on = here(slow, two);
        assertInstanceOf(StartResult.Begun.class, held.start(on, two, SecretValues.NONE, _ -> {}));
        slow.awaitReload();
        CompletableFuture<Void> finished = CompletableFuture.runAsync(held::finish);

        assertTrue(held.busy());
        assertThrows(TimeoutException.class, () -> finished.get(300, TimeUnit.MILLISECONDS));
        answer.countDown();
        finished.get();

        assertFalse(held.busy());
        assertEquals(1, slow.sends().size());
        assertInstanceOf(Refusal.class, held.start(on, two, SecretValues.NONE, _ -> {}));
    }
}
