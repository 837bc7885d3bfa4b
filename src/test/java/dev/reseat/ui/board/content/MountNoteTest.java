package dev.reseat.ui.board.content;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.board.canvas.Glyph;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MountNoteTest {
    private static final PluginBuild V1 = Example.build("v1.0.0");
    private static final PluginBuild V2 = Example.build("v2.0.0");
    private static final Plugin ROW_1 = Example.row("docs/", "docs", V1);
    private static final Plugin ROW_2 = Example.row("docs/", "docs", V2);

    private static List<Glyph> glyphs(List<MountNote> flags) {
        flags.forEach(f -> {
            assertFalse(f.badge().word().isBlank());
            assertTrue(f.badge().why().endsWith("."), f::toString);
        });
        return flags.stream().map(MountNote::glyph).toList();
    }

    private static List<Glyph> of(Mount mount, Catalog catalog) {
        Part<Catalog> part = Example.known(catalog);
        Assessment.Assessed assessed =
                new Assessment.Assessed(
                        mount,
                        NextStart.of(mount, part),
                        MountState.of(
                                mount,
                                part,
                                TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.6.1"))),
                        Namespace.ROOT,
                        false,
                        false,
                        List.of());
        return glyphs(
                MountNote.of(
                        assessed,
                        PluginVersions.newest(
                                catalog.plugins().stream().sorted(Plugin.NEWEST_FIRST).toList())));
    }

    private static Catalog catalog(Plugin... rows) {
        return new Catalog(List.of(rows), List.of());
    }

    private static Mount asking(String version, PluginBuild running) {
        return Example.mount("docs/", "docs", version, running);
    }

    private static Mount builtin(String deprecation) {
        return new Mount(
                new MountPath("old/"), "old", "old_1", "", "", Example.builtin(), deprecation);
    }

    private static List<Glyph> ofBuiltin(String deprecation) {
        Plugin row = new Plugin(PluginType.SECRET, "old", Example.builtin(), true, deprecation);
        List<Glyph> mount = of(builtin(deprecation), catalog(row));
        assertEquals(mount, glyphs(ofPlugin(List.of(row), false, false)), "mount and plugin agree");
        return mount;
    }

    private static List<MountNote> ofPlugin(List<Plugin> rows, boolean external, boolean pinned) {
        Part<Catalog> catalog = new Part.Known<>(new Catalog(rows, List.of()), SampleCluster.READ);
        Optional<String> pin = pinned ? Optional.of("v2.0.0") : Optional.empty();
        return new PluginVersions(rows, external, pin, catalog).flags();
    }

    @Test
    void whatIsInOrderHasNoFlag() {
        assertEquals(List.of(), of(asking("v2.0.0", V2), catalog(ROW_1, ROW_2)));
        assertEquals(List.of(), ofBuiltin("supported"));
        assertEquals(List.of(), ofBuiltin(""));
    }

    @Test
    void whatRunsSomethingElseThanItsNextStartNeedsAReload() {
        assertEquals(List.of(Glyph.DUE), of(asking("v2.0.0", V1), catalog(ROW_1, ROW_2)));
    }

    @Test
    void anExternalMountWithoutASha256HadAFailedReload() {
        assertEquals(
                List.of(Glyph.BROKEN),
                of(asking("v2.0.0", new PluginBuild("v2.0.0", "")), catalog(ROW_2)));
    }

    @Test
    void aMountWhoseRowIsGoneAndItsPluginAreCrossed() {
        assertEquals(List.of(Glyph.BROKEN), of(asking("v1.0.0", V1), catalog()));
        assertEquals(List.of(Glyph.BROKEN), glyphs(ofPlugin(List.of(), true, false)));
    }

    /// Its badge says the version, so the board needs no icon for it.
    @Test
    void aMountSetToAnOlderVersionHasANoteWithoutAnIcon() {
        assertEquals(
                Collections.singletonList(null), of(asking("v1.0.0", V1), catalog(ROW_1, ROW_2)));
    }

    @Test
    void aPinDecidesWhateverTheMountAsksFor() {
        Catalog pinned =
                new Catalog(
                        List.of(ROW_1, ROW_2),
                        List.of(new Catalog.Pin(PluginType.SECRET, "docs", "v2.0.0")));
        assertEquals(List.of(Glyph.PIN), of(asking("v1.0.0", V2), pinned));
        assertEquals(List.of(Glyph.DUE, Glyph.PIN), of(asking("v1.0.0", V1), pinned));
        assertEquals(List.of(Glyph.PIN), glyphs(ofPlugin(List.of(ROW_2), true, true)));
    }

    @Test
    void aRowWithoutAVersionIsMarkedAtMountAndPlugin() {
        PluginBuild bare = Example.build("", "beef");
        Plugin row = Example.row("docs/", "docs", bare);
        assertEquals(List.of(Glyph.UNVERSIONED), of(asking("", bare), catalog(row)));
        Plugin builtin = new Plugin(PluginType.SECRET, "docs", Example.builtin(), true, "");
        List<MountNote> hiding = ofPlugin(List.of(row, builtin), true, false);
        assertEquals(List.of(Glyph.UNVERSIONED), glyphs(hiding));
        assertTrue(hiding.getFirst().badge().why().contains("takes precedence over the builtin"));
    }

    @Test
    void whatTheServerGivesUpIsMarkedAsItSays() {
        assertEquals(List.of(Glyph.DEPRECATED), ofBuiltin("deprecated"));
        assertEquals(List.of(Glyph.DEPRECATED), ofBuiltin("pending removal"));
        assertEquals(List.of(Glyph.BROKEN), ofBuiltin("removed"));
    }

    /// Servers give an external mount the status of a builtin with the same name.
    @Test
    void theStatusOfABuiltinSaysNothingOfAnExternalMountWithItsName() {
        Mount external =
                new Mount(new MountPath("docs/"), "docs", "a", "", "v2.0.0", V2, "deprecated");
        assertEquals(List.of(), of(external, catalog(ROW_2)));
    }

    @Test
    void aTooltipSaysEachWordWithItsReason() {
        String said = MountNote.sentences(ofPlugin(List.of(ROW_2), true, true));
        assertTrue(said.startsWith("pinned: A reload starts this version on every mount"), said);
    }

    @Test
    void anEngineDoesNotBlameItsOwnBuildForAConnection() {
        Assessment now = Assessment.of(SampleCluster.withUnregisteredConnection());
        BoardMount engine =
                BoardMount.of(now.mount(new MountPath("db-ledger/")).orElseThrow(), "", false);
        assertEquals("not in catalog", engine.shownBadge().orElseThrow().word());
    }
}
