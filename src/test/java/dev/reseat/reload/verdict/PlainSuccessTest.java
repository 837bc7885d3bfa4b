package dev.reseat.reload.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.OwnAnswers;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A success alone doesn't show that a node has reloaded.
class PlainSuccessTest {
    private static final Optional<PlainSuccess> RELOADED = Optional.of(PlainSuccess.RELOADED);
    private static final Optional<PlainSuccess> ACCEPTED = Optional.of(PlainSuccess.ACCEPTED);

    private static ReloadPlan sameBinary(ServerTraits traits, ReloadScope scope) {
        return Plans.sameBinary(traits, scope, Pace.TOGETHER, 2);
    }

    private static ReloadPlan nodeByNode() {
        List<Mount> same = List.of(Example.mount("docs/", "docs", "v1.0.0", Plans.OLD));
        return Plans.atNodes(Plans.snapshot(Example.BAO_2_7, same), Example.threeNodes());
    }

    /// Answers each request with a success, after which all its nodes show the old build and respond.
    private static FakeRuns answered(ReloadPlan plan, String... warnings) {
        FakeRuns runs = FakeRuns.willing();
        runs.start(plan, _ -> {});
        for (Step step : plan.steps()) {
            runs.sent(step.number())
                    .answered(step.number(), new Answer.Done(200, "id", "", List.of(warnings)));
            step.mounts().forEach(m -> step.nodes().forEach(n -> runs.seen(m, n, Plans.OLD)));
        }
        return runs;
    }

    private static Optional<PlainSuccess> end(FakeRuns runs) {
        runs.closed();
        return PlainSuccess.of(runs.run());
    }

    @Test
    void nodesThatEachAnswerTheirOwnRequestHaveReloaded() {
        assertEquals(RELOADED, end(answered(nodeByNode())));
    }

    @Test
    void whereStandbysRunNoPluginsTheActiveNodeIsEnough() {
        assertEquals(RELOADED, end(answered(sameBinary(Example.VAULT_1_20, ReloadScope.LOCAL))));
    }

    @Test
    void aGlobalReloadIsOnlyAcceptedBecauseStandbysGiveNoAnswer() {
        FakeRuns runs = answered(sameBinary(Example.BAO_2_7, ReloadScope.GLOBAL));

        assertEquals(ACCEPTED, end(runs));
        assertTrue(OwnAnswers.at(runs.run(), 0));
        assertFalse(OwnAnswers.at(runs.run(), 1));
    }

    @Test
    void oneNodeOfSeveralThatRunPluginsIsNotEnough() {
        assertEquals(ACCEPTED, end(answered(sameBinary(Example.BAO_2_7, ReloadScope.LOCAL))));
    }

    @Test
    void standbysThatFollowAReloadUnaskedHaveNotAnswered() {
        assertEquals(ACCEPTED, end(answered(sameBinary(Example.BAO_2_7_1, ReloadScope.LOCAL))));
    }

    @Test
    void oneNodeIsEnoughOnlyIfTheClusterIsKnownToHaveNoOther() {
        List<Node> one = Example.threeNodes().subList(0, 1);
        assertEquals(RELOADED, end(answered(thisNodeOf(Example.known(one)))));
        assertEquals(
                ACCEPTED,
                end(
                        answered(
                                thisNodeOf(
                                        new Part.Partial<>(
                                                one, Example.START, SampleCluster.GONE)))));
    }

    private static ReloadPlan thisNodeOf(Part<List<Node>> nodes) {
        List<Mount> same = List.of(Example.mount("docs/", "docs", Plans.OLD));
        ClusterSnapshot cluster = Plans.snapshot(Example.BAO_2_7, same).withNodes(nodes);
        return Plans.ofMounts(cluster, ReloadScope.LOCAL, Pace.TOGETHER, same);
    }

    @Test
    void aStandbyThatMayPassItsRequestOnHasNotAnsweredItself() {
        ReloadPlan plan = nodeByNode();
        PlannedRequest forwardable = plan.steps().getFirst().wire();
        List<Step> steps =
                plan.steps().stream()
                        .<Step>map(s ->
                                new Step.Reload(
                                        s.number(),
                                        Step.Role.LIST,
                                        forwardable,
                                        s.asked(),
                                        s.mounts(),
                                        s.nodes()))
                        .toList();
        ReloadPlan older =
                new ReloadPlan(
                        plan.id(),
                        plan.origin(),
                        plan.choice(),
                        plan.mounts(),
                        plan.nodes(),
                        steps,
                        List.of(),
                        List.of(),
                        plan.checks());

        assertEquals(ACCEPTED, end(answered(older)));
    }

    @Test
    void aWarningSpeaksAgainstIt() {
        assertEquals(
                ACCEPTED,
                end(
                        answered(
                                nodeByNode(),
                                "Endpoint ignored these unrecognized parameters: [mounts]")));
    }

    @Test
    void aChangeOfTheLeadSpeaksAgainstIt() {
        FakeRuns runs = answered(nodeByNode());
        PlannedNode next = runs.run().nodes().getLast();
        runs.then(n -> new ReloadEvent.TakenOver(n, Example.START, next.name(), next.asked()));

        assertEquals(ACCEPTED, end(runs));
    }

    @Test
    void otherVerdictsAreNeither() {
        assertEquals(
                Optional.empty(), PlainSuccess.of(answered(nodeByNode()).run()), "no verdict yet");
        assertEquals(Optional.empty(), end(answered(nodeByNode()).down(0, 2)));
    }
}
