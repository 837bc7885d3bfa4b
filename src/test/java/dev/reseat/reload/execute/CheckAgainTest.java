package dev.reseat.reload.execute;

import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.EventText;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.runstate.VerdictBadge;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.snapshot.NodeRole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// What is true after the verdict stands beside it.
class CheckAgainTest {
    private final SimulatedRun stage = new SimulatedRun();
    private final ReloadPlan plan = SimulatedRun.global(1);
    private final ScriptedCluster cluster = stage.cluster(plan);
    private final AtomicReference<Probe> atOneNode = new AtomicReference<>(DOWN);

    private ReloadRun failedAtOneNode() throws Exception {
        cluster.probes((node, _, since) ->
                node.equals("bao-1") && since != null ? atOneNode.get() : SERVES);
        return stage.run(cluster, plan);
    }

    @Test
    void aMountThatAnswersAgainNeedsNoMoreHealing() throws Exception {
        ReloadRun run = failedAtOneNode();
        int sent = cluster.sends().size();
        atOneNode.set(SERVES);

        ReloadRun later = stage.again(run, cluster);

        assertEquals(run.verdict(), later.verdict());
        assertEquals("everything answers", words(later));
        assertEquals(sent, cluster.sends().size());
        assertEquals(List.of(), EndedRuns.nextSteps(later));
    }

    @Test
    void aNodeThatHasTakenOverSinceALocalReloadIsCheckedToo() throws Exception {
        ReloadPlan local = Plans.changing(Example.BAO_2_7, ReloadScope.LOCAL, Pace.CAREFUL, 1);
        ScriptedCluster cluster = stage.cluster(local);
        ReloadRun run = stage.run(cluster, local);
        cluster.nodes(() -> Example.known(List.of(Example.node("bao-1", NodeRole.ACTIVE))))
                .probes((node, _, _) -> node.equals("bao-1") ? DOWN : SERVES);

        assertEquals(List.of("bao-1"), Damage.of(stage.again(run, cluster)).nodes());
    }

    @Test
    void aMountThatHasGoneDownMakesItProbeThoseOutsideThePlan() throws Exception {
        ReloadRun run = stage.run(cluster, plan);
        cluster.external(Example.external(Example.running("bao-1", "", "near/", Plans.NEW)))
                .probes((node, _, _) -> node.equals("bao-1") ? DOWN : SERVES);
        assertEquals("down: docs-0/ on bao-1, near/ on bao-1", words(stage.again(run, cluster)));
    }

    private ReloadRun stoppedAfterTheFirstRequest(ScriptedCluster cluster, ReloadPlan plan)
            throws Exception {
        CountDownLatch door = cluster.holdReload();
        RunExecution running = stage.start(cluster, plan);
        cluster.awaitReload();
        running.stopAfterThisStep();
        door.countDown();
        running.awaitEnd();
        return running.progress().run();
    }

    @Test
    void theMountsThatGotNoRequestAreAskedToo() throws Exception {
        ReloadPlan two = SimulatedRun.local(2);
        ScriptedCluster cluster = stage.cluster(two);
        ReloadRun run = stoppedAfterTheFirstRequest(cluster, two);
        assertFalse(run.touched(1));
        assertEquals("everything answers", words(stage.again(run, cluster)));

        cluster.probes((node, mount, _) ->
                node.equals("bao-0") && mount.equals("docs-1/") ? DOWN : SERVES);
        ReloadRun later = stage.again(run, cluster);

        assertEquals("down: docs-1/ on bao-0", words(later));
        assertEquals(
                "docs-1/ is down on bao-0",
                VerdictBadge.now(later, Damage.of(later), Optional.empty()));
        assertEquals(run.cells().at(1, 0), later.cells().at(1, 0), "it still got no reload");
    }

    @Test
    void aSilentMountThatGotNoRequestIsNotSaidToAnswer() throws Exception {
        ReloadPlan two = SimulatedRun.local(2);
        ScriptedCluster cluster = stage.cluster(two);
        ReloadRun run = stoppedAfterTheFirstRequest(cluster, two);

        cluster.probes((_, mount, _) ->
                mount.equals("docs-1/") ? new Probe.CannotTell("no answer") : SERVES);

        assertEquals(
                "nothing is known to be down. Couldn’t check docs-1/ on bao-0: no answer",
                words(stage.again(run, cluster)));
    }

    @Test
    void whatIsStillDownIsNamed() throws Exception {
        ReloadRun run = failedAtOneNode();

        ReloadRun later = stage.again(run, cluster);

        assertEquals("down: docs-0/ on bao-1", words(later));
        assertEquals(EndedRuns.nextSteps(run), EndedRuns.nextSteps(later));
    }

    @Test
    void whatIsDownStaysDownWhileItsNodeDoesNotAnswer() throws Exception {
        ReloadRun run = failedAtOneNode();
        atOneNode.set(new Probe.CannotTell("no answer"));

        ReloadRun later = stage.again(run, cluster);

        assertEquals(
                "down: docs-0/ on bao-1. Couldn’t check docs-0/ on bao-1: no answer", words(later));
        assertEquals(Damage.of(run), Damage.of(later));
        assertEquals(EndedRuns.nextSteps(run), EndedRuns.nextSteps(later));

        cluster.reads((_, _, _) -> new MountReading.NoMount());
        assertTrue(Damage.of(stage.again(later, cluster)).none(), "it was unmounted");
    }

    @Test
    void theHeadlineCallsNoMountDownThatIsGone() throws Exception {
        ReloadRun run = failedAtOneNode();
        cluster.reads((_, _, _) -> new MountReading.NoMount());

        ReloadRun later = stage.again(run, cluster);

        assertEquals(
                "No mount could be checked",
                VerdictBadge.now(later, Damage.of(later), Optional.empty()));
    }

    @Test
    void aNodeThatHangsIsWaitedForOnlyOnce() throws Exception {
        ReloadPlan many = SimulatedRun.global(40);
        ScriptedCluster cluster = stage.cluster(many);
        ReloadRun run = stage.run(cluster, many);
        Duration before = stage.clock.elapsed();
        cluster.probes((node, _, _) -> {
            if (node.equals("bao-1")) {
                stage.clock.pause(Duration.ofSeconds(10));
                return new Probe.CannotTell("no answer within 10 s");
            }
            return SERVES;
        });

        String words = words(stage.again(run, cluster));

        assertTrue(
                words.contains("more mounts on bao-1")
                        && words.contains("on bao-1: no answer within 10 s"),
                words);
        assertTrue(stage.clock.elapsed().minus(before).toSeconds() <= 20);
    }

    private static String words(ReloadRun run) {
        return EventText.checkedAgain(run.checkedAgain().orElseThrow(), run);
    }
}
