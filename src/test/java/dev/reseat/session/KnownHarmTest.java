package dev.reseat.session;

import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.session.AdvisedCluster.kinds;
import static dev.reseat.session.AdvisedCluster.overrides;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser;
import dev.reseat.cli.PrintedSteps;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.LivingCluster.Program;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NeededOverride;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.reload.rehearsal.TrialRule;
import dev.reseat.reload.rehearsal.TrialText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Plans that may take down what works need an override, and advice announces that.
class KnownHarmTest {
    private static final String MOUNT = "docs-0/";

    private static AdvisedCluster withoutSpareVoter() {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 1);
        site.cluster.seal("bao-2");
        return site;
    }

    /// The sealed node has advice of its own.
    private static NextSteps adviceForMount(AdvisedCluster site) {
        Session session = site.session();
        return session.advice(session.read(), true).getFirst().steps();
    }

    @Test
    void aWayBackNeedsNoSpareVoter() {
        AdvisedCluster site = withoutSpareVoter();
        ReloadPlan move = site.planFor(MOUNT, Plans.NEW, "bao-0", "bao-1");
        ReloadChoice back =
                new ReloadChoice(
                        new ReloadTarget.OfMounts(List.of(new MountPath(MOUNT))),
                        ReloadScope.LOCAL,
                        Pace.CAREFUL,
                        move.choice().nodes(),
                        Plans.NEW.version(),
                        false,
                        ReloadChoice.Pinning.KEEP);

        assertEquals(List.of(Code.CLUSTER_MAY_STOP), overrides(move));
        assertEquals(List.of(), overrides(site.session().plan(back)));
    }

    @Test
    void aRefusalForTheQuorumNamesTheRightThatWouldShowTheVoters() {
        AdvisedCluster site = withoutSpareVoter();
        ReloadChoice move = site.planFor(MOUNT, Plans.NEW, "bao-0", "bao-1").choice();
        ClusterSnapshot denied = site.cluster.snapshot().withRaft(Example.denied("read on raft"));
        ClusterSnapshot silent = denied.withRaft(new Part.Unreadable<>(Example.refused()));

        for (ClusterSnapshot now : List.of(denied, silent)) {
            assertEquals(
                    now.equals(denied),
                    site.session().draft(Assessment.of(now), move).checks().stream()
                            .anyMatch(c ->
                                    c.fails()
                                            && c.text()
                                                    .contains(
                                                            "read on sys/storage/raft/configuration")));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, CONTINUE, true", "false, CONTINUE, false", "true, GO_BACK, true"})
    void onlyAStepThatStartsACopyAnnouncesTheOverrideOfAMoveWhoseTrialLackedItsVariables(
            boolean accepted, NextStep.Kind kind, boolean announced) throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 1);
        site.cluster.putFile(Plans.NEW);
        if (kind == NextStep.Kind.CONTINUE) {
            site.cluster.refuse(1, new Answer.Refused(429, "quota exceeded", "a rate limit"));
        }
        ReloadPlan plan = site.planFor(MOUNT, Plans.NEW);
        Check note =
                TrialText.notStarted(
                        Trial.ofFile(PluginChange.of(plan).getFirst(), Optional.empty()));
        ReloadRun move = site.send(TrialRule.adding(plan, accepted ? List.of(note) : List.of()));
        Session session = site.session();
        Assessment now =
                Assessment.of(session.read().snapshot().withRights(Example.known(Trials.all())));

        NextSteps.Offer step = session.nextSteps(session.series(move), now).of(kind).getFirst();

        assertEquals(
                announced ? List.of("REHEARSAL_UNCLEAR") : List.of(),
                step.overrides().stream().map(NeededOverride::code).toList());
    }

    @Test
    void aRepairOfWhatIsDownOnTheStandbyNeedsNoSpareVoter() {
        AdvisedCluster site = withoutSpareVoter();
        site.cluster.loseOldProgram("bao-1");
        site.cluster.registerAll();

        ReloadPlan repair = site.plan(adviceForMount(site).blue().orElseThrow());

        assertTrue(repair.says(Code.CLUSTER_MAY_STOP));
        assertEquals(List.of(), overrides(repair));
    }

    @Test
    void aDueReloadWaitsForTheVoterThatIsAway() {
        AdvisedCluster site = withoutSpareVoter();
        site.cluster.tune(MOUNT, Plans.NEW.version());

        NextSteps steps = adviceForMount(site);

        assertEquals(Optional.empty(), steps.blue());
        assertEquals(List.of(ManualStep.Kind.RESTART_SERVER), kinds(steps.first()));
        assertEquals(List.of("bao-2"), steps.first().getFirst().nodes());
    }

    @Test
    void aClusterOfTwoHearsOfTheOverrideBeforeItsCommandIsRefused(@TempDir Path folder) {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 1);
        site.cluster.unlist("bao-2");
        site.cluster.tune(MOUNT, Plans.NEW.version());

        PrintedCommand due =
                PrintedCommand.of(
                                new CommandUser(folder)
                                        .run(host -> PrintedSteps.ofStatus(host, site.session())))
                        .getFirst();

        assertTrue(due.recommended());
        assertEquals(List.of(ManualStep.Kind.REMOVE_OBSTACLE), kinds(due.before()));
        assertEquals(List.of("CLUSTER_MAY_STOP"), due.accept());
    }

    @Test
    void aWayBackThatIsPrintedAsAMoveAnnouncesTheOverrideOfAMove(@TempDir Path folder) {
        AdvisedCluster site = withoutSpareVoter();
        site.cluster.unregister(Plans.OLD);
        Session session = site.session();

        PrintedCommand back =
                PrintedCommand.of(
                                new CommandUser(folder)
                                        .run(host -> PrintedSteps.ofStatus(host, session)))
                        .getFirst();

        assertEquals("GO_BACK", back.kind());
        assertEquals(
                List.of(Code.CLUSTER_MAY_STOP),
                overrides(session.plan(back.choice(session, List.of()).orElseThrow())));
        assertEquals(List.of("CLUSTER_MAY_STOP"), back.accept());
    }

    @Test
    void aWayBackToASharedFileAnnouncesItsQuestionAboutTheSums() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 1);
        site.cluster.putFile(Plans.NEW);
        ReloadRun move = site.send(site.planFor(MOUNT, Plans.NEW, "bao-0", "bao-1", "bao-2"));
        Session session = site.session();

        NextSteps.Offer back =
                session.nextSteps(session.series(move), session.read())
                        .of(NextStep.Kind.GO_BACK)
                        .getFirst();

        assertTrue(session.sumsToCompare(site.plan(back)).isPresent());
        assertEquals(List.of(NeededOverride.REHEARSAL_UNCLEAR), back.overrides());
    }

    @Test
    void aStepDownNeedsAnOverrideOnceAMountThatWorksHasLeftTheCatalog() {
        AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 1);
        assertEquals(List.of(), overrides(stepDown(site)));

        site.cluster.unregister(Plans.OLD);
        assertEquals(List.of(Code.SUCCESSOR_CANNOT_START), overrides(stepDown(site)));

        site.cluster.bringBack("bao-0");
        assertEquals(List.of(), overrides(stepDown(site)), "it is down already");
    }

    @Test
    void aStepDownNeedsAnOverrideOnceAConnectionHasLeftTheCatalog() {
        AdvisedCluster site = new AdvisedCluster(Example.VAULT_1_20, 1);
        site.cluster.addConnection("ledger", Plans.NEW);
        assertEquals(List.of(), overrides(stepDown(site)));

        site.cluster.unregister(Plans.NEW);

        assertEquals(List.of(Code.SUCCESSOR_CANNOT_START), overrides(stepDown(site)));
    }

    @Test
    void aStepDownNeedsAnOverrideWhileAMountThatWorksIsDownOnAStandby() {
        for (ServerTraits traits : List.of(Example.BAO_2_7, Example.BAO_2_6)) {
            AdvisedCluster site = new AdvisedCluster(traits, 1);
            assertEquals(List.of(), overrides(stepDown(site)));

            site.cluster.loseOldProgram("bao-2");
            ReloadPlan plan = stepDown(site);
            assertEquals(List.of(Code.SUCCESSOR_CANNOT_START), overrides(plan));
            assertSays(plan, WARNING, Code.SUCCESSOR_CANNOT_START, "docs-0/ is down on bao-2");

            site.cluster.seal("bao-2");
            assertEquals(List.of(), overrides(stepDown(site)), "it can't take over");
        }
    }

    @Test
    void aStepDownNeedsAnOverrideWhileAStandbyLacksTheFileOfAMountThatWorks() {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 1);
        site.cluster.showPrograms();
        site.cluster.tune(MOUNT, Plans.NEW.version());
        List.of("bao-0", "bao-1", "bao-2").forEach(site.cluster::bringBack);
        site.cluster.with(Program.MISSING, "bao-0");
        assertEquals(List.of(), overrides(stepDown(site)), "only the node that leaves lacks it");

        site.cluster.with(Program.MISSING, "bao-1");
        ReloadPlan plan = stepDown(site);
        assertEquals(List.of(Code.SUCCESSOR_CANNOT_START), overrides(plan));
        assertSays(plan, WARNING, Code.SUCCESSOR_CANNOT_START, "missing or unreadable on bao-1");

        site.cluster.with(Program.WORKS, "bao-1");
        assertEquals(List.of(), overrides(stepDown(site)));
    }

    @Test
    void aStepDownNeedsAnOverrideOnceAMountOfAChildNamespaceHasLeftTheCatalog() {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 1);
        Row child =
                new Row(
                        Example.address("bao-0"),
                        new MountLocation(new Namespace("team"), new MountPath("billing/")),
                        "docs",
                        Plans.NEW);
        assertEquals(List.of(), overrides(stepDown(site, child)));

        site.cluster.unregister(Plans.NEW);
        ReloadPlan plan = stepDown(site, child);
        assertEquals(List.of(Code.SUCCESSOR_CANNOT_START), overrides(plan));
        assertSays(plan, WARNING, Code.SUCCESSOR_CANNOT_START, "team/billing/");

        assertEquals(
                List.of(),
                overrides(stepDown(site, child.withDown("backend is nil"))),
                "it is down already");
    }

    @Test
    void aStepDownWaitsForTheRestartOfAStandbyOnWhichAnotherMountIsDown() throws Exception {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_6, 2);
        site.cluster.handOver();
        site.cluster.fail(Plans.OLD, MOUNT, "bao-0");
        site.cluster.fail(Plans.OLD, "docs-1/", "bao-1");
        List.of("bao-0", "bao-1").forEach(site.cluster::bringBack);
        site.cluster.failNoMore();
        site.send(site.planFor(MOUNT, null));

        NextSteps held = adviceForMount(site);
        assertEquals(Optional.empty(), held.recommended());
        assertEquals(
                List.of(ManualStep.Kind.REMOVE_OBSTACLE, ManualStep.Kind.RESTART_SERVER),
                kinds(held.first()).subList(0, 2));
        assertEquals(List.of("bao-1"), held.first().get(1).nodes());

        site.cluster.bringBack("bao-1");
        assertEquals(NextStep.Kind.STEP_DOWN, site.recommended().kind());
        assertEquals(List.of(), overrides(site.plan(site.recommended())));
    }

    private static ReloadPlan stepDown(AdvisedCluster site, Row further) {
        ClusterSnapshot now = site.cluster.snapshot();
        List<Row> rows = new ArrayList<>(now.external().rows());
        rows.add(further);
        return site.session()
                .draft(
                        Assessment.of(
                                now.withExternal(
                                        Example.known(new ExternalMounts(rows, List.of())))),
                        ChoiceBuilder.of(new ReloadTarget.ActiveNode()));
    }

    private static ReloadPlan stepDown(AdvisedCluster site) {
        return site.session().plan(ChoiceBuilder.of(new ReloadTarget.ActiveNode()));
    }

    @Test
    void aGlobalReloadNeedsAnOverrideWhileAnotherMountWorksOnAStandbyWithoutItsFile() {
        AdvisedCluster site = new AdvisedCluster(Example.BAO_2_7, 2);
        site.cluster.showPrograms();
        site.cluster.tune("docs-1/", Plans.NEW.version());
        List.of("bao-0", "bao-1", "bao-2").forEach(site.cluster::bringBack);
        ReloadChoice global =
                new ReloadChoice(
                        new ReloadTarget.OfMounts(List.of(new MountPath(MOUNT))),
                        ReloadScope.GLOBAL,
                        Pace.CAREFUL);
        assertEquals(List.of(), overrides(site.session().plan(global)));

        site.cluster.with(Program.MISSING, "bao-1");
        assertEquals(List.of(Code.STANDBY_MAY_RESTART), overrides(site.session().plan(global)));

        site.cluster.bringBack("bao-1");
        assertEquals(List.of(), overrides(site.session().plan(global)), "it is down already");
    }
}
