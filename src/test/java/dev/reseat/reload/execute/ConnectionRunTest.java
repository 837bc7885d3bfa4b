package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.VAULT_1_20;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.Check.Level.NOTE;
import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.ConnectionResult.State;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.plan.CheckedPlans;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.LaunchSettings;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Runs that close database connections, where an answer or a right is missing.
class ConnectionRunTest {
    private static final Plugin FIRST = new Plugin(PluginType.DATABASE, "store", OLD, false, "");
    private static final Plugin SECOND = new Plugin(PluginType.DATABASE, "store", NEW, false, "");
    private static final MountPath ENGINE = MountPath.secret("db-0");
    private static final Answer DENIED = new Answer.Refused(403, "permission denied", "refused");
    private static final Answer NO_LOGIN =
            new Answer.Failed(500, "password authentication failed", List.of());
    private static final Connections MOVE =
            new Connections(
                    "store", NEW.version(), List.of(new Connections.Config(ENGINE, "main")));

    private final SimulatedRun stage = new SimulatedRun();

    private static Catalog pinned(PluginBuild build) {
        return new Catalog(
                List.of(FIRST, SECOND, Example.row("db-0/", "database", Example.builtin())),
                List.of(new Catalog.Pin(PluginType.DATABASE, "store", build.version())));
    }

    private static DatabaseConnection running(MountPath engine, PluginBuild build) {
        return new DatabaseConnection(engine, "main", "store", OLD.version(), build.version());
    }

    /// Each engine has one connection, which runs the old version.
    private static ClusterSnapshot snapshot(
            ServerTraits traits, PluginBuild pin, String... engines) {
        List<Mount> mounts =
                Stream.of(engines)
                        .map(e -> Example.mount(e, "database", "", Example.builtin()))
                        .toList();
        Databases databases =
                new Databases(
                        mounts.stream().map(m -> running(m.path(), OLD)).toList(),
                        List.of(),
                        false,
                        mounts.stream().collect(Collectors.toMap(Mount::path, _ -> Example.START)));
        return Example.snapshot(traits, mounts, List.of())
                .withCatalog(known(pinned(pin)))
                .withDatabases(known(databases));
    }

    private static ReloadPlan toNewPin(String... engines) {
        return CheckedPlans.plan(snapshot(VAULT_1_20, NEW, engines), Pace.ONE_BY_ONE);
    }

    private static ReloadPlan move(ClusterSnapshot snapshot) {
        return Plans.of(snapshot, new ReloadChoice(MOVE, ReloadScope.LOCAL, Pace.CAREFUL));
    }

    private ScriptedCluster cluster(ReloadPlan plan, PluginBuild runs) {
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .reads((_, _, _) -> new MountReading.Own(Example.builtin(), "", ""))
                        .connectionNames(known(List.of("main")));
        cluster.connections((engine, _) -> running(engine, runs));
        return cluster;
    }

    private static List<State> states(ReloadRun run) {
        return ConnectionResults.of(run).all().stream().map(r -> r.result().state()).toList();
    }

    @Test
    void aNewVersionIsGreenOnceItsResetHasAnsweredAndTheIntentWasOnDiskBefore() throws Exception {
        ReloadPlan plan = toNewPin("db-0/");
        ScriptedCluster cluster = cluster(plan, NEW);
        List<MemoryJournal.Written> before = new ArrayList<>();
        cluster.whenReloadArrives(() -> before.add(stage.journal.written().getLast()));

        ReloadRun run = stage.run(cluster, plan);

        assertTrue(run.verdict().orElseThrow().confirmed(), run.verdict()::toString);
        assertEquals(List.of(State.CONNECTS), states(stage.again(run, cluster)));
        assertTrue(
                before.getLast().durable()
                        && before.getLast().event() instanceof ReloadEvent.Requesting,
                before::toString);
    }

    @Test
    void aNewVersionThatRunsIsUnknownWithoutItsResetAlsoWhenCheckedAgain() throws Exception {
        for (Answer reset : List.of(DENIED, new Answer.Lost("the connection broke"))) {
            ReloadPlan plan = toNewPin("db-0/");
            ScriptedCluster cluster = cluster(plan, NEW).answers(RecordedCalls.DONE, reset);

            ReloadRun run = stage.run(cluster, plan);

            assertEquals(Verdict.Detail.UNCONFIRMED, run.verdict().orElseThrow().detail());
            assertEquals(List.of(State.UNKNOWN), states(run));
            assertEquals(
                    ConnectionResults.of(run), ConnectionResults.of(stage.again(run, cluster)));
        }
    }

    private static ReloadPlan sameVersion() {
        return CheckedPlans.plan(snapshot(VAULT_1_20, OLD, "db-0/"), Pace.ONE_BY_ONE);
    }

    private ReloadRun sameVersionWithReset(Answer reset) throws Exception {
        ReloadPlan plan = sameVersion();
        return stage.run(cluster(plan, OLD).answers(RecordedCalls.DONE, reset), plan);
    }

    /// A rebuild has the same version, and a database can refuse a new login.
    @Test
    void aConnectionThatRunsAsBeforeIsTriedToo() throws Exception {
        assertEquals(List.of(State.CONNECTS), states(sameVersionWithReset(RecordedCalls.DONE)));

        ReloadRun refused = sameVersionWithReset(NO_LOGIN);
        assertEquals(List.of(State.CANNOT_CONNECT), states(refused));
        assertEquals(Verdict.Word.PARTIAL, refused.verdict().orElseThrow().word());
    }

    @Test
    void aCheckSaysThatOnlyAReloadShowsWhetherALoginWorksAgain() throws Exception {
        ReloadPlan plan = sameVersion();
        ScriptedCluster cluster = cluster(plan, OLD).answers(RecordedCalls.DONE, NO_LOGIN);
        ReloadRun run = stage.run(cluster, plan);

        ReloadEvent.CheckedAgain check = stage.again(run, cluster).checkedAgain().orElseThrow();
        assertEquals(List.of("db-0/ › main was down on bao-0"), check.impaired());
        assertEquals(
                List.of(
                        "whether db-0/ › main has recovered, because only the engine’s reload can tell"),
                check.untold());

        // Without a running version, the check itself sees that it is down.
        cluster.programs((_, _) -> known(Example.program("store", List.of(), OLD.sha256())))
                .connections((engine, _) -> running(engine, Example.build("")));
        ReloadRun stillDown = stage.again(run, cluster);
        assertEquals(
                List.of("db-0/ › main is down on bao-0"),
                stillDown.checkedAgain().orElseThrow().impaired());
        assertEquals(List.of(State.CANNOT_CONNECT), states(stillDown));
    }

    @Test
    void aConnectionThatRunsAsBeforeStaysGreenWithoutTheRightToResetIt() throws Exception {
        ReloadRun run = sameVersionWithReset(DENIED);
        assertEquals(List.of(State.STARTS), states(run));
        assertTrue(run.verdict().orElseThrow().confirmed(), run.verdict()::toString);
    }

    @Test
    void aResetWithoutAnswerLeavesEvenAnUnchangedConnectionUnknown() throws Exception {
        assertEquals(
                List.of(State.UNKNOWN),
                states(sameVersionWithReset(new Answer.Lost("the connection broke"))));
    }

    @Test
    void aMoveIsReadAgainWhileAStandbyBehindALoadBalancerLags() throws Exception {
        List<Node> nodes = new ArrayList<>(Example.threeNodes());
        nodes.set(0, nodes.getFirst().routed(Example.address("balancer"), Node.Way.BALANCED));
        ClusterSnapshot unpinned =
                snapshot(Example.BAO_2_7, OLD, "db-0/")
                        .withCatalog(known(new Catalog(pinned(OLD).plugins(), List.of())))
                        .withNodes(known(nodes));
        ReloadPlan plan = move(unpinned);
        ScriptedCluster cluster = cluster(plan, OLD).nodes(() -> known(nodes));
        AtomicInteger since = new AtomicInteger();
        cluster.connections((engine, name) -> {
            boolean arrived = !cluster.sends().isEmpty() && since.incrementAndGet() > 2;
            return new DatabaseConnection(
                    engine, name, "store", (arrived ? NEW : OLD).version(), null);
        });

        assertEquals(List.of(State.CONNECTS), states(stage.run(cluster, plan)));
    }

    @Test
    void noResetFollowsADisconnect() throws Exception {
        ReloadPlan plan = toNewPin("db-0/");
        ScriptedCluster cluster = cluster(plan, NEW);
        CountDownLatch door = cluster.holdReload();
        RunExecution running = stage.start(cluster, plan);
        cluster.awaitReload();
        running.leave();
        door.countDown();
        running.awaitEnd();

        assertEquals(1, cluster.sends().size());
        assertEquals(List.of(State.UNKNOWN), states(running.progress().run()));
    }

    @Test
    void noResetIsSentThatTheJournalCannotRecord() throws Exception {
        ReloadPlan plan = toNewPin("db-0/");
        ScriptedCluster cluster =
                cluster(plan, NEW).whenReloadArrives(() -> stage.journal.failFrom(0));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(1, cluster.sends().size());
        assertEquals(List.of(State.UNKNOWN), states(run));
    }

    @Test
    void anUnconfirmedConnectionStopsTheNextEngine() throws Exception {
        ReloadPlan plan = toNewPin("db-0/", "db-1/");
        ScriptedCluster cluster = cluster(plan, NEW).answers(RecordedCalls.DONE, DENIED);

        assertEquals(
                Stop.Code.UNCONFIRMED, stage.run(cluster, plan).stopped().orElseThrow().code());
        assertEquals(2, cluster.sends().size());
    }

    @Test
    void unlistedConnectionsStopTheNextEngineUnlessThePlanWarnedOfThem() throws Exception {
        Part<List<String>> denied = Example.denied("list on db-0/config");
        ReloadPlan plan = toNewPin("db-0/", "db-1/");
        assertFalse(stage.run(cluster(plan, NEW).connectionNames(denied), plan).finished());

        ReloadPlan warned =
                CheckedPlans.plan(
                        snapshot(VAULT_1_20, NEW, "db-0/", "db-1/")
                                .withDatabases(new Part.Awaited<>()),
                        Pace.ONE_BY_ONE);
        assertTrue(stage.run(cluster(warned, NEW).connectionNames(denied), warned).finished());
    }

    @Test
    void aSilentStandbyIsNotTakenToHaveTheFile() throws Exception {
        ReloadPlan plan = CheckedPlans.global(snapshot(BAO_2_7, OLD, "db-0/"));
        Part<PluginProgram> there = known(Example.program("store", List.of(), OLD.sha256()));

        assertEquals(
                List.of(State.CONNECTS),
                states(stage.run(cluster(plan, OLD).programs((_, _) -> there), plan)));
        ScriptedCluster silent =
                cluster(plan, OLD)
                        .programs((node, _) ->
                                node.equals("bao-2")
                                        ? new Part.Unreadable<>(Example.refused())
                                        : there);
        assertEquals(List.of(State.UNKNOWN), states(stage.run(silent, plan)));
    }

    @Test
    void aPinIsNotMovedIfTheLastCheckCannotReadIt() throws Exception {
        ClusterSnapshot snapshot = snapshot(VAULT_1_20, OLD, "db-0/");
        ReloadPlan plan = move(snapshot);
        for (Part<Catalog> now :
                List.<Part<Catalog>>of(
                        new Part.Unreadable<>(Example.refused()),
                        known(Catalog.withoutPins(List.of(FIRST, SECOND), "no answer")))) {
            ScriptedCluster cluster = cluster(plan, OLD).lists(snapshot.withCatalog(now));

            assertEquals(
                    Stop.Code.CHECK_FAILED,
                    stage.run(cluster, plan).stopped().orElseThrow().code());
            assertEquals(List.of(), cluster.sends());
        }
    }

    @Test
    void aMoveOfConnectionsSaysWhatTheNewEntryLacks() {
        ClusterSnapshot snapshot = snapshot(VAULT_1_20, OLD, "db-0/");
        Catalog read =
                pinned(OLD)
                        .withLaunches(
                                Map.of(
                                        FIRST,
                                        new LaunchSettings(2, "image", ""),
                                        SECOND,
                                        new LaunchSettings(0, "", "")));
        ReloadPlan plan = move(snapshot.withCatalog(known(read)));

        assertSays(plan, WARNING, Code.ARGUMENTS_DROPPED, "store v1.0.0");
        assertSays(plan, WARNING, Code.CONTAINER_DROPPED);
        assertSilent(plan, Code.LAUNCH_UNREAD);
        assertSays(move(snapshot), NOTE, Code.LAUNCH_UNREAD, "store v1.0.0");
    }

    @Test
    void aStepDownNamesThePluginsOfConnectionsAndEndsUnconfirmed() throws Exception {
        for (ServerTraits traits : List.of(VAULT_1_20, BAO_2_7)) {
            ReloadPlan plan = Plans.stepDown(snapshot(traits, OLD, "db-0/"));
            assertSays(plan, WARNING, Code.SUCCESSOR_OPENS_CONNECTIONS, "store v1.0.0");

            Verdict verdict =
                    stage.run(StepDownTest.cluster(stage, plan), plan).verdict().orElseThrow();

            assertEquals(Verdict.Detail.UNCONFIRMED, verdict.detail());
            assertTrue(verdict.beside().startsWith("Database connections"), verdict::beside);
        }
        assertSays(
                Plans.stepDown(
                        snapshot(VAULT_1_20, OLD, "db-0/").withDatabases(new Part.Awaited<>())),
                WARNING,
                Code.SUCCESSOR_OPENS_CONNECTIONS,
                "db-0/");
    }

    @Test
    void aPinIsMovedOnlyIfTheTokensUsesCoverItsConnections() throws Exception {
        ClusterSnapshot snapshot = snapshot(VAULT_1_20, OLD, "db-0/");
        for (int uses : List.of(12, 100)) {
            ReloadPlan plan = move(snapshot);
            ScriptedCluster cluster = cluster(plan, NEW).lists(snapshot);
            // Reading the pin takes uses too.
            AtomicInteger left = new AtomicInteger(200);
            cluster.token(() ->
                    known(
                            new TokenFacts(
                                    "ann",
                                    List.of(),
                                    null,
                                    left.getAndSet(uses),
                                    Namespace.ROOT,
                                    "",
                                    false)));

            stage.run(cluster, plan);

            assertEquals(uses == 12 ? 0 : 2, cluster.sends().size());
        }
    }
}
