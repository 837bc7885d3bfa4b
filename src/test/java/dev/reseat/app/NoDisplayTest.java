package dev.reseat.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.system.Display;
import dev.reseat.servers.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs the complete program as its own process without a usable display.
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class NoDisplayTest {
    @TempDir Path folder;

    /// Starts it as from a menu, on a desktop that has only the second of the programs for dialogs.
    private void endsSaying(String variable, String display, String beginning) throws Exception {
        Path dialog = folder.resolve("kdialog");
        Files.writeString(
                dialog, "#!/bin/sh\necho \"$4\" > \"$0.part\"; /bin/mv \"$0.part\" \"$0.text\"");
        assertTrue(dialog.toFile().setExecutable(true));
        Map<String, String> desktop = Map.of(variable, display, "PATH", folder.toString());
        try (OwnProcess reseat = OwnProcess.with(desktop, "--data", folder.toString())) {
            assertTrue(reseat.says(l -> l.startsWith(beginning)));
            assertEquals(1, reseat.exitCode());
        }
        Path shown = folder.resolve("kdialog.text");
        Await.until("the dialog opens", () -> Files.exists(shown));
        assertTrue(Files.readString(shown).contains(beginning));
    }

    /// A tour begins with a line for each variable and token file that it can't use.
    @Test
    void thePracticeTourReadsNeitherVariablesNorTokenFile() throws Exception {
        Files.writeString(folder.resolve(".vault-token"), "not a token");
        Map<String, String> user = Map.of("HOME", folder.toString(), "VAULT_HEADERS", "{");
        try (OwnProcess reseat =
                new OwnProcess(user, "--tour", folder.resolve("tour").toString())) {
            assertTrue(
                    reseat.says(line -> {
                        assertFalse(
                                line.contains("VAULT_HEADERS") || line.contains(".vault-token"),
                                line);
                        return line.startsWith("Starting practice");
                    }));
        }
    }

    @Test
    void waylandAloneIsSaidWithWhatToDo() throws Exception {
        endsSaying("WAYLAND_DISPLAY", "wayland-0", Display.XWAYLAND);
    }

    @Test
    void aDisplayThatCannotBeOpenedEndsTheStart() throws Exception {
        endsSaying("DISPLAY", ":65000", "Reseat could not open a window:");
    }
}
