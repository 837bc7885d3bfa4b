package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.Health.Concern;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Raft;
import dev.reseat.vault.traits.ServerTraits;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Only a success ends a failure silently.
class StandingFailuresTest {
    private static final String BILLING = "billing/";
    private static final List<String> STANDS = List.of("billing/ on bao-0");
    private static final Answer NO_FILE =
            new Answer.Failed(400, "fork/exec /plugins/docs: no such file or directory", List.of());

    @TempDir private Path folder;
    private FailureRig rig;

    @BeforeEach
    void open() throws JournalException {
        rig = new FailureRig(folder, Example.VAULT_1_20);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void on(ServerTraits traits) throws JournalException {
        rig.close();
        rig = new FailureRig(folder, traits);
    }

    private Assessment alone() {
        rig.remove("crm/");
        rig.remove("payroll/");
        return rig.session().read();
    }

    private static Assessment.Assessed billing(Assessment now) {
        return now.mount(new MountPath(BILLING)).orElseThrow();
    }

    private void goesDown() throws JournalException {
        rig.record(
                rig.plan(BILLING),
                r ->
                        r.sent(0)
                                .answered(0, FailureRig.failed(BILLING))
                                .seen(0, 0, OLD)
                                .down(0, 0)
                                .closed());
    }

    private void isOnlyANote() {
        Assessment now = rig.session().read();
        assertEquals(0, now.failed());
        assertEquals(
                List.of(BILLING),
                now.failures().old().stream().map(f -> f.mount().fullPath()).toList());
    }

    private ReloadEvent.CheckedAgain checkAgain(ReloadRun run) {
        return (ReloadEvent.CheckedAgain) rig.session().checkAgain(run).getLast();
    }

    @Test
    void aMountThatAnswersUninitializedIsNeitherHealthyNorDownNorDue() throws JournalException {
        rig.failsToInitialize(BILLING);
        Assessment now = alone();

        String why =
                assertInstanceOf(MountState.LastReloadFailed.class, billing(now).state()).why();
        assertTrue(why.contains(FailureRig.CAUSE) && why.contains("2026-03-04 at 10:00 UTC"), why);
        assertEquals(List.of(Concern.LAST_RELOAD_FAILED), new Health(now).concerns());
        assertEquals(List.of(0, 0, 1), List.of(now.down(), now.due(), now.failed()));
        assertEquals(List.of(), DueReloads.mounts(now));
        assertEquals(List.of(), DueReloads.remaining(new Health(now)));
    }

    @Test
    void aDueMountStaysDueAndTellsItsFailure() throws JournalException {
        rig.record(
                rig.plan(BILLING),
                r -> r.sent(0).answered(0, FailureRig.failed(BILLING)).seen(0, 0, OLD).closed());
        Assessment now = alone();

        assertTrue(
                assertInstanceOf(MountState.NeedsReload.class, billing(now).state())
                        .why()
                        .contains(FailureRig.CAUSE));
        assertEquals(List.of(Concern.DUE, Concern.LAST_RELOAD_FAILED), new Health(now).concerns());
    }

    @Test
    void afterADayItIsOnlyANote() throws JournalException {
        rig.failsToInitialize(BILLING);
        rig.pass(Duration.ofHours(23));
        assertEquals(STANDS, rig.standing());

        rig.pass(Duration.ofHours(1));
        Assessment now = alone();
        assertInstanceOf(MountState.InOrder.class, billing(now).state());
        assertEquals(List.of(), new Health(now).concerns());
        assertEquals(1, now.failures().old().size());
    }

    @Test
    void onlyAGoodReloadOfThatMountEndsIt() throws JournalException {
        rig.failsToInitialize(BILLING);
        rig.succeeds(rig.plan("crm/"), NEW);
        rig.record(
                rig.plan(BILLING),
                r -> r.sent(0).answered(0, RecordedCalls.LOST).seen(0, 0, NEW).closed());
        rig.record(rig.plan(BILLING), r -> r.sent(0).answered(0, RecordedCalls.REFUSED).closed());
        rig.record(rig.plan(BILLING), r -> r.sent(0));
        assertEquals(STANDS, rig.standing());

        rig.succeeds(rig.plan(BILLING), NEW);
        assertEquals(List.of(), rig.standing());
    }

    @Test
    void anotherBuildEndsIt() throws JournalException {
        rig.failsToInitialize(BILLING);
        rig.runs(BILLING, OLD);
        assertEquals(List.of(), rig.session().read().failures().open().toList());
    }

    @Test
    void theBuildThatFailedIsNoOtherBuildIfARestartStartsIt() throws JournalException {
        rig.record(
                rig.plan(BILLING),
                r -> r.sent(0).answered(0, FailureRig.failed(BILLING)).seen(0, 0, OLD).closed());
        rig.runs(BILLING, NEW);
        isOnlyANote();
    }

    @Test
    void noAgeEndsIt() throws JournalException {
        rig.failsToInitialize(BILLING);
        rig.pass(Duration.ofDays(400));
        isOnlyANote();
    }

    @Test
    void aNeighborThatWentDownIsRememberedUntilItsOwnReload() throws JournalException {
        DownMount crm =
                new DownMount(
                        new MountLocation(Namespace.ROOT, new MountPath("crm/")),
                        "bao-0",
                        "backend is nil");
        rig.record(
                rig.plan(BILLING), r -> r.sent(0).done(0).seen(0, 0, NEW).alsoDown(crm).closed());

        FailedReloads known = rig.session().read().failures();
        assertTrue(
                FailedReloads.sentence(known.old())
                        .startsWith("During the reload of other mounts, it failed on bao-0"));
        assertEquals(List.of(), rig.plan("crm/").failedBefore());
        rig.succeeds(rig.plan("crm/"), NEW);
        assertEquals(FailedReloads.NONE, rig.session().read().failures());
    }

    @Test
    void aNeighborWhoseStartFailedIsRememberedAfterAGreenVerdict() throws JournalException {
        List<DownMount> crm =
                List.of(
                        new DownMount(
                                new MountLocation(Namespace.ROOT, new MountPath("crm/")),
                                "bao-0",
                                FailureRig.CAUSE));
        ReloadRun run =
                rig.record(
                        rig.plan(BILLING),
                        r ->
                                r.sent(0)
                                        .done(0)
                                        .seen(0, 0, NEW)
                                        .then(i ->
                                                new ReloadEvent.Surveyed(
                                                        i,
                                                        rig.clock.now(),
                                                        2,
                                                        List.of(),
                                                        List.of("crm/"),
                                                        List.of(),
                                                        crm))
                                        .closed());

        assertTrue(run.verdict().orElseThrow().confirmed());
        assertEquals(List.of("crm/ on bao-0"), rig.standing());
    }

    @Test
    void aRestoredCopyNeitherWarnsNorClears() throws JournalException {
        NodeAddress production = rig.address;
        rig.enter(production, "10.0.1.");
        rig.failsToInitialize(BILLING);

        rig.enter(new NodeAddress("https://staging.example.com:8200"), "10.9.1.");
        assertEquals(List.of(), rig.standing());
        rig.succeeds(rig.plan(BILLING), NEW);

        rig.enter(production, "10.0.1.");
        assertEquals(STANDS, rig.standing());
        rig.enter(production, "10.0.2.");
        assertEquals(STANDS, rig.standing(), "new nodes behind the same address are no copy");
    }

    @Test
    void aRunIsFollowedOnlyOnItsOwnCluster() throws JournalException {
        NodeAddress production = rig.address;
        NodeAddress other = new NodeAddress("https://other.example.com:8200");
        rig.enter(production, "10.0.1.");
        ReloadPlan plan = rig.plan(BILLING);
        assertTrue(rig.session().mayFollow(plan, false));

        rig.enter(other, "10.0.1.");
        assertTrue(rig.session().mayFollow(plan, true));
        assertFalse(rig.session().mayFollow(plan, false), "a forgotten variable names no address");
        rig.enter(other, "10.9.1.");
        assertFalse(rig.session().mayFollow(plan, true), "a restored copy");
        rig.enter(production, "10.0.1.");
        rig.clusterId = "cluster-b";
        assertFalse(rig.session().mayFollow(plan, true), "a forward leads elsewhere today");
    }

    @Test
    void anotherMountAtThePathEndsIt() throws JournalException {
        rig.failsToInitialize(BILLING);
        rig.put(new Mount(new MountPath(BILLING), "docs", "docs_2", "", NEW.version(), NEW, ""));
        assertEquals(List.of(), rig.standing());
    }

    @Test
    void aMountThatWasDownAndAnswersLeavesANote() throws JournalException {
        goesDown();
        rig.rows(row -> row.withDown("no such file"));
        assertEquals(STANDS, rig.standing());
        rig.rows(row -> row.withUnanswered("rate limited"));
        assertEquals(STANDS, rig.standing());
        rig.rows(row -> row);
        isOnlyANote();
    }

    @Test
    void aBuiltinThatWasDownIsProbedToo() throws JournalException {
        rig.put(Example.mount(BILLING, "kv", Example.builtin()));
        rig.record(
                rig.plan(BILLING),
                r -> r.sent(0).done(0).seen(0, 0, Example.builtin()).down(0, 0).closed());
        Session window = rig.session();
        rig.cluster.probing(RecordedCalls.DOWN);
        assertEquals(1, window.read().failed());

        rig.cluster.probing(RecordedCalls.SERVES);
        assertEquals(List.of(), rig.standing());
    }

    @Test
    void aReloadThatMatchedNothingEndsNothing() throws JournalException {
        rig.failsToInitialize(BILLING);
        Answer nothing = new Answer.Done(200, "", "", List.of("no plugins were reloaded"));
        rig.record(rig.plan(BILLING), r -> r.sent(0).answered(0, nothing).seen(0, 0, NEW).closed());
        assertEquals(STANDS, rig.standing());
    }

    @Test
    void aFailureInAChildNamespaceCountsInItsParentUntilTheBuildChanges() throws JournalException {
        Namespace team = new Namespace("team-a");
        Session root = rig.session();
        Session there = root.next(root.connection().in(team));
        rig.record(
                there.draft(there.read(), rig.choice(Pace.CAREFUL, BILLING)),
                r -> r.sent(0).answered(0, FailureRig.failed(BILLING)).seen(0, 0, NEW).closed());
        rig.rows(row ->
                new ExternalMounts.Row(
                        row.node(),
                        new MountLocation(team, row.mount().path()),
                        row.plugin(),
                        row.running()));
        rig.runs(BILLING, NEW);

        Assessment now = alone();
        assertEquals(List.of("team-a/billing/ on bao-0"), rig.standing());
        assertEquals(List.of(Concern.LAST_RELOAD_FAILED), new Health(now).concerns());
        assertFalse(billing(now).failed());
        rig.runs(BILLING, OLD);
        assertEquals(List.of(), rig.standing());
    }

    @Test
    void aProbeFromBeforeTheFailureEndsNothing() throws JournalException {
        Session window = rig.session();
        goesDown();
        rig.cluster.probing(RecordedCalls.DOWN);
        assertEquals(1, window.read().failed());
    }

    @Test
    void aMountTableFromBeforeTheFailureEndsNothing() throws JournalException {
        Session window = rig.session();
        rig.failsToInitialize(BILLING);
        rig.runs(BILLING, OLD);
        rig.cluster.saying((_, _) -> new MountReading.Own(NEW, NEW.version(), ""));
        assertEquals(1, window.read().failed());
    }

    @Test
    void aRestartOfThatNodeLeavesANote() throws JournalException {
        rig.failsToInitialize(BILLING);
        rig.cluster.upFor("bao-0", Duration.ofMinutes(2)).upFor("bao-1", Duration.ofSeconds(5));
        assertEquals(STANDS, rig.standing());
        rig.cluster.upFor("bao-0", Duration.ofSeconds(5));
        isOnlyANote();
        assertEquals(Check.Level.NOTE, rig.plan("crm/").failedBefore().getFirst().level());
    }

    @Test
    void itFollowsTheLeadWhereStandbysRunNoPlugins() throws JournalException {
        rig.failsToInitialize(BILLING);
        rig.nodes(
                List.of(
                        Example.node("bao-0", NodeRole.STANDBY),
                        Example.node("bao-1", NodeRole.ACTIVE)));
        assertEquals(STANDS, rig.standing());
        rig.succeeds(rig.plan(BILLING), NEW);
        assertEquals(List.of(), rig.standing());
    }

    @Test
    void aNodeIsNotGoneWhenItsNameGetsItsAddress() throws JournalException {
        on(Example.BAO_2_6);
        rig.raft = Optional.of(Example.known(new Raft(List.of(), Example.known(Map.of()))));
        // Right after an election, the list lacks the standbys.
        rig.nodes(List.of(Example.threeNodes().getFirst().named("vm")));
        rig.failsToInitialize(BILLING);
        rig.nodes(Example.threeNodes().stream().map(n -> n.named("vm at " + n.name())).toList());

        assertEquals(List.of("billing/ on vm"), rig.standing());

        rig.nodes(Example.threeNodes().subList(1, 3));
        assertEquals(List.of(), rig.standing(), "now it is gone");
    }

    @Test
    void aRepairHasFailedAlsoWhereTheFirstRunSawNothing() throws JournalException {
        on(Example.BAO_2_7);
        ReloadRun unseen =
                rig.record(
                        rig.plan(BILLING),
                        r -> r.sent(0).done(0).seen(0, 0, NEW).seen(0, 1, NEW).closed());
        Consumer<FakeRuns> fails =
                r -> r.sent(0).answered(0, FailureRig.failed(BILLING)).down(0, 0).closed();

        assertTrue(isSecondAttempt(unseen, rig.record(at("bao-2"), fails)));
        assertFalse(isSecondAttempt(unseen, rig.record(at("bao-1"), fails)));
    }

    @Test
    void aGoodRunAfterTwoFailuresOfAnotherMountIsNoSecondAttempt() throws JournalException {
        on(Example.VAULT_1_20);
        rig.put(Example.mount("kv/", "kv", Example.builtin()));
        ReloadRun first = rig.failsToInitialize(BILLING);
        ReloadRun second = rig.failsToInitialize(BILLING);
        ReloadRun good =
                rig.record(
                        rig.plan("kv/"),
                        r -> r.sent(0).done(0).seen(0, 0, Example.builtin()).closed());
        Session session = rig.session();

        List<String> atOnce =
                session.nextSteps(new RunSeries(List.of(first, second)), session.read()).notes();
        List<String> later =
                session.nextSteps(new RunSeries(List.of(first, second, good)), session.read())
                        .notes();

        assertEquals(List.of("The second attempt had no success either."), atOnce);
        assertEquals(List.of("Earlier, docs v2.0.0 failed twice for billing/."), later);
    }

    private boolean isSecondAttempt(ReloadRun first, ReloadRun second) {
        return Plans.after(new RunSeries(List.of(first, second)), rig.snapshot())
                .notes()
                .contains("The second attempt had no success either.");
    }

    @Test
    void itBelongsToItsNodeWhereStandbysRunPlugins() throws JournalException {
        on(Example.BAO_2_6);
        rig.record(
                at("bao-2"),
                r -> r.sent(0).answered(0, FailureRig.failed(BILLING)).seen(0, 0, NEW).closed());
        rig.runs(BILLING, NEW);
        rig.succeeds(at("bao-0"), NEW);
        assertEquals(List.of("billing/ on bao-2"), rig.standing());

        Assessment now = rig.session().read();
        assertEquals(
                List.of("bao-2"),
                Plans.offered(NextStep.Kind.HEAL, now, billing(now).mount().path())
                        .orElseThrow()
                        .nodes()
                        .stream()
                        .map(PlannedNode::name)
                        .toList());
        rig.succeeds(at("bao-2"), NEW);
        assertEquals(List.of(), rig.standing());
    }

    @Test
    void aClusterWideReloadNeitherEndsNorSpreadsWhatAStandbyHasAnsweredItself()
            throws JournalException {
        on(Example.BAO_2_7);
        rig.record(
                at("bao-2"),
                r ->
                        r.sent(0)
                                .answered(0, FailureRig.failed(BILLING))
                                .seen(0, 0, NEW)
                                .down(0, 0)
                                .closed());
        rig.runs(BILLING, NEW);
        assertFalse(rig.plan(BILLING).fails(), "it alone may be reloaded");

        rig.succeeds(rig.plan(BILLING), NEW);

        assertEquals(1, rig.session().read().failures().old().size());
        assertTrue(rig.plan(BILLING, "crm/").fails());
        rig.succeeds(at("bao-2"), NEW);
        assertEquals(0, rig.session().read().failures().open().count());
        assertFalse(rig.plan(BILLING, "crm/").fails());
    }

    /// Records that a cluster-wide reload leaves `billing/` down at the active node, and that the standbys follow.
    private void failsAtTheActiveNode(Answer answer, PluginBuild shown) throws JournalException {
        rig.record(
                rig.plan(BILLING),
                r ->
                        r.sent(0)
                                .answered(0, answer)
                                .seen(0, 0, shown)
                                .down(0, 0)
                                .seen(0, 1, NEW)
                                .seen(0, 2, NEW)
                                .closed());
        rig.runs(BILLING, NEW);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repairingTheActiveNodeLeavesTheStandbysThatFollowedItsFailedInitialization(boolean lost)
            throws JournalException {
        on(Example.BAO_2_7);
        failsAtTheActiveNode(lost ? RecordedCalls.LOST : FailureRig.failed(BILLING), NEW);
        rig.succeeds(at("bao-0"), NEW);

        assertEquals(List.of("billing/ on bao-1", "billing/ on bao-2"), rig.standing());
        String said = rig.plan(BILLING).failedBefore().getFirst().text();
        assertTrue(said.contains("possibly for billing/ on bao-1"), said);
        rig.succeeds(rig.plan(BILLING), NEW);
        assertEquals(List.of(), rig.standing());
    }

    @Test
    void afterTheActiveNodesRepairTheStandbysThatFollowedAreTheNextStep() throws JournalException {
        on(Example.BAO_2_7);
        failsAtTheActiveNode(FailureRig.failed(BILLING), NEW);
        ReloadRun repair = rig.record(at("bao-0"), r -> r.sent(0).done(0).seen(0, 0, NEW).closed());

        Session session = rig.session();
        NextSteps next = session.nextSteps(session.series(repair), session.read());

        NextStep step = (NextStep) next.recommended().orElseThrow().step();
        assertEquals(NextStep.Kind.HEAL, step.kind());
        assertEquals(
                List.of("bao-1", "bao-2"), step.nodes().stream().map(PlannedNode::name).toList());
        assertEquals(List.of(), next.recommended().orElseThrow().before());
    }

    @Test
    void aStandbyThatOnlyFollowedIsNotSaidToHaveFailed() throws JournalException {
        on(Example.BAO_2_7);
        failsAtTheActiveNode(FailureRig.failed(BILLING), NEW);
        rig.rows(row ->
                row.node().equals(Example.address("bao-0")) ? row.withDown("no backend") : row);

        String plan = rig.plan(BILLING).failedBefore().getFirst().text();
        String status = FailedReloads.sentence(rig.session().read().failures().standing());
        assertTrue(plan.contains(", for billing/ on bao-0: "), plan);
        assertTrue(status.contains("failed on bao-0 on "), status);
    }

    @Test
    void aProgramThatDoesNotStartAtTheActiveNodeSaysNothingAboutStandbys() throws JournalException {
        on(Example.BAO_2_7);
        failsAtTheActiveNode(FailureRig.failed(BILLING), OLD);
        rig.succeeds(at("bao-0"), NEW);
        assertEquals(List.of(), rig.standing());
    }

    @Test
    void aSecondRunOfTheSameJobKeepsTheStandbysOfTheFirst() throws JournalException {
        on(Example.BAO_2_7);
        failsAtTheActiveNode(FailureRig.failed(BILLING), NEW);
        failsAtTheActiveNode(NO_FILE, NEW);
        rig.succeeds(at("bao-0"), NEW);
        assertEquals(List.of("billing/ on bao-1", "billing/ on bao-2"), rig.standing());
    }

    @Test
    void withTheSameBinaryOnlyThePluginsOwnErrorConcernsStandbys() throws JournalException {
        on(Example.BAO_2_7);
        rig.runs(BILLING, NEW);
        failsAtTheActiveNode(NO_FILE, NEW);
        rig.succeeds(at("bao-0"), NEW);
        assertEquals(List.of(), rig.standing());

        failsAtTheActiveNode(FailureRig.failed(BILLING), NEW);
        rig.succeeds(at("bao-0"), NEW);
        assertEquals(List.of("billing/ on bao-1", "billing/ on bao-2"), rig.standing());
    }

    private ReloadPlan at(String node) {
        ReloadChoice usual = rig.choice(Pace.CAREFUL, BILLING);
        return rig.plan(
                new ReloadChoice(
                        usual.target(),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        List.of(Example.address(node)),
                        null));
    }

    @Test
    void aClusterIsKnownByItsId() throws JournalException {
        rig.failsToInitialize(BILLING);
        rig.clusterId = "another behind the same address";
        assertEquals(List.of(), rig.standing());
        assertEquals(List.of(), rig.plan("crm/").failedBefore());

        rig.clusterId = "cluster-a";
        rig.address = new NodeAddress("https://127.0.0.1:8200");
        assertEquals(STANDS, rig.standing());
    }

    @Test
    void aRunWithoutAnIdCountsAtItsAddress() throws JournalException {
        rig.clusterId = "";
        rig.failsToInitialize(BILLING);
        rig.clusterId = "cluster-a";
        assertEquals(STANDS, rig.standing());
    }

    @Test
    void theSamePathInAnotherNamespaceIsNotBlamed() throws JournalException {
        rig.failsToInitialize(BILLING);
        Session root = rig.session();
        Assessment there = root.next(root.connection().in(new Namespace("team-a"))).read();
        assertEquals(0, there.failed());
        assertInstanceOf(MountState.InOrder.class, billing(there).state());
    }

    @Test
    void aRunThatWasKilledAfterTheErrorCounts() throws JournalException {
        rig.record(rig.plan(BILLING), r -> r.sent(0).answered(0, FailureRig.failed(BILLING)));
        rig.runs(BILLING, NEW);
        assertEquals(STANDS, rig.standing());
    }

    @Test
    void aLostAnswerIsNoFailureButItsMountGoesFirstNextTime() throws JournalException {
        rig.record(
                rig.plan(BILLING),
                r -> r.sent(0).answered(0, RecordedCalls.LOST).seen(0, 0, NEW).closed());
        rig.runs(BILLING, NEW);
        assertEquals(List.of(), rig.standing());

        ReloadPlan again = rig.plan(BILLING, "crm/");
        assertEquals(List.of(), again.failedBefore());
        assertEquals(BILLING, again.mounts().getFirst().path().value());
        rig.succeeds(rig.plan(BILLING), NEW);
        assertEquals("crm/", rig.plan(BILLING, "crm/").mounts().getFirst().path().value());
    }

    private boolean unread() {
        return new Health(rig.session().read()).concerns().contains(Health.Concern.UNREAD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostAnswerFailsTheCheckUntilAGoodReloadOrForADay(boolean reloads)
            throws JournalException {
        rig.record(
                rig.plan(BILLING),
                r -> r.sent(0).answered(0, RecordedCalls.LOST).seen(0, 0, NEW).closed());
        rig.runs(BILLING, NEW);
        rig.pass(Duration.ofHours(23));
        assertTrue(unread());

        if (reloads) {
            rig.succeeds(rig.plan(BILLING), NEW);
        } else {
            rig.pass(Duration.ofHours(25));
        }
        assertFalse(unread());
    }

    @Test
    void aReloadThatStillWaitsForItsAnswerPassesTheCheck() throws JournalException {
        rig.record(rig.plan(BILLING), r -> r.sent(0));
        rig.runs(BILLING, NEW);

        assertEquals(1, rig.session().read().lostAnswers().count());
        assertFalse(unread());
    }

    @Test
    void behindAnAgentThePlanWarnsAndItsGivingUpIsASuspectedFailure() throws JournalException {
        rig.cluster.putBehindAgent();
        assertFalse(
                rig.plan(BILLING).says(Check.Code.AGENT_MAY_REPEAT), "the node is asked directly");
        rig.address = Example.address("bao-0");
        ReloadPlan plan = rig.plan(BILLING);
        assertTrue(plan.says(Check.Code.AGENT_MAY_REPEAT));
        assertEquals(Optional.empty(), rig.session().objection(Approval.of(plan)));

        rig.record(
                plan,
                r ->
                        r.sent(0)
                                .answered(0, new Answer.Lost(Answer.Lost.AGENT_GAVE_UP))
                                .seen(0, 0, NEW)
                                .closed());
        rig.runs(BILLING, NEW);
        assertTrue(rig.session().read().failures().standing().getFirst().suspected());
    }

    @Test
    void aKilledMoveIsNamedAsUnknownForADayOrUntilAGoodReload() throws JournalException {
        rig.record(rig.plan(BILLING), r -> r.sent(0));
        assertEquals(List.of(), new Health(alone()).gaps());
        rig.runs(BILLING, NEW);

        Health health = new Health(rig.session().read());
        assertEquals(List.of(), health.concerns());
        assertEquals(
                List.of(Health.Open.FAILED_RELOADS),
                health.unknown().stream().map(Health.Gap::open).toList());
        assertTrue(health.gaps().getFirst().contains(BILLING), health.gaps()::toString);

        rig.pass(Duration.ofDays(1));
        assertEquals(List.of(), new Health(rig.session().read()).gaps());
        rig.runs(BILLING, OLD);
        rig.record(rig.plan(BILLING), r -> r.sent(0));
        rig.runs(BILLING, NEW);
        rig.succeeds(rig.plan(BILLING), NEW);
        assertEquals(List.of(), new Health(rig.session().read()).gaps());
    }

    @Test
    void anErrorThatNamesNoMountCountsForEachMountOfItsRequest() throws JournalException {
        rig.remove("crm/");
        rig.record(
                rig.plan(
                        new ReloadChoice(
                                new ReloadTarget.OfPlugin(PluginType.SECRET, "docs"),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL)),
                r ->
                        r.sent(0)
                                .answered(0, new Answer.Failed(500, FailureRig.CAUSE, List.of()))
                                .seen(0, 0, OLD)
                                .seen(1, 0, NEW)
                                .closed());
        rig.runs("payroll/", NEW);

        assertEquals(List.of("billing/ on bao-0", "payroll/ on bao-0"), rig.standing());
        assertEquals("payroll/", rig.plan(BILLING, "payroll/").mounts().getFirst().path().value());
    }

    @Test
    void aHistoryThatCannotBeReadIsNoHealth() {
        rig.runs(BILLING, NEW);
        alone();
        Health health =
                new Health(
                        rig.session(
                                        () -> {
                                            throw new JournalException(
                                                    "The file is damaged.",
                                                    new IOException("malformed"));
                                        })
                                .read());
        assertEquals(List.of(Concern.UNREAD), health.concerns());
        assertEquals(List.of(), DueReloads.remaining(health));
    }

    @Test
    void aFailedRunThatCannotBeReadIsNoHealthForADayAndThenANote()
            throws JournalException, SQLException {
        rig.failsToInitialize(BILLING);
        // SQLite's default deletes the rollback journal, which Windows refuses while it is open.
        String url = "jdbc:sqlite:" + folder.resolve("journal.db") + "?journal_mode=TRUNCATE";
        try (var file = DriverManager.getConnection(url);
                var sql = file.createStatement()) {
            sql.execute(
                    "INSERT INTO event SELECT run, max(number) + 1, '{}' FROM event GROUP BY run");
        }
        assertEquals(List.of(Concern.UNREAD), new Health(alone()).concerns());
        rig.pass(Duration.ofDays(1));
        Health later = new Health(alone());
        assertEquals(List.of(), later.concerns());
        assertTrue(later.unknown().stream().anyMatch(gap -> gap.why().contains("may have failed")));
    }

    @Test
    void aLongHistoryCostsFewReadsAndARefreshNone() throws JournalException {
        on(Example.BAO_2_6);
        rig.runs(BILLING, NEW);
        for (int i = 0; i < 5; i++) {
            rig.record(
                    at("bao-2"),
                    r ->
                            r.sent(0)
                                    .answered(0, FailureRig.failed(BILLING))
                                    .seen(0, 0, NEW)
                                    .closed());
            rig.succeeds(at("bao-1"), NEW);
            rig.succeeds(rig.plan("crm/"), NEW);
        }
        List<String> calls = Collections.synchronizedList(new ArrayList<>());
        Journal counting =
                (Journal)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Journal.class},
                                (_, method, arguments) -> {
                                    calls.add(method.getName());
                                    return method.invoke(rig.journal, arguments);
                                });
        Session window = rig.session(() -> counting);
        assertEquals(1, window.read().failed());
        IntStream.range(0, 2).forEach(_ -> window.read());
        assertEquals(
                List.of("sinceFirstTrouble", "read", "read"),
                calls.stream().filter(call -> !call.equals("revision")).toList());

        rig.succeeds(at("bao-2"), NEW);
        assertEquals(0, window.read().failed());
    }

    @Test
    void checkAgainIsNotFooledByAnAnswer() throws JournalException {
        ReloadRun failed = rig.failsToInitialize(BILLING);
        assertEquals(
                List.of("billing/ failed its last reload on bao-0"), checkAgain(failed).impaired());
        assertFalse(checkAgain(failed).allWell());

        rig.succeeds(rig.plan(BILLING), NEW);
        assertTrue(checkAgain(failed).allWell());
    }

    @Test
    void checkAgainKnowsAFailureThatTheHistoryLacks() {
        FakeRuns runs = FakeRuns.willing();
        runs.start(rig.plan(BILLING), _ -> {});
        runs.sent(0).answered(0, FailureRig.failed(BILLING)).seen(0, 0, NEW).closed();
        rig.runs(BILLING, NEW);
        assertFalse(checkAgain(runs.run()).allWell());
    }
}
