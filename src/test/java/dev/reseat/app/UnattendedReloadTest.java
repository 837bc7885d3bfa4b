package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.session.ExitCode;
import dev.reseat.tour.ModelThread;
import dev.reseat.tour.Tour;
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
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            ModelThread models = new ModelThread(thread);
            try (App app = models.call(() -> OpenProgram.app(folder, Map.of(), thread))) {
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
