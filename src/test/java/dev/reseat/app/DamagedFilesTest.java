package dev.reseat.app;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;

import dev.reseat.fakes.Plans;
import dev.reseat.history.SqliteJournal;
import dev.reseat.reload.Pace;
import dev.reseat.ui.window.fixtures.Headless;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Starts the complete program with files that it can't read.
@Headless
class DamagedFilesTest {
    @TempDir private Path folder;

    @Test
    void theWindowOpensAndSaysSo() throws Exception {
        List<String> files =
                List.of(
                        "settings.json",
                        "looks.json",
                        "connections.json",
                        "rehearsals.json",
                        "journal.db");
        for (String file : files) {
            Files.writeString(folder.resolve(file), "damaged ".repeat(100));
        }
        OpenProgram program = new OpenProgram(folder, Map.of());
        try {
            for (String file : files) {
                until(() -> told().contains(file));
            }
        } finally {
            program.end();
        }
    }

    @Test
    void everyInterruptedReloadWhoseRecordIsUnreadableIsNamed() throws Exception {
        Path file = folder.resolve("journal.db");
        try (SqliteJournal journal = SqliteJournal.open(file, Clock.systemUTC())) {
            for (int run = 0; run < 2; run++) {
                journal.begin(Plans.ofAuths(Pace.CAREFUL, "corp-partners")).close();
            }
        }
        try (Connection sql = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement damage = sql.createStatement()) {
            damage.execute("UPDATE run SET plan = '{}'");
            damage.execute("UPDATE summary SET what = 'reload ' || run");
        }
        OpenProgram program = new OpenProgram(folder, Map.of());
        try {
            until(() -> told().contains("“reload 1”") && told().contains("“reload 2”"));
        } finally {
            program.end();
        }
    }

    /// What the window says about files.
    private static String told() {
        Scene scene = OpenProgram.stages().getFirst().getScene();
        Label settings = (Label) scene.lookup("#connect-connections-trouble");
        Node journal = scene.lookup("#run-left");
        return (settings == null ? "" : settings.getText())
                + (journal == null ? "" : journal.getAccessibleText());
    }
}
