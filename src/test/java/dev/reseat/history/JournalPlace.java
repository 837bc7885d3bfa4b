package dev.reseat.history;

import dev.reseat.reload.journal.JournalException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;

/// The file of a test's journal. Its clock always shows the time of the samples.
record JournalPlace(Path file) {
    SqliteJournal open() throws JournalException {
        return SqliteJournal.open(file, InstantSource.fixed(Samples.AT));
    }

    /// Starts two runs without ending them, the samples' and a later one.
    void beginTwo() throws JournalException {
        try (SqliteJournal journal = open()) {
            journal.begin(Samples.plan()).close();
            journal.begin(Samples.plan(Samples.LATER)).close();
        }
    }

    /// Changes the file without the journal's knowledge.
    void sql(String statement) throws SQLException {
        try (Connection c = SqliteJournal.connect(file);
                Statement s = c.createStatement()) {
            // On Windows, the usual mode fails to delete the rollback file that an open journal
            // holds.
            s.execute("PRAGMA journal_mode = TRUNCATE");
            s.execute(statement);
        }
    }
}
