package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Shipped;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerBinary;
import dev.reseat.servers.Steering;
import dev.reseat.servers.Tool;
import dev.reseat.servers.VaultBinary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the examples of `automation.md` as they stand there, one after the other.
@RealServer
@RealPlugins
@Order(2) // starts early, because it takes long
class AutomationRealTest {
    @TempDir private Path folder;

    @Test
    void onOpenBao() throws Exception {
        follow(BaoBinary.standard());
    }

    @Test
    @RealServer(Product.VAULT)
    void onVault() throws Exception {
        follow(VaultBinary.standard());
    }

    private static PluginFile lab(String version) {
        return new PluginFile("secret", "lab", version, LabPlugins.engine(version).file());
    }

    private void follow(ServerBinary binary) throws Exception {
        Tool.JQ.require();
        Iterator<String> examples =
                Pattern.compile("(?s)```sh\n(.*?)```")
                        .matcher(Files.readString(Path.of("src/docs/automation.md")))
                        .results()
                        .map(m -> m.group(1))
                        .iterator();
        try (DevServer server = DevServer.start("automation-" + binary.version(), binary)) {
            Path plugins = server.node().pluginDirectory();
            CommandShell shell =
                    new CommandShell(
                            folder, server.node().address().toString(), server.rootToken());
            shell.install("vault", "'" + binary.path() + "'");
            shell.environment.put("PLUGIN_DIR", plugins.toString());
            server.install(lab("v1.0.0"));
            server.setUp().mount("billing", lab("v1.0.0"));
            server.setUp().mount("crm", lab("v1.0.0"));
            Shipped.file(
                            "lab_1.1.0_linux_amd64.zip",
                            Shipped.zip(
                                    Shipped.file("lab", Files.readAllBytes(lab("v1.1.0").file()))))
                    .in(folder);

            shell.run(examples.next());
            shell.run(examples.next());
            assertEquals(List.of("v1.1.0", "v1.1.0"), running(server));
            assertTrue(Files.readString(folder.resolve("report.md")).contains("CHG-42"));

            server.install(lab("v1.2.0"));
            lab("v1.2.0").steer(plugins, Steering.asBuilt().exits(1));
            CommandUser user =
                    new CommandUser(shell.data()).at(server.node().address(), server.rootToken());
            assertEquals(
                    List.of("FAILS_ON_NODE"),
                    user.json("reload --plugin lab --to v1.2.0 --rehearse --yes")
                            .ends(3)
                            .texts("/accept"));
            // No trial initializes the plugin.
            lab("v1.2.0").steer(plugins, Steering.asBuilt().failsToInitialise("no licence"));
            assertEquals(3, shell.end(shell.start(examples.next())), shell::printed);
            JsonNode failed = JsonMapper.shared().readTree(folder.resolve("run.json"));
            assertEquals(
                    "3 GO_BACK",
                    failed.path("exitCode") + " " + failed.at("/next/0/kind").asString(),
                    shell::printed);
            assertEquals(List.of("v1.1.0", "v1.1.0"), running(server));

            shell.run(examples.next());
            assertEquals(List.of("v1.1.0", "v1.0.0"), running(server));

            try (PracticeCluster staging =
                    PracticeCluster.start(SimulatedServer.VAULT_2_0, BadDay.ALL_WELL)) {
                Files.writeString(
                        shell.data().resolve("connections.json"),
                        "[{\"name\": \"prod-eu\", \"address\": \"%s\"}, {\"name\": \"staging\", \"address\": \"%s\"}]"
                                .formatted(server.node().address(), staging.activeAddress()));
                // The same secret has to open both.
                server.api().post("auth/token/create", Map.of("id", staging.token())).ok();
                shell.environment.put("RESEAT_SECRET", staging.token());
                assertEquals(
                        "prod-eu crm/\n", shell.run("{\n" + examples.next() + "} 2> errors.txt"));
                assertTrue(
                        Files.readString(folder.resolve("errors.txt"))
                                .contains("staging (production): Vault"));
            }
            assertFalse(examples.hasNext(), "every example is run");
        }
    }

    /// Asks the plugins themselves.
    private static List<String> running(DevServer server) {
        return Stream.of("billing", "crm")
                .map(path -> server.setUp().info(path).version())
                .toList();
    }
}
