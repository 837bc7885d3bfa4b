package dev.reseat.reload.execute;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.fakes.RecordedCalls.DONE;
import static dev.reseat.fakes.RecordedCalls.DOWN;
import static dev.reseat.fakes.RecordedCalls.LOST;
import static dev.reseat.fakes.RecordedCalls.SERVES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.EndedRuns;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.RunningReload;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Moves mounts to a version that none of them has run yet.
class MoveTest {
    private final SimulatedRun stage = new SimulatedRun();

    /// @param set the mounts that are set to the new version
    private static ClusterSnapshot mounts(int count, List<Integer> set) {
        return Example.snapshot(
                BAO_2_7,
                IntStream.range(0, count)
                        .mapToObj(i ->
                                Example.mount(
                                        "docs-" + i + "/",
                                        "docs",
                                        (set.contains(i) ? NEW : OLD).version(),
                                        OLD))
                        .toList(),
                Plans.ROWS);
    }

    private static ReloadPlan move(int count, ReloadScope scope, List<Node> nodes) {
        ClusterSnapshot snapshot = mounts(count, List.of());
        List<MountPath> paths = snapshot.mounts().stream().map(Mount::path).toList();
        return Plans.of(
                snapshot,
                new ReloadChoice(
                        new ReloadTarget.OfMounts(paths),
                        scope,
                        Pace.CAREFUL,
                        nodes.stream().map(Node::asked).toList(),
                        NEW.version(),
                        true,
                        ReloadChoice.Pinning.KEEP));
    }

    /// Each mount runs and is set to what the requests have brought so far.
    private ScriptedCluster cluster(ReloadPlan plan) {
        ScriptedCluster cluster = stage.cluster(plan);
        return cluster.reads((_, mount, since) ->
                new MountReading.Own(
                        since == null ? OLD : NEW,
                        (sent(cluster, mount + "tune") ? NEW : OLD).version(),
                        ""));
    }

    private static boolean sent(ScriptedCluster cluster, String end) {
        return cluster.sends().stream().map(PlannedRequest::path).anyMatch(p -> p.endsWith(end));
    }

    private static WayBack.To to(String version) {
        return new WayBack.To(version, ReloadChoice.Pinning.KEEP);
    }

    private static List<String> asked(List<PlannedRequest> sends) {
        return sends.stream()
                .map(r ->
                        r.path().endsWith("/tune")
                                ? "set " + r.path().substring(3).replaceAll("\\D+", " ").strip()
                                : "reload " + r.body().replaceAll("\\D+", " ").strip())
                .toList();
    }

    /// The other reload would start it on mounts that nobody has reviewed.
    @Test
    void noVersionIsSetWhileSomebodyElseReloads() throws Exception {
        ReloadPlan plan = move(1, ReloadScope.GLOBAL, List.of());
        ScriptedCluster cluster =
                cluster(plan).running(() -> Example.known(List.of(new RunningReload("10.0.0.5"))));

        stage.run(cluster, plan);

        assertEquals(List.of(), cluster.sends());
    }

    @Test
    void noReloadFollowsAnAnswerThatADefectKeepsOutOfTheRun() throws Exception {
        ReloadPlan plan = move(1, ReloadScope.GLOBAL, List.of());
        ScriptedCluster cluster = cluster(plan);
        stage.journal.breakAt(ReloadEvent.Answered.class);

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(List.of("set 0"), asked(cluster.sends()));
        assertEquals(ReloadEvent.Cause.CRASH, run.stopped().orElseThrow().cause());
    }

    @Test
    void eachBatchIsSetAndReloadedBeforeTheNextOneIsSet() throws Exception {
        ReloadPlan plan = move(8, ReloadScope.GLOBAL, List.of());
        ScriptedCluster cluster = cluster(plan);

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(
                List.of(
                        "set 0",
                        "reload 0",
                        "set 1",
                        "set 2",
                        "set 3",
                        "set 4",
                        "set 5",
                        "reload 1 2 3 4 5",
                        "set 6",
                        "set 7",
                        "reload 6 7"),
                asked(cluster.sends()));
        assertEquals(Verdict.Word.VERIFIED, SimulatedRun.word(run));
    }

    @Test
    void nodeByNodeABatchReachesEveryNodeBeforeTheNextOneIsSet() {
        ReloadPlan plan = move(2, ReloadScope.LOCAL, Example.threeNodes());
        assertEquals(
                List.of(
                        "set 0",
                        "reload 0",
                        "reload 0",
                        "reload 0",
                        "set 1",
                        "reload 1",
                        "reload 1",
                        "reload 1"),
                asked(plan.steps().stream().map(Step::wire).toList()));
    }

    @Test
    void aVersionThatDoesNotStartHarmsOneMountAndItsWayBackBeginsThere() throws Exception {
        ReloadPlan plan = move(8, ReloadScope.GLOBAL, List.of());
        ScriptedCluster cluster = cluster(plan);
        cluster.probes((_, _, _) -> sent(cluster, "backend") ? DOWN : SERVES);

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(List.of("set 0", "reload 0"), asked(cluster.sends()));
        NextStep back =
                EndedRuns.nextSteps(run, mounts(8, List.of(0))).stream()
                        .filter(s -> s.kind() == NextStep.Kind.GO_BACK)
                        .findFirst()
                        .orElseThrow();
        assertEquals(List.of(new MountPath("docs-0/")), back.mounts());
        assertEquals(OLD.version(), back.version());
    }

    @Test
    void aMoveThatGoesOnAfterAFailureStaysInBatchesAndKeepsItsWayBack() throws Exception {
        ReloadPlan plan = move(8, ReloadScope.GLOBAL, List.of());
        ScriptedCluster failing = cluster(plan);
        failing.probes((_, _, _) -> sent(failing, "backend") ? DOWN : SERVES);
        NextStep rest =
                EndedRuns.nextSteps(stage.run(failing, plan)).stream()
                        .filter(s -> s.kind() == NextStep.Kind.CONTINUE)
                        .findFirst()
                        .orElseThrow();

        ReloadPlan next = Plans.of(mounts(8, List.of(0)), Plans.choice(rest));

        assertEquals(
                List.of("set 1", "reload 1", "set 2"),
                asked(next.steps().stream().map(Step::wire).toList()).subList(0, 3));
        ReloadRun run = stage.run(cluster(next), next);
        assertEquals(
                Set.of(to(OLD.version())),
                WayBack.after(
                                RunSeries.of(run),
                                Assessment.of(mounts(8, List.of(0, 1, 2, 3, 4, 5, 6, 7))))
                        .keySet());
    }

    @Test
    void aMountThatWasSetAndNotReloadedGoesBackToo() throws Exception {
        ReloadPlan plan = move(3, ReloadScope.GLOBAL, List.of());
        ScriptedCluster cluster = cluster(plan);
        // somebody stops the run after the first mount of the second batch was set
        cluster.nodes(() ->
                Example.known(
                        sent(cluster, "docs-1/tune")
                                ? Example.threeNodes().subList(1, 3)
                                : Example.threeNodes()));

        ReloadRun run = stage.run(cluster, plan);

        assertEquals(List.of("set 0", "reload 0", "set 1"), asked(cluster.sends()));
        assertEquals(
                Map.of(
                        to(OLD.version()),
                        Set.of(new MountPath("docs-0/"), new MountPath("docs-1/"))),
                WayBack.after(RunSeries.of(run), Assessment.of(mounts(3, List.of(0, 1)))));
        assertEquals(
                List.of(
                        new PendingVersions.Entry(
                                new MountPath("docs-1/"),
                                NEW.version(),
                                PendingVersions.By.THIS_RUN,
                                true)),
                PendingVersions.of(run).entries());
    }

    /// The mounts before it are reloaded, whatever became of the setting.
    @Test
    void anAnswerThatIsLostWhileAVersionIsSetNamesThatMount() throws Exception {
        ReloadPlan plan = move(3, ReloadScope.GLOBAL, List.of());

        Verdict verdict =
                stage.run(cluster(plan).answers(DONE, DONE, LOST), plan).verdict().orElseThrow();

        assertEquals(Verdict.Word.UNKNOWN, verdict.word());
        assertEquals(
                "The connection broke, so it’s unknown whether docs-1/ was set to v2.0.0.",
                verdict.sentence());
        assertTrue(verdict.beside().startsWith("2 mounts not reloaded. "), verdict.beside());
        assertFalse(verdict.beside().contains("was set"), verdict.beside());
    }

    /// Vault takes `v0.23.0+builtin` as a version to set.
    @Test
    void aMountGoesBackToThePluginThatCameWithTheServer() throws Exception {
        PluginBuild builtin = new PluginBuild("v0.23.0+builtin", "");
        List<Plugin> catalog =
                List.of(
                        new Plugin(PluginType.SECRET, "azure", builtin, true, "supported"),
                        Example.row("azure/", "azure", NEW));
        ClusterSnapshot before =
                Example.snapshot(
                        BAO_2_7,
                        List.of(Example.mount("azure/", "azure", NEW.version(), builtin)),
                        catalog);
        ReloadPlan plan = Plans.ofMounts(before, ReloadScope.GLOBAL, Pace.CAREFUL, before.mounts());
        ReloadRun run =
                stage.run(
                        stage.cluster(plan)
                                .reads((_, _, since) ->
                                        new MountReading.Own(
                                                since == null ? builtin : NEW, NEW.version(), "")),
                        plan);
        ClusterSnapshot after =
                Example.snapshot(
                        BAO_2_7,
                        List.of(Example.mount("azure/", "azure", NEW.version(), NEW)),
                        catalog);
        assertEquals(
                Map.of(to("v0.23.0+builtin"), Set.of(new MountPath("azure/"))),
                WayBack.after(RunSeries.of(run), Assessment.of(after)));
    }
}
