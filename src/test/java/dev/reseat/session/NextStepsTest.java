package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadEvent.Probed;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The steps that are offered after `docs/` was moved to the new version.
class NextStepsTest {
    private static final ReloadChoice RELOAD =
            new ReloadChoice(
                    new ReloadTarget.OfMounts(List.of(new MountPath("docs/"))),
                    ReloadScope.GLOBAL,
                    Pace.CAREFUL);

    /// @param newFile the file of the new version; that of the old one is `docs`
    private static ClusterSnapshot running(PluginBuild build, String newFile) {
        Catalog catalog =
                new Catalog(Plans.ROWS, List.of())
                        .with(
                                Map.of(
                                        Plans.ROWS.getFirst(),
                                        "docs",
                                        Plans.ROWS.getLast(),
                                        newFile),
                                Set.of());
        return Example.snapshot(
                        Example.BAO_2_7, List.of(Example.mount("docs/", "docs", build)), Plans.ROWS)
                .withCatalog(Example.known(catalog));
    }

    private static ReloadPlan move(String newFile) {
        return Plans.of(running(OLD, newFile), Plans.moving(RELOAD, NEW.version()));
    }

    /// @param down the nodes that can't start the new version
    private static ReloadRun moved(String newFile, int... down) {
        FakeRuns runs = FakeRuns.willing();
        runs.start(move(newFile), _ -> {});
        runs.sent(0).done(0).sent(1).done(1);
        for (int node = 0; node < 3 - down.length; node++) {
            runs.seen(0, node, NEW);
        }
        for (int node : down) {
            runs.down(0, node);
        }
        runs.closed();
        return runs.run();
    }

    private static NextSteps next(String newFile, ReloadRun... runs) {
        ClusterSnapshot now = running(NEW, newFile);
        List<ReloadRun> all = List.of(runs);
        return Plans.after(RunSeries.of(all.subList(0, all.size() - 1), all.getLast()), now);
    }

    private static List<Kind> kinds(NextSteps next) {
        return next.offers().stream().map(NextSteps.Offer::kind).toList();
    }

    private static boolean promisesWayBack(ReloadPlan plan) {
        return plan.checks().stream().anyMatch(c -> c.code() == Check.Code.WAY_BACK);
    }

    @Test
    void aRepairComesFirstWithItsActAndTheWayBackBesideIt() {
        NextSteps next = next("docs-2", moved("docs-2", 2));

        assertEquals(List.of(Kind.HEAL, Kind.GO_BACK), kinds(next));
        assertEquals(
                List.of(ManualStep.Kind.REMOVE_CAUSE),
                next.recommended().orElseThrow().before().stream().map(ManualStep::kind).toList());
        assertEquals(Kind.GO_BACK, next.alternative().orElseThrow().kind());
    }

    @Test
    void theActNamesTheFileBecauseAnArchiveCallsItsProgramOtherwise() {
        assertEquals(
                "Copy the docs v2.0.0 program to the plugin directory of bao-2 as docs-2. If it is there, read the server log. Check every node for the same cause.",
                next("docs-2", moved("docs-2", 2))
                        .recommended()
                        .orElseThrow()
                        .before()
                        .getFirst()
                        .text());
    }

    /// Lists the steps while the last node answers so about the new program.
    private static NextSteps whileProgramIs(RehearsalResult.Outcome outcome, ReloadRun run) {
        FakeCluster cluster = new FakeCluster(running(NEW, "docs-2"));
        PluginChange build = new PluginChange(PluginType.SECRET, "docs", NEW, NEW);
        RehearsalResult row =
                new RehearsalResult(
                        List.of(new RehearsalResult.Finding(build, run.nodes().getLast(), outcome)),
                        "");
        Session session =
                Session.open(
                        cluster.connection(Environment.STAGING),
                        FakeRuns.willing().having(row),
                        () -> Example.START,
                        (_, _) -> Optional.empty());
        return session.nextSteps(RunSeries.of(run), session.read());
    }

    @Test
    void nobodyIsToldToCopyAFileThatIsKnownToBeThere() {
        NextSteps next = whileProgramIs(new RehearsalResult.Awaited(), moved("docs-2", 2));

        assertEquals(
                "Look for the cause in the server log of bao-2. Check every node for the same cause.",
                next.recommended().orElseThrow().before().getFirst().text());
    }

    @Test
    void aButtonRepairsOnlyOnceTheFileIsThereAndGoesBackIfACheckStillMissesIt() {
        ReloadRun run = moved("docs-2", 2);
        NextSteps next = whileProgramIs(new RehearsalResult.Missing("no such file"), run);
        assertEquals(
                Kind.HEAL,
                next.recommended().orElseThrow().kind(),
                "a command runs after the copy");

        assertEquals(Optional.empty(), next.blue());
        assertTrue(next.first().getFirst().text().startsWith("Copy the docs v2.0.0"));
        assertEquals(
                Kind.GO_BACK,
                whileProgramIs(new RehearsalResult.Missing("no such file"), stillDown(run))
                        .blue()
                        .orElseThrow()
                        .kind());
    }

    private static ReloadRun stillDown(ReloadRun run) {
        ReloadEvent.DownMount down =
                new ReloadEvent.DownMount(
                        run.plan().locate(run.plan().mounts().getFirst()),
                        "bao-2",
                        "backend is nil");
        return run.after(
                new ReloadEvent.CheckedAgain(
                        run.last() + 1, Example.START, 3, List.of(down), List.of(), List.of()));
    }

    private static ReloadRun logged(ReloadRun run, int node, String error) {
        return run.after(
                new ReloadEvent.Logged(
                        run.last() + 1, Example.START, 1, node, 0, ReloadEvent.Says.ERROR, error));
    }

    @Test
    void theLoggedCauseComesFirstAlsoAfterACheck() {
        ReloadRun run =
                stillDown(logged(moved("docs-2", 2), 2, "dial tcp 10.0.0.5:443: i/o timeout"));

        String first = next("docs-2", run).recommended().orElseThrow().before().getFirst().text();
        assertTrue(first.startsWith("The plugin can’t reach a server"), first);
    }

    @Test
    void aLineThatAHealthyNodeHasLoggedTooIsNoCause() {
        String harmless = "telemetry is off";
        ReloadRun run =
                logged(
                        logged(logged(moved("docs-2", 2), 2, harmless), 2, "no license"),
                        0,
                        harmless);

        assertEquals("bao-2 logged: no license", run.cells().at(0, 2).state().detail());
    }

    @Test
    void noRepairIsRecommendedForABuildThatCannotStartOnAStandby() {
        ReloadRun run = logged(moved("docs-2", 2), 2, "error parsing wrapping token");
        String cause = "failed to create wrapping token: cannot write to readonly storage";
        run =
                run.after(
                        new ReloadEvent.Logged(
                                run.last() + 1,
                                Example.START,
                                1,
                                2,
                                -1,
                                ReloadEvent.Says.ERROR,
                                cause));

        NextSteps next = next("docs-2", run);
        assertEquals(Kind.GO_BACK, next.recommended().orElseThrow().kind());
        String first = next.of(Kind.HEAL).getFirst().before().getFirst().text();
        assertTrue(first.contains("can’t start on a standby"), first);
    }

    @Test
    void aPluginWithoutAVersionHasNoWayBackButACure() {
        FakeRuns runs = FakeRuns.willing();
        runs.start(
                Plans.of(running(Example.build(""), "docs-2"), Plans.moving(RELOAD, NEW.version())),
                _ -> {});
        runs.sent(0).done(0).sent(1).done(1).seen(0, 0, NEW).seen(0, 1, NEW).down(0, 2).closed();

        assertEquals(
                List.of(
                        "There is no way back to docs without a version. Register the old file with a version, then move to it."),
                next("docs-2", runs.run()).notes());
    }

    @Test
    void aStepThatReachesAnUnseenNodeSaysSoFirst() {
        List<Node> nodes = new ArrayList<>(Example.threeNodes());
        nodes.set(1, nodes.get(1).failed(new VaultFailure.NotAccepted(Example.tried())));
        ClusterSnapshot now = running(NEW, "docs-2").withNodes(Example.known(nodes));

        NextSteps next = Plans.after(RunSeries.of(moved("docs-2", 2)), now);

        assertEquals(
                List.of(
                        "To check each node, let Reseat send your token there. Or accept that results stay unseen."),
                next.of(Kind.GO_BACK).getFirst().before().stream()
                        .filter(act -> act.kind() == ManualStep.Kind.REACH_NODES)
                        .map(ManualStep::text)
                        .toList());
    }

    @Test
    void theWayBackIsRecommendedOnceTheRepairHasFailed() {
        NextSteps next = next("docs-2", moved("docs-2", 2), moved("docs-2", 2));

        assertEquals(Kind.GO_BACK, next.recommended().orElseThrow().kind());
        assertEquals(Kind.HEAL, next.alternative().orElseThrow().kind());
    }

    /// Lists the steps while `near/` of another namespace runs the new version on the last node, and works.
    ///
    /// @param failed what `docs/` runs there
    private static NextSteps besideNeighbor(PluginBuild failed, ReloadRun run) {
        ClusterSnapshot now =
                running(NEW, "docs-2")
                        .withExternal(
                                Example.known(
                                        Example.external(
                                                Example.running("bao-2", "", "docs/", failed)
                                                        .withDown("no answer"),
                                                Example.running("bao-2", "team", "near/", NEW))));
        return Plans.after(RunSeries.of(run), now);
    }

    @Test
    void noStepIsRecommendedThatRestartsAWorkingNeighborWithTheVersionThatFails() {
        NextSteps next = besideNeighbor(NEW, moved("docs-2", 2));

        assertEquals(new Recommendation.Check(), next.best());
        assertEquals(List.of(Kind.HEAL, Kind.GO_BACK), kinds(next));
        ManualStep spare = next.beforeCheck().getLast();
        assertTrue(spare.text().contains("team/near/"), spare::text);
        assertTrue(next.offers().stream().allMatch(o -> o.before().contains(spare)));
    }

    /// A neighbor that couldn't initialize either would respond just the same.
    @Test
    void aNeighborThatRespondsAfterARestartIsStillSparedBesideAMountThatCannotInitialize() {
        ClusterSnapshot now =
                Example.snapshot(
                                Example.VAULT_1_20,
                                List.of(Example.mount("docs/", "docs", NEW)),
                                Plans.ROWS)
                        .withExternal(
                                Example.known(
                                        Example.external(
                                                Example.running("bao-0", "", "docs/", NEW),
                                                Example.running("bao-0", "team", "near/", NEW))));
        FakeRuns runs = FakeRuns.willing();
        runs.start(
                Plans.of(now, new ReloadChoice(RELOAD.target(), ReloadScope.LOCAL, Pace.CAREFUL)),
                _ -> {});
        runs.sent(0).answered(0, FailureRig.failed("docs/")).seen(0, 0, NEW).closed();

        NextSteps next = Plans.after(RunSeries.of(runs.run()), now);

        assertEquals(new Recommendation.Check(), next.best());
        ManualStep spare = next.beforeCheck().getLast();
        assertTrue(spare.text().contains("team/near/"), spare::text);
    }

    /// The last node has started the new version for `docs/`, which then failed in its process.
    private static ReloadRun failedInItsProcess() {
        FakeRuns runs = FakeRuns.willing();
        runs.start(move("docs-2"), _ -> {});
        runs.sent(0).done(0).sent(1).done(1).seen(0, 0, NEW).seen(0, 1, NEW).seen(0, 2, NEW);
        Probe down = new Probe.Down(500, "initialization failed");
        runs.then(n -> new Probed(n, Example.START, new CellRef(0, 2), down, 4));
        runs.closed();
        return runs.run();
    }

    private static NextSteps after(ReloadRun run, Part<ExternalMounts> everywhere) {
        ClusterSnapshot now = running(NEW, "docs-2").withExternal(everywhere);
        return Plans.after(RunSeries.of(run), now);
    }

    private static Part<ExternalMounts> readLater(Map<String, String> nodeByGap, String... gaps) {
        return new Part.Known<>(
                new ExternalMounts(List.of(), List.of(gaps), nodeByGap), Instant.MAX);
    }

    static Stream<Part<ExternalMounts>> unreadNeighbors() {
        return Stream.of(
                readLater(Map.of(), "child namespaces of root: permission denied"),
                readLater(Map.of("bao-2: timed out", "bao-2"), "bao-2: timed out"),
                new Part.Awaited<>(),
                new Part.Known<>(ExternalMounts.NONE, Instant.EPOCH));
    }

    @ParameterizedTest
    @MethodSource("unreadNeighbors")
    void noStepIsRecommendedThatEndsAProcessWhoseMountsAreUnread(Part<ExternalMounts> unread) {
        NextSteps next = after(failedInItsProcess(), unread);

        assertEquals(new Recommendation.Check(), next.best());
        assertEquals(List.of(Kind.HEAL, Kind.GO_BACK), kinds(next));
        ManualStep spare = next.beforeCheck().getLast();
        assertTrue(spare.text().contains("that Reseat hasn’t read"), spare::text);
    }

    @Test
    void aGapAtAnotherNodeHidesNoNeighbor() {
        NextSteps next =
                after(
                        failedInItsProcess(),
                        readLater(Map.of("bao-1: timed out", "bao-1"), "bao-1: timed out"));

        assertEquals(Kind.HEAL, next.recommended().orElseThrow().kind());
    }

    @Test
    void aMountThatNeverStartedHasNoUnreadNeighborsEither() {
        NextSteps next = after(moved("docs-2", 2), new Part.Awaited<>());

        assertEquals(Kind.HEAL, next.recommended().orElseThrow().kind());
    }

    @Test
    void aMountThatNeverStartedSharesNoProcess() {
        NextSteps next = besideNeighbor(new PluginBuild("", ""), moved("docs-2", 2));

        assertEquals(Kind.HEAL, next.recommended().orElseThrow().kind());
    }

    @Test
    void aTokenThatHasEndedIsNamedInsteadOfItsMounts() {
        VaultFailure ended = new VaultFailure.TokenRefused(Example.tried(), "");
        ClusterSnapshot now =
                running(NEW, "docs-2")
                        .withSecrets(new Part.Unreadable<>(ended))
                        .withAuths(new Part.Unreadable<>(ended));

        NextSteps next = Plans.after(RunSeries.of(moved("docs-2", 2)), now);

        assertEquals(
                List.of(ManualStep.Kind.SIGN_IN),
                next.beforeCheck().stream().map(ManualStep::kind).toList());
    }

    @Test
    void aVersionWhoseFileIsSharedIsNotPromisedAndOfferedOnlyAfterTheComparisonOfSums() {
        assertTrue(promisesWayBack(move("docs-2")));
        assertFalse(promisesWayBack(move("docs")));
        ManualStep first =
                next("docs", moved("docs")).of(Kind.GO_BACK).getFirst().before().getFirst();
        assertEquals(ManualStep.Kind.CHECK_FILES, first.kind());
        assertTrue(first.command().contains(OLD.sha256()));
    }

    @Test
    void thePlanThatGoesBackPromisesNoWayToTheVersionThatFailed() {
        NextSteps.Offer back = next("docs-2", moved("docs-2", 2)).of(Kind.GO_BACK).getFirst();

        assertFalse(
                promisesWayBack(
                        Plans.of(
                                running(NEW, "docs-2"),
                                ChoiceBuilder.of(back.step(), Pace.CAREFUL))));
    }
}
