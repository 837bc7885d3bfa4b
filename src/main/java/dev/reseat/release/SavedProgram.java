package dev.reseat.release;

import dev.reseat.text.ShellWords;
import java.nio.file.Path;

/// The file that holds a program after saving.
public record SavedProgram(Path file, Outcome outcome) {
    public enum Outcome {
        WRITTEN,
        /// The file held the program already, so it still has its owner and capabilities.
        KEPT,
        /// Kept, but this user may not run it. The server's user may be able to.
        KEPT_FOR_OTHERS
    }

    public boolean mayNotRun() {
        return outcome == Outcome.KEPT_FOR_OTHERS;
    }

    /// Says what has happened, and what to do if the file may not run.
    public String sentences() {
        String kept = "Kept %s, because it holds this program already.".formatted(file);
        return switch (outcome) {
            case WRITTEN -> "Saved " + file;
            case KEPT -> kept;
            case KEPT_FOR_OTHERS ->
                    kept + " You may not run it. If the server may not either, run: " + chmod();
        };
    }

    /// Names the command that lets everybody run the file, also through a link.
    String chmod() {
        return "sudo chmod 755 " + ShellWords.posixQuoted(file.toString());
    }
}
