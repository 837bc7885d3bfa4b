package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DarkDesktopTest {
    @Test
    void aStartKnowsTheLastStyleOfGnomeBeforeItsFirstFrame(@TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve("looks.json"), "{\"dark-desktop\":\"true\"}");

        try (App app = OpenProgram.app(folder, Map.of(), Runnable::run)) {
            assertTrue(app.model().darkDesktopProperty().get());
        }
    }
}
