package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.rehearsal.RehearsalResult.CannotTell;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.RehearsalResult.Missing;
import dev.reseat.reload.rehearsal.RehearsalResult.Outcome;
import dev.reseat.reload.rehearsal.RehearsalResult.Starts;
import dev.reseat.reload.rehearsal.RehearsalResult.WouldFail;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A rehearsal of the new version fails on all three nodes, and the session stays open. A recorded run leaves the mounts as they
/// were, as if they had gone back before the next reading.
class LaterStartsTest {
    private static final Outcome WRONG_SUM = new WouldFail("checksums did not match");
    private static final List<String> ALL = List.of("bao-0", "bao-1", "bao-2");
    private static final Node STANDBY = Example.threeNodes().getLast();

    @TempDir private Path folder;
    private final FakeRuns runs = FakeRuns.willing();
    private FailureRig rig;
    private Session session;
    private ReloadPlan move;

    @BeforeEach
    void open() throws JournalException {
        open(Example.BAO_2_7);
    }

    private void open(ServerTraits traits) throws JournalException {
        rig = new FailureRig(folder, traits);
        runs.searching(
                new JournaledRuns(
                        () -> rig.journal, rig.clock, Runnable::run, new MemoryTemporaryMounts()));
        session = rig.session(runs);
        move = rig.plan("crm/");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void rehearse(Outcome outcome) {
        session.read();
        runs.rehearsing(Trials.of(move, _ -> outcome));
        assertEquals(Optional.empty(), session.rehearse(Approval.of(move), _ -> {}));
        rig.pass(Duration.ofMinutes(1));
    }

    private List<String> failing() {
        session.read();
        rig.pass(Duration.ofMinutes(1));
        return session.findings(move).stream()
                .filter(Finding::fails)
                .map(t -> t.node().name())
                .toList();
    }

    private void reload(String path) throws JournalException {
        rig.succeeds(rig.plan(path), NEW);
    }

    private void reloadOnStandby(String path) throws JournalException {
        ReloadTarget target = rig.choice(Pace.CAREFUL, path).target();
        rig.succeeds(
                rig.plan(
                        new ReloadChoice(
                                target,
                                ReloadScope.LOCAL,
                                Pace.CAREFUL,
                                List.of(STANDBY.asked()),
                                null)),
                NEW);
    }

    private void shareFile(boolean shared) {
        rig.databases(
                new Catalog(Plans.ROWS, List.of())
                        .with(
                                Plans.ROWS.stream()
                                        .collect(
                                                Collectors.toMap(
                                                        p -> p,
                                                        p -> shared ? p.name() : p.fullName())),
                                Set.of()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStartEndsAWrongSumOnItsOwnNodeAndPromisesNothing(boolean shared) throws JournalException {
        shareFile(shared);
        rehearse(WRONG_SUM);
        reloadOnStandby("billing/");
        assertEquals(List.of("bao-0", "bao-1"), failing());

        reload("billing/");
        ReloadPlan next = session.plan(move.choice());
        assertFalse(next.says(Check.Code.FAILS_ON_NODE));
        assertFalse(next.says(Check.Code.STARTS_ON_NODES));
        assertEquals(List.of(), session.historyChecks(next));
    }

    @Test
    void aStartEndsAMissingFileUnlessTheNodeMissesItAgain() throws JournalException {
        for (Outcome missing :
                List.of(new Missing(Trials.MISSING), new WouldFail(Trials.MISSING))) {
            rehearse(missing);
            reload("billing/");
            assertEquals(List.of(), failing());
        }
        runs.having(Trials.of(move, _ -> new Missing(Trials.MISSING)));
        session.plan(move.choice());
        assertEquals(ALL, failing());
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit status 1", "open /etc/docs.conf: no such file or directory"})
    void anotherCauseStays(String words) throws JournalException {
        rehearse(new WouldFail(words));
        reload("billing/");
        rig.runs("billing/", NEW);
        assertEquals(ALL, failing());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void joiningAProcessIsNoStartButReloadingItsMemberIs(boolean shared) throws JournalException {
        shareFile(shared);
        rig.runs("payroll/", NEW);
        rehearse(WRONG_SUM);
        reload("billing/");
        rig.runs("billing/", NEW);
        assertEquals(ALL, failing());

        reloadOnStandby("payroll/");
        assertEquals(List.of("bao-0", "bao-1"), failing());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWrongSumOfTheRunningBuildEndsItOnThatNodeIfTheFileIsShared(boolean shared)
            throws JournalException {
        shareFile(shared);
        rig.put(Example.mount("payroll/", "docs", OLD));
        rehearse(WRONG_SUM);
        Answer failed = new Answer.Failed(500, "checksums did not match", List.of());
        rig.record(rig.plan("payroll/"), r -> r.sent(0).answered(0, failed).closed());
        assertEquals(shared ? List.of("bao-1", "bao-2") : ALL, failing());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aGoodResultEndsOnceAnotherBuildHasStartedFromItsFile(boolean shared)
            throws JournalException {
        shareFile(shared);
        rig.put(Example.mount("payroll/", "docs", OLD));
        rehearse(new Starts());
        reload("billing/");
        session.read();
        assertTrue(session.plan(move.choice()).says(Check.Code.STARTS_ON_NODES));

        rig.succeeds(rig.plan("payroll/"), OLD);
        session.read();

        assertEquals(!shared, session.plan(move.choice()).says(Check.Code.STARTS_ON_NODES));
    }

    @Test
    void aStartCountsOnlyAfterTheEarlierProcessHasEnded() throws JournalException {
        rig.runs("payroll/", NEW);
        rehearse(WRONG_SUM);
        reload("billing/");
        rig.runs("payroll/", OLD);
        assertEquals(ALL, failing());

        reload("billing/");
        assertEquals(List.of(), failing());
    }

    @Test
    void aStartBeforeTheNewestFailureEndsNothing() throws JournalException {
        shareFile(true);
        rehearse(WRONG_SUM);
        reload("billing/");
        assertEquals(List.of(), failing());

        rehearse(WRONG_SUM);
        assertEquals(ALL, failing());
    }

    @Test
    void aReadingFromBeforeTheRehearsalEndsNothing() {
        rig.runs("billing/", NEW);
        ClusterSnapshot early = rig.snapshot();
        rig.runs("billing/", OLD);
        rehearse(WRONG_SUM);
        session.failures(early);
        assertEquals(ALL, failing());
    }

    @Test
    void aRehearsalWithoutAResultKeepsOnlyWhatHasNotEnded() throws JournalException {
        rehearse(WRONG_SUM);
        reloadOnStandby("billing/");
        rehearse(new CannotTell("the server is busy"));
        assertEquals(List.of("bao-0", "bao-1"), failing());
    }

    @Test
    void neitherAFailedStartNorALostAnswerNorAnotherBuildEndsIt() throws JournalException {
        rehearse(WRONG_SUM);
        Answer failed = new Answer.Failed(500, "checksums did not match", List.of());
        rig.record(rig.plan("billing/"), r -> r.sent(0).answered(0, failed).closed());
        rig.record(
                rig.plan("crm/"),
                r -> r.sent(0).stopped(ReloadEvent.Cause.CRASH, "closed").closed());
        rig.put(Example.mount("payroll/", "docs", OLD));
        rig.succeeds(rig.plan("payroll/"), OLD);
        assertEquals(ALL, failing());
    }

    @Test
    void aStartBySomebodyElseCountsWhereTheMountRespondsAndOutlastsAnOutage() {
        rehearse(WRONG_SUM);
        rig.runs("billing/", NEW);
        rig.rows(r -> r.withDown("no backend"));
        assertEquals(ALL, failing());

        rig.rows(r -> r.node().equals(STANDBY.asked()) ? r.withUnanswered("no answer") : r);
        assertEquals(List.of("bao-2"), failing());

        rig.rows(r -> r.withDown("no backend"));
        assertEquals(List.of("bao-2"), failing());
    }

    @Test
    void aNodeThatListedNothingMayHaveHadTheProcess() throws JournalException {
        rig.nodes(Example.threeNodes().subList(0, 2));
        rehearse(WRONG_SUM);
        rig.nodes(Example.threeNodes());
        reload("billing/");
        rig.runs("billing/", NEW);
        assertEquals(List.of("bao-2"), failing());
    }

    @Test
    void aMountThatComesIntoSightMayHaveRunAllTheTime() {
        rehearse(WRONG_SUM);
        rig.runs("hidden/", NEW);
        assertEquals(ALL, failing());
    }

    @Test
    void allNamespacesOfANodeHaveTheSameFilesAndProcesses() throws JournalException {
        MountLocation elsewhere =
                new MountLocation(new Namespace("team/"), new MountPath("payroll/"));
        rig.rows(r ->
                r.mount().path().equals(elsewhere.path())
                        ? new ExternalMounts.Row(r.node(), elsewhere, r.plugin(), r.running())
                        : r);
        rehearse(WRONG_SUM);
        rig.runs("payroll/", NEW);
        assertEquals(List.of(), failing());

        rehearse(WRONG_SUM);
        reload("billing/");
        assertEquals(ALL, failing());
    }

    @Test
    void aStartOnAnotherClusterEndsNothing() throws JournalException {
        rehearse(WRONG_SUM);
        rig.clusterId = "cluster-b";
        reload("billing/");
        rig.runs("billing/", NEW);
        session.next(rig.session().connection()).read();
        rig.runs("billing/", OLD);
        assertEquals(ALL, failing());
    }

    @Test
    void onVaultAStartAfterAFailoverSaysNothingAboutTheEarlierNode() throws JournalException {
        rig.close();
        open(Example.VAULT_1_20);
        rehearse(WRONG_SUM);
        rig.nodes(
                List.of(
                        Example.node("bao-0", NodeRole.STANDBY),
                        Example.node("bao-1", NodeRole.ACTIVE)));
        reload("billing/");
        assertEquals(List.of("bao-0"), failing());

        rig.nodes(Example.threeNodes());
        reload("billing/");
        assertEquals(List.of(), failing());
    }
}
