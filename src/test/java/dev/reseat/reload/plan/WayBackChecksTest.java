package dev.reseat.reload.plan;

import static dev.reseat.fakes.Plans.NEW;
import static dev.reseat.fakes.Plans.OLD;
import static dev.reseat.reload.Check.Level.NOTE;
import static dev.reseat.reload.Check.Level.PASS;
import static dev.reseat.reload.Check.Level.WARNING;
import static dev.reseat.reload.plan.CheckedPlans.assertSays;
import static dev.reseat.reload.plan.CheckedPlans.assertSilent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Check;
import dev.reseat.reload.Check.Code;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// No way back is promised to a version whose file is overwritten or unknown, for mounts and for database connections.
class WayBackChecksTest {
    private static final List<PluginBuild> BUILDS = List.of(OLD, NEW, Example.build("v3.0.0"));
    private static final MountPath ENGINE = MountPath.secret("db");

    /// @param files of the three versions; empty for one that the token may not read
    private static ClusterSnapshot cluster(PluginBuild running, String... files) {
        Map<Plugin, String> names = new HashMap<>();
        for (int i = 0; i < files.length; i++) {
            names.put(new Plugin(PluginType.SECRET, "docs", BUILDS.get(i), false, ""), files[i]);
            names.put(
                    new Plugin(PluginType.DATABASE, "store", BUILDS.get(i), false, ""),
                    files[i].isEmpty() ? "" : "db-" + files[i]);
        }
        List<Plugin> rows = new ArrayList<>(names.keySet());
        rows.add(Example.row("db/", "database", Example.builtin()));
        DatabaseConnection main =
                new DatabaseConnection(
                        ENGINE, "main", "store", running.version(), running.version());
        return Example.snapshot(
                        Example.VAULT_1_20,
                        List.of(
                                Example.mount("docs/", "docs", running),
                                Example.mount("db/", "database", "", Example.builtin())),
                        rows)
                .withCatalog(Example.known(new Catalog(rows, List.of()).with(names, Set.of())))
                .withDatabases(
                        Example.known(
                                new Databases(
                                        List.of(main),
                                        List.of(),
                                        false,
                                        Map.of(ENGINE, Example.START))));
    }

    /// Plans the move of the mount, and that of the connection.
    private static List<ReloadPlan> moves(ClusterSnapshot cluster, PluginBuild to) {
        ReloadTarget mount = new ReloadTarget.OfMounts(List.of(new MountPath("docs/")));
        ReloadTarget connection =
                new Connections(
                        "store", to.version(), List.of(new Connections.Config(ENGINE, "main")));
        return List.of(
                Plans.of(
                        cluster,
                        Plans.moving(
                                new ReloadChoice(mount, ReloadScope.LOCAL, Pace.CAREFUL),
                                to.version())),
                Plans.of(cluster, new ReloadChoice(connection, ReloadScope.LOCAL, Pace.CAREFUL)));
    }

    @Test
    void aFileOfItsOwnIsAWayBack() {
        moves(cluster(OLD, "a", "b"), NEW)
                .forEach(p -> assertSays(p, PASS, Code.WAY_BACK, "v1.0.0"));
        for (ReloadPlan back : moves(cluster(NEW, "a", "b"), OLD)) {
            assertSilent(back, Code.SHARED_FILE);
            assertSilent(back, Code.WAY_BACK_UNCHECKED);
        }
    }

    @Test
    void aFileThatTheNewVersionOrAThirdOneUsesIsNone() {
        for (ClusterSnapshot cluster :
                List.of(cluster(OLD, "a", "a"), cluster(OLD, "a", "b", "a"))) {
            for (ReloadPlan plan : moves(cluster, NEW)) {
                assertSilent(plan, Code.WAY_BACK);
                assertSays(plan, WARNING, Code.NO_WAY_BACK, "v1.0.0");
            }
        }
    }

    @Test
    void aPlanWarnsOnceForAFileWithSeveralOldVersions() {
        for (ReloadPlan plan : moves(cluster(NEW, "a", "a", "a"), BUILDS.getLast())) {
            assertEquals(
                    List.of(Code.NEEDS_NEW_FILE, Code.SHARED_FILE),
                    plan.checks().stream()
                            .map(Check::code)
                            .filter(code -> code == Code.SHARED_FILE || code == Code.NEEDS_NEW_FILE)
                            .toList());
        }
    }

    @Test
    void aLowerVersionWithTheSameFileDoesNotBarTheWayBack() {
        moves(cluster(NEW, "a", "a", "b"), BUILDS.getLast())
                .forEach(p -> assertSays(p, PASS, Code.WAY_BACK, "v2.0.0"));
    }

    @Test
    void anUnreadFileIsNotPromisedAndItsUseIsWarnedOf() {
        for (ReloadPlan plan : moves(cluster(OLD, "", ""), NEW)) {
            assertSilent(plan, Code.WAY_BACK);
            assertSays(plan, NOTE, Code.WAY_BACK_UNCHECKED, "v1.0.0");
        }
        moves(cluster(NEW, "", ""), OLD)
                .forEach(p -> assertSays(p, WARNING, Code.WAY_BACK_UNCHECKED, OLD.shortSha()));
    }

    @Test
    void theReturnToAnOverwrittenFileIsWarnedOfAndOnlyThatIsRehearsed() {
        for (ClusterSnapshot cluster :
                List.of(cluster(NEW, "a", "a"), cluster(NEW, "a", "b", "a"))) {
            Assessment now = Assessment.of(cluster);
            for (ReloadPlan plan : moves(cluster, OLD)) {
                assertSays(plan, WARNING, Code.SHARED_FILE);
                assertEquals(
                        1,
                        plan.checks().stream().filter(c -> c.code() == Code.SHARED_FILE).count());
            }
            assertTrue(WayBackChecks.risksWorkingMount(now, moves(cluster, OLD).getFirst()));
        }
        ClusterSnapshot before = cluster(OLD, "a", "a");
        assertFalse(
                WayBackChecks.risksWorkingMount(
                        Assessment.of(before), moves(before, NEW).getFirst()));
    }
}
