package dev.reseat.reload.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Plans;
import dev.reseat.vault.plugins.ReleaseFolder;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyScriptTest {
    private static final List<String> NODES = List.of("bao-1", "bao-2");
    private static final String FILL_IN = "replace each FILE";
    private static final String FOLDER =
            CopyScript.ofFolder(
                    new ReleaseFolder("docs_2.0.0_linux_amd64", "docs"), Plans.NEW, NODES);

    private static String file(String name) {
        return CopyScript.ofFile(name, Plans.NEW, NODES);
    }

    /// Counts only notes above the first function, where the user fills in.
    private static long notes(String script, String words) {
        return script.lines()
                .takeWhile(line -> !line.contains("() {"))
                .filter(line -> line.startsWith(": '") && line.contains(words))
                .count();
    }

    @Test
    void onlyAnUnknownFileMustBeFilledIn() {
        assertEquals(1, notes(file(CopyScript.UNKNOWN_FILE), FILL_IN));
        assertEquals(0, notes(file("docs"), FILL_IN));
        assertEquals(0, notes(file("FILE_v2"), FILL_IN));
        assertEquals(0, notes(FOLDER, FILL_IN));
    }

    @Test
    void aStoredCallForAFolderStillMerges() {
        String stored = FOLDER.replace("\ncopy_file docs", "\ncopy_folder docs");

        assertEquals(FOLDER, CopyScript.joined(List.of(stored)));
    }

    @Test
    void mergedScriptsHaveEachNoteOnce() {
        String unknown = file(CopyScript.UNKNOWN_FILE);
        String other = CopyScript.ofFile(CopyScript.UNKNOWN_FILE, Plans.OLD, NODES);

        String merged = CopyScript.joined(List.of(file("docs"), unknown, FOLDER, other));

        assertEquals(1, notes(merged, FILL_IN));
        assertEquals(merged, CopyScript.joined(List.of(merged, FOLDER)));
    }
}
