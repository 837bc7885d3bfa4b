package dev.reseat.history;

import dev.reseat.history.JournalFile.EventRow;
import dev.reseat.history.JournalFile.PlanRow;
import dev.reseat.history.JournalFile.Row;
import dev.reseat.history.RunLocks.Lease;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.RunName;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.text.TextFile;
import dev.reseat.vault.address.Site;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.sqlite.SQLiteConfig;
import tools.jackson.core.JacksonException;

/// Stores the journal in one SQLite file, with a folder of lock files next to it. Several Reseats can use it at once.
/// SQLite separates their writes, and [RunLocks] their runs. All calls block until the journal's thread has finished.
///
/// Durable events, the start and the end of a run are on disk when the call returns. Other events are queued, and follow soon
/// after. If one can't be written, the next call of its log throws.
public final class SqliteJournal implements Journal {
    private static final int BUSY_MILLIS = 5000;

    /// Number of events to read at once. Between two pieces, other threads can use the file.
    private static final int PIECE = 2000;

    private final InstantSource clock;
    private final RunLocks leases;
    private final JournalErrors errors;
    private final JournalThread thread;

    @FunctionalInterface
    interface Connections {
        Connection open(Path file) throws SQLException;
    }

    SqliteJournal(Path file, InstantSource clock, Connections connections) throws JournalException {
        this.clock = clock;
        this.errors = new JournalErrors(file);
        this.leases = new RunLocks(file.toAbsolutePath());
        if (!TextFile.absent(file) && !Files.isReadable(file)) {
            throw errors.ofAnotherAccount();
        }
        try {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            OwnerOnly.create(file);
            this.thread = new JournalThread(() -> opened(connections.open(file)));
        } catch (ExecutionException e) {
            throw errors.of(e);
        } catch (IOException e) {
            throw errors.folder(e);
        }
    }

    private static JournalFile opened(Connection connection) throws SQLException {
        try {
            return new JournalFile(connection);
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /// Opens the journal. Creates it with its folder if it doesn't exist, and migrates an older one.
    ///
    /// @param clock provides the start times of runs
    /// @throws JournalException if it is damaged, locked, not writable, or belongs to another program or a newer Reseat; it
    ///     stays as it is
    public static SqliteJournal open(Path file, InstantSource clock) throws JournalException {
        return new SqliteJournal(file, clock, SqliteJournal::connect);
    }

    static Connection connect(Path file) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setBusyTimeout(BUSY_MILLIS);
        config.enforceForeignKeys(true);
        // The driver reads options after a `?`. Path.toUri makes a host of a Windows share, which
        // SQLite refuses.
        String path = URLEncoder.encode(file.toAbsolutePath().toString(), StandardCharsets.UTF_8);
        return config.createConnection("jdbc:sqlite:file:" + path.replace("+", "%20"));
    }

    @Override
    public RunLog begin(ReloadPlan plan) throws JournalException {
        // Lock first: another process may take over a stored run that isn't locked.
        Lease lease =
                lease(plan.id()).orElseThrow(() -> errors.refused("another Reseat holds this run"));
        try {
            if (call(file -> file.plan(plan.id())).isPresent()) {
                throw errors.refused("this run has been begun before");
            }
            Instant at = clock.instant();
            String json = StoredJson.of(plan);
            long ordinal =
                    call(file ->
                            file.write(f -> {
                                long run = f.insertRun(plan.id(), at, json);
                                f.putSummary(run, plan.origin(), RunName.title(plan), "", "");
                                f.putTouched(run, TouchedItem.by(plan));
                                return run;
                            }));
            return new SqliteRunLog(
                    thread, errors, new SqliteRunLog.Begun(ordinal, plan, lease), 0);
        } catch (JournalException | RuntimeException e) {
            lease.close();
            throw e;
        }
    }

    @Override
    public void addLateReports(RunId run, List<ReloadEvent.Reported> late) throws JournalException {
        Optional<PlanRow> row = call(file -> file.plan(run)).filter(PlanRow::closed);
        Optional<Lease> lease = row.isEmpty() ? Optional.empty() : lease(run);
        if (lease.isEmpty()) {
            return;
        }
        try {
            long number = stored(row.get()).events().size();
            List<Row> rows = new ArrayList<>();
            for (ReloadEvent.Reported e : late) {
                number++;
                rows.add(
                        new Row(
                                row.get().ordinal(),
                                number,
                                StoredJson.of(
                                        new ReloadEvent.Reported(
                                                number, e.at(), e.status(), e.poll()))));
            }
            call(file ->
                    file.write(f -> {
                        f.insertEvents(rows);
                        return true;
                    }));
        } finally {
            lease.get().closeForGood();
        }
    }

    @Override
    public List<Unfinished> recover(Consumer<JournalException> unreadable) throws JournalException {
        List<Unfinished> found = new ArrayList<>();
        for (RunId id : call(JournalFile::open)) {
            try {
                Optional<Lease> lease = lease(id);
                if (lease.isPresent()) {
                    recover(id, lease.get()).ifPresent(found::add);
                }
            } catch (JournalException e) {
                // One unreadable run must not hide the others.
                unreadable.accept(e);
            }
        }
        return List.copyOf(found);
    }

    private Optional<Unfinished> recover(RunId id, Lease lease) throws JournalException {
        boolean kept = false;
        try {
            // Read while holding the lock, because its last holder may have closed the run.
            Optional<PlanRow> row = call(file -> file.plan(id));
            if (row.isEmpty() || row.get().closed()) {
                return Optional.empty();
            }
            Stored stored = stored(row.get());
            SqliteRunLog log =
                    new SqliteRunLog(
                            thread,
                            errors,
                            new SqliteRunLog.Begun(row.get().ordinal(), stored.plan(), lease),
                            stored.events().size());
            kept = true;
            return Optional.of(new Unfinished(stored, log));
        } finally {
            if (!kept) {
                lease.close();
            }
        }
    }

    @Override
    public List<Summary> recent(int limit) throws JournalException {
        return call(file -> file.recent(limit));
    }

    @Override
    public List<Summary> touching(TouchedItem what, Site site, int limit) throws JournalException {
        return call(file -> file.touching(what, site, limit));
    }

    @Override
    public String revision() throws JournalException {
        return call(JournalFile::revision);
    }

    @Override
    public List<Outline> sinceFirstTrouble() throws JournalException {
        return call(JournalFile::sinceFirstTrouble);
    }

    @Override
    public Optional<Stored> read(RunId run) throws JournalException {
        Optional<PlanRow> row = call(file -> file.plan(run));
        return row.isEmpty() ? Optional.empty() : Optional.of(stored(row.get()));
    }

    /// Parses a run. Linear in the number of events.
    private Stored stored(PlanRow row) throws JournalException {
        String which = "the plan";
        try {
            ReloadPlan plan = StoredJson.plan(row.plan());
            List<ReloadEvent> events = new ArrayList<>();
            List<EventRow> piece = List.of();
            do {
                long after = piece.isEmpty() ? 0 : piece.getLast().number();
                piece = call(file -> file.events(row.ordinal(), after, PIECE));
                for (EventRow event : piece) {
                    which = "event " + event.number();
                    events.add(StoredJson.event(event.body()));
                }
            } while (piece.size() == PIECE);
            return new Stored(plan, OldSentences.withRemarks(plan, events));
        } catch (JacksonException e) {
            String end = row.closed() ? "" : ", which has no verdict";
            throw errors.unreadable(which + " of " + row.name() + end, e);
        }
    }

    private Optional<Lease> lease(RunId run) throws JournalException {
        try {
            return leases.take(run);
        } catch (IOException e) {
            throw errors.folder(e);
        } catch (IllegalArgumentException e) {
            throw errors.refused(e.getMessage() == null ? "the run has no name" : e.getMessage());
        }
    }

    private <T> T call(JournalThread.Work<T> work) throws JournalException {
        try {
            return thread.call(work);
        } catch (ExecutionException e) {
            throw errors.of(e);
        }
    }

    @Override
    public void close() {
        thread.end();
        leases.close();
    }
}
