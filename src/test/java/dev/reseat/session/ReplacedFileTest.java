package dev.reseat.session;

import static dev.reseat.session.AdvisedCluster.kinds;
import static dev.reseat.session.AdvisedCluster.overrides;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.Health.Concern;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.FileStart;
import dev.reseat.vault.snapshot.SharedFiles;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The new build is copied over the old file and registered with a higher version, while the mounts stay set to the old one.
class ReplacedFileTest {
    private static final String[] ALL = {"bao-0", "bao-1", "bao-2"};

    private final AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 2);

    ReplacedFileTest() {
        site.cluster.putFile(Plans.NEW);
    }

    private void newImage() {
        site.cluster.putFile(Plans.NEW);
        List.of(ALL).forEach(site.cluster::bringBack);
    }

    private ReloadPlan plainReload() {
        return site.plan(ReloadScope.LOCAL, null, ALL);
    }

    @Test
    void theCheckFailsAndAReloadNeedsAnOverride() {
        assertEquals(List.of(Concern.FILE_REPLACED), site.concerns());
        assertEquals(List.of(Check.Code.FILE_REPLACED), overrides(plainReload()));
    }

    @Test
    void theOverrideStaysWhileTheMountWorksOnAnyNodeOfThePlan() {
        site.cluster.bringBack("bao-2");
        assertEquals(List.of(Check.Code.FILE_REPLACED), overrides(plainReload()));
        assertEquals(List.of(), overrides(site.plan(ReloadScope.LOCAL, null, "bao-2")));
    }

    @Test
    void aStepDownSaysThatTheMountsWouldGoDown() {
        assertTrue(
                site.session()
                        .plan(ChoiceBuilder.of(new ReloadTarget.ActiveNode()))
                        .says(Check.Code.SUCCESSOR_CANNOT_START));
    }

    @Test
    void aMountThatSharesTheProcessIsAtStakeTooAndCannotMoveAlongToItsOwnVersion() {
        Session session = site.session();
        ReloadPlan one =
                session.plan(
                        new ReloadChoice(
                                new ReloadTarget.OfMounts(List.of(new MountPath("docs-0/"))),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL));
        assertEquals(
                Set.of(Check.Code.FILE_REPLACED, Check.Code.NEIGHBOR_CANNOT_START),
                Set.copyOf(overrides(one)));
        assertEquals(Optional.empty(), session.along(session.newest(), one));
    }

    @Test
    void theMoveOfAllMountsFollowsAComparisonOfTheFiles() throws Exception {
        Offer move = site.recommended();
        assertEquals(NextStep.Kind.MOVE, move.kind());
        assertEquals(List.of(ManualStep.Kind.CHECK_FILES), kinds(move.before()));
        assertTrue(
                move.before()
                        .getFirst()
                        .command()
                        .contains(Plans.NEW.sha256() + "  PLUGIN_DIRECTORY/docs"));
        assertEquals(List.of(), overrides(site.plan(move)));
        site.send(site.plan(move));
        assertEquals(Set.of(Plans.NEW.version()), site.cluster.versions());
        assertEquals(List.of(), site.concerns());
    }

    @Test
    void aReloadThatTookAMountDownIsNotRecommendedAgain() throws Exception {
        site.send(plainReload());
        assertEquals(NextStep.Kind.MOVE, site.recommended().kind());
        site.send(site.plan(site.recommended()));
        assertEquals(List.of(), site.concerns());
    }

    @Test
    void theConcernEndsWhenTheLowerVersionStartsAgain() throws Exception {
        site.cluster.putFile(Plans.OLD);
        site.send(plainReload());
        assertEquals(List.of(), site.concerns());
        assertEquals(List.of(), overrides(plainReload()));
    }

    @Test
    void aReloadAsksForTheComparisonAlsoAfterAGoodStart() throws Exception {
        site.send(site.plan(site.recommended()));

        assertEquals(
                List.of(ManualStep.Kind.CHECK_FILES), kinds(ManualStep.comparisons(plainReload())));
    }

    @Test
    void aStartFromBeforeItsRivalWasRegisteredAgainProvesNothing() throws Exception {
        site.cluster.putFile(Plans.OLD);
        site.send(plainReload());
        site.recordRegistration(Plans.OLD);
        assertEquals(List.of(), site.concerns(), "its own registration changes nothing");

        site.recordRegistration(Plans.NEW);

        assertEquals(List.of(Concern.FILE_REPLACED), site.concerns());
    }

    @Test
    void aRegistrationThatSendsNothingIsNewsAboutTheFileToo() throws Exception {
        site.cluster.putFile(Plans.OLD);
        site.send(plainReload());
        site.recordUnchangedEntry(Plans.OLD);
        assertEquals(List.of(), site.concerns());

        site.recordUnchangedEntry(Plans.NEW);

        assertEquals(List.of(Concern.FILE_REPLACED), site.concerns());
    }

    @Test
    void aStartFromBeforeTheRegistrationProvesNothing() throws Exception {
        AdvisedCluster earlier = new AdvisedCluster(Example.BAO_2_7, 1);
        earlier.send(earlier.plan(ReloadScope.LOCAL, null, ALL));
        earlier.cluster.putFile(Plans.NEW);
        assertEquals(List.of(Concern.FILE_REPLACED), earlier.concerns());
    }

    @Test
    void theMoveIsAdvisedAgainIfTheFileIsReplacedAfterSuchAStart() throws Exception {
        site.cluster.putFile(Plans.OLD);
        site.send(plainReload());
        newImage();
        assertEquals(NextStep.Kind.MOVE, site.recommended().kind());
    }

    /// The sum was registered before the image came.
    @Test
    void aMoveThatCameTooEarlyIsAdvisedAgainOnceTheFileIsReplaced() throws Exception {
        site.cluster.putFile(Plans.OLD);

        site.send(site.plan(ReloadScope.LOCAL, Plans.NEW.version(), ALL));
        site.send(site.plan(ReloadScope.LOCAL, Plans.OLD.version(), ALL));
        assertEquals(List.of(), site.concerns());

        newImage();

        assertEquals(NextStep.Kind.MOVE, site.recommended().kind());
    }

    @Test
    void theConcernRestsWhileAWrongSumOfTheHigherVersionFailsTheCheck() throws Exception {
        AdvisedCluster vault = new AdvisedCluster(Example.VAULT_1_20, 2);
        vault.cluster.putFile(Plans.OLD);
        vault.send(
                vault.session()
                        .plan(
                                Plans.moving(
                                        new ReloadChoice(
                                                new ReloadTarget.OfMounts(
                                                        List.of(new MountPath("docs-0/"))),
                                                ReloadScope.LOCAL,
                                                Pace.CAREFUL),
                                        Plans.NEW.version())));
        assertFalse(vault.concerns().contains(Concern.FILE_REPLACED));
        assertEquals(List.of(), vault.advice().of(NextStep.Kind.MOVE));

        vault.pass(Duration.ofDays(2));
        assertTrue(
                vault.concerns().contains(Concern.FILE_REPLACED), "the file may have come since");
    }

    private static ReloadPlan moveOfFirst(AdvisedCluster on, PluginBuild to) {
        return on.session()
                .plan(
                        Plans.moving(
                                new ReloadChoice(
                                        new ReloadTarget.OfMounts(
                                                List.of(new MountPath("docs-0/"))),
                                        ReloadScope.LOCAL,
                                        Pace.CAREFUL),
                                to.version()));
    }

    private static Optional<SharedFiles.Doubt> doubt(AdvisedCluster on, PluginBuild build) {
        return on.session().read().files().doubt(Example.row("docs/", "docs", build));
    }

    @Test
    void aStartCountsOnlyForItsNode() throws Exception {
        site.cluster.putFile(Plans.OLD, "bao-0");
        site.send(site.plan(ReloadScope.LOCAL, null));
        assertEquals(List.of(Concern.FILE_REPLACED), site.concerns());
        assertEquals(List.of(), overrides(site.plan(ReloadScope.LOCAL, null)));
        assertEquals(List.of(Check.Code.FILE_REPLACED), overrides(plainReload()));
        assertEquals(List.of(), site.advice().offers());
        assertEquals(List.of(ManualStep.Kind.CHECK_FILES), kinds(site.advice().first()));
    }

    @Test
    void aCanaryThatFailsToInitializeShowsItsBuildAndIsNoVersionToMoveTo() throws Exception {
        AdvisedCluster vault = new AdvisedCluster(Example.VAULT_1_20, 2);
        vault.cluster.with(Program.FAILS_TO_INITIALIZE, ALL).putFile(Plans.NEW);
        vault.send(moveOfFirst(vault, Plans.NEW));
        assertTrue(
                doubt(vault, Plans.OLD)
                        .orElseThrow()
                        .why()
                        .contains("had the build of v2.0.0 on bao-0"));
        assertEquals(Optional.empty(), doubt(vault, Plans.NEW));
        Session session = vault.session();
        assertEquals(
                List.of(),
                session.advice(session.read(), true).stream()
                        .flatMap(advice -> advice.steps().recommended().stream())
                        .filter(offer -> offer.kind() == NextStep.Kind.MOVE)
                        .toList());
    }

    @Test
    void aMissingEntrySaysNothingAboutTheFile() throws Exception {
        AdvisedCluster vault = new AdvisedCluster(Example.VAULT_1_20, 1);
        vault.cluster.putFile(Plans.OLD);
        ReloadPlan move = moveOfFirst(vault, Plans.NEW);
        vault.cluster.refuse(
                2,
                new Answer.Failed(
                        500,
                        "",
                        List.of(
                                new Answer.Item(
                                        "docs-0/",
                                        "error verifying checksum: open /plugins/docs: no such file or directory"))));
        vault.send(move);
        assertTrue(doubt(vault, Plans.OLD).orElseThrow().why().contains("doesn’t know"));
        assertEquals(Optional.empty(), doubt(vault, Plans.NEW));
    }

    @Test
    void aMoveBeforeItsFileHasComeHasAWayBackWithoutAnOverride() throws Exception {
        site.cluster.putFile(Plans.OLD);
        site.send(site.plan(ReloadScope.LOCAL, Plans.NEW.version(), ALL));
        Offer back = site.advice().of(NextStep.Kind.GO_BACK).getFirst();
        assertEquals(List.of(ManualStep.Kind.CHECK_FILES), kinds(back.before()));
        assertEquals(List.of(), overrides(site.plan(back)));
        site.send(site.plan(back));
        assertEquals(List.of(), site.concerns());
    }

    @Test
    void onlyAWayBackThatHasWorkedSaysToRemoveTheAbandonedVersion() throws Exception {
        for (PluginBuild file : List.of(Plans.OLD, Plans.NEW)) {
            AdvisedCluster vault = new AdvisedCluster(Example.VAULT_1_20, 1);
            vault.cluster.putFile(Plans.NEW);
            assertFalse(saysToRemove(vault.send(moveOfFirst(vault, Plans.NEW))));
            vault.cluster.putFile(file);
            assertEquals(
                    file.equals(Plans.OLD),
                    saysToRemove(vault.send(moveOfFirst(vault, Plans.OLD))));
        }
    }

    @Test
    void aVersionWithItsOwnFileMayStayInTheCatalog() throws Exception {
        AdvisedCluster vault = new AdvisedCluster(Example.VAULT_1_20, 1);
        vault.send(moveOfFirst(vault, Plans.NEW));
        assertFalse(saysToRemove(vault.send(moveOfFirst(vault, Plans.OLD))));
    }

    private static boolean saysToRemove(ReloadRun run) {
        return run.verdict()
                .orElseThrow()
                .beside()
                .contains("from the catalog, once nothing in any namespace uses it");
    }

    @Test
    void aMountThatJoinsARunningProcessShowsNothingAboutTheFile() throws Exception {
        AdvisedCluster vault = new AdvisedCluster(Example.VAULT_1_20, 2);
        vault.cluster.tune("docs-0/", Plans.NEW.version());
        vault.cluster.putFile(Plans.NEW);
        vault.send(moveOfFirst(vault, Plans.NEW));
        // The other mount starts the old process again, which outlives its file.
        vault.cluster.putFile(Plans.OLD);
        vault.cluster.putFile(Plans.NEW);
        ReloadPlan joining = moveOfFirst(vault, Plans.OLD);
        assertTrue(joining.says(Check.Code.JOINS_PROCESS));
        assertEquals(Verdict.Word.VERIFIED, vault.send(joining).verdict().orElseThrow().word());
        assertEquals(List.of(Concern.FILE_REPLACED), vault.concerns());
    }

    @Test
    void aWayBackWhosePlanNamesNoRivalCountsAsInReleasesBefore() throws Exception {
        AdvisedCluster vault = new AdvisedCluster(Example.VAULT_1_20, 1);
        vault.send(moveOfFirst(vault, Plans.NEW));
        ReloadPlan back = moveOfFirst(vault, Plans.OLD);
        assertNull(back.mounts().getFirst().rival());
        vault.send(back);
        vault.cluster.putFile(Plans.OLD);
        assertEquals(List.of(), vault.concerns());
    }

    @Test
    void aWayBackSaysNothingAboutAMendedBuildThatIsRegisteredLater() {
        PluginBuild mended = Example.build(Plans.NEW.version(), "b".repeat(64));
        assertEquals(List.of(), doubtsAfterStart(Plans.NEW, Plans.NEW, "docs/"));
        assertEquals(List.of(mended), doubtsAfterStart(Plans.NEW, mended, "docs/"));
        assertEquals(
                List.of(Plans.NEW), doubtsAfterStart(Example.build("v3.0.0"), Plans.NEW, "docs/"));
    }

    @Test
    void aStartOfAMountThatIsGoneCountsNoMore() {
        assertEquals(List.of(Plans.NEW), doubtsAfterStart(Plans.NEW, Plans.NEW, "gone/"));
    }

    /// Lists what may have replaced the old build, after a good start of it.
    private static List<PluginBuild> doubtsAfterStart(
            PluginBuild rivalThen, PluginBuild rivalNow, String mount) {
        List<Plugin> rows =
                Stream.of(Plans.OLD, rivalNow)
                        .map(build -> Example.row("docs/", "docs", build))
                        .toList();
        ClusterSnapshot now =
                Example.snapshot(
                                Example.VAULT_1_20,
                                List.of(Example.mount("docs/", "docs", Plans.OLD)),
                                rows)
                        .withCatalog(
                                Example.known(
                                        new Catalog(rows, List.of())
                                                .with(
                                                        Map.of(
                                                                rows.getFirst(),
                                                                "docs",
                                                                rows.getLast(),
                                                                "docs"),
                                                        Set.of())))
                        .withExternal(
                                Example.known(
                                        Example.external(
                                                Example.running("bao-0", "", "docs/", Plans.OLD))));
        FileStart start =
                new FileStart(
                        PluginType.SECRET,
                        "docs",
                        Plans.OLD,
                        Set.of(rivalThen),
                        new MountLocation(Namespace.ROOT, new MountPath(mount)),
                        "",
                        new FailedReload.At("bao-0", Example.address("bao-0"), false),
                        FileStart.Outcome.WORKED,
                        Example.START,
                        List.of());
        return new SharedFiles(now, FailedReloads.NONE.with(List.of(start)))
                .doubt(rows.getFirst()).map(doubt -> doubt.other().build()).stream().toList();
    }

    @Test
    void anUpgradeByHandOutdatesTheLastStart() throws Exception {
        site.cluster.putFile(Plans.OLD);
        site.send(plainReload());
        List.of("docs-0/", "docs-1/")
                .forEach(mount -> site.cluster.tune(mount, Plans.NEW.version()));
        newImage();
        assertEquals(List.of(), site.concerns());
    }

    @Test
    void noReloadOfAnEngineIsSuggestedWhileTheFileOfAConnectionIsInDoubt() {
        for (PluginBuild build : List.of(Plans.OLD, Plans.NEW)) {
            AdvisedCluster vault = new AdvisedCluster(Example.VAULT_1_20, 0);
            vault.cluster.putFile(build);
            vault.cluster.addConnection("main", build);
            assertEquals(
                    build.equals(Plans.OLD),
                    Databases.withUnseenBuild(vault.session().read(), _ -> true).isEmpty());
        }
    }

    @Test
    void aReloadOfTheEngineShowsTheFileOfItsConnection() throws Exception {
        AdvisedCluster vault = new AdvisedCluster(Example.VAULT_1_20, 0);
        vault.cluster.putFile(Plans.OLD);
        vault.cluster.addConnection("main", Plans.OLD);
        assertEquals(List.of(Concern.FILE_REPLACED), vault.concerns());
        ReloadPlan reload = vault.plan(ReloadScope.LOCAL, null);
        assertEquals(List.of(Check.Code.FILE_REPLACED), overrides(reload));
        vault.send(reload);
        assertEquals(List.of(), vault.concerns());
    }

    @Test
    void theConcernEndsWhenTheHigherVersionIsRemoved() {
        site.cluster.unregister(Plans.NEW);
        assertEquals(List.of(), site.concerns());
    }

    @Test
    void aSumThatHasChangedUnderTheSameVersionGivesAManualStepAndStopsNothing() {
        for (String version : List.of("v1.0.0", "")) {
            PluginBuild next = Example.build(version, "b".repeat(64));
            Mount mount =
                    Example.mount("docs/", "docs", version, Example.build(version, "a".repeat(64)));
            ClusterSnapshot now =
                    Example.snapshot(
                            Example.BAO_2_7,
                            List.of(mount),
                            List.of(Example.row("docs/", "docs", next)));
            Offer due =
                    Plans.advice(Assessment.of(now), List.of(mount.path()))
                            .steps()
                            .blue()
                            .orElseThrow();
            assertEquals(List.of(ManualStep.Kind.CHECK_FILES), kinds(due.before()));
            ReloadPlan plan = Plans.of(now, ChoiceBuilder.of(due.step(), Pace.CAREFUL));
            assertTrue(plan.says(Check.Code.NEEDS_NEW_FILE) && plan.sendable());
            assertEquals(List.of(), overrides(plan));
        }
    }

    @Test
    void versionsInFilesOfTheirOwnOrUnreadFilesAreNoConcern() {
        AdvisedCluster usual = new AdvisedCluster(Example.BAO_2_7, 1);
        assertEquals(List.of(), usual.concerns());
        assertFalse(
                usual.plan(ReloadScope.LOCAL, Plans.NEW.version(), ALL)
                        .says(Check.Code.NEEDS_NEW_FILE));
    }
}
