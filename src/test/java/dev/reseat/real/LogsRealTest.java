package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Plans;
import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.SharedCluster;
import dev.reseat.servers.Steering;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

@SharedCluster
@Order(2) // starts early, because it takes long
class LogsRealTest extends ReadingLogs {
    @Test
    void aStandbyVerifiesOnlyTheMountThatStartedTheEndedProcess(RaftCluster cluster) {
        PluginFile shared = LabPlugins.engine("v1.0.0");
        cluster.mount("starter", shared);
        cluster.mount("joiner", shared);
        try (Operator operator = reading(cluster)) {
            ReloadRun joined =
                    operator.run(operator.plan(Operator.mounts("joiner/"), ReloadScope.GLOBAL));
            assertEquals(1, joined.cells().counts().verified(), joined.verdict()::toString);
            assertEquals(2, joined.cells().counts().unverified());

            // That reload has started the present process.
            new Findings(
                            operator.run(
                                    operator.plan(Operator.mounts("joiner/"), ReloadScope.GLOBAL)))
                    .is(Verdict.Word.VERIFIED);
        } finally {
            cluster.api().delete("sys/mounts/starter").ok();
            cluster.api().delete("sys/mounts/joiner").ok();
        }
    }

    @Test
    void anInitializationThatFailsOnOneStandbyStopsTheMove(RaftCluster cluster) {
        PluginFile next = LabPlugins.engineWithoutSharing("v1.1.0");
        cluster.mount("canary", ALONE);
        cluster.mount("spared", ALONE);
        ServerNode standby = cluster.standbys().getFirst();
        next.steer(standby.pluginDirectory(), Steering.asBuilt().failsToInitialise("no migration"));
        try (Operator operator = reading(cluster)) {
            ReloadChoice both =
                    new ReloadChoice(
                            Operator.mounts("canary/", "spared/"),
                            ReloadScope.GLOBAL,
                            Pace.CAREFUL);
            ReloadRun run = operator.run(operator.plan(Plans.moving(both, "v1.1.0")));

            new Findings(run).is(Verdict.Word.PARTIAL);
            assertEquals(1, run.cells().counts().failed(), run.verdict()::toString);
            String beside = run.verdict().orElseThrow().beside();
            assertTrue(endedBeforeTheCause(run) || beside.contains("no migration"), beside);
            assertFalse(new ServerSetUp(cluster.api(standby)).info("canary").initialised());
            assertEquals("v1.0.0", cluster.setUp().info("spared").version());
        } finally {
            next.unsteer(standby.pluginDirectory());
            cluster.api().delete("sys/mounts/canary").ok();
            cluster.api().delete("sys/mounts/spared").ok();
            cluster.revive();
        }
    }

    /// A standby that restarts its core sometimes ends its log before the line with the cause.
    private static boolean endedBeforeTheCause(ReloadRun run) {
        return run.logs().events().stream()
                .anyMatch(e ->
                        e instanceof ReloadEvent.Logged line
                                && line.says() == ReloadEvent.Says.CORE_RESTART
                                && line.text().isEmpty());
    }

    @Test
    void aPluginThatFailsOnOneStandbyIsQuoted(RaftCluster cluster) {
        cluster.mount("regional", ALONE);
        ServerNode standby = cluster.standbys().getFirst();
        ALONE.steer(
                standby.pluginDirectory(),
                Steering.asBuilt().failsToSetUp("config: unknown key region"));
        try (Operator operator = reading(cluster)) {
            ReloadRun run =
                    operator.run(operator.plan(Operator.mounts("regional/"), ReloadScope.GLOBAL));

            new Findings(run).is(Verdict.Word.PARTIAL);
            String words = Damage.of(run).places().getFirst().words();
            boolean quoted =
                    words.endsWith(" logged: config: unknown key region")
                            && run.verdict().orElseThrow().beside().contains("unknown key region");
            assertTrue(quoted || endedBeforeTheCause(run), () -> words + run.logs().events());
        } finally {
            ALONE.unsteer(standby.pluginDirectory());
            cluster.api().delete("sys/mounts/regional").ok();
            cluster.revive();
        }
    }
}
