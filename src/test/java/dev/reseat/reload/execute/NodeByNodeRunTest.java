package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_6;
import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Reloads at the active `bao-0`, then `bao-1` and `bao-2`, one after the other.
class NodeByNodeRunTest {
    private final SimulatedRun stage = new SimulatedRun();
    private final ReloadPlan plan = Plans.nodeByNode(BAO_2_7, 2);

    private ReloadRun failingAt(String bad) throws Exception {
        return stage.run(
                stage.cluster(plan)
                        .probes((node, mount, since) ->
                                node.equals(bad) && mount.equals("docs-1/") && since != null
                                        ? DOWN
                                        : SERVES),
                plan);
    }

    private ScriptedCluster whereTheFirstStandbyRuns(PluginBuild before) {
        return stage.cluster(plan)
                .reads((node, _, since) ->
                        ScriptedCluster.own(
                                since != null
                                        ? Plans.NEW
                                        : node.equals("bao-1") ? before : Plans.OLD));
    }

    private static String verdict(ReloadRun run) {
        Verdict v = run.verdict().orElseThrow();
        return v.word() + ": " + v.sentence() + " " + v.beside();
    }

    private static List<String> next(ReloadRun run) {
        return EndedRuns.nextSteps(run).stream()
                .map(s ->
                        s.kind()
                                + " "
                                + s.mounts()
                                + " on "
                                + s.nodes().stream().map(PlannedNode::name).collect(joining(", ")))
                .toList();
    }

    @Test
    void everyNodeIsVerifiedBeforeTheNext() throws Exception {
        ScriptedCluster cluster = stage.cluster(plan);
        ReloadRun run = stage.run(cluster, plan);

        assertEquals("VERIFIED: 2 mounts now run v2.0.0 on 3 nodes. ", verdict(run));
        assertEquals(
                List.of("bao-0", "bao-1", "bao-2", "bao-0", "bao-1", "bao-2"),
                cluster.calls().stream()
                        .filter(c -> c.startsWith("reload "))
                        .map(c -> c.substring("reload ".length()))
                        .toList());
        assertEquals(List.of(), next(run));
    }

    /// The plan has the build of the active node, because the standby's list was unread. Every new plan would have that too.
    @Test
    void aStandbyWhoseMountsRunNothingIsRepairedWhateverThePlanAssumed() throws Exception {
        ReloadPlan repair =
                Plans.atNodes(
                        Example.snapshot(
                                BAO_2_7,
                                List.of(
                                        Example.mount(
                                                "docs/", "docs", Plans.NEW.version(), Plans.OLD)),
                                Plans.ROWS),
                        Example.threeNodes().subList(1, 2));
        ScriptedCluster cluster =
                stage.cluster(repair)
                        .reads((_, _, since) ->
                                ScriptedCluster.own(
                                        since == null ? new PluginBuild("", "") : Plans.NEW))
                        .probes((_, _, since) -> since == null ? DOWN : SERVES);

        ReloadRun run = stage.run(cluster, repair);

        assertEquals(Verdict.Word.VERIFIED, run.verdict().orElseThrow().word(), verdict(run));
    }

    @Test
    void aStandbyThatSomebodyElseHasReloadedSinceThePlanIsNotVerified() throws Exception {
        ReloadRun run = stage.run(whereTheFirstStandbyRuns(Plans.NEW), plan);

        assertEquals(2, run.cells().countsOf(1).unverified(), verdict(run));
    }

    /// The nodes after the one that fails are spared.
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "bao-0; docs-1/ not reloaded on bao-1, bao-2.; CONTINUE [docs-1/] on bao-0, bao-1, bao-2",
                "bao-1; docs-1/ not reloaded on bao-2.; CONTINUE [docs-1/] on bao-0, bao-1, bao-2",
                "bao-2; ''; "
            })
    void aFailureSparesTheNodesAfterIt(String bad, String beside, @Nullable String rest)
            throws Exception {
        ReloadRun run = failingAt(bad);

        assertTrue(
                verdict(run).startsWith("PARTIAL: docs-1/ is down on " + bad + ". " + beside),
                verdict(run));
        assertEquals(
                rest == null,
                PendingVersions.of(run).none(),
                "nodes that weren’t reached run the old version");
        assertEquals(
                Stream.of("HEAL [docs-1/] on " + bad, rest).filter(Objects::nonNull).toList(),
                next(run));
    }

    @Test
    void aFailedCanaryLeavesTheRestOfItsNodeToo() throws Exception {
        ReloadRun run =
                stage.run(
                        stage.cluster(plan)
                                .probes((node, _, since) ->
                                        node.equals("bao-1") && since != null ? DOWN : SERVES),
                        plan);

        assertEquals(
                "PARTIAL: docs-0/ is down on bao-1. 1 mount not reloaded. docs-0/ not reloaded on bao-2.",
                verdict(run).replace(" " + PendingVersions.of(run).sentences(), ""));
        assertEquals(
                List.of(
                        "HEAL [docs-0/] on bao-1",
                        "CONTINUE [docs-0/, docs-1/] on bao-0, bao-1, bao-2"),
                next(run));
    }

    @Test
    void aNodeThatIsSilentAfterItsReloadStopsTheRest() throws Exception {
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .reads((node, _, since) ->
                                since == null
                                        ? ScriptedCluster.own(Plans.OLD)
                                        : new MountReading.NotReadable(Example.refused()));
        ReloadRun run = stage.run(cluster, plan);

        assertEquals(1, cluster.sends().size());
        assertTrue(verdict(run).contains("not reloaded on bao-1, bao-2."), verdict(run));
    }

    /// A standby forwards everything while its core restarts, also the reload.
    @Test
    void aNodeThatWouldPassTheReloadOnToTheActiveOneGetsNone() throws Exception {
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .reads((node, _, since) ->
                                node.equals("bao-1")
                                        ? new MountReading.Forwarded()
                                        : ScriptedCluster.own(
                                                since == null ? Plans.OLD : Plans.NEW));
        ReloadRun run = stage.run(cluster, plan);

        assertEquals(1, cluster.sends().size());
        assertEquals(
                "The cluster changed after this plan was made: docs-0/ isn’t served by bao-1 itself."
                        + " Review the new plan and try again.",
                run.stopped().orElseThrow().why());
    }

    @Test
    void aStandbyThatHasBecomeActiveIsNotReloadedUnasked() throws Exception {
        AtomicBoolean moved = new AtomicBoolean();
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .whenReloadArrives(() -> moved.set(true))
                        .nodes(() ->
                                Example.known(
                                        moved.get()
                                                ? List.of(
                                                        Example.node("bao-0", NodeRole.STANDBY),
                                                        Example.node("bao-1", NodeRole.ACTIVE),
                                                        Example.node("bao-2", NodeRole.STANDBY))
                                                : Example.threeNodes()));
        ReloadRun run = stage.run(cluster, plan);

        assertEquals(1, cluster.sends().size());
        assertTrue(verdict(run).contains("bao-1 has become the active node"), verdict(run));
    }

    @Test
    void theVerdictNamesWhatStillHasToRestart() {
        ReloadPlan tuned = Plans.nodeByNode(BAO_2_6, 1);
        ReloadRun run =
                new RecordedCalls(tuned)
                        .read(Plans.OLD)
                        .step(0, RecordedCalls.DONE)
                        .read(Plans.NEW)
                        .run();

        Verdict verdict = Verdicts.of(run);
        assertEquals(Verdict.Word.ACCEPTED, verdict.word());
        assertEquals(
                "Left out bao-1, bao-2, because no reload brings the changed version there.",
                verdict.beside());
    }
}
