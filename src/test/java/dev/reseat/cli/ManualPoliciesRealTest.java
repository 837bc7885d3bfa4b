package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.real.fixtures.Policies;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.LoadBalancer;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Product;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerBinary;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The first policy of `permissions.md` and one more block are enough for that block's task. The clusters are its own, because the tasks
/// read every mount and namespace.
@RealPlugins
@Order(2) // starts early, because it takes long
class ManualPoliciesRealTest {
    @TempDir private Path folder;

    @Test
    @RealServer
    void onOpenBao() throws IOException {
        try (RaftCluster cluster = RaftCluster.start("policies-bao")) {
            eachBlockDoesItsTask(cluster, () -> cluster.active().address());
        }
    }

    @Test
    @RealServer(Product.VAULT)
    void onVaultBehindALoadBalancerThatAllNodesAnnounce() throws IOException {
        try (RaftCluster cluster =
                        RaftCluster.balanced(
                                "policies-vault", ServerBinary.standard(Product.VAULT));
                LoadBalancer balancer = LoadBalancer.announcedBy(cluster)) {
            eachBlockDoesItsTask(cluster, balancer::address);
        }
    }

    private void eachBlockDoesItsTask(RaftCluster cluster, Supplier<URI> entry) throws IOException {
        prepare(cluster);
        List<String> tasks = Policies.tasks();
        for (String task : tasks) {
            String token =
                    Tokens.with(
                            cluster.api(),
                            "task-" + tasks.indexOf(task),
                            Policies.of(tasks.getFirst(), task));
            Tokens.awaitOnAllNodes(cluster);
            cluster.settled();
            perform(task, new CommandUser(folder).at(entry.get(), token), cluster);
        }
    }

    private static void prepare(RaftCluster cluster) {
        if (cluster.product() == Product.OPENBAO) {
            cluster.namespace("team");
        }
        for (String version : List.of("v1.0.0", "v1.1.0")) {
            cluster.install(LabPlugins.engine(version), LabPlugins.database(version));
        }
        cluster.setUp().mountBuiltin("my-database", "database");
        cluster.api()
                .post(
                        "my-database/config/orders",
                        Map.of("plugin_name", "lab-database", "plugin_version", "v1.0.0"))
                .ok();
        cluster.mount("billing", LabPlugins.engine("v1.0.0"));
    }

    private static void perform(String task, CommandUser user, RaftCluster cluster) {
        switch (task) {
            case "Read and reload" -> {
                user.run("status --check").ends(0);
                user.run("reload --mount billing/ --yes").ends(0);
            }
            case "Read the nodes' logs" -> {
                // A log needs the node's own address.
                user.environment.put("VAULT_ADDR", cluster.active().address().toString());
                user.run("reload --mount billing/ --logs --yes").ends(0).says(": verified.");
            }
            case "Rehearse a new version" -> {
                cluster.setUp().tune("billing", "v1.1.0");
                user.run("reload --mount billing/ --rehearse --yes").ends(0).says("Rehearsing");
            }
            case "Move to another version" -> {
                register(user, cluster, LabPlugins.engineWithoutSharing("v1.0.0"));
                moveAndGoBack(user, "lab-engine --to v1.0.0");
                moveAndGoBack(user, "lab-database --to v1.1.0");
                if (cluster.product() == Product.VAULT) {
                    cluster.api()
                            .post(
                                    "sys/plugins/pins/database/lab-database",
                                    Map.of("version", "v1.0.0"))
                            .ok();
                    moveAndGoBack(user, "lab-database --to v1.1.0");
                }
            }
            case "Step down the active node" -> {
                // No token can show that the next node opens a connection with an external plugin.
                cluster.api().delete("my-database/config/orders").ok();
                user.run("reload --step-down --yes").ends(0);
            }
            case "See more" -> {
                Result status = user.json("status --check").ends(0);
                assertFalse(status.err().contains("my-database"), status::err);
                user.run("reload --mount my-database/ --yes").ends(0);
            }
            default -> throw new AssertionError("no command tries the policy " + task);
        }
    }

    private static void register(CommandUser user, RaftCluster cluster, PluginFile plugin) {
        cluster.nodes().forEach(node -> plugin.installInto(node.pluginDirectory()));
        String file = plugin.file().toString();
        user.run(
                        List.of(
                                "register",
                                file,
                                "--type",
                                plugin.type(),
                                "--name",
                                plugin.name(),
                                "--version",
                                plugin.version(),
                                "--yes"))
                .ends(0);
    }

    private static void moveAndGoBack(CommandUser user, String pluginAndVersion) {
        Result move = user.json("reload --yes --plugin " + pluginAndVersion).ends(0);
        user.run("back --yes " + move.text("/plan/id")).ends(0);
    }
}
