package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.Verdict;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Product;
import dev.reseat.servers.ServerBinary;
import dev.reseat.servers.Steering;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.DatabaseConnection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Moves database connections of a real server to another version of their plugin.
final class MovingConnections {
    private static final MountPath ENGINE = new MountPath("stores/");
    private static final PluginFile OLD = LabPlugins.database("v1.0.0");
    private static final PluginFile NEXT = LabPlugins.database("v1.1.0");

    private MovingConnections() {}

    static void test(Product product) {
        try (DevServer server =
                        DevServer.start("connections-" + product, ServerBinary.standard(product));
                Operator operator = Operator.at(server)) {
            server.install(OLD, NEXT);
            server.setUp().mountBuiltin("stores", "database");
            for (String name : List.of("one", "two")) {
                server.api()
                        .post(
                                "stores/config/" + name,
                                Map.of(
                                        "plugin_name",
                                        OLD.name(),
                                        "plugin_version",
                                        OLD.version(),
                                        "allowed_roles",
                                        "reader",
                                        "password",
                                        "hunter2"))
                        .ok();
            }
            JsonNode before = settings(server);

            NEXT.steer(
                    server.node().pluginDirectory(),
                    Steering.asBuilt().failsToSetUp("no database today"));
            Verdict failed = move(operator, "one", "two");
            assertEquals(
                    "stores/ › one keeps its version. The server says: "
                            + "error creating database object: unable to initialize: rpc error: code = Internal desc"
                            + " = failed to initialize: no database today.",
                    failed.sentence());
            assertEquals("1 connection not changed.", failed.beside());
            assertEquals(List.of("v1.0.0", "v1.0.0"), versions(operator));

            NEXT.unsteer(server.node().pluginDirectory());
            Verdict moved = move(operator, "one", "two");
            assertEquals(
                    product == Product.VAULT ? Verdict.Word.VERIFIED : Verdict.Word.ACCEPTED,
                    moved.word(),
                    moved::toString);
            assertEquals("2 connections now use lab-database v1.1.0.", moved.sentence());
            assertEquals(List.of("v1.1.0", "v1.1.0"), versions(operator));
            assertEquals(before, settings(server), "all other settings stay");
        }
    }

    private static Verdict move(Operator operator, String... names) {
        ReloadTarget target =
                new ReloadTarget.Connections(
                        NEXT.name(),
                        NEXT.version(),
                        Stream.of(names).map(n -> new Config(ENGINE, n)).toList());
        return operator.run(operator.plan(target, ReloadScope.LOCAL, Pace.CAREFUL))
                .verdict()
                .orElseThrow();
    }

    private static List<String> versions(Operator operator) {
        operator.cluster().clearCaches();
        return operator.read().databases().known().orElseThrow().connections().stream()
                .map(DatabaseConnection::version)
                .toList();
    }

    private static JsonNode settings(DevServer server) {
        JsonNode data = server.api().get("stores/config/one").ok().data().deepCopy();
        ((tools.jackson.databind.node.ObjectNode) data)
                .remove(List.of("plugin_version", "running_plugin_version"));
        return data;
    }
}
