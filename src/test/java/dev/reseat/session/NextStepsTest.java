package dev.reseat.session;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.NextStep.Kind;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunSeries;
import dev.reseat.reload.WayBack;
import dev.reseat.vault.Assessment;
import dev.reseat.vault.Catalog;
import dev.reseat.vault.ClusterSnapshot;
import dev.reseat.vault.MountPath;
import dev.reseat.vault.PluginBuild;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The steps that are offered after `docs/` was moved to the new version.
class NextStepsTest {
    private static final ReloadChoice RELOAD =
            new ReloadChoice(
                    new ReloadTarget.OfMounts(List.of(new MountPath("docs/"))),
                    ReloadScope.GLOBAL,
                    Pace.CAREFUL);

    /// @param newFile the file of the new version; that of the old one is `docs`
    private static ClusterSnapshot running(PluginBuild build, String newFile) {
        Catalog catalog =
                new Catalog(Plans.ROWS, List.of())
                        .with(
                                Map.of(
                                        Plans.ROWS.getFirst(),
                                        "docs",
                                        Plans.ROWS.getLast(),
                                        newFile),
                                Set.of());
        return Example.snapshot(
                        Example.BAO_2_7, List.of(Example.mount("docs/", "docs", build)), Plans.ROWS)
                .withCatalog(Example.known(catalog));
    }

    private static ReloadPlan move(String newFile) {
        return Plans.of(running(OLD, newFile), Plans.moving(RELOAD, NEW.version()));
    }

    /// @param down the nodes that can't start the new version
    private static ReloadRun moved(String newFile, int... down) {
        FakeRuns runs = FakeRuns.willing();
        runs.start(move(newFile), _ -> {});
        runs.sent(0).done(0).sent(1).done(1);
        for (int node = 0; node < 3 - down.length; node++) {
            runs.seen(0, node, NEW);
        }
        for (int node : down) {
            runs.down(0, node);
        }
        runs.closed();
        return runs.run();
    }

    private static NextSteps next(String newFile, ReloadRun... runs) {
        ClusterSnapshot now = running(NEW, newFile);
        List<ReloadRun> all = List.of(runs);
        return NextSteps.of(
                RunSeries.of(all.subList(0, all.size() - 1), all.getLast()),
                true,
                Assessment.of(now),
                choice -> Plans.of(now, choice));
    }

    private static List<Kind> kinds(NextSteps next) {
        return next.offers().stream().map(NextSteps.Offer::kind).toList();
    }

    private static boolean promisesWayBack(ReloadPlan plan) {
        return plan.checks().stream().anyMatch(Check::leadsBack);
    }

    @Test
    void aRepairComesFirstWithItsActAndTheWayBackBesideIt() {
        NextSteps next = next("docs-2", moved("docs-2", 2));

        assertEquals(List.of(Kind.HEAL, Kind.GO_BACK), kinds(next));
        assertEquals(
                List.of(OutsideAct.Kind.REMOVE_CAUSE),
                next.recommended().orElseThrow().before().stream().map(OutsideAct::kind).toList());
        assertEquals(Kind.GO_BACK, next.alternative().orElseThrow().kind());
    }

    @Test
    void theWayBackIsRecommendedOnceItHasFailedAgainWithTheSameWords() {
        NextSteps next = next("docs-2", moved("docs-2", 2), moved("docs-2", 2));

        assertEquals(Kind.GO_BACK, next.recommended().orElseThrow().kind());
        assertEquals(Kind.HEAL, next.alternative().orElseThrow().kind());
    }

    @Test
    void aVersionWhoseFileIsOverwrittenIsNeitherPromisedNorOffered() {
        assertTrue(promisesWayBack(move("docs-2")));
        assertFalse(promisesWayBack(move("docs")));
        assertEquals(List.of(), kinds(next("docs", moved("docs"))));
        assertEquals(List.of(Kind.HEAL), kinds(next("docs", moved("docs", 2), moved("docs", 2))));
    }

    @Test
    void onlyTheReturnToAnOverwrittenFileNeedsARehearsal() {
        ClusterSnapshot now = running(NEW, "docs");
        ReloadPlan back = Plans.of(now, Plans.moving(RELOAD, OLD.version()));

        assertEquals(
                List.of("docs v2.0.0 has overwritten the file of v1.0.0."),
                WayBack.overwrittenFiles(Assessment.of(now), back, false));
        assertEquals(
                List.of(),
                WayBack.overwrittenFiles(Assessment.of(running(OLD, "docs")), move("docs"), false));
    }

    @Test
    void thePlanThatGoesBackPromisesNoWayToTheVersionThatFailed() {
        NextSteps.Offer back = next("docs-2", moved("docs-2", 2)).of(Kind.GO_BACK).getFirst();

        assertFalse(
                promisesWayBack(
                        Plans.of(running(NEW, "docs-2"), Choices.of(back.step(), Pace.CAREFUL))));
    }
}
