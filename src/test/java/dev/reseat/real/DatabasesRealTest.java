package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.MovingConnections;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.DatabaseLogin;
import dev.reseat.vault.snapshot.Databases;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Database connections of a real server. They are only configured; no database exists.
@RealServer
class DatabasesRealTest {
    private static final String POSTGRES = "postgresql-database-plugin";

    @AutoClose private static DevServer server;

    @BeforeAll
    static void start() {
        server = DevServer.start("databases-test");
        server.setUp().mountBuiltin("ledger", "database");
        server.setUp().mountBuiltin("unused", "database");
        configure("main");
        configure("archive");
    }

    private static void configure(String name) {
        server.api()
                .post(
                        "ledger/config/" + name,
                        Map.of(
                                "plugin_name",
                                POSTGRES,
                                "verify_connection",
                                false,
                                "connection_url",
                                "postgresql://{{username}}:{{password}}@127.0.0.1:1/" + name,
                                "username",
                                "app",
                                "password",
                                "hunter2"))
                .ok();
    }

    @Test
    void connectionsAreRowsBelowTheirEngine() {
        try (Operator operator = at(server.rootToken())) {
            ClusterSnapshot snapshot = operator.read();

            assertEquals(
                    List.of(connection("archive"), connection("main")),
                    Operator.known(snapshot.databases()).connections());
            assertEquals(List.of(), Operator.known(snapshot.databases()).closed());
            assertFalse(snapshot.toString().contains("127.0.0.1:1/"), "no address is kept");
        }
    }

    @Test
    void aWeakTokenIsToldWhichRightItLacks() {
        String token =
                Tokens.with(
                        server.api(),
                        "names-only",
                        """
                        path "sys/mounts" { capabilities = ["read"] }
                        path "ledger/config" { capabilities = ["list"] }
                        """);
        try (Operator operator = at(token)) {
            Databases databases = Operator.known(operator.read().databases());

            assertEquals(
                    List.of(
                            DatabaseConnection.named(new MountPath("ledger/"), "archive"),
                            DatabaseConnection.named(new MountPath("ledger/"), "main")),
                    databases.connections());
            assertEquals(
                    List.of("ledger/", "unused/"),
                    databases.closed().stream().map(c -> c.engine().value()).toList());
            assertEquals(
                    "the token lacks list on unused/config",
                    databases.closed().getLast().why().brief());
        }
    }

    @Test
    void aReloadFindsThatTheDatabasesDoNotExist() {
        try (Operator operator = at(server.rootToken())) {
            new Findings(operator.run(operator.plan(Operator.mounts("ledger/"), ReloadScope.LOCAL)))
                    .is(Verdict.Word.PARTIAL);
        }
    }

    @Test
    @RealPlugins
    void connectionsMoveToAnotherVersionAndKeepTheirSettings() {
        MovingConnections.test(Product.OPENBAO);
    }

    private static DatabaseConnection connection(String name) {
        return new DatabaseConnection(
                new MountPath("ledger/"),
                name,
                POSTGRES,
                "",
                null,
                true,
                DatabaseLogin.of("127.0.0.1:1", "app"));
    }

    private static Operator at(String token) {
        return Operator.at(server.node().address(), token);
    }
}
