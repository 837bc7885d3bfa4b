package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.ScriptedCluster.own;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.Verdict.Word;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// The checks just before a request decide if it is sent.
class DriftCheckTest {
    private static final ReloadPlan LOCAL =
            Plans.changing(BAO_2_7, ReloadScope.LOCAL, Pace.CAREFUL, 1);

    private final SimulatedRun stage = new SimulatedRun();

    private static String why(ReloadRun run) {
        return run.stopped().orElseThrow().why();
    }

    @Test
    void mountThatCannotBeReadOnceMoreIsNotReloaded() throws Exception {
        MountReading silent = new MountReading.NotReadable(Example.refused());
        ScriptedCluster cluster = stage.cluster(LOCAL).reads((_, _, _) -> silent);
        ReloadRun run = stage.run(cluster, LOCAL);
        assertEquals(List.of(), cluster.sends());
        assertTrue(why(run).startsWith("Not sent, because the final check failed"), why(run));
        assertEquals(Word.REFUSED, run.verdict().orElseThrow().word());
    }

    /// Standbys show a new version 55 to 301 ms after the active node has it (20 changes on OpenBao 2.7.2).
    @Test
    void standbyThatLearnsOfTheNewVersionAMomentLaterIsReloaded() throws Exception {
        AtomicInteger reads = new AtomicInteger();
        ScriptedCluster cluster =
                stage.cluster(LOCAL)
                        .reads((_, _, since) ->
                                reads.incrementAndGet() == 1
                                        ? new MountReading.Own(OLD, OLD.version(), "")
                                        : own(since == null ? OLD : NEW));
        assertEquals(Word.VERIFIED, stage.run(cluster, LOCAL).verdict().orElseThrow().word());
    }

    @Test
    void mountThatMayNotBeReadIsReloadedAllTheSame() throws Exception {
        MountReading denied =
                new MountReading.NotReadable(
                        new VaultFailure.Denied(
                                Example.tried(), new RequiredRight("read", "sys/mounts")));
        ScriptedCluster cluster = stage.cluster(LOCAL).reads((_, _, _) -> denied);
        stage.run(cluster, LOCAL);
        assertEquals(1, cluster.sends().size());
    }

    @Test
    void defectOfOursInTheLastLookSendsNothing() throws Exception {
        ScriptedCluster cluster =
                stage.cluster(LOCAL)
                        .reads((_, _, _) -> {
                            throw new IllegalStateException("made by the test");
                        });
        ReloadRun run = stage.run(cluster, LOCAL);
        assertEquals(List.of(), cluster.sends());
        assertTrue(why(run).startsWith("Not sent"), why(run));
    }

    private static ClusterSnapshot snapshot(String... paths) {
        List<Mount> mounts = new ArrayList<>();
        for (String path : paths) {
            mounts.add(Example.mount(path, "docs", NEW.version(), OLD));
        }
        return Example.snapshot(BAO_2_7, mounts, Plans.ROWS);
    }

    private static ReloadPlan byName() {
        return Plans.ofPlugin(snapshot("docs-0/"), ReloadScope.LOCAL, PluginType.SECRET, "docs");
    }

    @Test
    void nameThatNowHitsAMountThatNobodyReviewedIsNotSent() throws Exception {
        ReloadPlan plan = byName();
        ScriptedCluster cluster = stage.cluster(plan).lists(snapshot("docs-0/", "payments/"));
        ReloadRun run = stage.run(cluster, plan);
        assertEquals(List.of(), cluster.sends());
        assertEquals(
                "The cluster changed after this plan was made: payments/ now has this plugin too. Review the new plan and try again.",
                why(run));
    }

    @Test
    void nameThatStandsForTheReviewedMountsIsSent() throws Exception {
        ReloadPlan plan = byName();
        ScriptedCluster cluster = stage.cluster(plan).lists(snapshot("docs-0/"));
        assertEquals(Word.VERIFIED, stage.run(cluster, plan).verdict().orElseThrow().word());
        assertEquals(1, cluster.sends().size());
    }

    @Test
    void nameWhoseMountsCannotBeListedAnyMoreIsNotSent() throws Exception {
        ReloadPlan plan = byName();
        ClusterSnapshot gone =
                snapshot("docs-0/")
                        .withSecrets(
                                new dev.reseat.vault.answer.Part.Unreadable<>(Example.refused()));
        ScriptedCluster cluster = stage.cluster(plan).lists(gone);
        ReloadRun run = stage.run(cluster, plan);
        assertEquals(List.of(), cluster.sends());
        assertTrue(why(run).contains("couldn’t read the mounts"), why(run));
    }

    @Test
    void anotherBuildThanTheReviewedOneStopsBeforeTheNextRequest() throws Exception {
        ReloadPlan plan = Plans.changing(BAO_2_7, ReloadScope.LOCAL, Pace.ONE_BY_ONE, 2);
        ScriptedCluster cluster =
                stage.cluster(plan)
                        .reads((_, _, since) ->
                                own(since == null ? OLD : Example.build("v2.0.0", "beef")));
        ReloadRun run = stage.run(cluster, plan);
        assertEquals(1, cluster.sends().size());
        assertTrue(why(run).contains("a different build than you reviewed"), why(run));
        Verdict verdict = run.verdict().orElseThrow();
        assertEquals(Word.PARTIAL, verdict.word());
        assertTrue(verdict.beside().contains("1 mount not reloaded."), verdict.beside());
    }
}
