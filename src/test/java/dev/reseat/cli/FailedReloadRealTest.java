package dev.reseat.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.system.SystemClock;
import dev.reseat.cli.CommandUser.Result;
import dev.reseat.fakes.EndedRuns;
import dev.reseat.history.SqliteJournal;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.RunId;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.BaoBinary;
import dev.reseat.servers.DevServer;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerBinary;
import dev.reseat.servers.Steering;
import dev.reseat.servers.VaultBinary;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A version starts but can't initialize, and the same job runs again.
@RealServer
@RealPlugins
class FailedReloadRealTest {
    private static final String CAUSE = "schema 2 needs a migration";

    @TempDir private Path folder;

    @Test
    void onOpenBao() throws Exception {
        play(BaoBinary.standard(), "DOWN");
    }

    @Test
    @RealServer(Product.VAULT)
    void onVault() throws Exception {
        play(VaultBinary.standard(), "LAST_RELOAD_FAILED");
    }

    private void play(ServerBinary binary, String state) throws Exception {
        try (DevServer server = DevServer.start("failed-reload-" + binary.version(), binary)) {
            PluginFile old = LabPlugins.engine("v1.0.0");
            PluginFile next = LabPlugins.engine("v1.1.0");
            server.install(old, next);
            server.setUp().mount("billing", old);
            server.setUp().mount("payroll", old);
            next.steer(
                    server.node().pluginDirectory(), Steering.asBuilt().failsToInitialise(CAUSE));
            CommandUser user =
                    new CommandUser(folder).at(server.node().address(), server.rootToken());
            String job = "reload --plugin " + old.name() + " --to v1.1.0 --yes";
            user.json(job).ends(3);

            Result second = user.json(job).ends(3);
            assertEquals("FAILED_BEFORE", second.text("/plan/checks/0/code"));
            assertTrue(second.text("/plan/checks/0/text").contains(CAUSE), second::toString);
            assertEquals("billing/", second.text("/plan/mounts/0/path"));
            assertEquals("v1.0.0", server.setUp().info("payroll").version());
            assertFalse(checkAgain(server, second.text("/plan/id")).allWell());

            Result status = user.json("status --check").ends(3);
            assertEquals(List.of(state), status.texts("/concerns"));
            assertEquals(state, status.text("/mounts/0/state"));

            next.unsteer(server.node().pluginDirectory());
            user.json(job).ends(0);
            user.json("status --check").ends(0);
        }
    }

    private ReloadEvent.CheckedAgain checkAgain(DevServer server, String id) throws Exception {
        try (SqliteJournal journal =
                        SqliteJournal.open(folder.resolve("journal.db"), InstantSource.system());
                Operator operator = Operator.at(server)) {
            ReloadRun run = journal.read(new RunId(id)).orElseThrow().run();
            return (ReloadEvent.CheckedAgain)
                    EndedRuns.checkAgain(run, operator.cluster(), new SystemClock(), Runnable::run)
                            .getLast();
        }
    }
}
