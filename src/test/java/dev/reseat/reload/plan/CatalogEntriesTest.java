package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Example.row;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.Check.Level.NOTE;
import static dev.reseat.reload.Check.Level.STOP;
import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Check.Level;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.MissedMoves;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.OtherTables;
import dev.reseat.vault.traits.ServerTraits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Entries and mounts that aren't a version with a sha256: without a sum, `latest`, unnamed, or never taken from the catalog.
class CatalogEntriesTest {
    private static final PluginBuild BARE_OLD = Example.build("v1.0.0", "");
    private static final PluginBuild BARE_NEW = Example.build("v2.0.0", "");
    private static final Mount LATEST = mount("lt/", "docs", Mount.LATEST, OLD);
    private static final Mount LEGACY =
            mount(
                    "legacy/",
                    "plugin",
                    "",
                    PluginBuild.reported("plugin", "v2.0.1+builtin.vault", ""));

    private static ClusterSnapshot snapshot(
            ServerTraits traits, List<Mount> mounts, PluginBuild... builds) {
        List<Plugin> rows = Stream.of(builds).map(b -> row("docs/", "docs", b)).toList();
        Map<Plugin, EntrySource> sources = new HashMap<>();
        rows.forEach(r -> sources.put(r, EntrySource.API));
        return Example.snapshot(traits, mounts, rows)
                .withCatalog(known(new Catalog(rows, List.of()).withSources(sources)));
    }

    private static ClusterSnapshot bao(Mount mount, PluginBuild... builds) {
        return snapshot(Example.BAO_2_7, List.of(mount), builds);
    }

    private static MountState state(ClusterSnapshot snapshot) {
        return Assessment.of(snapshot).mounts().getFirst().state();
    }

    private static ReloadPlan move(ClusterSnapshot snapshot, String version) {
        return Plans.of(snapshot, Plans.moving(CheckedPlans.local(snapshot).choice(), version));
    }

    private static ReloadPlan change(ClusterSnapshot snapshot, ReloadTarget target) {
        return Plans.of(snapshot, new ReloadChoice(target, ReloadScope.LOCAL, Pace.CAREFUL));
    }

    private static CatalogEntry registration(String name, PluginBuild build) {
        return new CatalogEntry(PluginType.SECRET, name, build, false, "file", 0, List.of(), "");
    }

    private static CatalogEntry removal(PluginBuild build) {
        return CatalogEntry.removed(PluginType.SECRET, "docs", build);
    }

    @Test
    void aMissingSumIsAFailureOnlyIfTheEntryHadOne() {
        Mount bare = mount("docs/", "docs", "v1.0.0", BARE_OLD);
        assertInstanceOf(MountState.InOrder.class, state(bao(bare, BARE_OLD)));
        assertInstanceOf(MountState.LastReloadFailed.class, state(bao(bare, OLD)));
        Plugin summed = row("docs/", "docs", OLD);
        Catalog declared =
                new Catalog(List.of(summed), List.of())
                        .withSources(Map.of(summed, EntrySource.DECLARED_FILE));
        assertInstanceOf(
                MountState.NeedsReload.class,
                state(bao(bare).withCatalog(known(declared))),
                "its block has got a sum");
        assertInstanceOf(
                MountState.LastReloadFailed.class,
                state(snapshot(Example.BAO_2_6, List.of(bare), OLD)));
        assertInstanceOf(
                MountState.LastReloadFailed.class,
                state(bao(mount("docs/", "docs", "v1.0.0", Example.build("", "")), BARE_OLD)));
    }

    @Test
    void aPlanSaysThatTheFileIsNotCheckedAndKnowsTheWayBack() {
        ClusterSnapshot snapshot =
                bao(mount("docs/", "docs", "v1.0.0", BARE_OLD), BARE_OLD, BARE_NEW);
        ReloadPlan plan = move(snapshot, "v2.0.0");
        assertSays(plan, NOTE, Code.FILE_UNCHECKED, "docs v2.0.0");
        assertSays(plan, NOTE, Code.NO_REHEARSAL, "no sha256");
        assertSilent(plan, Code.NO_WAY_BACK);
        assertEquals(
                List.of(Code.FILE_UNCHECKED),
                plan.lasting().stream()
                        .map(Check::code)
                        .filter(c -> c != Code.STARTS_LATER)
                        .toList());
    }

    @Test
    void aMoveFromAnEntryWithoutASumToOneWithItIsChecked() {
        ReloadPlan plan =
                move(bao(mount("docs/", "docs", "v1.0.0", BARE_OLD), BARE_OLD, NEW), "v2.0.0");
        assertSilent(plan, Code.FILE_UNCHECKED);
        assertSilent(plan, Code.NO_WAY_BACK);
    }

    @Test
    void latestIsTheHighestVersionByNumberAndCanBeAPreRelease() {
        PluginBuild early = Example.build("v10.0.0-rc1");
        assertEquals(
                new ExpectedBuild.Changes(early),
                CheckedPlans.local(bao(LATEST, OLD, early, NEW, Example.build("")))
                        .mounts()
                        .getFirst()
                        .expectation());
        assertInstanceOf(MountState.InOrder.class, state(bao(LATEST, OLD)));
        assertInstanceOf(MountState.NoCatalogRow.class, state(bao(LATEST)));
    }

    @Test
    void aMoveToWhatLatestStandsForKeepsTheSetting() {
        ReloadPlan plan = move(bao(LATEST, OLD, NEW), "v2.0.0");
        assertEquals(
                List.of(Step.Reload.class), plan.steps().stream().map(Step::getClass).toList());
        assertSilent(plan, Code.REPLACES_LATEST);
    }

    @Test
    void aPlanThatReplacesLatestSaysSo() {
        assertSays(
                move(bao(LATEST, OLD, NEW), "v1.0.0"),
                WARNING,
                Code.REPLACES_LATEST,
                "lt/",
                "v1.0.0");
        List<Mount> mixed = List.of(LATEST, mount("fixed/", "docs", "v1.0.0", OLD));
        assertSays(
                move(snapshot(Example.BAO_2_7, mixed, OLD, NEW), "v2.0.0"),
                WARNING,
                Code.REPLACES_LATEST,
                "lt/");
    }

    @Test
    void aRegistrationNamesTheMountsThatFollowIt() {
        ExternalMounts.Row fixed = Example.running("bao-0", "team", "fixed/", OLD);
        ExternalMounts.Row follows =
                new ExternalMounts.Row(
                        fixed.node(),
                        new MountLocation(fixed.mount().namespace(), new MountPath("certs/")),
                        "docs",
                        OLD,
                        "",
                        false,
                        "",
                        Mount.LATEST);
        ClusterSnapshot snapshot =
                bao(LATEST, OLD).withExternal(known(Example.external(fixed, follows)));
        ReloadPlan plan = change(snapshot, registration("docs", NEW));
        assertSays(plan, WARNING, Code.FOLLOWS_LATEST, "lt/, team/certs/ are set to latest");
        assertSilent(plan, Code.FOLLOWS_LATEST, "fixed/");
        assertSilent(
                change(snapshot, registration("docs", Example.build("v0.9.0"))),
                Code.FOLLOWS_LATEST);
    }

    private static ClusterSnapshot beside(OtherTables others, ClusterSnapshot snapshot) {
        return snapshot.withExternal(
                known(
                        new ExternalMounts(
                                List.of(),
                                List.of(),
                                Map.of(),
                                0,
                                Set.of(),
                                List.of(),
                                MissedMoves.NONE,
                                others)));
    }

    @Test
    void aRegistrationNotesEachPlaceWhereLatestIsUnread() {
        ClusterSnapshot fixed = bao(mount("docs/", "docs", "v1.0.0", OLD), OLD);
        OtherTables others =
                new OtherTables(
                        List.of(),
                        List.of(new OtherTables.Unread(new Namespace("ops/"), false, "no right")),
                        List.of("team (locked)", "namespaces after the first 200"));

        ReloadPlan plan = change(beside(others, fixed), registration("docs", NEW));

        assertSays(plan, NOTE, Code.FOLLOWS_LATEST, "ops (no right)", "team (locked)", "first 200");
        assertTrue(
                plan.checks().stream()
                        .noneMatch(c -> c.code() == Code.FOLLOWS_LATEST && c.warns()));
        assertSilent(
                change(beside(OtherTables.NONE, fixed), registration("docs", NEW)),
                Code.FOLLOWS_LATEST);
        assertSilent(
                change(beside(others, fixed), registration("first", NEW)), Code.FOLLOWS_LATEST);
        assertSays(
                change(beside(others, bao(LATEST, OLD)), registration("docs", NEW)),
                WARNING,
                Code.FOLLOWS_LATEST,
                "lt/");
    }

    @Test
    void aRemovalSaysThatNothingUsesTheVersionAsFarAsThatWasRead() {
        ClusterSnapshot fixed = bao(mount("docs/", "docs", "v1.0.0", OLD), OLD, NEW);
        OtherTables locked = new OtherTables(List.of(), List.of(), List.of("team (locked)"));

        assertSays(
                change(beside(OtherTables.NONE, fixed), removal(NEW)),
                Level.PASS,
                Code.VERSION_UNUSED,
                "Nothing uses docs v2.0.0");
        assertSays(
                change(beside(locked, fixed), removal(NEW)),
                NOTE,
                Code.VERSION_UNUSED,
                "could read");
        assertSilent(change(beside(OtherTables.NONE, fixed), removal(OLD)), Code.VERSION_UNUSED);
    }

    private static ClusterSnapshot withFiles(ClusterSnapshot snapshot, String old, String next) {
        Map<Plugin, String> files =
                Map.of(row("docs/", "docs", OLD), old, row("docs/", "docs", NEW), next);
        return beside(
                OtherTables.NONE,
                snapshot.withCatalog(snapshot.catalog().map(c -> c.with(files, Set.of()))));
    }

    @Test
    void aRemovalWarnsIfTheFileOfAVersionInUseMayHoldItsBuild() {
        ReloadPlan plan = change(withFiles(bao(LATEST, OLD, NEW), "docs", "docs"), removal(NEW));

        assertSays(plan, WARNING, Code.SHARED_FILE, "lt/", "docs v1.0.0", "v2.0.0");
        assertSilent(plan, Code.VERSION_UNUSED);
        assertTrue(plan.sendable());
    }

    @Test
    void aRemovalIsQuietWithAFileOfItsOwnOrAfterAnUpgrade() {
        ClusterSnapshot upgraded = bao(mount("docs/", "docs", "v2.0.0", NEW), OLD, NEW);

        assertSilent(
                change(withFiles(bao(LATEST, OLD, NEW), "docs", "docs2"), removal(NEW)),
                Code.SHARED_FILE);
        assertSilent(change(withFiles(upgraded, "docs", "docs"), removal(OLD)), Code.SHARED_FILE);
    }

    @Test
    void anEntryThatTheTokenMayNotReadIsUnconfirmedIfNothingIsSent() {
        ClusterSnapshot all = bao(LATEST, OLD, NEW);
        CatalogEntry same = registration("docs", NEW).asUnchanged();
        Map<String, Set<String>> rights =
                Map.of(Capabilities.entry(PluginType.SECRET, "docs"), Set.of("update", "sudo"));

        Verdict blind = verdict(change(all.withRights(known(new Capabilities(rights))), same));

        assertEquals(Verdict.Detail.UNCONFIRMED, blind.detail());
        assertTrue(blind.beside().contains("read on sys/plugins/catalog/"), blind::toString);
        assertEquals(Verdict.Word.VERIFIED, verdict(change(all, same)).word());
    }

    private static Verdict verdict(ReloadPlan plan) {
        return Verdicts.of(ReloadRun.of(plan));
    }

    @Test
    void latestKeepsItsLastVersionFromBeingRemoved() {
        assertSays(change(bao(LATEST, NEW), removal(NEW)), STOP, Code.VERSION_IN_USE, "lt/");
        assertTrue(change(bao(LATEST, OLD, NEW), removal(NEW)).sendable());
    }

    @Test
    void aMountOfTypePluginIsExternalAndNothingIsClaimedAboutIt() {
        ClusterSnapshot snapshot = snapshot(Example.VAULT_1_20, List.of(LEGACY));
        assertTrue(LEGACY.external());
        assertInstanceOf(MountState.Unknown.class, state(snapshot));
        assertInstanceOf(
                ExpectedBuild.Unknown.class,
                CheckedPlans.local(snapshot).mounts().getFirst().expectation());
    }

    @Test
    void anUnversionedEntryOfItsKindMayBeItsPlugin() {
        PluginBuild unversioned = Example.build("");
        Mount auth = mount("auth/old/", "plugin", "", PluginBuild.UNTOLD);
        ClusterSnapshot snapshot =
                snapshot(Example.VAULT_1_20, List.of(LEGACY, auth), unversioned, NEW);
        ReloadPlan removal = change(snapshot, removal(unversioned));
        assertSays(removal, WARNING, Code.UNNAMED_MOUNTS, "legacy/");
        assertSilent(removal, Code.UNNAMED_MOUNTS, "auth/old/");
        assertSilent(change(snapshot, removal(NEW)), Code.UNNAMED_MOUNTS);
        assertSays(
                change(snapshot, new ReloadTarget.OfPlugin(PluginType.SECRET, "docs")),
                WARNING,
                Code.UNNAMED_MOUNTS,
                "legacy/");
    }

    @Test
    void theServersOwnEnginesCannotMove() {
        for (String type : List.of("kv", "database")) {
            Mount set = mount("own/", type, "v2.0.0", PluginBuild.reported(type, "v2.0.0", ""));
            ClusterSnapshot snapshot =
                    Example.snapshot(
                            Example.VAULT_1_20, List.of(set), List.of(row("own/", type, NEW)));
            assertInstanceOf(MountState.InOrder.class, state(snapshot));
            assertSays(CheckedPlans.local(snapshot), NOTE, Code.BUILTIN_ONLY, type);
            assertSays(move(snapshot, "v2.0.0"), STOP, Code.BUILTIN_ONLY, type);
            assertSays(change(snapshot, registration(type, OLD)), WARNING, Code.BUILTIN_ONLY, type);
        }
    }
}
