package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget.CatalogEntry;
import dev.reseat.reload.Verdict;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.Reply;
import dev.reseat.servers.ServerNode;
import dev.reseat.vault.Catalog;
import dev.reseat.vault.PluginBlock;
import dev.reseat.vault.PluginBuild;
import dev.reseat.vault.PluginType;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// A plugin that OpenBao's configuration declares gets a new version, and the cluster still finds an active node afterwards.
@RealServer
@RealPlugins
class DeclaredPluginRealTest {
    /// Text that HCL would read as syntax.
    private static final String ARGUMENT = "-tls-server-name=a\"]} \\ ${b ü";

    private final PluginFile old = LabPlugins.engine("v1.0.0");
    private final PluginFile next = LabPlugins.engine("v1.1.0");

    @Test
    void itIsNeverWrittenAndItsBlockLeadsToAMove() {
        try (RaftCluster cluster = RaftCluster.start("declared");
                Operator operator = Operator.at(cluster)) {
            for (ServerNode node : cluster.nodes()) {
                old.installInto(node.pluginDirectory());
                next.installInto(node.pluginDirectory());
            }
            ReloadPlan beforeTheBlock = plan(operator, registration(old));
            assertTrue(beforeTheBlock.sendable(), beforeTheBlock.checks()::toString);
            declare(cluster, old, List.of());
            cluster.mount("docs", old);

            Verdict late = operator.run(beforeTheBlock).verdict().orElseThrow();
            assertTrue(late.toString().contains("is declared in the server’s"), late::toString);
            assertFalse(plan(operator, registration(old)).sendable());
            assertFalse(plan(operator, registration(next)).sendable());

            declare(cluster, next, List.of(ARGUMENT));
            Catalog catalog = Operator.known(operator.read().catalog());
            assertTrue(
                    catalog.declared(
                            catalog.row(PluginType.SECRET, next.name(), next.version())
                                    .orElseThrow()));
            assertEquals(
                    List.of(ARGUMENT),
                    row(cluster, next)
                            .data()
                            .path("args")
                            .valueStream()
                            .map(JsonNode::asString)
                            .toList());
            assertFalse(
                    plan(
                                    operator,
                                    CatalogEntry.removed(
                                            PluginType.SECRET, next.name(), build(next)))
                            .sendable());

            ReloadChoice move =
                    new ReloadChoice(
                            Operator.mounts("docs/"),
                            ReloadScope.GLOBAL,
                            Pace.CAREFUL,
                            List.of(),
                            next.version());
            Verdict moved = operator.run(operator.plan(move)).verdict().orElseThrow();
            assertEquals(Verdict.Word.VERIFIED, moved.word(), moved::toString);

            cluster.stepDown();
            assertEquals(next.version(), cluster.setUp().info("docs").version());
            assertTrue(row(cluster, old).data().path("declarative").asBoolean(false));
        }
    }

    private static void declare(RaftCluster cluster, PluginFile plugin, List<String> arguments) {
        PluginBlock block =
                new PluginBlock(
                        PluginType.SECRET,
                        plugin.name(),
                        build(plugin),
                        plugin.command(),
                        "",
                        arguments,
                        List.of("COLOR=blue"));
        cluster.nodes().forEach(node -> node.configure(block.text()));
        Await.until(
                plugin.version() + " is in the catalog",
                () -> row(cluster, plugin).status() == 200);
    }

    private static Reply row(RaftCluster cluster, PluginFile plugin) {
        return cluster.api()
                .get(
                        "sys/plugins/catalog/secret/"
                                + plugin.name()
                                + "?version="
                                + plugin.version());
    }

    private static PluginBuild build(PluginFile plugin) {
        return new PluginBuild(plugin.version(), plugin.sha256());
    }

    private static CatalogEntry registration(PluginFile plugin) {
        return new CatalogEntry(
                PluginType.SECRET,
                plugin.name(),
                build(plugin),
                false,
                plugin.command(),
                0,
                List.of(),
                "");
    }

    private static ReloadPlan plan(Operator operator, CatalogEntry entry) {
        return operator.plan(entry, ReloadScope.LOCAL);
    }
}
