package dev.reseat.ui.mounts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleSettings;
import dev.reseat.fakes.SpreadCluster;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.table.ColumnLayout;
import dev.reseat.ui.table.ColumnLayouts;
import dev.reseat.ui.table.RowCheckboxes;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.MountSettings;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MountsModelTest {
    private final Threads here = new Threads(Runnable::run, Runnable::run);
    private final Selection selection = new Selection();
    private final CurrentSnapshot snapshots = new CurrentSnapshot(here);
    private final MountsModel model =
            new MountsModel(snapshots, FakeServices.of(here, Clock.systemUTC()));

    private final RowCheckboxes<MountRow> checkboxes = new RowCheckboxes<>(selection);

    private List<String> shown(ClusterSnapshot snapshot) {
        snapshots.publish(snapshot);
        return paths();
    }

    private List<String> paths() {
        return model.table().data().rows().stream().map(MountRow::path).toList();
    }

    private MountRow row(String path) {
        return model.table().data().all().stream()
                .filter(r -> r.path().equals(path))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void mountsThatAreDueAreThoseThatRunSomethingElseOrWhoseLastReloadFailed() {
        shown(SampleCluster.full());
        model.table().data().facetProperty().set(MountFilter.DUE.place());
        assertEquals(List.of("auth/corp-partners/", "auth/corp/", "auth/okta-legacy/"), paths());
    }

    /// Without the catalog, "Needs reload 0" alone would say that everything is fine.
    @Test
    void mountsThatCannotBeCountedAsDueAreCountedAsUnknown() {
        shown(SampleCluster.full().withCatalog(Example.denied("read on sys/plugins/catalog")));
        model.table().data().facetProperty().set(MountFilter.UNKNOWN.place());

        assertTrue(paths().contains("auth/corp/"), paths()::toString);
    }

    /// A kv engine that was enabled without options has version 1 too.
    @Test
    void theFilterFindsEveryKvOfVersionOne() {
        shown(
                SampleCluster.full()
                        .withSecrets(
                                Example.known(
                                        List.of(
                                                kv(
                                                        "new/",
                                                        SampleSettings.tuned(
                                                                Map.of("version", "2"))),
                                                kv(
                                                        "old/",
                                                        SampleSettings.usual(
                                                                Map.of("version", "1"))),
                                                kv("plain/", SampleSettings.usual(Map.of()))))));

        model.table().data().filterProperty().set("options:version=1");
        assertEquals(List.of("old/", "plain/"), paths());
        model.table().data().filterProperty().set("sealwrap:no");
        assertEquals(List.of("old/", "plain/"), paths());
        model.table().data().filterProperty().set("replication:local");
        assertEquals(List.of("new/"), paths());
        model.table().data().filterProperty().set("system default");
        assertEquals(List.of(), paths(), "defaults would match nearly every row");
    }

    private static Mount kv(String path, MountSettings settings) {
        return Example.mount(path, "kv", "", Example.build("v2.7.2+builtin.bao")).with(settings);
    }

    @Test
    void everyStateHasItsWordAndItsReason() {
        shown(SampleCluster.full());
        assertEquals("needs reload", row("auth/corp/").state());
        assertEquals(Optional.of(Tone.ATTENTION), row("auth/corp/").nextTone());
        assertTrue(row("auth/corp/").badge().orElseThrow().why().contains("v0.9.2"));
        assertEquals("last reload failed", row("auth/okta-legacy/").state());
        assertEquals(Tone.DANGER_OUTLINE, row("auth/okta-legacy/").badge().orElseThrow().tone());
        assertEquals("not in catalog", row("legacy-nomad/").state());
        assertEquals("", row("auth/corp-ci/").state());
    }

    @Test
    void theFilterFindsStatesPluginsAccessorsAndHashes() {
        shown(SampleCluster.full());
        model.table().data().filterProperty().set("not in catalog");
        assertEquals(List.of("legacy-nomad/"), paths());
        model.table().data().filterProperty().set("c3d41f0a");
        assertEquals(List.of("auth/corp-ci/"), paths());
        model.table().data().filterProperty().set("ACME_77AB");
        assertEquals(List.of("acme-edge/"), paths());
    }

    @Test
    void withoutTheCatalogNoMountIsSaidToBeInOrderOrDueUnlessItIsBuiltin() {
        shown(SampleCluster.denied());
        assertEquals("unknown", row("acme/").state());
        assertEquals("–", row("acme/").next());
        assertEquals("", row("kv/").state());
    }

    @Test
    void authMountsShowWhileSecretsMountsAreAwaited() {
        assertTrue(shown(SampleCluster.half()).contains("auth/corp/"));
    }

    @Test
    void awaitedMountsAreSaidToBeReadAndNotToBeMissing() {
        shown(SampleCluster.awaited());
        assertEquals("Loading mounts…", model.table().emptyTextProperty().getValue());
    }

    @Test
    void mountsThatCannotBeReloadedAreHiddenSoThatAllCountsTheRowsOfMounts() {
        assertFalse(shown(SampleCluster.full()).contains("sys/"));
        assertEquals(
                model.table().data().rows().stream().filter(r -> r.connection() == null).count(),
                (long) model.table().data().countsProperty().get().getFirst());
    }

    @Test
    void aDatabaseConnectionIsARowBelowItsEngineAndCannotBeChosen() {
        snapshots.publish(SampleCluster.full());
        List<String> paths = model.table().data().all().stream().map(MountRow::path).toList();
        int engine = paths.indexOf("db-ledger/");
        assertEquals("db-ledger/ › archive", paths.get(engine + 1));
        assertEquals("db-ledger/ › oracle-main", paths.get(engine + 2));
        MountRow oracle = model.table().data().all().get(engine + 2);
        assertEquals("oracle-db", oracle.mount().plugin());
        assertEquals("v0.11.0", oracle.next());
        assertEquals("–", oracle.running(), "this server does not tell");

        checkboxes.toggle(List.of(oracle));

        assertEquals(Set.of(), selection.mounts());
        assertTrue(checkboxes.refusal(oracle).contains("reload its engine db-ledger/"));
        checkboxes.toggle(List.of(model.table().data().all().get(engine)));
        assertFalse(checkboxes.checked(oracle), "its engine is chosen, not it");
    }

    @Test
    void choosingTwiceDrops() {
        shown(SampleCluster.full());
        checkboxes.toggle(List.of(row("auth/corp/"), row("kv/")));
        checkboxes.toggle(List.of(row("kv/")));
        assertEquals(Set.of(MountPath.auth("corp")), selection.mounts());
        checkboxes.clear();
        assertEquals(Set.of(), selection.mounts());
    }

    @Test
    void theEndOfTheConnectionLeavesNoRowBehind() {
        shown(SampleCluster.full());
        snapshots.clear();
        assertEquals(List.of(), paths());
    }

    @Test
    void theMountsOfAllNamespacesAreFoundByNamespaceAndSelectedOnlyInTheWindows() {
        shown(SampleCluster.full());
        snapshots.mounts().showAll(Optional.of(SpreadCluster.all()));
        model.table().data().filterProperty().set("namespace:cards");
        assertEquals(List.of("transit/"), paths());
        model.table().data().filterProperty().set("eu/auth/corp");
        assertEquals(List.of("auth/corp/", "auth/corp-guests/"), paths());
        checkboxes.check(model.table().data().rows());
        assertEquals(Set.of(), selection.mounts());
        assertEquals(
                "It is reloaded from its own namespace: Enter goes to team-payments/eu.",
                checkboxes.refusal(model.table().data().rows().getFirst()));
        model.table().data().filterProperty().set("auth/corp/");
        checkboxes.check(model.table().data().rows());
        assertEquals(Set.of(MountPath.auth("corp")), selection.mounts());
        assertEquals(1, model.table().data().rows().stream().filter(checkboxes::checked).count());
    }

    /// Starts another session with the stored columns.
    private ColumnLayouts columns(Preferences stored, boolean allNamespaces) {
        CurrentSnapshot later = new CurrentSnapshot(here);
        UiServices services = FakeServices.of(here, Clock.systemUTC(), stored, (_, _, _) -> "");
        TableModel<MountRow> table = new MountsModel(later, services).table();
        later.mounts().wantAll(allNamespaces);
        return table.columns();
    }

    private static ColumnLayout column(ColumnLayouts columns, String id) {
        return columns.columnsProperty().get().stream()
                .filter(c -> c.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theNamespaceIsAColumnWhileAllAreShownAndTheOthersKeepTheirLayout() {
        Preferences stored = FakeServices.preferences();
        columns(stored, false).resize("path", 333);
        ColumnLayouts ofAll = columns(stored, true);
        assertEquals(333, column(ofAll, "path").width());
        assertTrue(column(ofAll, "namespace").shown());
        ofAll.resize("path", 222);
        assertEquals(222, column(columns(stored, false), "path").width());
        assertFalse(column(columns(stored, false), "namespace").shown());
    }
}
