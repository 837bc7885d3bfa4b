package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Plans.stepDown;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static dev.reseat.reload.Check.Level.NOTE;
import static dev.reseat.reload.Check.Level.PASS;
import static dev.reseat.reload.Check.Level.WARNING;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent.TakenOver;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.plan.CheckedPlans;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.Raft;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Makes another node active, for mounts that can't save otherwise.
class StepDownTest {
    private final SimulatedRun stage = new SimulatedRun();

    private final ReloadPlan plan = stepDown(snapshot());

    private static ClusterSnapshot snapshot() {
        return Example.snapshot(
                BAO_2_6,
                List.of(Example.mount("docs-0/", "docs", Plans.OLD)),
                List.of(Example.row("docs/", "docs", Plans.OLD)));
    }

    private ScriptedCluster cluster(ReloadPlan plan) {
        return cluster(stage, plan);
    }

    /// The second node leads once the request has arrived.
    static ScriptedCluster cluster(SimulatedRun stage, ReloadPlan plan) {
        ScriptedCluster cluster = stage.cluster(plan);

        return cluster.external(
                        Example.external(Example.running("bao-1", "", "docs-0/", Plans.OLD)))
                .nodes(() ->
                        Example.known(
                                cluster.sends().isEmpty() ? Example.threeNodes() : led("bao-1")));
    }

    private static List<Node> led(String active) {
        return Stream.of("bao-0", "bao-1", "bao-2")
                .map(n -> Example.node(n, n.equals(active) ? NodeRole.ACTIVE : NodeRole.STANDBY))
                .toList();
    }

    @Test
    void anotherNodeIsAwaitedAndEveryPluginProbed() throws Exception {
        assertTrue(plan.sendable(), plan.checks()::toString);
        ScriptedCluster cluster = cluster(plan);

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(
                List.of("/v1/sys/step-down"), cluster.sends().stream().map(r -> r.path()).toList());
        assertEquals(Optional.of("bao-1"), run.takenOver().map(TakenOver::node));
        assertTrue(cluster.calls().contains("probe bao-1 docs-0/"), cluster.calls()::toString);
        assertEquals(Verdict.Word.VERIFIED, SimulatedRun.word(run));
        assertEquals(
                "bao-1 is active now, and all mounts of external plugins answer.",
                run.verdict().orElseThrow().sentence());
    }

    @Test
    void aPluginThatDoesNotStartThereIsNamed() throws Exception {
        ScriptedCluster cluster =
                cluster(plan).probes((node, _, _) -> node.equals("bao-1") ? DOWN : SERVES);

        Verdict verdict = stage.run(cluster, plan).verdict().orElseThrow();

        assertEquals(Verdict.Word.PARTIAL, verdict.word());
        assertEquals("bao-1 is active now, but docs-0/ is down on bao-1.", verdict.sentence());
    }

    /// Only the active node tells, and it has started every mount by itself.
    @Test
    void whatIsDownOnTheNextActiveNodeOfVaultIsCuredThereOrForgottenOnceAnotherAnswers()
            throws Exception {
        ReloadPlan vault = stepDown(CheckedPlans.tuned(Example.VAULT_1_20));
        ScriptedCluster cluster =
                cluster(vault).probes((node, _, _) -> node.equals("bao-1") ? DOWN : SERVES);
        ReloadRun run = stage.run(cluster, vault);
        assertEquals(List.of("bao-1"), Damage.of(run).nodes());
        NextStep heal =
                EndedRuns.nextSteps(run, snapshot().withNodes(Example.known(led("bao-1"))))
                        .getFirst();
        assertEquals(NextStep.Kind.HEAL, heal.kind());
        assertEquals("bao-1", heal.nodes().getFirst().name());

        cluster.nodes(() -> Example.known(led("bao-2")))
                .probes((node, _, _) ->
                        node.equals("bao-2") ? SERVES : new Probe.CannotTell("standby"));

        assertTrue(Damage.of(stage.again(run, cluster)).none());
    }

    @Test
    void pluginsThatCouldNotBeProbedAreNotSaidToAnswer() throws Exception {
        ScriptedCluster cluster =
                cluster(plan)
                        .probes((node, _, _) ->
                                node.equals("bao-1")
                                        ? new Probe.CannotTell("too many requests")
                                        : SERVES);

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(Verdict.Word.ACCEPTED, SimulatedRun.word(run));
        assertEquals("bao-1 is active now.", run.verdict().orElseThrow().sentence());
        assertEquals(
                "2 probes of other mounts: none is down. bao-1: too many requests",
                EventText.of(requireNonNull(run.otherMounts().now()), run));
    }

    /// Seen on OpenBao 2.6.2 right after an election.
    @Test
    void aNodeThatAnswersAndStaysActiveIsNamed() throws Exception {
        ScriptedCluster cluster = cluster(plan).nodes(() -> Example.known(Example.threeNodes()));

        Verdict verdict = stage.run(cluster, plan).verdict().orElseThrow();

        assertEquals(Verdict.Word.FAILED, verdict.word());
        assertTrue(verdict.sentence().contains("is still active"), verdict::sentence);
    }

    @Test
    void aLostAnswerSaysWhoIsActive() throws Exception {
        ScriptedCluster cluster =
                cluster(plan)
                        .answers(new Answer.Lost("the connection broke"))
                        .nodes(() -> Example.known(Example.threeNodes()));

        Verdict verdict = stage.run(cluster, plan).verdict().orElseThrow();

        assertEquals(Verdict.Word.UNKNOWN, verdict.word());
        assertEquals(
                "bao-0 is still active, and its answer was lost: the connection broke.",
                verdict.sentence());
    }

    @Test
    void aMissingRightIsNamed() throws Exception {
        ScriptedCluster cluster =
                cluster(plan).answers(new Answer.Refused(403, "permission denied", "refused"));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(
                "bao-0 is still active: your token lacks update or sudo on sys/step-down.",
                run.verdict().orElseThrow().sentence());
        assertTrue(run.takenOver().isEmpty());
    }

    @Test
    void aMemberWithoutAVoteCannotTakeOver() {
        Node follower =
                Node.listed(
                                "bao-1",
                                Example.address("bao-1"),
                                NodeRole.STANDBY,
                                "",
                                null,
                                "bao-1:8201")
                        .answered(
                                Example.address("bao-1"),
                                NodeRole.STANDBY,
                                SealStatus.UNSEALED,
                                "");
        ClusterSnapshot two =
                snapshot()
                        .withNodes(
                                Example.known(List.of(Example.threeNodes().getFirst(), follower)));

        assertTrue(stepDown(two.withRaft(raft(true))).sendable());
        assertFalse(stepDown(two.withRaft(raft(false))).sendable());
    }

    private static Part<Raft> raft(boolean voter) {
        return Example.known(
                new Raft(
                        List.of(new Raft.Server("bao-1", "bao-1:8201", false, voter)),
                        Example.denied("read on sys/storage/raft/autopilot/state")));
    }

    @Test
    void aVoteThatCannotBeReadIsNoPromise() {
        CheckedPlans.assertSilent(stepDown(snapshot()), Code.HAS_SUCCESSOR);
        CheckedPlans.assertSays(stepDown(snapshot()), NOTE, Code.SUCCESSOR_UNCHECKED);
        CheckedPlans.assertSays(
                stepDown(
                        snapshot()
                                .withRaft(
                                        Example.known(new Raft(List.of(), new Part.Awaited<>())))),
                PASS,
                Code.HAS_SUCCESSOR);
    }

    /// Where standbys run no plugins, the cure of one mount could take down all others.
    @Test
    void theFilesThatTheNextActiveNodeNeedsAreNamed() {
        Check files =
                stepDown(CheckedPlans.tuned(Example.VAULT_1_20)).checks().stream()
                        .filter(c -> c.level() == WARNING && !c.command().isEmpty())
                        .findFirst()
                        .orElseThrow();

        assertTrue(
                files.text().endsWith("can start docs v2.0.0. The commands copy files there."),
                files::text);
        assertTrue(files.command().contains(Plans.NEW.sha256()), files::command);
        assertTrue(
                stepDown(CheckedPlans.tuned(Example.BAO_2_6)).checks().stream()
                        .allMatch(c -> c.command().isEmpty()));
    }

    @Test
    void aMountWithoutItsCatalogEntryWouldNotStartThere() {
        ClusterSnapshot gone =
                Example.snapshot(Example.VAULT_1_20, List.of(CheckedPlans.TUNED), List.of());

        CheckedPlans.assertSays(stepDown(gone), WARNING, Code.SUCCESSOR_CANNOT_START, "docs/");
    }

    @Test
    void aTokenThatMayNotStepDownIsWarned() {
        Capabilities update = new Capabilities(Map.of(Capabilities.STEP_DOWN, Set.of("update")));
        Capabilities both =
                new Capabilities(Map.of(Capabilities.STEP_DOWN, Set.of("update", "sudo")));

        CheckedPlans.assertSays(
                stepDown(snapshot().withRights(Example.known(update))),
                WARNING,
                Code.LACKS_RIGHT,
                "lacks sudo on sys/step-down");
        CheckedPlans.assertSilent(
                stepDown(snapshot().withRights(Example.known(both))), Code.LACKS_RIGHT);
    }

    @Test
    void theOnlyNodeCannotHandOver() {
        ClusterSnapshot alone =
                snapshot().withNodes(Example.known(Example.threeNodes().subList(0, 1)));

        assertFalse(stepDown(alone).sendable());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void itIsOfferedFirstWhereAMountCannotSaveAlsoIfAnotherIsDown(int mounts) throws Exception {
        ReloadPlan reload = Plans.changing(BAO_2_6, ReloadScope.LOCAL, Pace.CAREFUL, mounts);
        ScriptedCluster cluster =
                stage.cluster(reload)
                        .probes((_, _, since) ->
                                since == null ? new Probe.Down(404, "backend is nil") : SERVES);

        ReloadRun run = stage.run(cluster, reload);

        List<NextStep> steps = EndedRuns.nextSteps(run);
        assertEquals(NextStep.Kind.STEP_DOWN, steps.getFirst().kind());
        assertTrue(run.finished(), "that the canary can’t save was predicted, and stops nothing");
        assertFalse(Damage.of(run).none());
    }

    @Test
    void theRightThatTheCheckLacksIsNamed() throws Exception {
        String gap = "child namespaces of root: the token lacks list on sys/namespaces";
        Verdict verdict =
                stage.run(cluster(plan).external(new ExternalMounts(List.of(), List.of(gap))), plan)
                        .verdict()
                        .orElseThrow();

        assertTrue(verdict.beside().contains(gap), verdict::beside);
    }

    @Test
    void withoutExternalMountsNothingIsLeftToCheck() throws Exception {
        assertEquals(
                Verdict.Word.VERIFIED,
                SimulatedRun.word(stage.run(cluster(plan).external(ExternalMounts.NONE), plan)));
    }

    @Test
    void withoutTheListOfNodesItsRightIsNamed() {
        Part<List<Node>> active =
                Example.partial(Example.threeNodes().subList(0, 1), "read on sys/ha-status");

        CheckedPlans.assertSays(
                stepDown(snapshot().withNodes(active)),
                Check.Level.STOP,
                Code.NO_SUCCESSOR,
                "sys/ha-status");
    }

    @Test
    void mixedVersionsAreNamed() {
        List<Node> mixed =
                Example.threeNodes().stream()
                        .map(n ->
                                n.answered(
                                        n.asked(),
                                        n.role(),
                                        n.seal(),
                                        n.active() ? "2.6.2" : "2.7.2"))
                        .toList();

        CheckedPlans.assertSays(
                stepDown(snapshot().withNodes(Example.known(mixed))),
                NOTE,
                Code.MIXED_SERVER_VERSIONS,
                "2.6.2, 2.7.2");
    }

    @Test
    void aCheckWithoutAnActiveNodeSaysSoInASentence() throws Exception {
        ReloadPlan vault = stepDown(CheckedPlans.tuned(Example.VAULT_1_20));
        ScriptedCluster cluster = cluster(vault);
        ReloadRun run = stage.run(cluster, vault);

        ReloadRun checked = stage.again(run, cluster.nodes(() -> Example.known(led("none"))));

        String text = EventText.checkedAgain(checked.checkedAgain().orElseThrow(), checked);
        assertTrue(
                text.endsWith("Couldn’t check any mount, because Reseat finds no active node"),
                text);
    }
}
