package dev.reseat.app.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreferencesFileTest {
    @TempDir Path folder;

    private final List<String> troubles = new ArrayList<>();
    private Executor background = Runnable::run;

    private PreferencesFile looks() {
        return new PreferencesFile(folder.resolve("looks.json"), background, troubles::add);
    }

    @Test
    void whatWasKeptIsThereAtTheNextStart() {
        try (PreferencesFile looks = looks()) {
            looks.keep("mounts.columns", "path 190");
            looks.keep("mounts.columns", "path 240");
        }
        assertEquals(Optional.of("path 240"), looks().read("mounts.columns"));
        assertEquals(Optional.empty(), looks().read("nodes.columns"));
        assertTrue(troubles.isEmpty());
    }

    @Test
    void aCrashLosesNothing() {
        looks().keep("mounts.columns", "path 190");
        assertEquals(Optional.of("path 190"), looks().read("mounts.columns"));
    }

    @Test
    void theEndWritesWhatTheBackgroundHasNot() {
        background = _ -> {};
        try (PreferencesFile looks = looks()) {
            looks.keep("mounts.columns", "path 190");
        }
        assertEquals(Optional.of("path 190"), looks().read("mounts.columns"));
    }

    @Test
    void theEndWritesWhatAFullDiskHasRefused() throws IOException {
        Path inTheWay = Files.createFile(folder.resolve("settings"));
        Path file = inTheWay.resolve("looks.json");
        try (PreferencesFile looks = new PreferencesFile(file, background, troubles::add)) {
            looks.keep("mounts.columns", "path 190");
            Files.delete(inTheWay);
        }
        assertTrue(Files.readString(file).contains("path 190"));
    }

    @Test
    void whoChangedNothingLeavesNoFile() {
        looks().close();
        assertFalse(Files.exists(folder.resolve("looks.json")));
    }

    @Test
    void aLookThatAHandMadeNothingCostsNoOther() throws IOException {
        Files.writeString(folder.resolve("looks.json"), "{\"board\":null,\"mounts\":\"dense\"}");
        try (PreferencesFile looks = looks()) {
            looks.keep("nodes", "wide");
        }
        assertEquals(Optional.of("dense"), looks().read("mounts"));
        assertEquals(Optional.of("wide"), looks().read("nodes"));
    }

    @Test
    void aFileWithoutItsFieldIsAsGoodAsNone() throws IOException {
        Files.writeString(folder.resolve("looks.json"), "{}");
        assertEquals(Optional.empty(), looks().read("mounts.columns"));
        assertTrue(troubles.isEmpty());
    }
}
