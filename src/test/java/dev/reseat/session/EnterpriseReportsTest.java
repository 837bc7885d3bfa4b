package dev.reseat.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.RunFailures;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.ReloadStatus.Report;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Raft;
import dev.reseat.vault.snapshot.Replication;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Plans, runs and remembers global reloads on a scripted Vault Enterprise of three nodes.
class EnterpriseReportsTest {
    private static final String ERROR = "open /plugins/docs: no such file or directory";
    private static final Report FIRST = new Report("id-0", "");
    private static final Report SECOND = new Report("id-1", "");
    private static final Report THIRD = new Report("id-2", "");
    private static final Report FAILS =
            new Report("id-2", "1 error occurred:\n\t* " + ERROR + "\n\n");
    private static final List<String> STANDS = List.of("billing/ on 1 of 2 standbys");

    private FailureRig rig;
    private Function<Duration, Part<ReloadStatus>> reports = _ -> status();
    private ScriptedCluster.Probes probes = (_, _, _) -> RecordedCalls.SERVES;
    private Duration took = Duration.ZERO;

    @BeforeEach
    void open(@TempDir Path folder) throws JournalException {
        rig = new FailureRig(folder, Example.ENTERPRISE);
        rig.nodes(
                Example.snapshot(Example.ENTERPRISE, List.of(), List.of())
                        .nodes()
                        .known()
                        .orElseThrow());
        rig.enter(rig.address, "10.0.1.");
        show(s -> s);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void show(UnaryOperator<ClusterSnapshot> change) {
        rig.shown =
                s ->
                        change.apply(
                                s.withReplication(
                                        Example.known(new Replication(List.of(), List.of("dr")))));
        rig.pass(Duration.ZERO);
    }

    private static Part<ReloadStatus> status(Report... all) {
        return Example.known(new ReloadStatus(List.of(all)));
    }

    private ScriptedCluster cluster(ReloadPlan plan) {
        Duration begun = rig.clock.elapsed();
        return new ScriptedCluster(plan, rig.clock)
                .nodes(() -> rig.snapshot().nodes())
                .probes(probes)
                .status(() -> reports.apply(rig.clock.elapsed().minus(begun)));
    }

    private ReloadRun run(ReloadPlan plan) throws Exception {
        Duration begun = rig.clock.elapsed();
        Map<String, PluginBuild> before = new HashMap<>();
        plan.mounts().forEach(m -> before.put(m.path().value(), m.ran().orElseThrow()));
        ScriptedCluster cluster =
                cluster(plan)
                        .reads((_, mount, since) ->
                                ScriptedCluster.own(
                                        since == null
                                                ? before.getOrDefault(mount, Plans.OLD)
                                                : Plans.NEW));
        RunExecution running =
                new Runner(cluster, rig.journal, rig.clock, rig.clock.threads())
                        .start(plan, SecretValues.NONE, _ -> {});
        running.awaitEnd();
        took = rig.clock.elapsed().minus(begun);
        ReloadRun run = rig.journal.read(plan.id()).orElseThrow().run();
        run.mountsTouchedAt(0).stream()
                .forEach(m -> rig.runs(plan.mounts().get(m).path().value(), Plans.NEW));
        rig.pass(Duration.ofMinutes(1));
        return run;
    }

    private ReloadRun run(ReloadPlan plan, Report... atOnce) throws Exception {
        reports = _ -> status(atOnce);
        return run(plan);
    }

    private ReloadPlan both() {
        return rig.plan("billing/", "crm/");
    }

    private static ReloadPlan accepted(ReloadPlan plan) {
        return Approval.of(plan).accepting(List.of(Check.Code.UNSEEN_NODES)).toRun();
    }

    private ReloadRun checked(ReloadRun run, Report... now) {
        reports = _ -> status(now);
        Cluster cluster = cluster(run.plan()).reads((_, _, _) -> ScriptedCluster.own(Plans.NEW));
        ReloadRun checked = run;
        for (ReloadEvent event :
                new JournaledRuns(
                                () -> rig.journal,
                                rig.clock,
                                Runnable::run,
                                new MemoryTemporaryMounts())
                        .checkAgain(
                                Example.connection(
                                        cluster, "prod", Environment.STAGING, rig.address),
                                run)) {
            checked = checked.after(event);
        }
        return checked;
    }

    private NextSteps next(ReloadRun run) {
        Session session = rig.session();
        return session.nextSteps(session.series(run), session.read());
    }

    private Kind advice(ReloadRun run) {
        return next(run).recommended().orElseThrow().kind();
    }

    private static Verdict verdict(ReloadRun run) {
        return run.verdict().orElseThrow();
    }

    @Test
    void aFullCountEndsEachStepAndIsGreenWithoutAnAcceptedRisk() throws Exception {
        ReloadPlan plan = both();
        ReloadRun run = run(plan, FIRST, SECOND, THIRD);

        assertEquals(List.of(), Approval.risks(plan));
        assertEquals(Verdict.Word.DISPATCHED, verdict(run).word());
        assertEquals("3 of 3 nodes have reported success.", verdict(run).sentence());
        assertTrue(verdict(run).confirmed() && CheckedRun.done(run));
        assertEquals(0, took.toSeconds());
        assertEquals(List.of(), rig.journal.sinceFirstTrouble());
    }

    @Test
    void aStandbyOfUnknownKindCountsAndAPlainOneDoesNot() throws Exception {
        Node away =
                Node.listed(
                                "bao-2",
                                Example.address("bao-2"),
                                NodeRole.STANDBY,
                                "",
                                Example.ECHO,
                                "")
                        .failed(new VaultFailure.AddressShared(Example.tried()));
        rig.nodes(
                List.of(
                        Example.node("bao-0", NodeRole.ACTIVE),
                        Example.node("bao-1", NodeRole.STANDBY),
                        away));

        assertEquals(List.of(), Approval.risks(both()));
        assertEquals(
                "2 of 2 nodes have reported success.",
                verdict(run(both(), FIRST, THIRD)).sentence());
        assertEquals(
                List.of(true),
                new Health(rig.session().read())
                        .unknown().stream().map(Health.Gap::expected).toList());
    }

    @Test
    void aSlowErrorStopsTheRestAndContinueFollowsOnlyAGoodRetry() throws Exception {
        reports =
                time ->
                        time.toSeconds() < 20
                                ? status(FIRST, SECOND)
                                : status(FIRST, SECOND, FAILS);
        ReloadRun failed = run(accepted(both()));

        assertEquals(1, failed.mountsNotTouched());
        assertEquals("billing/ failed on 1 of 2 standbys.", verdict(failed).sentence());
        assertEquals(List.of(ERROR), new RunFailures(failed, Damage.of(failed)).messages());
        assertEquals(STANDS, rig.standing());
        assertEquals(Kind.RETRY, advice(failed));
        assertEquals(Kind.CONTINUE, advice(run(rig.plan("billing/"), FIRST, SECOND, THIRD)));
        assertEquals(List.of(), rig.standing());
    }

    @Test
    void aSecondFailureLeadsBackWhichEndsIt() throws Exception {
        run(both(), FIRST, SECOND, FAILS);

        assertEquals(Kind.GO_BACK, advice(run(rig.plan("billing/"), FIRST, SECOND, FAILS)));
        rig.runs("billing/", Plans.OLD);
        assertEquals(List.of(), rig.standing());
    }

    @Test
    void neitherProbesNorExpiryNorALocalReloadNorFewerReportsEndAFailure() throws Exception {
        ReloadRun checked = checked(run(both(), FIRST, SECOND, FAILS));
        assertEquals(
                List.of("billing/ failed on 1 of 2 standbys"),
                checked.checkedAgain().orElseThrow().impaired());

        run(
                rig.plan(
                        new ReloadChoice(
                                rig.plan("billing/").choice().target(),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL)));
        ReloadRun fewer = run(accepted(rig.plan("billing/")), FIRST, SECOND);

        assertEquals(STANDS, rig.standing());
        assertEquals(Optional.empty(), next(fewer).recommended());
    }

    @Test
    void aRaftIdNamesTheNode() throws Exception {
        show(s ->
                s.withRaft(
                        Example.known(
                                new Raft(
                                        List.of(
                                                new Raft.Server(
                                                        "id-2", "10.0.1.2:8201", false, true)),
                                        new Part.Awaited<>()))));
        ReloadRun run = run(both(), FIRST, SECOND, FAILS);

        assertEquals(new CellState.Failed(ERROR), run.cells().at(0, 2).state());
        assertTrue(run.confirmed(new ReloadEvent.CellRef(0, 1)));
        assertEquals(List.of("billing/ on bao-2"), rig.standing());
    }

    @ParameterizedTest
    @CsvSource({ERROR + ", bao-1", "out of memory, 1 of 2 standbys"})
    void aProbeNamesTheNodeOnlyWithTheSameError(String words, String sender) throws Exception {
        probes =
                (node, _, since) ->
                        node.equals("bao-1") && since != null
                                ? new Probe.Down(500, words)
                                : RecordedCalls.SERVES;
        ReloadRun run = run(both(), FIRST, SECOND, FAILS);

        assertEquals(List.of(sender), run.reports().failedSenders());
        assertEquals(Kind.RETRY, advice(run));
    }

    @Test
    void aStandbyThatRedirectsChangesNothing() throws Exception {
        probes =
                (node, _, _) ->
                        node.equals("bao-1")
                                ? new Probe.CannotTell("redirects")
                                : RecordedCalls.SERVES;
        rig.rows(row ->
                row.node().equals(Example.address("bao-1"))
                        ? row.withUnanswered("redirects")
                        : row);

        assertTrue(
                verdict(run(rig.plan("billing/", "crm/", "payroll/"), FIRST, SECOND, THIRD))
                        .confirmed());
        Health health = new Health(rig.session().read());
        assertEquals(List.of(), health.concerns());
        assertEquals(List.of("Couldn’t probe the mounts on bao-1: redirects."), health.gaps());
    }

    @Test
    void aMissingReportStopsUntilACheckFindsIt() throws Exception {
        ReloadRun run = run(both(), FIRST, SECOND);

        assertEquals("unconfirmed", verdict(run).shown());
        assertEquals(1, run.mountsNotTouched());
        assertTrue(took.toSeconds() >= 90 && took.toSeconds() < 100, took::toString);
        NextSteps expired = next(checked(run));
        assertInstanceOf(Recommendation.Check.class, expired.best());
        assertEquals(1, expired.of(Kind.CONTINUE).size());
        assertEquals(Kind.CONTINUE, advice(checked(run, THIRD)));
    }

    @Test
    void anErrorThatOnlyACheckFindsIsRemembered() throws Exception {
        ReloadRun run = run(rig.plan("billing/"), FIRST, SECOND);
        Session open = rig.session();
        assertFalse(CheckedRun.done(run));
        assertEquals(List.of(), open.read().failures().standing());

        assertEquals(Kind.RETRY, advice(checked(run, FAILS)));
        assertEquals(1, open.read().failures().standing().size());
        assertEquals(
                run.verdict(), rig.journal.read(run.plan().id()).orElseThrow().run().verdict());
    }

    @Test
    void whoeverAcceptsUnseenNodesGoesOnWithoutAReport() throws Exception {
        ReloadRun run = run(accepted(both()), FIRST, SECOND);

        assertTrue(CheckedRun.done(run));
        assertFalse(verdict(run).confirmed());
        assertEquals(
                "Sent to the cluster. 2 of 3 nodes have reported. 1 report is missing.",
                verdict(run).sentence());
    }

    @Test
    void aRunThatIsKilledWhileItWaitsForReportsWaitsNoLonger() throws Exception {
        ReloadPlan plan = run(rig.plan("billing/"), FIRST, SECOND).plan();
        List<ReloadEvent> untilKilled =
                rig.journal.read(plan.id()).orElseThrow().events().stream()
                        .takeWhile(e -> !endsWait(e))
                        .toList();

        assertEquals(
                "2 of 3 nodes have reported. 1 report is missing.",
                Verdicts.of(ReloadRun.of(plan, untilKilled)).sentence());
    }

    private static boolean endsWait(ReloadEvent event) {
        return event instanceof ReloadEvent.Reported(_, _, _, ReloadEvent.Poll poll)
                && poll != null
                && poll.waitSeconds() == 0;
    }

    @Test
    void aLateErrorIsRememberedAlsoIfTheMissingReportWasAccepted() throws Exception {
        ReloadRun run = run(accepted(rig.plan("billing/")), FIRST, SECOND);
        assertEquals(List.of(), rig.standing());

        checked(run, FAILS);

        assertEquals(STANDS, rig.standing());
    }

    @Test
    void aNodeThatHasJoinedStopsTheRunBecauseTheCountIsOutdated() throws Exception {
        ReloadPlan plan = both();
        rig.nodes(
                Stream.concat(
                                rig.snapshot().nodes().known().orElseThrow().stream(),
                                Stream.of(Example.node("bao-3", NodeRole.PERFORMANCE_STANDBY)))
                        .toList());

        assertEquals(
                Stop.Code.NODES_CHANGED,
                run(plan, FIRST, SECOND, THIRD).stopped().orElseThrow().code());
    }

    @Test
    void reportsThatTheTokenMayNotReadAreNotAwaited() throws Exception {
        reports = _ -> Example.denied("read on " + Capabilities.REPORTS);
        assertEquals("unconfirmed", verdict(run(rig.plan("payroll/"))).shown());
        assertEquals(0, took.toSeconds());

        show(s ->
                s.withRights(
                        Example.known(
                                new Capabilities(
                                        Map.of(
                                                Capabilities.RELOAD,
                                                Set.of("update"),
                                                Capabilities.REPORTS,
                                                Set.of("deny"))))));
        assertTrue(Approval.risks(both()).getFirst().text().contains(Capabilities.REPORTS));
        ReloadRun run = run(accepted(both()));
        assertTrue(CheckedRun.done(run) && took.toSeconds() < 5);
        assertTrue(verdict(run).sentence().contains("couldn’t be read"));
    }

    static Stream<UnaryOperator<ClusterSnapshot>> uncountable() {
        return Stream.of(
                s -> s.withReplication(Example.known(new Replication(List.of("eu"), List.of()))),
                s -> s.withReplication(Example.denied("read on sys/replication/status")),
                s ->
                        s.withNodes(
                                Example.partial(
                                        s.nodes().known().orElseThrow(), "read on sys/ha-status")));
    }

    @ParameterizedTest
    @MethodSource("uncountable")
    void whereCountingProvesNothingTheRunWaitsAndIsNotGreen(UnaryOperator<ClusterSnapshot> change)
            throws Exception {
        show(change);
        assertEquals(
                List.of(Check.Code.UNSEEN_NODES),
                Approval.risks(both()).stream().map(Check::code).toList());
        ReloadRun run = run(accepted(both()), FIRST, SECOND, THIRD);

        assertEquals(5, took.toMinutes());
        assertTrue(CheckedRun.done(run));
        assertFalse(verdict(run).confirmed());
        assertTrue(
                rig.journal.read(run.plan().id()).orElseThrow().events().stream()
                        .map(e -> EventText.of(e, run))
                        .anyMatch("3 nodes have reported. Waiting 5 min for more"::equals));
    }

    @Test
    void statusFindsAnErrorThatCameAfterTheVerdict() throws Exception {
        run(both(), FIRST, SECOND);
        assertEquals(List.of(), rig.standing());

        rig.cluster.reporting(FIRST, SECOND, FAILS);

        assertEquals(STANDS, rig.standing());
    }
}
