package dev.reseat.history;

import dev.reseat.history.JournalFile.Row;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// The only thread that uses SQLite. It works in order. Events that wait together are committed together, so many readings
/// cost one transaction per batch.
final class JournalThread {
    /// Maximum number of waiting events. It slows a faster writer down to the speed of the disk.
    private static final int WAITING = 4096;

    private final ThreadPoolExecutor thread =
            new ThreadPoolExecutor(
                    1,
                    1,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().name("journal").daemon().factory());
    private final Semaphore room = new Semaphore(WAITING);
    private final JournalFile file;

    // Used only by the thread.
    private final List<Append> batch = new ArrayList<>();

    /// A query, or a change with its own transaction.
    @FunctionalInterface
    interface Work<T> {
        T on(JournalFile file) throws SQLException;
    }

    /// The log of one run. After losing a row it writes no later one.
    interface Source {
        /// Returns true if an earlier row was lost.
        boolean broken();

        void lost(Throwable cause);
    }

    private record Append(Source source, Row row, CompletableFuture<Boolean> done) {}

    /// Starts the thread, which opens the file.
    ///
    /// @throws ExecutionException with the exception of opening; the thread has then ended
    JournalThread(Callable<JournalFile> opening) throws ExecutionException {
        try {
            file = await(thread.submit(opening));
        } catch (ExecutionException e) {
            thread.shutdown();
            throw e;
        }
    }

    /// Queues a row. The result completes once it is committed.
    CompletableFuture<Boolean> append(Source source, Row row) {
        Append append = new Append(source, row, new CompletableFuture<>());
        room.acquireUninterruptibly();
        try {
            thread.execute(() -> take(append));
        } catch (RejectedExecutionException e) {
            room.release();
            append.done().completeExceptionally(closed(e));
        }
        return append.done();
    }

    private static SQLException closed(RejectedExecutionException e) {
        return new SQLException("the journal has been closed", e);
    }

    private void take(Append append) {
        room.release();
        batch.add(append);
        if (thread.getQueue().isEmpty() || batch.size() >= WAITING) {
            write();
        }
    }

    private void write() {
        List<Append> sound = new ArrayList<>(batch);
        batch.clear();
        try {
            sound.removeIf(JournalThread::refuseIfBroken);
            if (!sound.isEmpty()) {
                file.write(f -> {
                    f.insertEvents(sound.stream().map(Append::row).toList());
                    return true;
                });
                sound.forEach(a -> a.done().complete(true));
            }
        } catch (Throwable e) {
            // Each writer waits for its result, whatever happened.
            sound.forEach(a -> a.source().lost(e));
            sound.forEach(a -> a.done().completeExceptionally(e));
        }
    }

    /// Fails an append whose log has lost an earlier event. Returns true if it did.
    private static boolean refuseIfBroken(Append append) {
        return append.source().broken()
                && append.done()
                        .completeExceptionally(new SQLException("an earlier event was lost"));
    }

    /// Runs the work after all earlier events and waits for it.
    ///
    /// @throws ExecutionException with the exception of the work
    <T> T call(Work<T> work) throws ExecutionException {
        try {
            return await(
                    thread.submit(() -> {
                        write();
                        return work.on(file);
                    }));
        } catch (RejectedExecutionException e) {
            throw new ExecutionException(closed(e));
        }
    }

    /// Writes all queued events, closes the file and ends the thread.
    synchronized void end() {
        if (thread.isShutdown()) {
            return;
        }
        try {
            call(f -> {
                f.close();
                return true;
            });
        } catch (ExecutionException e) {
            System.getLogger(JournalThread.class.getName())
                    .log(System.Logger.Level.WARNING, "the journal did not close cleanly", e);
        }
        thread.shutdown();
    }

    /// Waits for a result. Restores a caller's interrupt afterwards, because stopping halfway would be worse than a late
    /// result.
    static <T> T await(Future<T> answer) throws ExecutionException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return answer.get();
                } catch (InterruptedException _) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
