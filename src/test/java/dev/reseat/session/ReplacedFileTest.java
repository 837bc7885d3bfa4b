package dev.reseat.session;

import static dev.reseat.session.AdvisedCluster.kinds;
import static dev.reseat.session.AdvisedCluster.overrides;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps.Offer;
import dev.reseat.session.Health.Concern;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The new build is copied over the old file and registered with a higher version, while the mounts stay set to the old one.
class ReplacedFileTest {
    private static final String[] ALL = {"bao-0", "bao-1", "bao-2"};

    private final AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 2);

    ReplacedFileTest() {
        site.cluster.overwriteOldProgram();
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
        site.cluster.restoreOldProgram();
        site.send(plainReload());
        assertEquals(List.of(), site.concerns());
        assertEquals(List.of(), overrides(plainReload()));
    }

    @Test
    void aStartFromBeforeTheRegistrationProvesNothing() throws Exception {
        AdvisedCluster earlier = new AdvisedCluster(Example.BAO_2_7, 1);
        earlier.send(earlier.plan(ReloadScope.LOCAL, null, ALL));
        earlier.cluster.overwriteOldProgram();
        assertEquals(List.of(Concern.FILE_REPLACED), earlier.concerns());
    }

    @Test
    void theMoveIsAdvisedAgainIfTheFileIsReplacedAfterSuchAStart() throws Exception {
        site.cluster.restoreOldProgram();
        site.send(plainReload());
        site.cluster.loseOldProgram(ALL);
        assertEquals(NextStep.Kind.MOVE, site.recommended().kind());
    }

    /// The sum was registered before the image came.
    @Test
    void aMoveThatCameTooEarlyIsAdvisedAgainOnceTheFileIsReplaced() throws Exception {
        site.cluster.restoreOldProgram();
        site.cluster.with(Program.MISSING, ALL);
        site.send(site.plan(ReloadScope.LOCAL, Plans.NEW.version(), ALL));
        site.send(site.plan(ReloadScope.LOCAL, Plans.OLD.version(), ALL));
        assertEquals(List.of(), site.concerns());

        site.cluster.with(Program.WORKS, ALL).loseOldProgram(ALL);

        assertEquals(NextStep.Kind.MOVE, site.recommended().kind());
    }

    @Test
    void theConcernEndsWhenTheHigherVersionFails() throws Exception {
        AdvisedCluster vault = new AdvisedCluster(Example.VAULT_1_20, 2);
        vault.cluster.with(Program.MISSING, ALL).overwriteOldProgram();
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
