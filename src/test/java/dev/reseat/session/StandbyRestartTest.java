package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RestartingCluster.ACTIVE;
import static dev.reseat.fakes.RestartingCluster.NODES;
import static dev.reseat.fakes.RestartingCluster.STANDBYS;
import static dev.reseat.reload.Check.Code.CLUSTER_MAY_STOP;
import static dev.reseat.reload.Check.Code.FAILS_ON_NODE;
import static dev.reseat.reload.Check.Code.STANDBY_MAY_RESTART;
import static dev.reseat.reload.Check.Code.STANDBY_RELOADS_ACTIVE;
import static dev.reseat.session.RestartingSite.OTHER;
import static dev.reseat.session.RestartingSite.OTHER_REBUILT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.RestartingCluster;
import dev.reseat.fakes.RestartingCluster.Fault;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunFailures;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Capabilities;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The standbys of OpenBao 2.6.3 to 2.7.1 restart every plugin at a change. [RestartLawTest] holds that none is lost unseen.
class StandbyRestartTest {
    private final RestartingSite site = new RestartingSite(Example.BAO_2_7_1);
    private final RestartingCluster cluster = site.cluster;

    private static List<String> texts(ReloadPlan plan, Check.Code code) {
        return plan.checks().stream().filter(c -> c.code() == code).map(Check::text).toList();
    }

    private static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), text));
    }

    private static ReloadChoice at(ReloadChoice choice, List<String> nodes) {
        return new ReloadChoice(
                choice.target(),
                choice.scope(),
                choice.pace(),
                nodes.stream().map(Example::address).toList(),
                choice.version(),
                choice.byBatch(),
                choice.pinning());
    }

    private void withoutRight(String path) {
        Map<String, Set<String>> rights = new HashMap<>(Trials.all().byPath());
        rights.put(path, Set.of());
        cluster.grant(new Capabilities(rights));
    }

    @Test
    void eachStandbyChecksEachFileOnceAndThePlanSaysSo() throws Exception {
        ReloadChoice move = site.move("docs/", "wiki/");

        assertHas(
                texts(site.plan(move), Check.Code.FILE_CHECKED_FIRST).getLast(),
                "bao-1, bao-2",
                "docs v2.0.0, other v0.3.0, docs v1.0.0");
        assertTrue(site.succeeds(move));
        assertEquals(
                List.of(
                        "bao-0 docs-v2.0.0",
                        "bao-1 docs-v1.0.0",
                        "bao-1 docs-v2.0.0",
                        "bao-1 other-v0.3.0",
                        "bao-2 docs-v1.0.0",
                        "bao-2 docs-v2.0.0",
                        "bao-2 other-v0.3.0"),
                cluster.checkedFiles());
    }

    @Test
    void theOldFileOfTheLastMountThatMovesIsNotNeeded() throws Exception {
        cluster.mount("wiki/", "docs", NEW).spoil("docs", OLD, Fault.OVERWRITTEN, NODES);

        assertTrue(site.succeeds(site.move("docs/")), site::refusal);
    }

    @Test
    void theRefusalNamesPluginMountsNodesAndTheCureWhichLetsItPass() throws Exception {
        cluster.spoil("other", OTHER, Fault.OVERWRITTEN, List.of("bao-2"));

        assertEquals(Optional.empty(), site.send(site.move("docs/")));
        assertHas(
                site.refusal(),
                "other/",
                "on bao-2 the file of other v0.3.0",
                "Put the registered build");

        cluster.mendFiles();
        assertTrue(site.succeeds(site.move("docs/")));
    }

    @Test
    void skippingTheTrialStillChecksTheFilesOfOtherPlugins() throws Exception {
        cluster.spoil("other", OTHER, Fault.NOT_EXECUTABLE, STANDBYS);

        assertEquals(
                Optional.empty(), site.send(site.move("docs/"), FAILS_ON_NODE, CLUSTER_MAY_STOP));
    }

    @Test
    void aFaultOfTheNewFileIsToldOnceAndAsAFailedTrial() throws Exception {
        cluster.spoil("docs", NEW, Fault.OVERWRITTEN, STANDBYS);

        assertEquals(
                Optional.empty(),
                site.send(site.move("docs/"), STANDBY_MAY_RESTART, CLUSTER_MAY_STOP));
        assertEquals(
                2, site.refusal().split("doesn’t start on bao-1, bao-2", -1).length, site::refusal);
    }

    @ParameterizedTest
    @EnumSource(names = {"MISSING", "OVERWRITTEN"})
    void theLastOfManyProgramsCountsToo(Fault fault) throws Exception {
        IntStream.range(10, 40).forEach(n -> cluster.mount("x" + n + "/", "x" + n, OTHER));
        cluster.spoil("x39", OTHER, fault, STANDBYS);

        assertEquals(fault == Fault.MISSING, site.plan(site.move("docs/")).fails(), "in a dry run");
        assertEquals(Optional.empty(), site.send(site.move("docs/")));
    }

    @Test
    void filesThatCannotBeCheckedCostOneNoteAndNoOverride() throws Exception {
        withoutRight(Capabilities.COPY);

        ReloadRun run = site.send(site.move("docs/")).orElseThrow();

        assertTrue(CheckedRun.done(run));
        List<String> notes = texts(run.plan(), Check.Code.TRIAL_OPEN);
        assertEquals(1, notes.size(), notes::toString);
        assertHas(notes.getFirst(), "other v0.3.0", Capabilities.COPY);
    }

    @Test
    void aWaitingRebuildThatNoTrialStartsNeedsTheOverrideAndIsNamed() throws Exception {
        cluster.register("other", OTHER_REBUILT);
        withoutRight(Capabilities.mount(PluginType.SECRET));
        cluster.takeDown("docs/", List.of(ACTIVE));

        assertEquals(Optional.empty(), site.send(site.move("docs/")));
        assertHas(site.refusal(), "the waiting build of other v0.3.0");
        assertTrue(site.send(site.move("docs/"), CLUSTER_MAY_STOP).isPresent());
    }

    @Test
    void aWaitingRebuildThatFailsItsTrialIsNamed() throws Exception {
        cluster.register("other", OTHER_REBUILT).spoil("other", OTHER, Fault.EXITS, STANDBYS);

        assertEquals(Optional.empty(), site.send(site.move("docs/")));
        assertHas(
                site.refusal(),
                "the reload of other/",
                "other v0.3.0 doesn’t start on bao-1, bao-2");
    }

    /// The window accepts only the overrides of the newest refusal.
    @Test
    void aWaitingRebuildWithAWrongFileNamesAllItsOverridesAtOnce() throws Exception {
        cluster.register("other", OTHER_REBUILT).spoil("other", OTHER, Fault.OVERWRITTEN, STANDBYS);

        assertEquals(Optional.empty(), site.send(site.move("docs/")));
        assertHas(site.refusal(), "doesn’t start on", "No trial shows", "Put the registered build");
        assertTrue(
                site.send(site.move("docs/"), FAILS_ON_NODE, CLUSTER_MAY_STOP, STANDBY_MAY_RESTART)
                        .isPresent());
    }

    @Test
    void aLaterStandbyThatHasKeptTheOldBuildIsTriedBeforeItsReload() throws Exception {
        cluster.upgradeStandbys("2.7.4");
        cluster.spoil("docs", NEW, Fault.EXITS, STANDBYS);
        assertTrue(site.succeeds(site.move("docs/")));

        assertEquals(Optional.empty(), site.send(at(site.choice(null, false, "docs/"), NODES)));
    }

    @Test
    void aRepairIsTriedWhereItsMountWorksAlsoOnLaterServers() throws Exception {
        RestartingSite later = new RestartingSite(Example.BAO_2_7);
        later.cluster.takeDown("docs/", List.of(ACTIVE));
        later.cluster.spoil("docs", NEW, Fault.EXITS, STANDBYS);

        assertEquals(Optional.empty(), later.send(later.move("docs/")));

        later.cluster.mendFiles();
        assertTrue(later.succeeds(later.move("docs/")));
    }

    @Test
    void aMountThatIsDownEverywhereWaitsForNoTrialOfItsOwnBuild() {
        cluster.takeDown("docs/", NODES);

        ReloadPlan plan = site.plan(site.move("docs/"));

        assertFalse(plan.says(Check.Code.TRIED_FIRST));
        assertHas(
                texts(plan, Check.Code.FILE_CHECKED_FIRST).getFirst(),
                ": other v0.3.0, docs v1.0.0.");
    }

    @Test
    void aProgramThatCannotStartAgainStopsTheRunAtItsFirstChange() throws Exception {
        cluster.mount("other-2/", "other", OTHER).spoil("other", OTHER, Fault.EXITS, STANDBYS);

        ReloadRun run = site.send(site.move("docs/", "wiki/")).orElseThrow();

        assertEquals(List.of("set docs/"), cluster.changes());
        assertEquals(4, Damage.of(run).places().size(), "all mounts are probed after a bad sign");
        RunFailures failures = new RunFailures(run, Damage.of(run));
        assertTrue(failures.suspectsRestart());
        assertEquals(Optional.empty(), failures.suspect());
    }

    @Test
    void theNewBuildIsNotBlamedForAMountThatHasLostItsOldOne() throws Exception {
        cluster.spoil("docs", OLD, Fault.EXITS, STANDBYS);

        ReloadRun run = site.send(site.move("docs/", "wiki/")).orElseThrow();

        assertEquals(Set.of("bao-1 wiki/", "bao-2 wiki/"), cluster.down());
        assertEquals(Optional.empty(), new RunFailures(run, Damage.of(run)).suspect());
    }

    @ParameterizedTest
    @EnumSource(names = {"OVERWRITTEN", "EXITS"})
    void withTheOverrideTheRunGoesOnAndThenNamesWhatIsDown(Fault fault) throws Exception {
        cluster.spoil("other", OTHER, fault, STANDBYS);
        cluster.spoil("docs", OLD, fault, STANDBYS);

        ReloadRun run = site.send(site.move("docs/", "wiki/"), STANDBY_MAY_RESTART).orElseThrow();

        assertTrue(run.finished());
        assertFalse(CheckedRun.done(run));
        assertEquals("other/ is down on 2 nodes.", run.verdict().orElseThrow().sentence());
    }

    @Test
    void aMountOfAnotherNamespaceCountsTooAndItsRepairComesBeforeAnyWayBack() throws Exception {
        cluster.moveToChild("other/");
        cluster.spoil("other", OTHER, Fault.OVERWRITTEN, STANDBYS);
        assertEquals(Optional.empty(), site.send(site.move("docs/")));
        assertHas(site.refusal(), "team/other/");

        cluster.spoil("other", OTHER, Fault.EXITS, STANDBYS);
        ReloadRun run = site.send(site.move("docs/")).orElseThrow();

        Session session = site.session();
        NextSteps next = CheckedRun.of(session, run, true).next(session);
        assertEquals(Optional.empty(), next.recommended());
        assertEquals(List.of(ManualStep.Kind.RELOAD_ELSEWHERE), AdvisedCluster.kinds(next.first()));
    }

    @Test
    void anOlderOutageStopsNothing() throws Exception {
        cluster.spoil("other", OTHER, Fault.OVERWRITTEN, STANDBYS);
        cluster.takeDown("other/", STANDBYS);

        assertTrue(site.succeeds(site.move("docs/")), site::refusal);
    }

    @Test
    void oneMountStandsForAllOfItsProgram() throws Exception {
        IntStream.range(0, 100).forEach(n -> cluster.mount("other-" + n + "/", "other", OTHER));

        assertTrue(site.succeeds(site.move("docs/", "wiki/")));
        assertEquals(
                3L * STANDBYS.size(),
                cluster.probed().stream().filter(mount -> mount.startsWith("other")).count(),
                "before the run, after its first change, and at its end");
    }

    @Test
    void aMoveTakesEachMountThroughAllNodesAndLeavesNoneUninitialized() throws Exception {
        Stream.of("docs/", "wiki/").forEach(cluster::migrate);

        assertTrue(site.succeeds(site.move("docs/", "wiki/")));
        assertEquals(Set.of(), cluster.uninitialized());
        assertEquals(
                List.of(
                        "set docs/",
                        "reload docs/ at bao-0",
                        "reload docs/ at bao-1",
                        "reload docs/ at bao-2",
                        "set wiki/"),
                cluster.changes().subList(0, 5));
    }

    @Test
    void aStartThatFailsBeforeAMountsTurnIsForgottenAfterIt() throws Exception {
        cluster.register("docs", Example.build(OLD.version(), "ab".repeat(32)));
        Stream.of("docs/", "wiki/").forEach(cluster::migrate);

        ReloadRun run = site.send(site.choice(null, false, "docs/", "wiki/")).orElseThrow();

        assertTrue(CheckedRun.done(run));
        assertEquals(Set.of(), cluster.uninitialized());
        assertEquals(List.of(), run.otherMounts().halfStarted());
    }

    @Test
    void aRebuildIsVerifiedOnTheStandbysThatStartItBeforeTheirTurn() throws Exception {
        cluster.register("docs", Example.build(OLD.version(), "ab".repeat(32)));

        ReloadRun run = site.send(site.choice(null, false, "docs/", "wiki/")).orElseThrow();

        assertEquals(Verdict.Word.VERIFIED, run.verdict().orElseThrow().word());
        assertEquals(
                Collections.nCopies(6, OLD),
                run.placedCells().map(placed -> placed.cell().before()).toList());
    }

    @Test
    void aStandbyThatHadTheRebuildBeforeTheRunProvesNothing() throws Exception {
        cluster.register("other", OTHER_REBUILT);
        assertTrue(site.succeeds(site.move("docs/")), "which restarts other/ on the standbys");

        ReloadRun run = site.send(site.choice(null, false, "other/")).orElseThrow();

        assertEquals(Verdict.Detail.PARTLY_VERIFIED, run.verdict().orElseThrow().detail());
    }

    @Test
    void aRebuildThatEarlierRulesHaveJudgedKeepsItsCells() throws Exception {
        cluster.register("other", OTHER_REBUILT);
        ReloadRun run = site.send(site.choice(null, false, "other/")).orElseThrow();
        List<ReloadEvent> events = new ArrayList<>(site.events());
        ReloadEvent.Closed end = (ReloadEvent.Closed) events.removeLast();
        events.add(new ReloadEvent.Closed(end.number(), end.at(), end.verdict(), 16));

        assertInstanceOf(
                CellState.Unverified.class,
                ReloadRun.of(run.plan(), events).cells().at(0, 1).state());
    }

    @Test
    void onlyAPlanThatSpreadsGoesNodeByNodeUnasked() {
        assertFalse(site.choice(null, false, "other/").nodeByNode());
        assertFalse(site.choice(OLD, false, "docs/").nodeByNode());

        cluster.register("other", OTHER_REBUILT);
        assertTrue(site.choice(null, false, "other/").nodeByNode());
    }

    @Test
    void aRetryAfterTheActiveNodesFailureGoesThroughAllNodes() throws Exception {
        cluster.failToInitialize("the directory doesn't answer");
        ReloadRun failed = site.send(at(site.move("docs/"), List.of())).orElseThrow();
        cluster.failToInitialize("");

        ReloadChoice retry =
                CheckedRun.of(site.session(), failed, false)
                        .choices(NextStep.Kind.RETRY, Pace.CAREFUL)
                        .getFirst();

        assertTrue(site.succeeds(retry));
        assertTrue(cluster.uninitialized().stream().noneMatch(place -> place.endsWith("docs/")));
    }

    @Test
    void onlyAStandbyThatGetsAnotherBinaryByItsOwnRequestReloadsTheActiveNode() {
        ReloadChoice plain = site.choice(null, false, "other/");
        assertFalse(site.plan(site.move("docs/")).says(STANDBY_RELOADS_ACTIVE));
        assertFalse(site.plan(at(plain, NODES)).says(STANDBY_RELOADS_ACTIVE));

        cluster.register("other", OTHER_REBUILT);
        assertFalse(site.plan(at(plain, NODES)).says(STANDBY_RELOADS_ACTIVE));
        assertTrue(site.plan(at(plain, STANDBYS)).says(STANDBY_RELOADS_ACTIVE));
    }

    private void assertWaitsOutNoLimit(ReloadChoice choice) throws Exception {
        assertTrue(site.succeeds(choice), site::refusal);
        assertTrue(site.clock.elapsed().toSeconds() < 10, site.clock.elapsed()::toString);
    }

    @Test
    void aWayBackToABuiltinWaitsOutNoLimit() throws Exception {
        cluster.register("docs", Example.builtin());

        assertWaitsOutNoLimit(site.choice(Example.builtin(), true, "docs/", "wiki/"));
    }

    @Test
    void norDoesAnotherVersionOfTheSameProgram() throws Exception {
        PluginBuild renamed = Example.build("v1.0.1", OLD.sha256());
        cluster.register("docs", renamed);

        assertWaitsOutNoLimit(site.choice(renamed, false, "docs/"));
    }

    @Test
    void norDoStandbysOfALaterServerAndTheResultSaysThatTheyKeepTheOldBuild() throws Exception {
        cluster.upgradeStandbys("2.7.4");

        String said = site.send(site.move("docs/")).orElseThrow().verdict().orElseThrow().beside();

        assertHas(said, "The old build stays on bao-1, bao-2");
        assertWaitsOutNoLimit(at(site.move("wiki/"), NODES));
    }
}
