package dev.reseat.reload.memory;

import static dev.reseat.fakes.Example.BAO_2_7;
import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.SimulatedRun;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A mount that is down returns to a version that it ran, whoever broke it.
class ReviveTest {
    private static final MountPath DOCS = new MountPath("docs/");
    private static final Plugin OLD_ROW = Example.row("docs/", "docs", OLD);
    private static final Plugin NEW_ROW = Example.row("docs/", "docs", NEW);

    /// @param error what the server says about the mount; empty if it runs
    private static Assessment cluster(String error, List<Plugin> catalog) {
        Mount mount = Example.mount("docs/", "docs", NEW.version(), NEW);
        ClusterSnapshot snapshot = Example.snapshot(BAO_2_7, List.of(mount), catalog);
        ExternalMounts.Row[] rows =
                Example.threeNodes().stream()
                        .map(n -> Example.running(n.name(), "", "docs/", NEW).withDown(error))
                        .toArray(ExternalMounts.Row[]::new);
        return Assessment.of(snapshot.withExternal(Example.known(Example.external(rows))));
    }

    private static Optional<String> version(Assessment now, List<PluginBuild> ranWell) {
        return Plans.offered(NextStep.Kind.GO_BACK, now, DOCS, ranWell.toArray(PluginBuild[]::new))
                .map(NextStep::version);
    }

    @Test
    void aMountThatIsDownGoesBackToTheNewestVersionThatItRanAndIsNotSetTo() {
        Assessment down = cluster("backend is nil", List.of(OLD_ROW, NEW_ROW));

        assertEquals(Optional.of(OLD.version()), version(down, List.of(NEW, OLD)));
        assertEquals(Optional.empty(), version(down, List.of(NEW)), "it starts that anyway");
        assertEquals(
                Optional.empty(), version(cluster("", List.of(OLD_ROW, NEW_ROW)), List.of(OLD)));
    }

    /// After a failover, the new active node may only lack the file.
    @Test
    void aBuildThatHasRunWellGetsAReloadBeforeAnOlderOneIsRecommended() {
        Assessment down = cluster("backend is nil", List.of(OLD_ROW, NEW_ROW));

        assertEquals(NextStep.Kind.HEAL, recommended(down, NEW, OLD));
        assertEquals(NextStep.Kind.GO_BACK, recommended(down, OLD), "it has never run");
    }

    private static NextStep.Kind recommended(Assessment now, PluginBuild... ranWell) {
        Recommendation best = Plans.advice(now, List.of(DOCS), ranWell).steps().best();
        return assertInstanceOf(Recommendation.Plan.class, best).step().kind();
    }

    @Test
    void aVersionThatTheCatalogLostOrReplacedIsNoWayBack() {
        Plugin otherFile =
                Example.row("docs/", "docs", Example.build(OLD.version(), "f".repeat(64)));

        assertEquals(Optional.empty(), version(cluster("nil", List.of(NEW_ROW)), List.of(OLD)));
        assertEquals(
                Optional.empty(),
                version(cluster("nil", List.of(NEW_ROW, otherFile)), List.of(OLD)));
    }

    /// Vault to OpenBao, or OpenBao 2.7 without LDAP: the plugin that came with the server is gone.
    @Test
    void aMountWhosePluginIsGoneMovesToItsRegisteredSuccessor() {
        Mount mount = Example.mount("nomad/", "nomad", "", Example.build(""));
        ClusterSnapshot snapshot =
                Example.snapshot(
                        BAO_2_7,
                        List.of(mount),
                        List.of(
                                Example.row("nomad/", "nomad", OLD),
                                Example.row("nomad/", "nomad", NEW)));
        Assessment now = Assessment.of(snapshot);
        NextStep step = Plans.offered(NextStep.Kind.GO_BACK, now, mount.path()).orElseThrow();

        assertEquals(NEW.version(), step.version());
        ReloadPlan plan = Plans.of(snapshot, Plans.choice(step));
        assertTrue(plan.sendable(), plan.checks()::toString);
    }

    @Test
    void aRunTellsWhatItsMountsRanBeforeAndAfter() throws Exception {
        SimulatedRun stage = new SimulatedRun();
        ReloadPlan plan = Plans.changing(BAO_2_7, ReloadScope.GLOBAL, Pace.CAREFUL, 1);
        MountPath mount = plan.mounts().getFirst().path();
        ReloadRun run =
                stage.run(
                        stage.cluster(plan)
                                .reads((_, _, since) ->
                                        new MountReading.Own(
                                                since == null ? OLD : NEW, NEW.version(), "")),
                        plan);

        assertEquals(List.of(NEW, OLD), run.ranWell(mount));
        assertEquals(List.of(), run.ranWell(new MountPath("other/")));
    }
}
