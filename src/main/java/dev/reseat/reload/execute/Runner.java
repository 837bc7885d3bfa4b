package dev.reseat.reload.execute;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.Cluster;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Starts plans on one cluster.
public final class Runner {
    private final Cluster cluster;
    private final Journal journal;
    private final RunClock clock;
    private final Executor threads;

    /// @param threads must give each task its own (virtual) thread; never shut it down while a request is in flight
    public Runner(Cluster cluster, Journal journal, RunClock clock, Executor threads) {
        this.cluster = cluster;
        this.journal = journal;
        this.clock = new PacedClock(clock, cluster.pacing());
        this.threads = threads;
    }

    /// Starts a run and returns at once.
    ///
    /// @param secrets the values that the plan's requests need
    /// @param publish receives every change in order, one at a time
    /// @throws JournalException if the run can't be recorded; nothing has been sent then
    /// @throws IllegalArgumentException if the plan can't be sent
    public RunExecution start(ReloadPlan plan, SecretValues secrets, Consumer<Progress> publish)
            throws JournalException {
        if (!plan.sendable()) {
            throw new IllegalArgumentException("this plan has a check that stops it");
        }
        Journal.RunLog log = journal.begin(plan);
        EventRecorder recorder = new EventRecorder(ReloadRun.of(plan), log, clock, publish);
        RunExecution running = new RunExecution(cluster, recorder, clock, threads, secrets);
        try {
            publish.accept(recorder.progress());
            threads.execute(() -> {
                try (log) {
                    running.carryOut();
                } finally {
                    running.end();
                }
            });
        } catch (RuntimeException | Error e) {
            // Nothing has been sent, and no other code would release the run's lock.
            log.close();
            throw e;
        }
        return running;
    }
}
