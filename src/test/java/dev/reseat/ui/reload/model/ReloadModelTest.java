package dev.reseat.ui.reload.model;

import static dev.reseat.ui.reload.PlanningDesk.CI;
import static dev.reseat.ui.reload.PlanningDesk.CORP;
import static dev.reseat.ui.reload.PlanningDesk.PARTNERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.session.Scope;
import dev.reseat.ui.reload.PlanningDesk;
import dev.reseat.ui.state.RunView;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// From selection to plan, and from run to verdict.
class ReloadModelTest {
    private final PlanningDesk desk = new PlanningDesk();

    @Test
    void withoutAChoiceThereIsNothingToPlan() {
        desk.connect(Environment.LOCAL);
        assertInstanceOf(ReloadState.Nothing.class, desk.model.stateProperty().get());
        desk.selection.set(List.of(CORP));
        assertEquals(List.of(CORP), desk.planned().mounts().stream().map(m -> m.path()).toList());
        desk.selection.clear();
        assertInstanceOf(ReloadState.Nothing.class, desk.model.stateProperty().get());
    }

    @Test
    void everySwitchMakesAnotherPlan() {
        desk.connect(Environment.LOCAL);
        desk.selection.set(List.of(CORP, PARTNERS));
        assertTrue(desk.planned().walksAllNodes());
        assertEquals(5, desk.planned().nodes().size());
        desk.model.options().scopeProperty().set(0);
        assertEquals(ReloadScope.LOCAL, desk.planned().choice().scope());
        assertEquals(1, desk.planned().nodes().size());
        desk.model.options().paceProperty().set(Pace.TOGETHER);
        assertEquals(1, desk.planned().steps().size());
    }

    @Test
    void followingAVerdictPlansExactlyThatAndTheNextPlanHasTheUsualScope() {
        desk.begin();
        ReloadPlan failed = desk.runs.started().getFirst();
        desk.refuse();
        PlannedNode standby = failed.nodes().getLast();
        desk.model.follow(
                new NextStep(
                        NextStep.Kind.HEAL,
                        List.of(PARTNERS),
                        ReloadScope.LOCAL,
                        List.of(standby),
                        null));
        assertEquals(
                List.of(PARTNERS),
                desk.planned().mounts().stream().map(PlannedMount::path).toList());
        assertEquals(List.of(standby), desk.planned().nodes());
        assertEquals(standby.asked(), desk.planned().steps().getFirst().asked());
        desk.model.review();
        desk.model.send("");
        desk.refuse();
        desk.model.done();
        assertTrue(desk.planned().walksAllNodes());
        assertEquals(5, desk.planned().nodes().size());
    }

    @Test
    void nodeByNodeReloadsEveryNodeThatAnswersAndIsNotTheScopeOfTheNextPlan() {
        desk.connect(Environment.LOCAL);
        desk.snapshots.publish(SampleCluster.full());
        desk.selection.set(List.of(CORP));
        desk.model.options().scopeProperty().set(PlanOptions.SCOPES.indexOf(Scope.NODE_BY_NODE));
        assertEquals(
                List.of("bao-0", "bao-1", "bao-2", "bao-3"),
                desk.planned().nodes().stream().map(PlannedNode::name).toList());
        desk.selection.clear();
        desk.selection.set(List.of(PARTNERS));
        assertEquals(ReloadScope.GLOBAL, desk.planned().choice().scope());
    }

    @Test
    void allOptionsCanOutlastTheirConnection() {
        desk.connect(Environment.LOCAL);
        desk.selection.set(List.of(CORP, PARTNERS, CI));
        desk.model.options().targetProperty().set(PlanOptions.BY_PLUGIN);
        desk.model.options().scopeProperty().set(PlanOptions.SCOPES.indexOf(Scope.NODE_BY_NODE));
        desk.model.options().paceProperty().set(Pace.TOGETHER);
        ReloadPlan before = desk.planned();
        Runnable again = desk.model.options().keep();
        desk.connection.set(Optional.empty());
        desk.connect(Environment.LOCAL);
        again.run();
        assertEquals(before.choice(), desk.planned().choice());
    }

    @Test
    void continuingNodeByNodeKeepsTheNodesThatAreLeft() {
        desk.begin();
        ReloadPlan begun = desk.runs.started().getFirst();
        desk.refuse();
        List<PlannedNode> left = begun.nodes().subList(2, 4);
        desk.model.follow(
                new NextStep(
                        NextStep.Kind.CONTINUE, List.of(PARTNERS), ReloadScope.LOCAL, left, null));
        assertEquals(left, desk.planned().nodes());
        assertEquals(2, desk.planned().steps().size());
    }

    @Test
    void aMountStaysChosenUntilEveryNodeHasReloadedIt() {
        desk.connect(Environment.LOCAL);
        desk.selection.set(List.of(CORP));
        desk.model.options().scopeProperty().set(PlanOptions.SCOPES.indexOf(Scope.NODE_BY_NODE));
        desk.model.review();
        desk.model.send("");
        ReloadPlan plan = desk.runs.started().getFirst();
        ExpectedBuild.Changes change =
                assertInstanceOf(
                        ExpectedBuild.Changes.class, plan.mounts().getFirst().expectation());
        desk.runs.sent(0).done(0).seen(0, 0, change.to());
        desk.runs.stopped(ReloadEvent.Cause.PERSON, "Stopped by you before step 2.");
        assertEquals(Verdict.Detail.UNFINISHED, desk.runs.closed().detail());
        desk.model.done();
        assertEquals(Set.of(CORP), desk.selection.mounts());
    }

    @Test
    void aPluginIsOfferedOnlyWhereAllItsMountsAndNoOtherAreChosen() {
        desk.connect(Environment.LOCAL);
        desk.selection.set(List.of(CORP, PARTNERS, CI));
        Optional<ReloadTarget.OfPlugin> corp =
                Optional.of(new ReloadTarget.OfPlugin(PluginType.AUTH, "corp-sso"));
        assertEquals(corp, desk.model.wholePlugin());
        desk.model.options().targetProperty().set(PlanOptions.BY_PLUGIN);
        assertEquals(corp.get(), desk.planned().choice().target());
        desk.selection.set(List.of(CORP, PARTNERS));
        assertEquals(Optional.empty(), desk.model.wholePlugin());
        assertInstanceOf(ReloadTarget.OfMounts.class, desk.planned().choice().target());
        desk.selection.set(List.of(CORP, PARTNERS, CI, MountPath.secret("kv")));
        assertEquals(Optional.empty(), desk.model.wholePlugin());
    }

    @Test
    void whatGrowsWithTheMountsIsWorkedOutInTheBackground() {
        desk.connect(Environment.LOCAL);
        desk.hold();
        desk.selection.set(List.of(CORP, PARTNERS, CI));
        assertEquals(Optional.empty(), desk.model.wholePlugin());
        desk.letGo();
        assertTrue(desk.model.wholePlugin().isPresent());
    }

    @Test
    void onlyTheNewestPlanIsShown() {
        desk.connect(Environment.LOCAL);
        desk.hold();
        desk.selection.set(List.of(CORP));
        desk.selection.set(List.of(CORP, PARTNERS));
        assertInstanceOf(ReloadState.Nothing.class, desk.model.stateProperty().get());
        desk.letGo();
        assertEquals(2, desk.planned().mounts().size());
    }

    @Test
    void whatARunDidNotComeToIsStillChosenAfterwards() {
        desk.connect(Environment.LOCAL);
        desk.selection.set(List.of(CORP, PARTNERS, CI));
        desk.model.options().scopeProperty().set(0);
        desk.model.review();
        desk.model.send("");
        ReloadPlan plan = desk.runs.started().getFirst();
        MountPath first = plan.mounts().get(plan.steps().getFirst().mounts().getFirst()).path();
        ExpectedBuild.Changes change =
                assertInstanceOf(
                        ExpectedBuild.Changes.class, plan.mounts().getFirst().expectation());
        desk.runs.sent(0).done(0).seen(0, 0, change.to());
        desk.runs.stopped(ReloadEvent.Cause.PERSON, "Stopped by you before step 2.");
        assertEquals(Verdict.Detail.UNFINISHED, desk.runs.closed().detail());
        desk.model.done();
        Set<MountPath> rest = new HashSet<>(Set.of(CORP, PARTNERS, CI));
        rest.remove(first);
        assertEquals(rest, desk.selection.mounts());
        assertEquals(2, desk.planned().mounts().size());
    }

    @Test
    void aRunIsShownUntilItsVerdictIsPutAway() {
        desk.begin();
        assertInstanceOf(ReloadState.Running.class, desk.model.stateProperty().get());
        desk.selection.set(List.of(CI));
        assertInstanceOf(
                ReloadState.Running.class,
                desk.model.stateProperty().get(),
                "a choice does not disturb a run");
        desk.runs
                .sent(0)
                .answered(0, new dev.reseat.vault.answer.Answer.Lost("the connection broke"));
        assertEquals(Verdict.Word.UNKNOWN, desk.runs.closed().word());
        assertInstanceOf(ReloadState.Ended.class, desk.model.stateProperty().get());
        desk.model.done();
        assertEquals(List.of(CI), desk.planned().mounts().stream().map(m -> m.path()).toList());
    }

    @Test
    void everyEventOfARunIsKeptInOrder() {
        desk.begin();
        desk.runs.sent(0).done(0);
        RunView shown = desk.model.shownProperty().get().orElseThrow();
        List<Long> numbers = shown.events().all().stream().map(e -> e.number()).toList();
        assertEquals(
                java.util.stream.LongStream.rangeClosed(1, desk.runs.run().last()).boxed().toList(),
                numbers);
    }

    @Test
    void stoppingAndUnwatchingReachTheRun() {
        desk.begin();
        desk.model.stopAfterThisStep();
        desk.model.stopWatching();
        assertEquals(List.of("stop", "unwatch"), desk.runs.asked());
    }

    @Test
    void aRunThatCannotBeWrittenDownSaysSoAndCanBeTriedAgain() {
        ReloadModel refused = desk.model(FakeRuns.refusing("The disk is full."));
        desk.connect(Environment.LOCAL);
        desk.selection.set(List.of(CORP));
        refused.review();
        refused.send("");
        assertEquals(
                "The disk is full.",
                assertInstanceOf(ReloadState.Planning.class, refused.stateProperty().get())
                        .trouble());
        refused.review();
        assertInstanceOf(ReloadState.Confirming.class, refused.stateProperty().get());
    }

    @Test
    void whyARunCouldNotStartIsSaidUntilSomethingElseIsChosen() {
        ReloadModel refused = desk.model(FakeRuns.refusing("The disk is full."));
        desk.connect(Environment.LOCAL);
        desk.selection.set(List.of(CORP));
        refused.review();
        refused.send("");
        desk.snapshots.publish(SampleCluster.denied());
        assertEquals(
                "The disk is full.",
                assertInstanceOf(ReloadState.Planning.class, refused.stateProperty().get())
                        .trouble());
        desk.selection.set(List.of(PARTNERS));
        assertEquals(
                "",
                assertInstanceOf(ReloadState.Planning.class, refused.stateProperty().get())
                        .trouble());
    }

    @Test
    void theNodeThatAVerdictNamedIsNotWhereOtherMountsAreReloaded() {
        desk.begin();
        PlannedNode standby = desk.runs.started().getFirst().nodes().getLast();
        desk.refuse();
        desk.model.follow(
                new NextStep(
                        NextStep.Kind.HEAL,
                        List.of(PARTNERS),
                        ReloadScope.LOCAL,
                        List.of(standby),
                        null));
        desk.selection.set(List.of(CORP));
        assertEquals(5, desk.planned().nodes().size());
    }

    private static ClusterSnapshot corpDown(Instant readAt) {
        ClusterSnapshot sample = SampleCluster.reachable();
        ExternalMounts.Row down =
                new ExternalMounts.Row(
                        SampleCluster.ADDRESS,
                        new MountLocation(sample.namespace(), CORP),
                        "corp-sso",
                        SampleCluster.CORP_NEW,
                        "the plugin is gone",
                        false);
        return readAgain(SampleCluster.READ.plusSeconds(60))
                .withExternal(
                        new Part.Known<>(new ExternalMounts(List.of(down), List.of()), readAt));
    }

    private static ClusterSnapshot readAgain(Instant at) {
        ClusterSnapshot sample = SampleCluster.reachable();
        return sample.withSecrets(new Part.Known<>(sample.secrets().known().orElseThrow(), at))
                .withAuths(new Part.Known<>(sample.auths().known().orElseThrow(), at));
    }

    @Test
    void whatWasDownBeforeARepairEndedStartsNoCheck() {
        desk.begin();
        desk.runs.verified().closed();

        desk.snapshots.publish(corpDown(SampleCluster.READ));

        assertEquals(List.of(), desk.runs.asked());
    }

    @Test
    void aGoodRunWhoseMountCannotSaveLaterIsCheckedAgain() {
        desk.begin();
        desk.runs.verified().closed();
        Instant later = SampleCluster.READ.plusSeconds(60);
        ExternalMounts.Row row = corpDown(later).external().rows().getFirst().withCannotSave();

        desk.snapshots.publish(
                readAgain(later)
                        .withExternal(
                                new Part.Known<>(
                                        new ExternalMounts(List.of(row), List.of()), later)));

        assertEquals(List.of("check"), desk.runs.asked());
    }

    @Test
    void noStepIsOfferedBeforeTheMountsWereReadAgain() {
        desk.begin();
        desk.runs.sent(0).done(0).down(0, 4).closed();
        NextStepsModel next = desk.model.nextSteps();
        next.readingProperty().set(true);
        assertEquals(List.of(), next.of(desk.runs.run(), true).offers());

        desk.snapshots.publish(readAgain(SampleCluster.READ.plusSeconds(60)));

        assertTrue(next.of(desk.runs.run(), true).recommended().isPresent());
    }

    @Test
    void theFirstListOfStepsIsTheFinalOneAlsoIfTheMountsCannotBeRead() {
        desk.begin();
        desk.runs.sent(0).done(0).down(0, 4).closed();
        NextStepsModel next = desk.model.nextSteps();
        List<NextSteps> shown = new ArrayList<>();
        next.listedProperty().subscribe((NextSteps steps) -> shown.add(steps));

        next.of(desk.runs.run(), true);

        assertEquals(1, shown.stream().filter(steps -> !steps.offers().isEmpty()).count());
    }

    @Test
    void aRunWhoseMountsGoDownLaterIsCheckedAgainOnce() {
        desk.begin();
        desk.runs.sent(0).done(0).closed();
        ClusterSnapshot later = corpDown(SampleCluster.READ.plusSeconds(60));

        desk.snapshots.publish(later);
        desk.snapshots.publish(later);

        assertEquals(List.of("check"), desk.runs.asked());
    }
}
