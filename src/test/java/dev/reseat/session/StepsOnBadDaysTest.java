package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.ManualStep;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.plan.Planner;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The steps after a move has left `docs/` down on every node, for different causes and files.
class StepsOnBadDaysTest {
    private static final String CRASHED = "route entry found, but backend is nil";
    private static final ReloadChoice MOVE =
            Plans.moving(
                    new ReloadChoice(
                            new ReloadTarget.OfMounts(List.of(new MountPath("docs/"))),
                            ReloadScope.GLOBAL,
                            Pace.CAREFUL),
                    NEW.version());

    private static ClusterSnapshot running(PluginBuild build, String oldFile, String newFile) {
        Catalog catalog =
                new Catalog(Plans.ROWS, List.of())
                        .with(
                                Map.of(
                                        Plans.ROWS.getFirst(),
                                        oldFile,
                                        Plans.ROWS.getLast(),
                                        newFile),
                                Set.of());
        return Example.snapshot(
                        Example.BAO_2_7, List.of(Example.mount("docs/", "docs", build)), Plans.ROWS)
                .withCatalog(Example.known(catalog));
    }

    private static NextSteps after(String words, String oldFile, String newFile) {
        return after(
                failed(Plans.of(running(OLD, oldFile, newFile), MOVE), words), oldFile, newFile);
    }

    private static ReloadRun failed(ReloadPlan plan, String words) {
        FakeRuns runs = FakeRuns.willing();
        runs.start(plan, _ -> {});
        for (int step = 0; step < plan.steps().size(); step++) {
            runs.sent(step).done(step);
        }
        for (int node = 0; node < 3; node++) {
            ReloadEvent.CellRef cell = new ReloadEvent.CellRef(0, node);
            runs.then(i ->
                    new ReloadEvent.Probed(i, Example.START, cell, new Probe.Down(404, words), 4));
        }
        runs.closed();
        return runs.run();
    }

    private static NextSteps after(ReloadRun run, String oldFile, String newFile) {
        ClusterSnapshot now =
                running(NEW, oldFile, newFile)
                        .withExternal(new Part.Known<>(ExternalMounts.NONE, Instant.MAX));
        return Plans.after(RunSeries.of(run), now);
    }

    private static List<ManualStep.Kind> kinds(List<ManualStep> acts) {
        return acts.stream().map(ManualStep::kind).toList();
    }

    @Test
    void aTaintedMountGetsAnActAndNoReload() {
        NextSteps next = after("route entry is tainted", "a", "b");

        assertEquals(new Recommendation.Check(), next.best());
        assertEquals(List.of(ManualStep.Kind.FINISH_DISABLE), kinds(next.beforeCheck()));
        assertEquals(List.of(), next.of(Kind.HEAL, Kind.RETRY));
    }

    @Test
    void aProgramForAnotherProcessorHasOverwrittenTheFileToo() {
        String words = "fork/exec /plugins/a: exec format error";

        assertEquals(
                List.of(ManualStep.Kind.CHECK_FILES),
                kinds(after(words, "a", "a").of(Kind.GO_BACK).getFirst().before()));
        assertEquals(Kind.GO_BACK, after(words, "a", "b").recommended().orElseThrow().kind());
        assertEquals(List.of(), after(words, "a", "b").first());
    }

    @Test
    void theStepForPodsNamesTheFileThatTheyMayLack() {
        NodeAddress service = new NodeAddress("https://bao.vault.svc:8200");
        Tunnel.Kubernetes pods = new Tunnel.Kubernetes("prod", "vault", "bao-0");
        ReloadPlan plan =
                Plans.planner(InstantSource.fixed(Example.START))
                        .plan(
                                Assessment.of(running(OLD, "docs-1", "docs-2")),
                                MOVE,
                                new Planner.Destination("prod", service, false, service, pods, ""));

        NextSteps next = after(failed(plan, CRASHED), "docs-1", "docs-2");

        String text = next.of(Kind.HEAL).getFirst().before().getFirst().text();
        assertTrue(
                text.contains("may lack the program of docs " + NEW.version() + " (docs-2). In K"),
                text);
    }

    @Test
    void aMoveFromAVersionThatAnotherToolHasSetMeanwhileBeginsANewSeries() {
        PluginBuild third = new PluginBuild("v0.1.0", "c".repeat(64));
        ReloadRun first = failed(Plans.of(running(OLD, "a", "b"), MOVE), CRASHED);
        ReloadRun repeated = failed(Plans.of(running(OLD, "a", "b"), MOVE), CRASHED);
        ReloadRun arrived = failed(Plans.of(running(NEW, "a", "b"), MOVE), CRASHED);
        ReloadRun fromThird = failed(Plans.of(running(third, "a", "b"), MOVE), CRASHED);

        assertEquals(List.of(first), RunSeries.of(List.of(first), repeated).earlier());
        assertEquals(List.of(first), RunSeries.of(List.of(first), arrived).earlier());
        assertEquals(List.of(), RunSeries.of(List.of(first), fromThird).earlier());
    }

    @Test
    void theWayBackToAnUnreadFileAsksToCheckItFirst() {
        NextSteps.Offer unread = after(CRASHED, "", "").of(Kind.GO_BACK).getFirst();

        assertEquals(List.of(ManualStep.Kind.CHECK_FILES), kinds(unread.before()));
        assertTrue(after(CRASHED, "a", "b").of(Kind.GO_BACK).getFirst().before().isEmpty());
    }
}
