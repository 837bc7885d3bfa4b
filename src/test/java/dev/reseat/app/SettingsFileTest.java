package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.profile.json.JsonFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFileTest {
    @TempDir Path folder;

    private final List<String> troubles = new ArrayList<>();

    private JsonFile file() {
        return new JsonFile(folder.resolve("deep/settings.json"));
    }

    private void write(String text) throws IOException {
        Path file = folder.resolve("deep/settings.json");
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void readAndWrite() {
        JsonFile file = file();
        file.read(troubles::add);
        file.write(Map.of());
    }

    private Settings read() {
        return Settings.of(file().read(troubles::add));
    }

    @Test
    void whatWasWrittenIsReadAgain() {
        Settings chosen = new Settings("DARK", 120, 1400, 900);
        file().write(chosen.texts());
        assertEquals(chosen, read());
        assertTrue(troubles.isEmpty());
    }

    @Test
    void withoutAFileTheUsualSettingsHold() {
        assertEquals(Settings.USUAL, read());
        assertTrue(troubles.isEmpty());
    }

    @Test
    void aSecondBrokenFileDoesNotReplaceTheFirst() throws IOException {
        for (String broken : List.of("first", "second", "third")) {
            write(broken);
            readAndWrite();
        }
        assertEquals("first", Files.readString(folder.resolve("deep/settings.json.broken")));
        assertEquals("second", Files.readString(folder.resolve("deep/settings.json.broken-2")));
        assertEquals("third", Files.readString(folder.resolve("deep/settings.json.broken-3")));
        assertTrue(troubles.getLast().contains("settings.json.broken-3"), troubles.getLast());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[null, {\"name\":\"a\"}]", "[{\"name\":\"a\"}, 7]", "[[]]", "[] []"})
    void aListOfSomethingElseIsSetAsideBeforeAnotherIsWritten(String text) throws IOException {
        Path path = Files.writeString(folder.resolve("connections.json"), text);
        JsonFile file = new JsonFile(path);
        assertEquals(List.of(), file.readList(troubles::add));
        assertEquals(1, troubles.size());
        assertEquals(text, Files.readString(path), "it may only be unreadable for the moment");
        file.write(List.of(Map.<String, Object>of("name", "a")));
        assertEquals(text, Files.readString(folder.resolve("connections.json.broken")));
    }

    @Test
    void whatCouldNeitherBeReadNorSetAsideIsNotOverwritten() throws IOException {
        // no room for another ending
        Path file = Files.writeString(folder.resolve("c".repeat(250)), "broken");
        JsonFile unreadable = new JsonFile(file);
        assertEquals(List.of(), unreadable.readList(troubles::add));
        assertThrows(
                IOException.class,
                () -> unreadable.write(List.of(Map.<String, Object>of("name", "a"))));
        assertEquals("broken", Files.readString(file));
    }

    /// People link settings to a folder that they back up, and hide them from others.
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "files there have other rights")
    void aLinkAndTheRightsOfItsFileStay() throws IOException {
        Path kept = Files.writeString(folder.resolve("dotfile"), "{}");
        Files.setPosixFilePermissions(kept, PosixFilePermissions.fromString("rw-------"));
        Files.createDirectories(folder.resolve("deep"));
        Files.createSymbolicLink(folder.resolve("deep/settings.json"), kept);
        file().write(Map.of("theme", "DARK"));
        assertTrue(Files.readString(kept).contains("DARK"));
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(kept)));
    }

    @Test
    void fieldsOfAnotherVersionDoNotHurt() throws IOException {
        write("{\"theme\":\"LIGHT\",\"board\":{\"dense\":true}}");
        assertEquals(new Settings("LIGHT", 100, 1280, 800), read());
        assertTrue(troubles.isEmpty());
    }

    @Test
    void numbersAreReadHoweverTheyAreWritten() throws IOException {
        write("{\"textPercent\": 120, \"width\": \"1400\", \"height\": \"tall\"}");
        assertEquals(new Settings("SYSTEM", 120, 1400, 800), read());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"DARK\"",
                "",
                "[\"DARK\"]",
                "120",
                "null",
                "{\"theme\": \"DA",
                "{\"theme\":\"DARK\"} 120"
            })
    void aFileThatIsNoObjectIsSetAside(String text) throws IOException {
        write(text);
        assertEquals(Settings.USUAL, read());
        assertEquals(1, troubles.size());
        readAndWrite();
        assertEquals(text, Files.readString(folder.resolve("deep/settings.json.broken")));
    }

    @Test
    void valuesOutsideTheirBoundsAreMended() {
        assertEquals(new Settings("SYSTEM", 200, 900, 460), new Settings("PINK", 9000, 3, 3));
    }

    @Test
    void aThemeMayBeWrittenInLowerCase() throws IOException {
        write("{\"theme\": \"dark \"}");
        assertEquals("DARK", read().theme());
    }
}
