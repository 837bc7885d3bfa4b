package dev.reseat.reload.plan;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Example.VAULT_1_9;
import static dev.reseat.fakes.Example.build;
import static dev.reseat.fakes.Example.builtin;
import static dev.reseat.fakes.Example.mount;
import static dev.reseat.fakes.Example.row;
import static dev.reseat.fakes.Example.snapshot;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.plan.CheckedPlans.plan;
import static dev.reseat.reload.plan.CheckedPlans.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Plans;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.LeftOut;
import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Included and left-out mounts of a plan, and the expected build of each.
class PlannedMountsTest {
    @Test
    void singletonsAreLeftOut() {
        List<Mount> mounts =
                List.of(
                        mount("auth/token/", "token", builtin()),
                        mount("docs/", "docs", OLD),
                        mount("sys/", "system", builtin()));
        ReloadPlan plan = plan(snapshot(BAO_2_7, mounts, rows("docs")), Pace.CAREFUL);

        assertEquals(List.of("docs/"), plan.mounts().stream().map(m -> m.path().value()).toList());
        assertEquals(
                List.of("auth/token/", "sys/"),
                plan.leftOut().stream().map(l -> l.path().value()).toList());
    }

    @Test
    void mountWithoutARowToStartIsLeftOutSinceItWouldOnlyDie() {
        List<Mount> mounts =
                List.of(mount("docs/", "docs", "v3.0.0", OLD), mount("fine/", "docs", OLD));
        ReloadPlan plan = plan(snapshot(BAO_2_7, mounts, rows("docs")), Pace.CAREFUL);

        assertEquals(1, plan.mounts().size());
        assertTrue(
                plan.leftOut().getFirst().why().contains("docs v3.0.0"), plan.leftOut().toString());
    }

    @Test
    void pathThatIsNoMountIsLeftOutAndChosenTwiceCountsOnce() {
        ClusterSnapshot snapshot =
                snapshot(BAO_2_7, List.of(mount("docs/", "docs", OLD)), rows("docs"));
        MountPath docs = new MountPath("docs/");
        ReloadPlan plan =
                Plans.of(
                        snapshot,
                        new ReloadChoice(
                                new ReloadTarget.OfMounts(
                                        List.of(docs, new MountPath("gone/"), docs)),
                                ReloadScope.LOCAL,
                                Pace.CAREFUL));

        assertEquals(List.of(docs), plan.mounts().stream().map(PlannedMount::path).toList());
        assertEquals(
                List.of(new MountPath("gone/")),
                plan.leftOut().stream().map(LeftOut::path).toList());
    }

    @Test
    void authMountByPathIsLeftOutWhereTheServerOnlyPretends() {
        List<Mount> mounts =
                List.of(mount("auth/corp/", "corp", "", null), mount("docs/", "docs", "", null));
        List<Plugin> rows =
                List.of(row("auth/corp/", "corp", build("")), row("docs/", "docs", build("")));

        ReloadPlan byPath = plan(snapshot(VAULT_1_9, mounts, rows), Pace.CAREFUL);
        ReloadPlan byName =
                Plans.ofPlugin(
                        snapshot(VAULT_1_9, mounts, rows),
                        ReloadScope.LOCAL,
                        PluginType.AUTH,
                        "corp");

        assertEquals(
                List.of("docs/"), byPath.mounts().stream().map(m -> m.path().value()).toList());
        assertTrue(byPath.leftOut().getFirst().why().contains("without reloading them"));
        assertEquals(
                List.of("auth/corp/"),
                byName.mounts().stream().map(m -> m.path().value()).toList());
    }

    @Test
    void pathThatBeginsWithABlankIsLeftOutSinceAnotherMountWouldBeReloaded() {
        ClusterSnapshot snapshot =
                snapshot(BAO_2_7, List.of(mount(" docs/", "docs", OLD)), rows("docs"));
        ReloadPlan byPath = plan(snapshot, Pace.CAREFUL);
        ReloadPlan byName = Plans.ofPlugin(snapshot, ReloadScope.LOCAL, PluginType.SECRET, "docs");
        assertEquals(List.of(), byPath.steps());
        assertTrue(byPath.leftOut().getFirst().why().contains("starts with a space"));
        assertEquals(1, byName.mounts().size());
    }

    @Test
    void mountsOfTheSameBuildOutsideThePlanMayBeInterrupted() {
        List<Mount> mounts =
                List.of(
                        mount("chosen/", "docs", "v2.0.0", OLD),
                        mount("kv/", "kv", builtin()),
                        mount("other-build/", "docs", NEW),
                        mount("other-plugin/", "corp", OLD),
                        mount("same-build/", "docs", OLD));
        ClusterSnapshot snapshot = snapshot(BAO_2_7, mounts, rows("docs", "corp"));

        ReloadPlan plan =
                Plans.ofMounts(snapshot, ReloadScope.LOCAL, Pace.CAREFUL, mounts.subList(0, 2));

        assertEquals(
                List.of(new MountLocation(Namespace.ROOT, new MountPath("same-build/"))),
                plan.interrupted());
    }

    @Test
    void expectationTellsChangeSameBinaryAndBuiltin() {
        List<Mount> mounts =
                List.of(
                        mount("a-kv/", "kv", builtin()),
                        mount("b-same/", "docs", OLD),
                        mount("c-tuned/", "docs", "v2.0.0", OLD));
        ReloadPlan plan = plan(snapshot(BAO_2_7, mounts, rows("docs")), Pace.ONE_BY_ONE);

        assertEquals(
                List.of(
                        new ExpectedBuild.Changes(NEW),
                        new ExpectedBuild.SameBinary(OLD),
                        new ExpectedBuild.Builtin(builtin())),
                plan.mounts().stream().map(PlannedMount::expectation).toList());
    }

    @Test
    void whereTheServerDoesNotTellWhatRunsNoChangeIsPromised() {
        List<Mount> mounts =
                List.of(mount("docs/", "docs", "", null), mount("kv/", "kv", "", null));
        ReloadPlan plan =
                plan(
                        snapshot(
                                VAULT_1_9,
                                mounts,
                                List.of(
                                        row("docs/", "docs", build("")),
                                        row("kv/", "kv", builtin()))),
                        Pace.CAREFUL);

        assertInstanceOf(ExpectedBuild.Unknown.class, plan.mounts().get(0).expectation());
        assertInstanceOf(ExpectedBuild.Builtin.class, plan.mounts().get(1).expectation());
    }
}
