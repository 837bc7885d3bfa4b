package dev.reseat.vault.snapshot;

import static dev.reseat.fakes.Example.build;
import static dev.reseat.fakes.Example.builtin;
import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Example.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.MountState.InOrder;
import dev.reseat.vault.snapshot.MountState.LastReloadFailed;
import dev.reseat.vault.snapshot.MountState.NeedsReload;
import dev.reseat.vault.snapshot.MountState.NoCatalogRow;
import dev.reseat.vault.snapshot.MountState.Unknown;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class MountStateTest {
    private static final ServerTraits BAO =
            TraitsTable.of(Product.OPENBAO, ServerVersion.of("2.6.1"));
    private static final PluginBuild V1 = build("v1.0.0");
    private static final PluginBuild V2 = build("v2.0.0");
    private static final PluginBuild V1_OTHER = build("v1.0.0", "ffffffffffff");
    private static final Part<Catalog> ROWS = catalog();
    private static final Part<Catalog> PINNED =
            catalog(new Catalog.Pin(PluginType.SECRET, "docs", "v2.0.0"));
    private static final Part<Catalog> AWAITED = new Part.Awaited<>();
    private static final Part<Catalog> DENIED = Example.denied("read on sys/plugins/catalog");

    private static Part<Catalog> catalog(Catalog.Pin... pins) {
        return known(
                new Catalog(
                        List.of(
                                row("docs/", "docs", V1),
                                row("docs/", "docs", V2),
                                row("kv/", "kv", builtin())),
                        List.of(pins)));
    }

    private static Mount docs(PluginBuild running) {
        return mount("docs/", "docs", running);
    }

    private static Mount docs(String configured, @Nullable PluginBuild running) {
        return mount("docs/", "docs", configured, running);
    }

    static Stream<Arguments> states() {
        return Stream.of(
                Arguments.of("same build", docs(V1), ROWS, InOrder.class),
                Arguments.of("tuned", docs("v2.0.0", V1), ROWS, NeedsReload.class),
                Arguments.of("other sha", docs(V1_OTHER), ROWS, NeedsReload.class),
                Arguments.of("pinned elsewhere", docs(V1), PINNED, NeedsReload.class),
                Arguments.of("pinned here", docs("v1.0.0", V2), PINNED, InOrder.class),
                Arguments.of("no row", docs("v3.0.0", V1), ROWS, NoCatalogRow.class),
                Arguments.of("no plugin", mount("gone/", "gone", V1), ROWS, NoCatalogRow.class),
                Arguments.of("unversioned row gone", docs("", V1), ROWS, NoCatalogRow.class),
                Arguments.of("no sha", docs(build("v1.0.0", "")), ROWS, LastReloadFailed.class),
                Arguments.of(
                        "no sha, no row",
                        mount("gone/", "gone", build("v1.0.0", "")),
                        ROWS,
                        LastReloadFailed.class),
                Arguments.of("builtin", mount("kv/", "kv", builtin()), ROWS, InOrder.class),
                Arguments.of(
                        "builtin, no row",
                        mount("db/", "database", builtin()),
                        ROWS,
                        InOrder.class),
                Arguments.of(
                        "builtin, not read", mount("kv/", "kv", builtin()), AWAITED, InOrder.class),
                Arguments.of("not read", docs(V1), AWAITED, Unknown.class),
                Arguments.of("denied", docs(V1), DENIED, Unknown.class),
                Arguments.of("not told", docs("", null), ROWS, Unknown.class),
                Arguments.of(
                        "external takes a builtin's name",
                        docs("v1.0.0", builtin()),
                        ROWS,
                        NeedsReload.class));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("states")
    void stateFollowsFromMountAndCatalog(
            String name, Mount mount, Part<Catalog> catalog, Class<? extends MountState> state) {
        assertInstanceOf(state, MountState.of(mount, catalog, BAO), name);
    }

    @Test
    void needsReloadSaysWhatRunsAndWhatWouldRun() {
        var tuned =
                assertInstanceOf(NeedsReload.class, MountState.of(docs("v2.0.0", V1), ROWS, BAO));
        var pinned = assertInstanceOf(NeedsReload.class, MountState.of(docs(V1), PINNED, BAO));
        var sameVersion =
                assertInstanceOf(NeedsReload.class, MountState.of(docs(V1_OTHER), ROWS, BAO));

        assertEquals("It runs v1.0.0; its next start would run v2.0.0.", tuned.why());
        assertEquals(
                "It runs v1.0.0; its next start would run v2.0.0, which is pinned.", pinned.why());
        assertTrue(sameVersion.why().contains("ffffffff…"), sameVersion.why());
        assertTrue(sameVersion.why().contains("under the same version"), sameVersion.why());
    }

    @Test
    void nextStartIsTheRowThePinOrNothing() {
        assertEquals(
                new NextStart.Row(row("docs/", "docs", V1), false), NextStart.of(docs(V1), ROWS));
        assertEquals(
                new NextStart.Row(row("docs/", "docs", V2), true), NextStart.of(docs(V1), PINNED));
        assertEquals(new NextStart.NoRow("docs", "v3.0.0"), NextStart.of(docs("v3.0.0", V1), ROWS));
    }

    @Test
    void whatAPinThatMayNotBeReadCouldDecideIsNotKnown() {
        Plugin one = row("docs/", "docs", V1);
        Plugin other = row("docs/", "docs", V2);
        Part<Catalog> two = known(Catalog.withoutPins(List.of(one, other), "denied"));
        Part<Catalog> single = known(Catalog.withoutPins(List.of(one), "denied"));
        assertEquals(
                new NextStart.Unknown("pinned versions can’t be read: denied"),
                NextStart.of(docs(V1), two));
        assertEquals(
                new NextStart.Row(one, false),
                NextStart.of(docs(V1), single),
                "there is no other row that a pin could name");
    }

    @Test
    void whatTheMountsTellOfPinsIsKnown() {
        Catalog unread = Catalog.withoutPins(Plans.ROWS, "denied");
        Mount docs = docs(V1);

        assertEquals(
                new NextStart.Row(row("docs/", "docs", V1), false),
                NextStart.of(docs, known(unread.withPinsOfMounts(List.of(pin(""))))));
        assertEquals(
                new NextStart.Row(row("docs/", "docs", V2), true),
                NextStart.of(docs, known(unread.withPinsOfMounts(List.of(pin(V2.version()))))));
    }

    private static Catalog.Pin pin(String version) {
        return new Catalog.Pin(PluginType.SECRET, "docs", version);
    }

    @Test
    void pinToAVersionThatIsGoneMeansNoStart() {
        Part<Catalog> pinnedAway = catalog(new Catalog.Pin(PluginType.SECRET, "docs", "v9.0.0"));

        assertEquals(new NextStart.NoRow("docs", "v9.0.0"), NextStart.of(docs(V1), pinnedAway));
    }

    @Test
    void whereTheServerDoesNotTellWhatRunsAMissingRowMayBeABuiltin() {
        // Vault before 1.12 doesn't mark builtins, and the engine "database" has no row.
        assertInstanceOf(
                NextStart.Unknown.class, NextStart.of(mount("db/", "database", "", null), ROWS));
    }

    @Test
    void assessmentCountsWhatIsDueAndFindsMountsByPath() {
        List<Mount> mounts =
                List.of(
                        mount("auth/corp/", "corp", V1),
                        docs(V1),
                        mount("failed/", "docs", build("v1.0.0", "")),
                        mount("tuned/", "docs", "v2.0.0", V1));
        Assessment assessment =
                Assessment.of(Example.snapshot(Example.BAO_2_7, mounts, Plans.ROWS));

        assertEquals(2, assessment.needReload());
        assertEquals(
                List.of(false, false, true, true),
                assessment.mounts().stream().map(Assessment.Assessed::needsReload).toList());
        assertTrue(assessment.mount(new MountPath("tuned/")).isPresent());
        assertTrue(assessment.mount(new MountPath("elsewhere/")).isEmpty());
    }
}
