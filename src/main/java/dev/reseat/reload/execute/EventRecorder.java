package dev.reseat.reload.execute;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.RulesVersion;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.reload.verdict.Verdicts;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Numbers the events of a run, writes them to the journal, applies them to the run and then publishes it. Any thread can
/// record; one event is finished before the next one begins.
public final class EventRecorder {
    private static final System.Logger LOG = System.getLogger(EventRecorder.class.getName());

    private final Journal.RunLog log;
    private final RunClock clock;
    private final Consumer<Progress> publish;
    private volatile Progress progress;
    private volatile @Nullable RuntimeException defect;

    /// Creates an event from its number and the present time.
    @FunctionalInterface
    public interface Event {
        ReloadEvent of(long number, Instant at);
    }

    public EventRecorder(
            ReloadRun begun, Journal.RunLog log, RunClock clock, Consumer<Progress> publish) {
        this.log = log;
        this.clock = clock;
        this.publish = publish;
        this.progress = new Progress(begun, "");
    }

    ReloadRun run() {
        return progress.run();
    }

    Progress progress() {
        return progress;
    }

    /// Returns true if all events are on disk.
    boolean recorded() {
        return progress.notRecorded().isEmpty();
    }

    /// Records an event and returns once the journal has it, so that no reader gets ahead of a slow disk.
    public void record(Event event) {
        Instant at = clock.now();
        synchronized (this) {
            add(event.of(progress.run().last() + 1, at));
        }
    }

    /// After a write error nothing more is written, so that the journal never has a gap. The run continues, marked as not
    /// recorded.
    synchronized void add(ReloadEvent event) {
        try {
            String trouble = progress.notRecorded();
            if (trouble.isEmpty()) {
                trouble = write(event);
            }
            progress = new Progress(progress.run().after(event), trouble);
        } catch (RuntimeException e) {
            defect = e;
            throw e;
        }
        try {
            publish.accept(progress);
        } catch (RuntimeException e) {
            // A view may fail, but the answer to the running request must still be recorded.
            LOG.log(System.Logger.Level.ERROR, "showing a run failed", e);
        }
    }

    /// Returns why the journal didn't take the event. Empty if it did.
    private String write(ReloadEvent event) {
        try {
            log.append(event, durable(event));
            return "";
        } catch (JournalException e) {
            LOG.log(System.Logger.Level.ERROR, "the journal did not take an event", e);
            return String.valueOf(e.getMessage());
        }
    }

    /// Returns true for what must survive a power cut: that a request is about to leave, and how it and the run ended.
    private static boolean durable(ReloadEvent event) {
        return event instanceof ReloadEvent.Intended
                || event instanceof ReloadEvent.Requesting
                || event instanceof ReloadEvent.Answered
                || event instanceof ReloadEvent.Closed;
    }

    /// Ends the run with its verdict.
    ///
    /// @param seen false if no window shows the run any more; an end that needs attention then stays open for the next start
    void close(Instant at, boolean seen) {
        Verdict verdict = Verdicts.of(run());
        ReloadEvent closed =
                new ReloadEvent.Closed(
                        run().last() + 1, at, verdict, RulesVersion.CURRENT.version());
        if (seen || !AttentionNeeded.after(run().after(closed))) {
            add(closed);
        }
    }

    /// Runs each task on its own thread until all have ended. Never aborts them, because a request may be in flight. A task that
    /// fails doesn't end the run, but an event that couldn't be applied does.
    void perform(Executor threads, List<Runnable> tasks) {
        CompletableFuture.allOf(
                        tasks.stream()
                                .map(t -> CompletableFuture.runAsync(t, threads))
                                .map(t -> t.exceptionally(EventRecorder::failed))
                                .toArray(CompletableFuture[]::new))
                .join();
        RuntimeException bad = defect;
        if (bad != null) {
            throw bad;
        }
    }

    private static @Nullable Void failed(Throwable e) {
        LOG.log(System.Logger.Level.ERROR, "a task of a run ended badly", e);
        return null;
    }
}
