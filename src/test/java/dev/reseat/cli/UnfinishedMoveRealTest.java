package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A move stops halfway, and its rest can't be sent until somebody has removed an obstacle.
@RealServer
@RealPlugins
class UnfinishedMoveRealTest {
    private static final String ALL_BUT_PAYROLL =
            """
            path "*" { capabilities = ["create", "read", "update", "list", "sudo"] }
            path "sys/mounts/payroll/tune" { capabilities = ["read"] }
            """;

    @TempDir private Path folder;

    @Test
    void theAdviceGoesOnAfterTheCheck() {
        try (DevServer server = DevServer.start("unfinished-move", BaoBinary.standard())) {
            PluginFile old = LabPlugins.engine("v1.0.0");
            server.install(old, LabPlugins.engine("v1.1.0"));
            server.setUp().mount("billing", old);
            server.setUp().mount("payroll", old);
            String limited = Tokens.with(server.api(), "limited", ALL_BUT_PAYROLL);

            Result stopped =
                    user(server, limited)
                            .json("reload --plugin " + old.name() + " --to v1.1.0 --yes")
                            .ends(3);

            assertEquals("CHECK", stopped.text("/next/0/kind"), stopped::err);
            String rest =
                    stopped.err()
                            .lines()
                            .dropWhile(line -> !line.endsWith("this plans the rest:"))
                            .skip(1)
                            .findFirst()
                            .orElseThrow(() -> new AssertionError(stopped.err()));
            user(server, server.rootToken())
                    .run(rest.replaceFirst(" *\\S+ ", "") + " --yes")
                    .ends(0);
            assertEquals(
                    List.of("v1.1.0", "v1.1.0"),
                    List.of(
                            server.setUp().info("billing").version(),
                            server.setUp().info("payroll").version()));
        }
    }

    private CommandUser user(DevServer server, String token) {
        return new CommandUser(folder).at(server.node().address(), token);
    }
}
