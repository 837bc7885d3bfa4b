package dev.reseat.bench;

import dev.reseat.servers.DevServer;
import dev.reseat.servers.Postgres;
import dev.reseat.servers.Product;
import dev.reseat.servers.ServerBinary;
import java.util.List;
import java.util.Map;

/// The packaged `reseat` reloads a database engine whose connections lead to a real PostgreSQL. A script beside it reloads the engine,
/// and resets as many connections. Needs `packaging/image.sh` first.
public final class ConnectionsBenchmark {
    /// The reload of an engine with more connections ends unconfirmed.
    private static final int MOST_READ = 256;

    private static final String SCRIPT =
            Moves.ASK
                    + """
                    set -e
                    "$CLI" write sys/plugins/reload/backend mounts=db/
                    names=$("$CLI" list db/config | tail -n +3 | head -n 2)
                    ask -f --fail-early -X POST $(printf "$VAULT_ADDR/v1/db/reset/%s " $names)
                    """;

    private ConnectionsBenchmark() {}

    /// Measures 1, 32 and 320 connections on both servers.
    public static void main(String[] args) throws Exception {
        for (Product product : Product.values()) {
            ServerBinary binary = ServerBinary.standard(product);
            try (Postgres postgres = Postgres.start();
                    DevServer server = DevServer.start("bench-connections", binary)) {
                server.setUp().mountBuiltin("db", "database");
                Commands commands = new Commands(server, binary);
                commands.startHistory();
                int made = 0;
                for (int count : List.of(1, 32, 320)) {
                    for (; made < count; made++) {
                        connect(server, postgres, "c" + made);
                    }
                    commands.compare(
                            "%s %s, %d connections".formatted(product, binary.version(), count),
                            Commands.reseat("reload --mount db/ --yes"),
                            count > MOST_READ ? 3 : 0,
                            SCRIPT);
                }
            }
        }
    }

    private static void connect(DevServer server, Postgres postgres, String name) {
        server.api()
                .post(
                        "db/config/" + name,
                        Map.of(
                                "plugin_name",
                                "postgresql-database-plugin",
                                "connection_url",
                                postgres.url("postgres")))
                .ok();
        // closes the idle session of that login, or they would fill the database
        server.api().post("sys/plugins/reload/backend", Map.of("mounts", "db/")).ok();
    }
}
