package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.known;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Example.row;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.Check.Level.NOTE;
import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.ScriptedCluster;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedRequests;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.EntrySource;
import dev.reseat.vault.plugins.LaunchSettings;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A new version and the arguments, variables and container of the one in use.
class InheritedSettingsTest {
    private static final Plugin USED = row("docs/", "docs", OLD);
    private static final Plugin HIGHER = row("docs/", "docs", NEW);
    private static final PluginBuild THIRD = Example.build("v3.0.0");
    private static final LaunchSettings PLAIN = new LaunchSettings(0, "", "");

    private static ClusterSnapshot snapshot(Map<Plugin, LaunchSettings> launches) {
        return Example.snapshot(
                        Example.VAULT_1_20,
                        List.of(mount("docs/", "docs", "v1.0.0", OLD)),
                        List.of())
                .withCatalog(
                        known(
                                new Catalog(List.of(USED, HIGHER), List.of())
                                        .withLaunches(launches)));
    }

    private static CatalogEntry entry(PluginBuild build, int arguments, String image) {
        return new CatalogEntry(
                PluginType.SECRET,
                "docs",
                build,
                false,
                image.isEmpty() ? "file" : "",
                arguments,
                List.of(),
                image);
    }

    private static ReloadPlan plan(LaunchSettings used, CatalogEntry entry) {
        return Plans.of(
                snapshot(Map.of(USED, used, HIGHER, PLAIN)),
                new ReloadChoice(entry, ReloadScope.LOCAL, Pace.CAREFUL));
    }

    private static InheritedSettings read(Part<PluginProgram> answer) {
        ScriptedCluster cluster =
                new ScriptedCluster(plan(PLAIN, entry(THIRD, 0, "")), new FakeClock())
                        .programs((_, _) -> answer);
        Assessment now = Assessment.of(snapshot(Map.of()));
        return InheritedSettings.read(
                cluster,
                now,
                InheritedSettings.inUse(now, PluginType.SECRET, "docs").orElseThrow());
    }

    @Test
    void argumentsAndRuntimeComeFromTheVersionInUseNotTheHighest() {
        InheritedSettings taken =
                read(
                        known(
                                new PluginProgram(
                                        "",
                                        List.of("-key=secret"),
                                        "ab",
                                        "image",
                                        "runsc",
                                        EntrySource.API)));

        assertEquals(USED, taken.from());
        assertEquals(List.of("-key=secret"), taken.arguments());
        assertTrue(
                PlannedRequests.ofCatalog(taken.completed(entry(THIRD, 1, "image")))
                        .body()
                        .contains("\"runtime\":\"runsc\""));
        assertEquals(
                "", taken.completed(entry(THIRD, 1, "")).runtime(), "a process has no runtime");
        assertTrue(taken.sentences().contains("variables aren’t taken over"), taken::sentences);
        assertFalse((taken + taken.sentences()).contains("secret"));
    }

    @Test
    void anEntryThatCannotBeReadIsNotTakenForOneWithoutArguments() {
        assertTrue(
                read(Example.denied("sudo on the entry"))
                        .sentences()
                        .contains("couldn’t read docs v1.0.0"));
        assertSays(
                Plans.of(
                        snapshot(Map.of()),
                        new ReloadChoice(entry(THIRD, 0, ""), ReloadScope.LOCAL, Pace.CAREFUL)),
                WARNING,
                Code.LAUNCH_UNREAD,
                "docs v1.0.0");
    }

    @Test
    void aRegistrationSaysWhatItLeavesOut() {
        LaunchSettings armed = new LaunchSettings(2, "", "");
        assertSays(
                plan(armed, entry(THIRD, 0, "")),
                WARNING,
                Code.ARGUMENTS_DROPPED,
                "2 arguments",
                "none");
        assertSilent(plan(armed, entry(THIRD, 2, "")), Code.ARGUMENTS_DROPPED);
        assertSays(plan(armed, entry(THIRD, 2, "")), NOTE, Code.VARIABLES_UNREAD, "docs v1.0.0");

        LaunchSettings contained = new LaunchSettings(0, "image", "runsc");
        assertSays(
                plan(contained, entry(THIRD, 0, "")), WARNING, Code.CONTAINER_DROPPED, "container");
        assertSays(
                plan(contained, entry(THIRD, 0, "image")),
                WARNING,
                Code.CONTAINER_DROPPED,
                "runsc");
        assertSilent(
                plan(contained, entry(THIRD, 0, "image").withRuntime("runsc")),
                Code.CONTAINER_DROPPED);
    }

    @Test
    void registeringAgainErasesTheVariablesOfThatVersion() {
        ReloadPlan again = plan(new LaunchSettings(2, "", ""), entry(NEW, 0, ""));
        assertSays(again, WARNING, Code.VARIABLES_UNREAD, "erases", "docs v2.0.0");
        assertSilent(again, Code.ARGUMENTS_DROPPED);
    }

    @Test
    void aMoveToAVersionThatSomebodyRegisteredWithoutThemSaysSoToo() {
        ClusterSnapshot snapshot =
                snapshot(Map.of(USED, new LaunchSettings(1, "", ""), HIGHER, PLAIN));
        assertSilent(CheckedPlans.local(snapshot), Code.ARGUMENTS_DROPPED);
        assertSays(
                Plans.of(
                        snapshot(Map.of(HIGHER, PLAIN)),
                        Plans.moving(CheckedPlans.local(snapshot).choice(), "v2.0.0")),
                NOTE,
                Code.LAUNCH_UNREAD,
                "docs v1.0.0");
        assertSays(
                Plans.of(snapshot, Plans.moving(CheckedPlans.local(snapshot).choice(), "v2.0.0")),
                WARNING,
                Code.ARGUMENTS_DROPPED,
                "docs v1.0.0",
                "v2.0.0");
    }
}
