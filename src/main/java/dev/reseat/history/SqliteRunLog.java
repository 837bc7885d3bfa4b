package dev.reseat.history;

import dev.reseat.history.JournalFile.Row;
import dev.reseat.history.RunLocks.Lease;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunName;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/// Log of one run in the file. Counts its events to refuse a wrong number. After a write error it refuses everything, so
/// that the record never has a gap.
final class SqliteRunLog implements Journal.RunLog, JournalThread.Source {
    private final JournalThread thread;
    private final JournalErrors errors;
    private final Begun begun;
    private long last;
    private boolean runClosed;
    private boolean given;
    private volatile @Nullable Throwable lost;

    /// The run with its plan and lock.
    record Begun(long ordinal, ReloadPlan plan, Lease lease) {}

    SqliteRunLog(JournalThread thread, JournalErrors errors, Begun begun, long last) {
        this.thread = thread;
        this.errors = errors;
        this.begun = begun;
        this.last = last;
    }

    @Override
    public boolean broken() {
        return lost != null;
    }

    @Override
    public void lost(Throwable cause) {
        lost = cause;
    }

    @Override
    public void append(ReloadEvent event, boolean durable) throws JournalException {
        CompletableFuture<Boolean> written;
        synchronized (this) {
            check(event);
            String body = StoredJson.of(event);
            Row row = new Row(begun.ordinal(), event.number(), body);
            if (event instanceof ReloadEvent.Closed c) {
                close(row, c);
                return;
            }
            written = thread.append(this, row);
            last = event.number();
        }
        if (durable) {
            await(written);
        }
    }

    private void check(ReloadEvent event) throws JournalException {
        Throwable earlier = lost;
        if (earlier != null) {
            throw errors.of(earlier);
        }
        if (given) {
            throw errors.refused("the log of this run has been closed");
        }
        if (event.number() != last + 1) {
            throw errors.refused(
                    "event " + event.number() + " came where " + (last + 1) + " was due");
        }
    }

    /// Always durable: the end of a run, its closed mark and its row in the history are one transaction.
    private void close(Row row, ReloadEvent.Closed event) throws JournalException {
        Verdict verdict = event.verdict();
        try {
            thread.call(file -> {
                Throwable earlier = lost;
                if (earlier != null) {
                    throw new SQLException("an earlier event was lost", earlier);
                }
                return file.write(f -> {
                    f.insertEvents(List.of(row));
                    f.markClosed(begun.ordinal());
                    f.putSummary(
                            begun.ordinal(),
                            begun.plan().origin(),
                            RunName.title(begun.plan()),
                            verdict.word().label(),
                            verdict.sentence());
                    return true;
                });
            });
            last = event.number();
            runClosed = true;
        } catch (ExecutionException e) {
            Throwable earlier = lost;
            lost = earlier == null ? e : earlier;
            throw errors.of(earlier == null ? e : earlier);
        }
    }

    private void await(CompletableFuture<Boolean> written) throws JournalException {
        try {
            JournalThread.await(written);
        } catch (ExecutionException e) {
            Throwable first = lost;
            throw errors.of(first == null ? e : first);
        }
    }

    @Override
    public synchronized void close() {
        if (given) {
            return;
        }
        given = true;
        try {
            // No other process may take over the run while its rows still wait.
            thread.call(_ -> true);
        } catch (ExecutionException e) {
            System.getLogger(SqliteRunLog.class.getName())
                    .log(System.Logger.Level.DEBUG, "the journal ended before this log", e);
        }
        if (runClosed) {
            begun.lease().closeForGood();
        } else {
            begun.lease().close();
        }
    }
}
