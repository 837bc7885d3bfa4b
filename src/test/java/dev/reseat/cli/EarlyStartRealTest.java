package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerApi;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.Steering;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// OpenBao 2.7.1, whose standbys start a version as soon as it is set, and crash at the next write if it doesn't start.
@RealServer
@RealPlugins
class EarlyStartRealTest {
    private static final PluginFile OLD = LabPlugins.engine("v1.0.0");
    private static final PluginFile NEW = LabPlugins.engine("v1.1.0");

    @AutoClose
    private final RaftCluster cluster =
            RaftCluster.start("early-start", BaoBinary.version("2.7.1"), "");

    @TempDir private Path folder;

    private Result move() {
        String trust =
                CommandUser.trusting(cluster.nodes().stream().map(ServerNode::address).toList());
        return new CommandUser(folder)
                .at(cluster.active().address(), cluster.rootToken())
                .json("reload --mount billing/ --to v1.1.0 --yes" + trust);
    }

    /// Makes a mistake on both standbys, and mends it after the refusal.
    private void refuses(String cure, Consumer<Path> mistake) {
        List<Path> folders = cluster.standbys().stream().map(ServerNode::pluginDirectory).toList();
        folders.forEach(mistake);

        move().ends(3).says("Nothing was reloaded").says(cure);

        folders.forEach(NEW::installInto);
        folders.forEach(NEW::unsteer);
    }

    @Test
    void theUsualMistakesAreRefusedWhileAClientWritesAndTheMoveWorksAfterTheirCure()
            throws Exception {
        cluster.install(OLD, NEW);
        cluster.mount("billing", OLD);
        ServerApi client = cluster.api();
        Set<Integer> statuses = ConcurrentHashMap.newKeySet();
        try (ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor()) {
            Future<?> writing =
                    writer.scheduleWithFixedDelay(
                            () ->
                                    statuses.add(
                                            client.post("billing/put/x", Map.of("v", "1"))
                                                    .status()),
                            0,
                            100,
                            TimeUnit.MILLISECONDS);

            refuses("Copy it there", NEW::removeFrom);
            refuses(
                    "chmod 755",
                    at ->
                            assertTrue(
                                    at.resolve(NEW.command())
                                            .toFile()
                                            .setExecutable(false, false)));
            refuses("isn’t the one that is registered", NEW::installAlteredInto);
            refuses("ended before it spoke", at -> NEW.steer(at, Steering.asBuilt().exits(2)));

            assertEquals(Set.of(204), statuses);
            for (ServerNode standby : cluster.standbys()) {
                assertFalse(Files.readString(standby.log()).contains("restarting core"));
            }
            move().ends(0);
            assertFalse(writing.isDone(), "the client has lost its server");
        }
        for (ServerNode node : cluster.nodes()) {
            assertEquals("v1.1.0", new ServerSetUp(cluster.api(node)).info("billing").version());
        }
    }
}
