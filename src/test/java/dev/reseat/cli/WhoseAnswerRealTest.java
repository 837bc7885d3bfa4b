package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser.Result;
import dev.reseat.servers.AuditSocket;
import dev.reseat.servers.CachingProxy;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.Steering;
import dev.reseat.servers.VaultBinary;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A proxy or a blocked audit device replaces the answer to a reload.
@RealServer(Product.VAULT)
@RealPlugins
class WhoseAnswerRealTest {
    private static final String RELOAD = "sys/plugins/reload/backend";
    private static final String MOVE = "reload --mount billing/ --to v1.1.0 --yes";
    private static final String CAUSE = "cannot reach the directory";

    private final PluginFile next = LabPlugins.engine("v1.1.0");

    @AutoClose
    private final DevServer server = DevServer.start("whose-answer", VaultBinary.standard());

    @TempDir private Path folder;

    @BeforeEach
    void mount() {
        server.install(LabPlugins.engine("v1.0.0"), next);
        server.setUp().mount("billing", LabPlugins.engine("v1.0.0"));
    }

    private CommandUser at(URI address) {
        return new CommandUser(folder).at(address, server.rootToken());
    }

    private Result failThroughProxy(int retries) {
        next.steer(server.node().pluginDirectory(), Steering.asBuilt().failsToSetUp(CAUSE));
        try (CachingProxy proxy = new CachingProxy(server.node(), retries)) {
            CommandUser user = at(server.node().address());
            user.environment.put("VAULT_AGENT_ADDR", proxy.address().toString());
            return user.json(MOVE).ends(3);
        }
    }

    @Test
    void aProxyThatRepeatsAndGivesUpHasLostTheAnswer() {
        Result move =
                failThroughProxy(12).says("AGENT_MAY_REPEAT").says("proxy in between gave up");

        assertEquals("UNKNOWN", move.text("/verdict/word"), move::toString);
        assertTrue(server.node().audit().requests(RELOAD).size() > 1);
        at(server.node().address()).json("status --check").ends(3).says("may have failed");
    }

    @Test
    void theSettingThatThePlanNamesMakesAProxySendOnce() {
        Result move = failThroughProxy(-1).says("num_retries = -1").says(CAUSE);

        assertEquals("FAILED", move.text("/verdict/word"), move::toString);
        assertEquals(1, server.node().audit().requests(RELOAD).size());
    }

    @Test
    void aReloadWhoseAnswerCannotBeAuditedIsUnknown() throws IOException {
        next.steer(
                server.node().pluginDirectory(),
                Steering.asBuilt().setUpTakes(Duration.ofSeconds(1)));
        try (var _ = new AuditSocket(server.api(), RELOAD)) {
            Result move = at(server.node().address()).json(MOVE).ends(3);

            assertEquals("UNKNOWN", move.text("/verdict/word"), move::toString);
            assertFalse(move.err().contains("is down"), move::err);
        }
    }
}
