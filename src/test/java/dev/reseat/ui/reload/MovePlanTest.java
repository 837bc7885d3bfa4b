package dev.reseat.ui.reload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.session.Scope;
import dev.reseat.session.VersionOptions;
import dev.reseat.ui.reload.model.PlanOptions;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.reload.plan.PlanSummary;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.signin.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Moves the selected mounts to another version.
class MovePlanTest {
    private final PlanningDesk desk = new PlanningDesk();

    @Test
    void theVersionsOfThePluginAreOfferedHighestFirst() {
        desk.connect(Environment.STAGING);
        desk.selection.set(Set.of(PlanningDesk.CI, PlanningDesk.CORP));
        VersionOptions offered = desk.model.versions().orElseThrow();
        assertEquals(List.of("v0.9.2", "v0.9.1"), offered.versions());
        assertEquals("corp-sso", offered.plugin().name());
    }

    @Test
    void aChosenVersionIsSetAndReloadedMountByMount() {
        desk.connect(Environment.STAGING);
        desk.model.move(List.of(PlanningDesk.CI, PlanningDesk.CORP), "v0.9.1");

        ReloadPlan plan = desk.planned();
        assertTrue(plan.choice().byBatch());
        assertEquals("v0.9.1", plan.choice().version());
        assertEquals("Move 2 mounts to v0.9.1 on 5 nodes", PlanSummary.action(plan));
        assertTrue(
                PlanSummary.how(plan)
                        .startsWith("Each mount is set to v0.9.1 right before its reload."),
                PlanSummary.how(plan));
    }

    @Test
    void aVersionThatTheCatalogDoesNotHaveYetWaitsForIt() {
        desk.connect(Environment.STAGING);
        desk.model.move(List.of(PlanningDesk.CORP), "v9.0.0");
        assertEquals(null, desk.planned().choice().version());
    }

    @Test
    void anotherSelectionBeginsWithWhatItsMountsAreSetTo() {
        desk.connect(Environment.STAGING);
        desk.model.move(List.of(PlanningDesk.CORP), "v0.9.1");
        desk.selection.set(Set.of());
        desk.selection.set(Set.of(PlanningDesk.CORP));
        assertEquals(null, desk.planned().choice().version());
    }

    @Test
    void theRestStillGoesBackIfOneMountIsLeftOut() {
        desk.connect(Environment.STAGING);
        List<MountPath> both = List.of(PlanningDesk.CI, PlanningDesk.CORP);
        desk.model.follow(
                new NextStep(NextStep.Kind.GO_BACK, both, ReloadScope.GLOBAL, List.of(), "v0.9.1"));
        ReloadChoice whole = desk.planned().choice();
        desk.selection.set(Set.of(PlanningDesk.CI));
        assertEquals("v0.9.1", whole.version());
        assertEquals("v0.9.1", desk.planned().choice().version());
        assertFalse(desk.planned().choice().byBatch());
    }

    @Test
    void aCopyOfTheClusterGetsTheSamePlan() {
        desk.connect(Environment.STAGING);
        desk.model.move(List.of(PlanningDesk.CI, PlanningDesk.CORP), "v0.9.1");
        desk.model.options().scopeProperty().set(PlanOptions.SCOPES.indexOf(Scope.NODE_BY_NODE));
        ReloadPlan plan = desk.planned();

        PlanningDesk copy = new PlanningDesk();
        copy.model.planLike(plan);
        copy.connect(Environment.PRACTICE);

        assertEquals(plan.choice(), copy.planned().choice());
    }

    @Test
    void aVersionIsNotForAnotherPluginThatHasItToo() {
        desk.connect(Environment.STAGING);
        MountPath acme = MountPath.secret("acme");
        register(Example.row("acme/", "acme-dns", Example.build("v0.9.1")));
        desk.model.move(List.of(PlanningDesk.CORP), "v0.9.1");
        desk.selection.set(Set.of(acme));
        assertEquals(null, desk.planned().choice().version());
        desk.model.move(List.of(acme), "v0.9.1");
        assertEquals("v0.9.1", desk.planned().choice().version());
    }

    private void register(Plugin row) {
        Catalog catalog = SampleCluster.reachable().catalog().known().orElseThrow();
        List<Plugin> rows = new ArrayList<>(catalog.plugins());
        rows.add(row);
        desk.snapshots.publish(
                SampleCluster.reachable()
                        .withCatalog(Example.known(new Catalog(rows, catalog.pins()))));
    }

    @Test
    void oneNewVersionIsTriedOnceWhateverItReplaces() {
        desk.connect(Environment.STAGING);
        register(Example.row("auth/corp/", "corp-sso", Example.build("v1.0.0")));
        desk.model.move(List.of(PlanningDesk.CORP, PlanningDesk.CI), "v1.0.0");
        ReloadPlan plan = desk.planned();
        assertEquals(2, plan.mounts().stream().map(PlannedMount::before).distinct().count());
        assertEquals(1, PluginChange.of(plan).size());
    }

    @Test
    void mountsCanMoveWhileAVerdictIsShown() {
        desk.begin();
        desk.runs.sent(0).done(0).closed();
        assertInstanceOf(ReloadState.Ended.class, desk.model.stateProperty().get());
        desk.model.move(List.of(PlanningDesk.CORP), "v0.9.1");
        assertEquals("v0.9.1", desk.planned().choice().version());
    }
}
