package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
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
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBlock;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// A plugin that OpenBao's configuration declares gets a new version by the steps that `register` prints. Every node restarts afterwards.
@RealServer
@RealPlugins
class DeclaredPluginRealTest {
    /// Text that HCL would read as syntax.
    private static final String ARGUMENT = "-tls-server-name=a\"]} \\ ${b ü";

    @TempDir private Path folder;

    private final PluginFile old = LabPlugins.engine("v1.0.0");
    private final PluginFile next = LabPlugins.engine("v1.1.0");

    @Test
    void itIsNeverWrittenAndItsPrintedStepsLeadToAMove() throws IOException {
        try (RaftCluster cluster = RaftCluster.start("declared");
                Operator operator = Operator.at(cluster)) {
            for (ServerNode node : cluster.nodes()) {
                old.installInto(node.pluginDirectory());
            }
            ReloadPlan beforeTheBlock = plan(operator, registration(old));
            assertTrue(beforeTheBlock.sendable(), beforeTheBlock.checks()::toString);
            declare(cluster, old, List.of(ARGUMENT));
            cluster.mount("docs", old);

            Verdict late = operator.run(beforeTheBlock).verdict().orElseThrow();
            assertTrue(late.toString().contains("is declared in the server’s"), late::toString);
            assertFalse(plan(operator, registration(old)).sendable());
            assertFalse(plan(operator, registration(next)).sendable());

            CommandUser user =
                    new CommandUser(folder).at(cluster.active().address(), cluster.rootToken());
            List<String> register =
                    List.of(
                            "register",
                            next.file().toString(),
                            "--name",
                            next.name(),
                            "--version",
                            next.version(),
                            "--yes");
            follow(user.run(register).ends(3).out(), cluster);
            Await.until(
                    "the new version is in the catalog", () -> row(cluster, next).status() == 200);
            user.run(register).ends(0);
            Catalog catalog = operator.read().catalog().known().orElseThrow();
            assertTrue(
                    catalog.declared(
                            catalog.row(PluginType.SECRET, next.name(), next.version())
                                    .orElseThrow()));
            assertEquals(
                    List.of(ARGUMENT),
                    row(cluster, old)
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
                            new ReloadTarget.OfMounts(List.of(MountPath.secret("docs"))),
                            ReloadScope.GLOBAL,
                            Pace.CAREFUL,
                            List.of(),
                            next.version());
            Verdict moved = operator.run(operator.plan(move)).verdict().orElseThrow();
            assertEquals(Verdict.Word.VERIFIED, moved.word(), moved::toString);

            for (ServerNode node :
                    Stream.concat(cluster.standbys().stream(), Stream.of(cluster.active()))
                            .toList()) {
                cluster.stop(node);
                cluster.start(node);
            }
            cluster.settled();
            assertEquals(next.version(), cluster.setUp().info("docs").version());
            assertTrue(row(cluster, old).data().path("declarative").asBoolean(false));
        }
    }

    /// Does what each step says, in their order, and nothing else.
    private void follow(String printed, RaftCluster cluster) throws IOException {
        String block = "";
        for (String step : printed.split("(?m)^\\d\\. ", -1)) {
            Matcher copy =
                    Pattern.compile("^Copy the unpacked program to .* of every node as (\\S+),")
                            .matcher(step);
            if (copy.find()) {
                for (ServerNode node : cluster.nodes()) {
                    Files.copy(
                            next.file(),
                            node.pluginDirectory().resolve(copy.group(1)),
                            StandardCopyOption.COPY_ATTRIBUTES);
                }
            } else if (step.startsWith("Add this block to the configuration of every node")) {
                block =
                        step.substring(step.indexOf("plugin \""))
                                .replace("VALUE", "-tls-server-name=a");
            } else if (step.startsWith("Send SIGHUP to every node")) {
                for (ServerNode node : cluster.nodes()) {
                    node.configure(block);
                }
            }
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
        return operator.plan(entry, ReloadScope.LOCAL, Pace.CAREFUL);
    }
}
