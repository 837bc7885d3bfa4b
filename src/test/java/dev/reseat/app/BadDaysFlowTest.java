package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.system.SystemClock;
import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CheckedAgain;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.ProgramRow;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.StartText;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.session.StartResult;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Problems of the practice cluster, played from sign-in to verdict, and back to health by what the verdict offers.
@Tag("slow") // waits for what a real server would take
@Execution(ExecutionMode.CONCURRENT)
class BadDaysFlowTest {
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /// What a test has started, the last first.
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
        threads.shutdown();
    }

    private PracticeCluster start(SimulatedServer server, BadDay day) {
        PracticeCluster practice = PracticeCluster.start(server, day);
        open.push(practice);
        return practice;
    }

    @Test
    void aDeniedTokenIsWarnedOfBeforehandAndRefused() {
        Operator operator = operator(start(SimulatedServer.OPENBAO_2_7_2, BadDay.TOKEN_DENIED));
        ReloadPlan plan = plan(operator, ReloadScope.LOCAL);
        assertTrue(
                plan.checks().stream().anyMatch(c -> c.text().contains("the server will refuse")));

        ReloadRun run = operator.run(plan);

        assertEquals(Verdict.Word.REFUSED, run.verdict().orElseThrow().word());
    }

    /// The node would restart them with the plan's own, and lacks one of those.
    @Test
    void programsThatAnotherPluginLacksAreFoundBeforeAReload() {
        Operator operator = operator(start(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING));
        ReloadTarget dns = new ReloadTarget.OfMounts(List.of(new MountPath("acme-edge/")));
        ReloadChoice choice =
                new ReloadChoice(dns, ReloadScope.GLOBAL, Pace.CAREFUL, List.of(), "v1.6.0");
        ReloadPlan plan = operator.plan(choice);
        List<PluginChange> needed = PluginChange.neededFor(plan, operator.read());

        RehearsalResult rows = ProgramRow.ofAll(operator.cluster(), plan.nodes(), needed, threads);

        assertEquals(
                List.of("corp-sso v0.9.2 on bao-3"),
                StartText.evidence(plan, StartText.known(plan, RehearsalResult.NONE, rows))
                        .missing());
    }

    @Test
    void aRehearsalFindsTheNodeWithoutTheBinaryAndLeavesNothingBehind() {
        PracticeCluster practice = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING);
        Operator operator = operator(practice);
        ReloadPlan plan = plan(operator, ReloadScope.GLOBAL);

        RehearsalResult result = operator.rehearse(plan, new MemoryTemporaryMounts());

        assertEquals(
                List.of("bao-3"),
                ProgramRow.ofAll(operator.cluster(), plan.nodes(), PluginChange.of(plan), threads)
                        .findings()
                        .stream()
                        .filter(RehearsalResult.Finding::fails)
                        .map(t -> t.node().name())
                        .toList(),
                "asking alone finds it too");
        assertEquals("", result.left());
        assertEquals(5, result.findings().size());
        for (RehearsalResult.Finding finding : result.findings()) {
            boolean broken = finding.node().name().equals("bao-3");
            assertEquals(
                    broken,
                    finding.outcome() instanceof RehearsalResult.Missing,
                    finding::toString);
            assertEquals(
                    !broken,
                    finding.outcome() instanceof RehearsalResult.Starts,
                    finding::toString);
        }
    }

    @Test
    void aTestReadFindsTheNodeWhereTheNewVersionRunsButDoesNotWork() {
        Operator operator = operator(start(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_UNABLE));
        ReloadPlan plan =
                operator.plan(
                        choice(ReloadScope.GLOBAL, List.of()),
                        (_, _) -> Optional.of(new TestRead("auth/corp/config")));
        assertTrue(
                plan.checks().stream()
                        .anyMatch(c -> c.text().startsWith("Tests auth/corp/config on each")));

        ReloadRun run = operator.run(plan);

        assertEquals(
                new CellState.Failed(
                        "auth/corp/config worked before and now fails: unknown storage format"),
                run.cells().at(0, 3).state());
        assertEquals(4, run.cells().counts().verified());
    }

    /// A plan tries its test read on its first mount, and saves it for the others.
    @Test
    void theTestReadThatADayNamesFitsThePlanOfItsPlugin() {
        Operator operator = operator(start(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_UNABLE));
        String named =
                BadDay.ONE_NODE_UNABLE
                        .words()
                        .sentence()
                        .replaceAll(".* test read of (\\S+) .*", "$1");
        ReloadTarget plugin = Operator.mounts("auth/corp-ci/", "auth/corp-partners/", "auth/corp/");
        ReloadPlan plan =
                operator.plan(
                        new ReloadChoice(plugin, ReloadScope.GLOBAL, Pace.CAREFUL),
                        (_, mount) -> TestRead.of(mount, named));
        assertEquals(new TestRead(named), plan.mounts().getFirst().testRead());

        ReloadRun run = operator.run(plan);

        assertTrue(run.failsTest(new ReloadEvent.CellRef(0, 3)), run.verdict()::toString);
        List<String> beginnings =
                Plans.after(RunSeries.of(run), Assessment.of(operator.read())).first().stream()
                        .map(manual -> manual.text().split("\\. ", 2)[0])
                        .toList();
        assertEquals(
                1,
                Collections.frequency(beginnings, "Remove the cause before you reload or go back"),
                beginnings::toString);
    }

    @Test
    void nodeByNodeStopsAtTheNodeWithoutTheBinary() {
        Operator operator = operator(start(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING));
        List<NodeAddress> nodes =
                operator.cluster().readNodes().known().orElseThrow().stream()
                        .map(Node::asked)
                        .toList();

        ReloadRun run = operator.run(operator.plan(choice(ReloadScope.LOCAL, nodes)));

        List<String> states = new ArrayList<>();
        for (int node = 0; node < nodes.size(); node++) {
            states.add(run.cells().at(0, node).state().shown());
        }
        assertEquals(List.of("verified", "verified", "verified", "down", "not reloaded"), states);
    }

    @Test
    void whereStandbysRunNoPluginsTheActiveNodeIsTheWholeTruth() {
        Operator operator = operator(start(SimulatedServer.VAULT_1_15, BadDay.ALL_WELL));
        ReloadPlan plan = plan(operator, ReloadScope.GLOBAL);

        assertEquals(1, plan.nodes().size());
        assertEquals(Verdict.Word.VERIFIED, operator.run(plan).verdict().orElseThrow().word());
    }

    @Test
    void aReloadByANodeThatLosesItsLeadIsUnknownAndTheNextPlanAsksTheNewOne() {
        PracticeCluster practice = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ACTIVE_STEPS_DOWN);
        Operator operator = operator(practice);
        ReloadPlan first = plan(operator, ReloadScope.LOCAL);
        ReloadRun unclear = operator.run(first);
        assertEquals(Verdict.Word.UNKNOWN, unclear.verdict().orElseThrow().word());
        String why = assertInstanceOf(Answer.Lost.class, unclear.answer(0).orElseThrow()).why();
        assertTrue(why.contains("lost its lead"), why);
        Await.until("another node leads", () -> leads(operator));

        ReloadPlan second = plan(operator, ReloadScope.LOCAL);

        assertEquals(
                practice.addresses().get(1).toString(), second.steps().getFirst().asked().value());
        Verdict verdict = operator.run(second).verdict().orElseThrow();
        assertTrue(
                verdict.word() == Verdict.Word.ACCEPTED || verdict.word() == Verdict.Word.VERIFIED,
                verdict::sentence);
    }

    @Test
    void aConnectionMadeJustAfterAChangeOfLeadersIsToldOfTheNodesNotListedYet() {
        ClusterSnapshot snapshot = readAfterAChangeOfLeaders();
        for (int late = 0; snapshot.unlisted().isEmpty() && late < 5; late++) {
            snapshot = readAfterAChangeOfLeaders();
        }

        assertEquals(1, snapshot.nodes().known().orElseThrow().size());
        assertEquals(4, snapshot.unlisted().size());
        ReloadPlan plan =
                Plans.planner(InstantSource.system())
                        .plan(
                                Assessment.of(snapshot),
                                choice(ReloadScope.LOCAL, List.of()),
                                Plans.CONNECTION);
        assertTrue(
                plan.checks().stream()
                        .anyMatch(c -> c.text().contains("aren’t in its list of nodes")));
    }

    /// The other nodes are listed 3 s later, so this reads without waiting for the run, and a busy machine can still be too late.
    private ClusterSnapshot readAfterAChangeOfLeaders() {
        PracticeCluster practice = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ACTIVE_STEPS_DOWN);
        Operator before = operator(practice);
        StartResult.Begun run =
                before.start(plan(before, ReloadScope.LOCAL), new MemoryJournal(), _ -> {});
        URI next = practice.addresses().get(1);
        Await.until("another node leads", () -> practice.activeAddress().equals(next));
        ClusterSnapshot snapshot = operator(practice, next).read();
        Await.until("the run ends", run::ended);
        return snapshot;
    }

    @Test
    void aVersionThatOneNodeCannotStartIsDownOnlyThereAndTakenBackEverywhere() {
        Operator operator = operator(start(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING));
        ReloadRun failed = operator.run(plan(operator, ReloadScope.GLOBAL));
        assertEquals(Verdict.Word.PARTIAL, failed.verdict().orElseThrow().word());
        for (int node = 0; node < failed.plan().nodes().size(); node++) {
            CellState state = failed.cells().at(0, node).state();
            assertEquals(node == 3, state instanceof CellState.Down, state::toString);
        }
        assertTrue(!again(operator, failed).down().isEmpty());

        ReloadRun back =
                operator.run(follow(operator, offered(operator, failed, NextStep.Kind.GO_BACK)));

        // One mount ran the old version on all other nodes, so its restart leaves no trace there.
        assertEquals(
                Verdict.Word.ACCEPTED,
                back.verdict().orElseThrow().word(),
                back.verdict()::toString);
        assertEquals(List.of(), downInRoot(operator, failed));
    }

    @Test
    void aProgramThatOneNodeLacksIsCopiedThereAndTheRepairWorks() {
        PracticeCluster practice = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING);
        Operator operator = operator(practice);
        ReloadRun failed = operator.run(plan(operator, ReloadScope.GLOBAL));
        NextStep heal = offered(operator, failed, NextStep.Kind.HEAL);

        heal.nodes().forEach(node -> practice.copyPrograms(node.name()));
        ReloadRun healed = operator.run(follow(operator, heal));

        assertEquals(
                Verdict.Word.VERIFIED,
                healed.verdict().orElseThrow().word(),
                healed.verdict()::toString);
        assertEquals(List.of(), downInRoot(operator, failed));
    }

    @Test
    void aMountThatCannotSaveIsCuredByAnotherActiveNode() {
        PracticeCluster practice = start(SimulatedServer.VAULT_1_15, BadDay.STORAGE_STUCK);
        Operator operator = operator(practice);
        ReloadRun stuck = operator.run(plan(operator, ReloadScope.LOCAL));
        assertEquals(Verdict.Word.PARTIAL, stuck.verdict().orElseThrow().word());

        ReloadRun cured =
                operator.run(follow(operator, offered(operator, stuck, NextStep.Kind.STEP_DOWN)));

        assertTrue(
                cured.verdict().orElseThrow().sentence().contains(" is active now"),
                cured.verdict()::toString);
    }

    private NextStep offered(Operator operator, ReloadRun run, NextStep.Kind kind) {
        List<NextStep> steps = EndedRuns.nextSteps(run, operator.read());
        return steps.stream()
                .filter(s -> s.kind() == kind)
                .findFirst()
                .orElseThrow(() -> new AssertionError(steps));
    }

    private static ReloadPlan follow(Operator operator, NextStep step) {
        return operator.plan(Plans.choice(step));
    }

    /// A plan belongs to one namespace.
    private List<DownMount> downInRoot(Operator operator, ReloadRun run) {
        return again(operator, run).down().stream()
                .filter(d -> d.mount().namespace().root())
                .toList();
    }

    private CheckedAgain again(Operator operator, ReloadRun run) {
        return assertInstanceOf(
                CheckedAgain.class,
                EndedRuns.checkAgain(run, operator.cluster(), new SystemClock(), threads)
                        .getLast());
    }

    private static boolean leads(Operator operator) {
        return operator.cluster().readNodes().known().orElse(List.of()).stream()
                .anyMatch(Node::active);
    }

    private Operator operator(PracticeCluster practice) {
        return operator(practice, practice.activeAddress());
    }

    private Operator operator(PracticeCluster practice, URI at) {
        Operator operator = Operator.at(at, practice.token());
        open.push(operator);
        return operator;
    }

    private static ReloadPlan plan(Operator operator, ReloadScope scope) {
        return operator.plan(choice(scope, List.of()));
    }

    private static ReloadChoice choice(ReloadScope scope, List<NodeAddress> nodes) {
        ReloadTarget corp = new ReloadTarget.OfMounts(List.of(new MountPath("auth/corp/")));
        return new ReloadChoice(corp, scope, Pace.CAREFUL, nodes, null);
    }
}
