package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeKeychain;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.profile.Defaults;
import dev.reseat.profile.Directories;
import dev.reseat.session.ExitCode;
import dev.reseat.tour.ModelThread;
import dev.reseat.tour.Tour;
import dev.reseat.tunnel.Tunnels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.json.JsonMapper;

/// Runs a reload to its exit code with the models alone, as on a machine where nothing can be drawn.
@Tag("slow")
@ResourceLock(value = "windows", mode = ResourceAccessMode.READ)
class UnattendedReloadTest {
    @TempDir Path folder;

    private final Options options = new Options();
    private final List<String> lines = new ArrayList<>();

    private int run() throws ModelThread.Stuck {
        return run(Map.of());
    }

    private int tourOf(PracticeCluster server) throws ModelThread.Stuck {
        return tourOf(server.activeAddress().toString(), server);
    }

    private int tourOf(String address, PracticeCluster server) throws ModelThread.Stuck {
        options.tourServer = true;
        options.tourMounts.add("auth/corp");
        return run(Map.of("BAO_ADDR", address, "BAO_TOKEN", server.token()));
    }

    private int run(Map<String, String> variables) throws ModelThread.Stuck {
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            ModelThread models = new ModelThread(thread);
            UserEnvironment user =
                    new UserEnvironment(
                            new Directories(folder, folder, folder),
                            variables,
                            new Defaults(Map.of(), List.of()),
                            new FakeKeychain(),
                            new Tunnels(Map.of()));
            try (App app = models.call(() -> new App(user, thread, signIn -> signIn))) {
                return new Tour(options.tourInto(folder), app.tourProgram(), models, lines::add)
                        .walk();
            }
        }
    }

    private String verdict() throws IOException {
        return new JsonMapper()
                .readTree(Files.readAllBytes(folder.resolve("cells.json")))
                .path("verdict")
                .asString("");
    }

    private String all() {
        return String.join("\n", lines);
    }

    @Test
    void aReloadThatWorksEndsWithZeroAndLeavesItsCells() throws Exception {
        assertEquals(ExitCode.DONE, run(), this::all);
        assertTrue(all().contains("verdict: verified."), this::all);
        assertFalse(all().contains("A reload is out"), this::all);
        assertTrue(Files.readString(folder.resolve("cells.json")).contains("\"verified\""));
    }

    @Test
    void aReloadThatNeedsAttentionSaysSoByItsExitCode() throws Exception {
        options.badDay = "token-denied";
        assertEquals(ExitCode.ATTENTION, run(), this::all);
    }

    /// This server shows the new version of mounts that couldn't start it. Only probes find them.
    @Test
    void mountsThatAreDownAreReloadedToo() throws Exception {
        options.practice = "vault-2.0";
        options.badDay = "storage-stuck";
        assertEquals(ExitCode.ATTENTION, run(), this::all);
        assertTrue(all().contains("can’t save anything until another node"), this::all);
    }

    /// Nobody is there to override it.
    @Test
    void whatIsKnownToFailOnANodeIsNotReloaded() throws Exception {
        options.badDay = "one-node-failing";
        Files.writeString(folder.resolve("cells.json"), "{\"verdict\": \"verified\"}");
        assertEquals(ExitCode.ATTENTION, run(), this::all);
        assertEquals("refused", verdict(), "that of an earlier tour is gone");
        assertTrue(
                all().contains("Nothing was reloaded. v0.9.2 doesn’t start on bao-3"), this::all);
    }

    @Test
    void aNamedMountOfALocalServerIsReloaded() throws Exception {
        try (PracticeCluster server =
                PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL)) {
            assertEquals(ExitCode.DONE, tourOf(server), this::all);
        }
    }

    @Test
    void anEmptyNameBesideAGoodOneReloadsNothing() throws Exception {
        try (PracticeCluster server =
                PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL)) {
            options.tourMounts.add("\r");

            assertEquals(ExitCode.USAGE, tourOf(server), this::all);
            assertTrue(all().contains("--tour-mount: A name is empty"), this::all);
        }
    }

    @Test
    void productionIsLeftToTheCommand() throws Exception {
        try (PracticeCluster server =
                PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL)) {
            Files.writeString(
                    folder.resolve("connections.json"),
                    "[{\"name\": \"prod\", \"address\": \"%s\", \"environment\": \"production\"}]"
                            .formatted(server.activeAddress()));
            assertEquals(ExitCode.ATTENTION, tourOf(server), this::all);
        }
        assertEquals("refused", verdict());
        assertTrue(all().matches("(?s).*production.*reseat reload.*"), this::all);
    }

    @Test
    void unseenNodesAreLeftToTheCommand() throws Exception {
        try (PracticeCluster server =
                        PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
                HeldServer balancer = new HeldServer(server.activeAddress(), false)) {
            balancer.letGo();
            assertEquals(ExitCode.ATTENTION, tourOf(balancer.address(), server), this::all);
            assertEquals(0, balancer.reloads());
        }
        assertEquals("refused", verdict());
        assertTrue(all().matches("(?s).*accepts no risk.*reseat reload.*"), this::all);
    }

    @Test
    void aTourThatCannotConnectSaysSoInItsCells() throws Exception {
        options.tourServer = true;
        assertEquals(ExitCode.STUCK, run(), this::all);
        assertEquals("refused", verdict());
    }

    @Test
    void whatTheStartCouldNotUseIsPrinted() throws Exception, IOException {
        Files.writeString(folder.resolve("settings.json"), "damaged");
        options.badDay = "token-denied";
        run();
        assertTrue(lines.getFirst().startsWith("settings.json can’t be used: "), this::all);
    }

    @Test
    void whatCannotBeWrittenIsNoSuccess() throws Exception, IOException {
        Files.createDirectories(folder.resolve("cells.json").resolve("taken"));
        assertEquals(ExitCode.STUCK, run(), this::all);
    }
}
