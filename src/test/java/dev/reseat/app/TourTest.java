package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.history.SqliteJournal;
import dev.reseat.profile.json.JsonFile;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.tour.CellsFile;
import dev.reseat.tour.Tour;
import dev.reseat.tour.TourStage;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.image.WritableImage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the complete program without a user: window, client, practice cluster, runner, journal.
@Tag("slow")
@Order(1) // starts first, because it takes longest
@ResourceLock(value = "windows", mode = ResourceAccessMode.READ)
class TourTest {
    @TempDir Path folder;

    private final List<String> lines = new ArrayList<>();

    @BeforeAll
    static void toolkit() {
        Toolkit.start();
    }

    private void walk() {
        try (ProgramWindow program = ProgramWindow.show(folder)) {
            App app = program.app();
            Window window = program.window();
            Path tour = folder.resolve("tour");
            int code = tour(app, window, tour, lines::add).walk();
            assertEquals(0, code, () -> String.join("\n", lines));
        }
    }

    private static Tour tour(App app, Window window, Path folder, Consumer<String> out) {
        return new Tour(
                new Options().tourInto(folder),
                app.tourProgram(),
                new TourStage(window.stage(), Platform::runLater, app.model(), folder),
                out);
    }

    private static List<String> states(JsonNode cells, String node) {
        List<String> states = new ArrayList<>();
        for (JsonNode c : cells.path("cells")) {
            if (c.path("node").asString("").equals(node)) {
                states.add(c.path("mount").asString("") + " " + c.path("state").asString(""));
            }
        }
        return states.stream().sorted().toList();
    }

    /// One tour for all of it, because it takes long.
    @Test
    void theTourProvesEveryChangeAtEveryNodeAndLeavesPicturesAndTheJournalsCells()
            throws IOException, JournalException {
        walk();
        JsonNode cells =
                new JsonMapper().readTree(Files.readAllBytes(folder.resolve("tour/cells.json")));
        for (String node : List.of("bao-0", "bao-1", "bao-2", "bao-3", "bao-4")) {
            assertEquals(
                    List.of(
                            "auth/corp-ci/ proved",
                            "auth/corp-partners/ proved",
                            "auth/corp/ proved"),
                    states(cells, node));
        }
        // One of the three mounts already ran the new binary, which only the logs can prove.
        assertEquals("verified", cells.path("verdict").asString(""));
        assertTrue(
                lines.stream().anyMatch(l -> l.matches(" +bao-4 +auth/corp/ +verified.*")),
                () -> String.join("\n", lines));
        try (SqliteJournal journal =
                SqliteJournal.open(folder.resolve("journal.db"), Clock.systemUTC())) {
            Journal.Summary summary = journal.recent(3).getLast();
            ReloadRun run = journal.read(summary.run()).orElseThrow().run();
            assertEquals(
                    new String(JsonFile.bytes(CellsFile.of(run)), StandardCharsets.UTF_8),
                    Files.readString(folder.resolve("tour/cells.json")));
        }
        assertTrue(
                lines.stream().anyMatch(l -> l.matches(" +bao-3 +auth/corp-partners/ +down.*")),
                "the second part begins with a failure");
        assertTrue(
                lines.reversed().stream()
                        .filter(l -> l.contains("  auth/corp"))
                        .limit(5)
                        .noneMatch(l -> l.contains("  down")),
                "and ends with its repair");
        assertPictures();
        try (Stream<Path> files = Files.walk(folder)) {
            assertTrue(files.noneMatch(TourTest::holdsThePracticeToken));
        }
    }

    private void assertPictures() throws IOException {
        for (String screen :
                List.of(
                        "connect",
                        "board",
                        "plugins",
                        "nodes",
                        "mounts",
                        "plan",
                        "confirm",
                        "board-progress",
                        "progress",
                        "verdict",
                        "board-verdict",
                        "repair-verdict",
                        "repaired")) {
            for (String theme : List.of("light", "dark")) {
                Path picture = folder.resolve("tour/" + screen + "-" + theme + "-1280x800.png");
                assertTrue(Files.size(picture) > 10_000, picture::toString);
            }
        }
    }

    @Test
    void aPictureOfOneColorIsNoPicture() {
        WritableImage image = new WritableImage(40, 40);
        assertTrue(TourStage.isBlank(image));
        IntStream.range(0, 40).forEach(x -> image.getPixelWriter().setArgb(x, 0, 0xff000000 + x));
        assertFalse(TourStage.isBlank(image));
    }

    @Test
    void aDefectEndsTheTourWithAWordAndACode() {
        try (App app = Toolkit.on(() -> OpenProgram.app(folder, Map.of(), Platform::runLater))) {
            Window window = Toolkit.on(() -> app.window(1280, 800));
            Tour tour =
                    tour(
                            app,
                            window,
                            folder.resolve("tour"),
                            line -> {
                                lines.add(line);
                                if (lines.size() == 1) {
                                    throw new IllegalStateException("a hole in the floor");
                                }
                            });
            assertEquals(1, tour.walk());
        }
        assertTrue(lines.getLast().contains("a hole in the floor"), lines::toString);
    }

    /// The practice token begins with this text. No file may contain it.
    private static boolean holdsThePracticeToken(Path file) {
        try {
            return Files.isRegularFile(file)
                    && new String(
                                    Files.readAllBytes(file),
                                    java.nio.charset.StandardCharsets.ISO_8859_1)
                            .contains("practice-root-");
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
