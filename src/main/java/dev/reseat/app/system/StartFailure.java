package dev.reseat.app.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import dev.reseat.tunnel.ChildProcesses;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Tells the user why Reseat doesn't start. A start from a menu has no terminal, so the system shows a dialog too. JavaFX can't,
/// because it may be the part that failed.
public final class StartFailure {
    private static final String TITLE = "Reseat couldn’t start";

    /// `MB_ICONERROR | MB_SETFOREGROUND`
    private static final int ERROR_IN_FRONT = 0x10 | 0x10000;

    private StartFailure() {}

    /// Shows the reason on the terminal, or in a dialog.
    ///
    /// @param unattended true for a tour or a command, which must never open a dialog
    public static void tell(String why, boolean unattended, Map<String, String> environment) {
        Terminal.err(why);
        if (unattended) {
            return;
        }
        String system = System.getProperty("os.name", "");
        if (system.startsWith("Windows")) {
            // Scripts use reseat-console.exe, and nobody would close its box.
            if (System.getProperty("jpackage.app-path", "")
                    .toLowerCase(Locale.ROOT)
                    .endsWith("reseat.exe")) {
                messageBox(why);
            }
        } else if (Terminal.console().isEmpty()
                && Display.of(system, environment) != Display.NONE) {
            startFirst(dialogs(system, why));
        }
    }

    /// Returns commands that show a text, the best first.
    private static List<List<String>> dialogs(String system, String why) {
        // The title comes first, so that no program parses the text as an option or as HTML.
        String text = TITLE + ".\n\n" + why;
        if (system.startsWith("Mac")) {
            return List.of(
                    List.of(
                            "/usr/bin/osascript",
                            "-e",
                            "on run argv",
                            "-e",
                            "display alert \"Reseat\" message (item 1 of argv) as critical",
                            "-e",
                            "end run",
                            text));
        }
        return List.of(
                List.of("zenity", "--error", "--title", "Reseat", "--no-markup", "--text", text),
                List.of("kdialog", "--title", "Reseat", "--error", text),
                List.of("notify-send", "--urgency", "critical", "Reseat", text),
                List.of("xmessage", "-center", text));
    }

    /// Doesn't wait for the dialog, so a script gets the exit code at once.
    private static void startFirst(List<List<String>> commands) {
        for (List<String> command : commands) {
            try {
                ChildProcesses.start(
                        new ProcessBuilder(command)
                                .redirectOutput(Redirect.DISCARD)
                                .redirectError(Redirect.DISCARD));
                return;
            } catch (IOException _) {
                // This program isn't installed.
            }
        }
    }

    /// Shows a message box of Windows and waits for it.
    @SuppressWarnings("restricted")
    private static void messageBox(String why) {
        try (Arena arena = Arena.ofConfined()) {
            Linker.nativeLinker()
                    .downcallHandle(
                            SymbolLookup.libraryLookup("user32", arena).findOrThrow("MessageBoxW"),
                            FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_INT))
                    .invoke(
                            MemorySegment.NULL,
                            arena.allocateFrom(why, UTF_16LE),
                            arena.allocateFrom(TITLE, UTF_16LE),
                            ERROR_IN_FRONT);
        } catch (Throwable e) {
            // A method handle declares every throwable.
            Terminal.err("No message box either: " + e);
        }
    }
}
