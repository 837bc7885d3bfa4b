package dev.reseat.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// SQLite gets the journal's path inside a URL.
class JournalFolderTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "plain",
                "100%",
                "a%41",
                "a b+c",
                "#1",
                "mode=memory",
                "why?",
                "a?b&c",
                "a?cache_size=1&b"
            })
    void theJournalIsWrittenInAFolderOfAnyName(String name) throws Exception {
        assumeFalse(OS.WINDOWS.isCurrentOs() && name.contains("?"));
        Path file = folder.resolve(name).resolve("journal.db");

        try (SqliteJournal journal = new JournalPlace(file).open()) {
            journal.begin(Samples.plan()).close();
        }

        assertTrue(Files.size(file) > 0);
        try (Stream<Path> made = Files.list(folder)) {
            assertEquals(List.of(file.getParent()), made.toList());
        }
    }
}
