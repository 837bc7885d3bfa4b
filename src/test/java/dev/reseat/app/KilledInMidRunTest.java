package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.system.SystemClock;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.history.SqliteJournal;
import dev.reseat.practice.BadDay;
import dev.reseat.practice.PracticeCluster;
import dev.reseat.practice.SimulatedServer;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.servers.Await;
import dev.reseat.session.JournaledRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs the complete program as its own process and kills it while its request is in flight.
@Tag("slow")
class KilledInMidRunTest {
    private final Path folder;

    @AutoClose
    private final PracticeCluster practice =
            PracticeCluster.start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);

    @AutoClose private final HeldServer server = new HeldServer(practice.activeAddress());

    KilledInMidRunTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
    }

    @Test
    void theNextStartSaysUnknownOnceAndSendsNothing() throws Exception {
        reloading().close();
        try (JournaledRuns next = start()) {
            List<ReloadRun> left = next.leftBehind(Assertions::fail);
            assertEquals(1, left.size());
            ReloadRun run = left.getFirst();
            assertEquals(Verdict.Word.UNKNOWN, run.verdict().orElseThrow().word());
            assertTrue(
                    run.steps().stream().skip(1).allMatch(s -> s instanceof StepState.Pending),
                    "a step was sent after the crash");
        }
        try (JournaledRuns later = start()) {
            assertEquals(List.of(), later.leftBehind(Assertions::fail));
        }
    }

    private Path journal() {
        return folder.resolve("journal.db");
    }

    private JournaledRuns start() {
        return new JournaledRuns(
                () -> SqliteJournal.open(journal(), Clock.systemUTC()),
                new SystemClock(),
                Runnable::run,
                new MemoryTemporaryMounts());
    }

    /// After a picture that can't be written, a tour draws no others, which would take longest.
    private String tourWithoutPictures() throws IOException {
        for (String theme : List.of("light", "dark")) {
            Files.createDirectories(folder.resolve("tour/connect-" + theme + "-1280x800.png"));
        }
        return folder.resolve("tour").toString();
    }

    /// Starts a reload in two steps, and returns once its first request is out. The server doesn't answer yet.
    private OwnProcess reloading() throws IOException {
        OwnProcess reseat =
                new OwnProcess(
                        Map.of("BAO_ADDR", server.address(), "BAO_TOKEN", practice.token()),
                        "--tour",
                        tourWithoutPictures(),
                        "--data",
                        folder.toString(),
                        "--tour-server",
                        "--tour-mount=auth/corp",
                        "--tour-mount=auth/corp-partners");
        assertTrue(reseat.says(l -> l.contains("sent to")), "nothing was sent");
        Await.until("the request arrives", () -> server.reloads() == 1);
        return reseat;
    }

    /// A logout sends TERM. The virtual machine handles a closed terminal and Ctrl-C in the same way.
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there a process cannot be asked to end")
    void aSignalWaitsForTheAnswerThatIsOutAndSendsNothingMore() throws Exception {
        try (OwnProcess reseat = reloading()) {
            reseat.terminate();
            assertTrue(
                    reseat.says(l -> l.startsWith("A reload is still running.")),
                    "it does not wait");
            // Users often ask twice.
            reseat.terminate();
            server.letGo();
            List<String> rest = reseat.rest();
            assertEquals(143, reseat.exitCode(), rest::toString);
            assertTrue(rest.stream().noneMatch(l -> l.startsWith("\tat ")), rest::toString);
        }
        try (JournaledRuns next = start()) {
            ReloadRun run = next.leftBehind(Assertions::fail).getFirst();
            assertEquals(
                    "Stopped before step 2, because the connection was closing.",
                    run.stopped().orElseThrow().why(),
                    "the user hears what was left undone");
            assertNotEquals(Verdict.Word.UNKNOWN, run.verdict().orElseThrow().word());
            assertInstanceOf(StepState.Ended.class, run.steps().getFirst());
            assertTrue(run.steps().stream().skip(1).allMatch(StepState.Pending.class::isInstance));
        }
    }

    @Test
    @DisabledOnOs(value = OS.MAC, disabledReason = "there no variable moves the user's settings")
    void aTourWithItsOwnDataObeysTheUsersReadOnlyMark() throws Exception {
        Path settings = Files.createDirectories(folder.resolve("settings/reseat"));
        Files.writeString(
                settings.resolve("connections.json"),
                "[{\"name\": \"prod\", \"address\": \"%s\", \"readOnly\": \"true\"}]"
                        .formatted(server.address()));
        String above = folder.resolve("settings").toString();
        server.letGo();
        try (OwnProcess reseat =
                new OwnProcess(
                        Map.of(
                                "BAO_ADDR",
                                server.address(),
                                "BAO_TOKEN",
                                practice.token(),
                                "XDG_CONFIG_HOME",
                                above,
                                "APPDATA",
                                above),
                        "--tour",
                        tourWithoutPictures(),
                        "--tour-server",
                        "--tour-mount=auth/corp")) {
            List<String> said = reseat.rest();
            assertEquals(3, reseat.exitCode(), said::toString);
            assertTrue(
                    said.contains("Your connection prod marks this cluster as read-only."),
                    said::toString);
            assertEquals(0, server.reloads());
        }
    }

    @Test
    void aMountThatIsNoPathEndsTheStartWithTheCodeOfAWrongCommandLine() throws Exception {
        String tour = folder.resolve("tour").toString();
        try (OwnProcess reseat =
                new OwnProcess("--tour", tour, "--tour-server", "--tour-mount", "/kv")) {
            assertTrue(reseat.says(l -> l.startsWith("--tour-mount names no mount")));
            assertEquals(2, reseat.exitCode());
        }
    }
}
