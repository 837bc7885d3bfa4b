package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.SharedCluster;
import java.util.Map;
import org.junit.jupiter.api.Test;

@SharedCluster
class ConnectionsOnStandbyRealTest {
    @Test
    void aStandbyWithoutTheFileIsNamedBeforeAndAfter(RaftCluster cluster) {
        PluginFile plugin = LabPlugins.database("v1.0.0");
        ServerNode standby = cluster.standbys().getFirst();
        cluster.install(plugin);
        cluster.setUp().mountBuiltin("standby-stores", "database");
        try (Operator operator = Operator.at(cluster)) {
            cluster.api()
                    .post(
                            "standby-stores/config/one",
                            Map.of(
                                    "plugin_name",
                                    plugin.name(),
                                    "plugin_version",
                                    plugin.version(),
                                    "allowed_roles",
                                    "*"))
                    .ok();
            cluster.api().post("standby-stores/roles/one", Map.of("db_name", "one")).ok();
            Await.until(
                    "the standby knows the connection",
                    () -> cluster.api(standby).get("standby-stores/roles/one").status() == 200);
            ReloadTarget engine = Operator.mounts("standby-stores/");
            ReloadRun good = operator.run(operator.plan(engine, ReloadScope.GLOBAL));
            assertFalse(AttentionNeeded.after(good), new Findings(good)::said);

            plugin.removeFrom(standby.pluginDirectory());
            ReloadPlan plan = operator.plan(engine, ReloadScope.GLOBAL);
            assertTrue(plan.fails());
            ReloadRun run = operator.run(plan);

            assertTrue(AttentionNeeded.after(run));
            ConnectionResults.AtNode found = ConnectionResults.of(run).all().getFirst();
            assertEquals(ConnectionResult.State.STANDBY_LACKS_FILE, found.result().state());
            assertEquals(plan.nodes().get(Findings.column(plan, standby)).name(), found.node());
            assertEquals(
                    200,
                    cluster.api(standby).get("standby-stores/creds/one").status(),
                    "so it isn't down");
        } finally {
            plugin.installInto(standby.pluginDirectory());
            cluster.api().delete("sys/mounts/standby-stores").ok();
        }
    }
}
