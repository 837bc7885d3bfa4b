package dev.reseat.ui.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.profile.SavedConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectionsTroubleTest {
    @TempDir Path folder;

    private SavedConnections open() {
        return SavedConnections.open(
                folder.resolve("deep/connections.json"),
                new Threads(Runnable::run, Runnable::run),
                List.of());
    }

    @Test
    void theUserLearnsWhyTheConnectionsAreGone() throws IOException {
        Path file = Files.createDirectory(folder.resolve("deep")).resolve("connections.json");
        Files.writeString(file, "[null, {\"address\": \"https://eu\"}]");
        SavedConnections saved = open();
        assertEquals(List.of(), saved.all());
        String trouble = saved.troubleProperty().get();
        assertTrue(trouble.contains("connections.json.broken"), trouble);

        saved.add(SavedConnection.of(Map.of("address", "https://us")));
        assertEquals(trouble, saved.troubleProperty().get(), "the others are still gone");
        assertEquals(saved.all(), open().all());
        assertEquals("", open().troubleProperty().get());
    }

    @Test
    void theUserLearnsThatChangesAreNotSavedUntilTheyAre() throws IOException {
        Path folderThere = Files.writeString(folder.resolve("deep"), "no folder");
        SavedConnections saved = open();
        assertEquals("", saved.troubleProperty().get());
        saved.add(SavedConnection.of(Map.of("address", "https://eu")));
        String trouble = saved.troubleProperty().get();
        assertTrue(trouble.startsWith("Your connections couldn’t be saved"), trouble);

        Files.delete(folderThere);
        saved.add(SavedConnection.of(Map.of("address", "https://us")));
        assertEquals("", saved.troubleProperty().get());
        assertEquals(saved.all(), open().all());
    }
}
