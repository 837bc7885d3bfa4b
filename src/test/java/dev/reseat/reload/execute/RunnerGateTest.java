package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.ScriptedCluster.own;
import static dev.reseat.reload.SimulatedRun.global;
import static dev.reseat.reload.SimulatedRun.local;
import static dev.reseat.reload.SimulatedRun.word;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.snapshot.TokenFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Preconditions of each request, and the reasons for not sending it.
class RunnerGateTest {
    private final SimulatedRun stage = new SimulatedRun();

    static Stream<Arguments> gates() {
        Node standby = Example.node("bao-0", NodeRole.STANDBY);
        Part<List<Node>> silent = new Part.Unreadable<>(Example.refused());
        return Stream.of(
                gate(
                        "active changed",
                        Stop.Code.NODES_CHANGED,
                        "active node changed to bao-1",
                        c ->
                                c.nodes(() ->
                                        known(
                                                List.of(
                                                        standby,
                                                        Example.node("bao-1", NodeRole.ACTIVE))))),
                gate(
                        "no active node",
                        Stop.Code.NODES_CHANGED,
                        "no active node",
                        c -> c.nodes(() -> known(List.of(standby)))),
                gate(
                        "cluster silent",
                        Stop.Code.CHECK_FAILED,
                        "list of nodes can’t be read",
                        c -> c.nodes(() -> silent)),
                gate(
                        "token refused",
                        Stop.Code.TOKEN_REFUSED,
                        "doesn’t accept this token",
                        c ->
                                c.token(() ->
                                        new Part.Unreadable<>(
                                                new VaultFailure.TokenRefused(Example.tried())))),
                gate(
                        "mount gone",
                        Stop.Code.MOUNTS_CHANGED,
                        "docs-0/ is gone",
                        c -> c.reads((_, _, _) -> new MountReading.NoMount())),
                gate(
                        "mount made anew by someone else",
                        Stop.Code.MOUNTS_CHANGED,
                        "docs-0/ is another mount now",
                        c ->
                                c.reads((_, _, _) ->
                                        new MountReading.Own(OLD, NEW.version(), "docs_2"))),
                gate(
                        "mount tuned by someone else",
                        Stop.Code.MOUNTS_CHANGED,
                        "docs-0/ is now set to v3.0.0",
                        c -> c.reads((_, _, _) -> new MountReading.Own(OLD, "v3.0.0", ""))),
                gate(
                        "mount reloaded by someone else",
                        Stop.Code.MOUNTS_CHANGED,
                        "docs-0/ now runs v2.0.0",
                        c -> c.reads((_, _, _) -> own(NEW))));
    }

    @Test
    void aStandbyWithAnotherVersionSetIsNamedAndGetsNoRequest() throws Exception {
        ReloadPlan plan = Plans.nodeByNode(Example.BAO_2_7, 1);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .reads((node, _, since) ->
                                node.equals("bao-1")
                                        ? new MountReading.Own(OLD, OLD.version(), "")
                                        : own(since == null ? OLD : NEW));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(1, cluster.sends().size());
        String why = run.stopped().orElseThrow().why();
        assertTrue(why.contains("docs-0/ is set to v1.0.0 on bao-1"), why);
        assertTrue(why.contains("the standby has missed a change"), why);
    }

    /// Changes the cluster so that nothing may be sent.
    interface Closing {
        ScriptedCluster of(ScriptedCluster cluster);
    }

    private static Arguments gate(String name, Stop.Code code, String why, Closing closing) {
        return Arguments.of(name, code, why, closing);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("gates")
    void closedGateSendsNothingAndSaysWhy(String name, Stop.Code code, String why, Closing closing)
            throws Exception {
        ReloadPlan plan = local(1);
        ScriptedCluster cluster = closing.of(stage.cluster(plan));
        ReloadRun run = stage.run(cluster, plan);

        assertEquals(List.of(), cluster.sends(), name);
        assertEquals(ReloadEvent.Cause.GATE, run.stopped().orElseThrow().cause());
        assertEquals(code, run.stopped().get().code());
        assertTrue(run.stopped().get().why().contains(why), run.stopped().get().why());
        assertEquals(Word.REFUSED, word(run));
    }

    /// The new node's mounts would be reloaded too, but never read.
    @Test
    void nodeThatJoinedSinceThePlanWasMadeHoldsUpAClusterWideReload() throws Exception {
        List<Node> four = new ArrayList<>(Example.threeNodes());
        four.add(Example.node("bao-3", NodeRole.STANDBY));
        ReloadPlan global = SimulatedRun.global(1);
        ScriptedCluster cluster = stage.cluster(global).nodes(() -> known(four));
        ReloadRun run = stage.run(cluster, global);

        assertEquals(List.of(), cluster.sends());
        assertTrue(
                run.stopped().orElseThrow().why().startsWith("bao-3 wasn’t serving"),
                run.stopped().get().why());
        ReloadPlan local = local(1);
        ScriptedCluster other = stage.cluster(local).nodes(() -> known(four));
        assertEquals(Word.VERIFIED, word(stage.run(other, local)));
    }

    /// A token without the right to list nodes sees only one, but a cluster-wide reload reaches all.
    @Test
    void clusterWideReloadOfNodesThatNobodyMayListIsNotVerified() throws Exception {
        Part<List<Node>> one =
                Example.partial(
                        List.of(Example.node("bao-0", NodeRole.ACTIVE)), "read on sys/ha-status");
        Mount mount = Example.mount("docs-0/", "docs", NEW.version(), OLD);
        ClusterSnapshot seen = Example.snapshot(BAO_2_7, List.of(mount), Plans.ROWS).withNodes(one);
        ReloadPlan plan = Plans.ofMounts(seen, ReloadScope.GLOBAL, Pace.CAREFUL, List.of(mount));
        ReloadRun run = stage.run(stage.cluster(plan).nodes(() -> one), plan);

        assertInstanceOf(CellState.Verified.class, run.cells().at(0, 0).state());
        assertEquals(Word.ACCEPTED, word(run));
        assertEquals(Verdict.Detail.UNCONFIRMED, run.verdict().orElseThrow().detail());
    }

    @Test
    void gateIsAskedBeforeEveryRequestNotOnlyTheFirst() throws Exception {
        ReloadPlan plan = local(3);
        AtomicInteger asked = new AtomicInteger();
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .nodes(() ->
                                known(
                                        asked.incrementAndGet() < 3
                                                ? Example.threeNodes()
                                                : List.of(Example.node("bao-1", NodeRole.ACTIVE))));
        ReloadRun run = stage.run(cluster, plan);

        assertEquals(2, cluster.sends().size());
        assertEquals(1, run.mountsNotTouched());
        assertEquals(Word.PARTIAL, word(run));
    }

    @Test
    void nodesThatMayNotBeListedAreNoReasonToStop() throws Exception {
        ReloadPlan plan = local(1);
        ReloadRun run =
                stage.run(
                        stage.cluster(plan).nodes(() -> Example.denied("read on sys/ha-status")),
                        plan);

        assertEquals(Word.VERIFIED, word(run));
    }

    @Test
    void tokenThatTheServerAcceptsIsNotEndedByTheClockHere() throws Exception {
        ReloadPlan plan = global(1);
        TokenFacts endedByThisClock =
                new TokenFacts("ann", List.of(), Example.START, 0, Namespace.ROOT, "", false);
        ReloadRun run = stage.run(stage.cluster(plan).token(() -> known(endedByThisClock)), plan);

        assertEquals(Word.VERIFIED, word(run));
    }
}
