package dev.reseat.ui.plugins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.table.Column;
import dev.reseat.ui.table.ColumnFilters;
import dev.reseat.ui.table.ExportFormat;
import dev.reseat.ui.table.RowCheckboxes;
import dev.reseat.ui.table.View;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Databases;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PluginsModelTest {
    private final Threads here = new Threads(Runnable::run, Runnable::run);
    private final Selection selection = new Selection();
    private final CurrentSnapshot snapshots = new CurrentSnapshot(here);
    private final PluginsModel model =
            new PluginsModel(snapshots, FakeServices.of(here, Clock.systemUTC()));

    private final RowCheckboxes<PluginRow> checkboxes = new RowCheckboxes<>(selection);

    @BeforeEach
    void showTheSample() {
        snapshots.publish(SampleCluster.full());
    }

    private PluginRow row(String name, String version) {
        return model.table().data().all().stream()
                .filter(r -> r.plugin().name().equals(name) && r.version().startsWith(version))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void choosingAPluginChoosesAllItsMountsWhateverVersionTheyRun() {
        checkboxes.toggle(List.of(row("corp-sso", "v0.9.2")));
        assertEquals(
                Set.of(
                        MountPath.auth("corp"),
                        MountPath.auth("corp-partners"),
                        MountPath.auth("corp-ci")),
                selection.mounts());
        assertTrue(checkboxes.checked(row("corp-sso", "v0.9.1")));
    }

    @Test
    void aRowCountsTheMountsThatRunExactlyItsBuild() {
        assertEquals("2 need reload", row("corp-sso", "v0.9.1").mounts());
        assertEquals("1", row("corp-sso", "v0.9.2").mounts());
        assertEquals("6", row("kv", "").mounts());
        assertEquals("1 failed", row("okta-legacy", "v0.3.0").mounts());
    }

    @Test
    void aDatabasePluginCountsConnectionsAndClaimsNoneWhereAnEngineIsClosed() {
        assertEquals("1 connection", row("oracle-db", "v0.11.0").mounts());
        assertEquals("1 connection", row("postgresql-database-plugin", "").mounts());
        assertEquals("0", row("mysql-database-plugin", "").mounts());

        Databases all = SampleCluster.full().databases().known().orElseThrow();
        Databases cut = new Databases(all.connections(), List.of(), true);
        snapshots.publish(
                SampleCluster.full().withDatabases(new Part.Known<>(cut, SampleCluster.READ)));
        assertEquals("–", row("oracle-db", "v0.11.0").mounts());
    }

    @Test
    void aDatabasePluginCannotBeChosenByMounts() {
        PluginRow oracle = row("oracle-db", "v0.11.0");
        assertFalse(checkboxes.refusal(oracle).isEmpty());
        checkboxes.toggle(List.of(oracle));
        assertEquals(Set.of(), selection.mounts());
    }

    @Test
    void aPinIsShownAtTheVersionThatItNames() {
        assertTrue(row("okta-legacy", "v0.3.0").pinBadge().isPresent());
        assertTrue(row("corp-sso", "v0.9.2").pinBadge().isEmpty());
    }

    @Test
    void aDeprecatedBuiltinIsMarkedAndASupportedOneIsNot() {
        assertEquals("deprecated", row("ad", "").deprecationBadge().orElseThrow().word());
        assertTrue(row("kv", "").deprecationBadge().isEmpty());
    }

    private List<String> names() {
        return model.table().data().rows().stream().map(r -> r.plugin().name()).toList();
    }

    @Test
    void itOpensOnThePluginsInUseWithExternalOnesFirst() {
        assertTrue(names().containsAll(List.of("corp-sso", "oracle-db", "kv")), names()::toString);
        assertFalse(names().contains("mysql-database-plugin"));
        List<Boolean> builtin =
                model.table().data().rows().stream().map(r -> r.plugin().builtin()).toList();
        assertEquals(builtin.stream().sorted().toList(), builtin);
    }

    @Test
    void aSavedViewAndTheSearchStillReachUnusedPlugins() {
        for (String facet : List.of("all", "")) {
            model.table().data().showFacet("used");
            model.table().choose(View.of("mine", facet, ColumnFilters.NONE));
            assertTrue(names().contains("mysql-database-plugin"));
        }
        model.table().data().showFacet("used");
        model.find("mysql-database-plugin");
        assertTrue(names().contains("mysql-database-plugin"));
    }

    @Test
    void eachExportHasAHeadingThatFitsItsValues() {
        List<Column<PluginRow>> kind = List.of(model.table().data().column("kind"));
        List<String> copies = new ArrayList<>();
        for (ExportFormat format : ExportFormat.values()) {
            model.table()
                    .export()
                    .copy(kind, List.of(row("corp-sso", "v0.9.2")), format, copies::add);
        }
        assertEquals(
                List.of(
                        "Kind\nexternal\n",
                        "\"Builtin\"\r\n\"false\"\r\n",
                        "[\n  {\"builtin\": false}\n]\n"),
                copies);
    }
}
