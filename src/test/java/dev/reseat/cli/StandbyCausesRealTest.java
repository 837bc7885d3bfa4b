package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.PublishedPlugins;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.Steering;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A program is on all nodes, and fails only on standbys.
@RealServer
@RealPlugins
class StandbyCausesRealTest {
    @AutoClose private final RaftCluster cluster = RaftCluster.start("standby-causes");
    @TempDir private Path folder;

    private Result reload(String options) {
        String trust =
                CommandUser.trusting(cluster.nodes().stream().map(ServerNode::address).toList());
        return new CommandUser(folder)
                .at(cluster.active().address(), cluster.rootToken())
                .json("reload --mount billing/ --yes " + options + trust)
                .ends(3);
    }

    @Test
    void nobodyIsToldToCopyAProgramThatIsThere() {
        PluginFile next = LabPlugins.engine("v1.1.0");
        cluster.install(LabPlugins.engine("v1.0.0"), next);
        cluster.mount("billing", LabPlugins.engine("v1.0.0"));
        next.steer(
                cluster.standbys().getFirst().pluginDirectory(),
                Steering.asBuilt().failsToSetUp("cannot open hsm.conf"));

        reload("--to v1.1.0 --scope global")
                .says("Nothing was reloaded")
                .says("cannot open hsm.conf");
        Result move =
                reload("--to v1.1.0 --scope global --accept FAILS_ON_NODE")
                        .says("billing/ is down");

        assertEquals("REMOVE_CAUSE", move.text("/next/0/before/0/kind"), move::err);
        assertFalse(move.err().contains("Copy the"), move::err);
    }

    @Test
    void anOldSdkIsExplainedByTheLineThatOnlyStandbysLog() {
        PluginFile works = PublishedPlugins.keyValue("v0.25.0");
        cluster.install(works, PublishedPlugins.keyValue("v0.11.0"));
        cluster.setUp().mount("billing", works);
        for (ServerNode node : cluster.nodes()) {
            Await.until(
                    node + " serves",
                    () -> cluster.api(node).get("billing/?help=1").status() == 200);
        }

        Result move = reload("--to v0.11.0 --logs").says("old plugin SDK");

        List<String> causes =
                move.err().lines().filter(line -> line.startsWith("  billing/ on ")).toList();
        assertEquals(1, causes.size(), move::err);
        assertTrue(causes.stream().allMatch(line -> line.contains("readonly storage")), move::err);
        assertEquals("GO_BACK", move.text("/next/0/kind"), move::err);
    }
}
