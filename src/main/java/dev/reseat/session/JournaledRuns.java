package dev.reseat.session;

import dev.reseat.history.RunReports;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Reporting;
import dev.reseat.reload.RunId;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.execute.CheckAgain;
import dev.reseat.reload.execute.CrashRecovery;
import dev.reseat.reload.execute.RunClock;
import dev.reseat.reload.execute.RunExecution;
import dev.reseat.reload.execute.Runner;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.Leftovers;
import dev.reseat.reload.rehearsal.ProgramRow;
import dev.reseat.reload.rehearsal.Rehearsal;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalTurns;
import dev.reseat.reload.rehearsal.TemporaryMounts;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.reload.rehearsal.TrialResult;
import dev.reseat.reload.rehearsal.TrialRunner;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.snapshot.FailedReload;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs plans for all sessions and records them. Opens the journal on first use, so that it doesn't delay the window.
public final class JournaledRuns implements Runs, RunHistory, AutoCloseable {
    /// Limits the wait for an earlier trial, which the user has canceled.
    private static final Duration TRIAL_ENDS = Duration.ofSeconds(5);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private static final System.Logger LOG = System.getLogger(JournaledRuns.class.getName());

    /// After this time, the server has dropped the reports on a reload.
    private static final Duration REPORTS_KEPT = Duration.ofHours(1);

    private final Opening opening;
    private final RunClock clock;
    private final Executor threads;
    private final TemporaryMounts temporaryMounts;
    private final RehearsalTurns turns = new RehearsalTurns();
    private final List<Begun> begun = new CopyOnWriteArrayList<>();
    private final Object starting = new Object();
    private final RunMemory memory = new RunMemory();
    private volatile boolean finishing;
    private volatile CompletableFuture<Void> prepared = CompletableFuture.completedFuture(null);

    /// The run that was left last, which may still be starting.
    private volatile @Nullable RunId leftLast;

    private volatile Consumer<DetachedRun> left = _ -> {};
    private final List<Consumer<Progress>> followers = new CopyOnWriteArrayList<>();
    private final List<CrashRecovery> recoveries = new CopyOnWriteArrayList<>();
    private @Nullable Journal journal;
    private boolean closed;

    /// A run, and the connection that it keeps open.
    private static final class Begun implements StartResult.Begun {
        final RunExecution running;
        final CompletableFuture<Void> over = new CompletableFuture<>();
        volatile boolean finishes;
        volatile boolean left;

        Begun(RunExecution running) {
            this.running = running;
        }

        boolean is(RunId run) {
            return running.progress().run().plan().id().equals(run);
        }

        DetachedRun told() {
            return new DetachedRun(
                    running.progress().run(), over.isDone(), running::stopAfterThisStep);
        }

        @Override
        public void stopAfterThisStep() {
            running.stopAfterThisStep();
        }

        @Override
        public void stopWatching() {
            running.stopWatching();
        }

        @Override
        public void finishInBackground() {
            finishes = true;
        }

        @Override
        public Progress progress() {
            return running.progress();
        }

        @Override
        public boolean ended() {
            return running.ended();
        }

        void close(Cluster cluster, Cluster.Hold hold) {
            try (hold) {
                running.awaitEnd();
                // After a long silence the request is still open.
                cluster.awaitReloads();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                over.complete(null);
            }
        }
    }

    @FunctionalInterface
    public interface Opening {
        Journal open() throws JournalException;

        /// Returns false if there is no journal yet. Reading the failures then doesn't create one.
        default boolean exists() {
            return true;
        }
    }

    /// @param temporaryMounts what rehearsals may have left behind
    public JournaledRuns(
            Opening opening, RunClock clock, Executor threads, TemporaryMounts temporaryMounts) {
        this.temporaryMounts = temporaryMounts;
        this.opening = opening;
        this.clock = clock;
        this.threads = threads;
    }

    private synchronized Journal journal() throws JournalException {
        if (closed) {
            throw new JournalException("Reseat is closing.", new IllegalStateException("closed"));
        }
        if (journal == null) {
            journal = opening.open();
        }
        return journal;
    }

    @Override
    public void connected(Connection on) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        prepared = done;
        threads.execute(() -> {
            try {
                recallUnsaved(on);
                if (!temporaryMounts.all().isEmpty() && on.unmarked().isEmpty()) {
                    Leftovers leftovers =
                            new Leftovers(on.cluster(), on.address(), clock, temporaryMounts);
                    inTurn(
                            on,
                            turns.take(on.site()),
                            () -> {
                                leftovers.removeAll();
                                return true;
                            });
                }
            } finally {
                done.complete(null);
            }
        });
    }

    /// Blocks until the newest connection knows the journal, and what an interrupted rehearsal left there is removed.
    public void awaitConnected() {
        prepared.join();
        awaitAll();
    }

    @Override
    public RehearsalResult askNodes(
            Connection on, List<PlannedNode> nodes, List<PluginChange> builds) {
        return ProgramRow.ofAll(on.cluster(), nodes, builds, threads);
    }

    @Override
    public RehearsalResult rehearse(
            Connection on, ReloadPlan plan, Consumer<RehearsalResult> publish) {
        // The other one's request may never end, and must not be cut.
        RehearsalTurns.Turn turn = turns.tryTake(on.site()).orElse(null);
        if (turn == null) {
            return new RehearsalResult(
                    List.of(),
                    "Nothing was tried, because another rehearsal is still waiting for its server. Try again when that has answered or restarted.");
        }
        Predicate<PluginChange> hasVariables = change -> hasVariables(plan.origin().site(), change);
        Rehearsal rehearsal =
                new Rehearsal(
                        on.cluster(),
                        on.address(),
                        clock,
                        temporaryMounts,
                        own -> journal().begin(own));
        return inTurn(on, turn, () -> rehearsal.run(plan, hasVariables, publish))
                .orElse(RehearsalResult.NONE);
    }

    @Override
    public Optional<List<TrialResult>> tryFirst(
            Connection on, ReloadPlan plan, List<Trial> trials) {
        Duration until = clock.elapsed().plus(TRIAL_ENDS);
        Optional<RehearsalTurns.Turn> turn = turns.tryTakeAfterResults(on.site());
        while (turn.isEmpty() && clock.elapsed().compareTo(until) < 0) {
            clock.pause(BETWEEN_LOOKS);
            turn = turns.tryTakeAfterResults(on.site());
        }
        TrialRunner runner =
                new TrialRunner(
                        on.cluster(),
                        on.address(),
                        clock,
                        temporaryMounts,
                        own -> journal().begin(own));
        return turn.map(mine -> inTurn(on, mine, () -> runner.run(plan, trials)).orElse(List.of()));
    }

    /// Keeps the connection open to the end, also if the user disconnects. Returns empty if that has happened already.
    private <T> Optional<T> inTurn(Connection on, RehearsalTurns.Turn turn, Supplier<T> work) {
        Cluster.@Nullable Hold hold = finishing ? null : on.cluster().hold().orElse(null);
        if (hold == null) {
            turn.close();
            return Optional.empty();
        }
        try {
            return Optional.of(work.get());
        } finally {
            turn.gotResult();
            // After a long silence the request is still open, but the user needn't wait for it.
            threads.execute(() -> {
                try (turn;
                        hold) {
                    on.cluster().awaitReloads();
                }
            });
        }
    }

    /// Tells a new connection which mounts couldn't save after their reloads.
    private void recallUnsaved(Connection on) {
        if (!on.cluster().traits().hazards().revivedCannotSave()) {
            return;
        }
        try {
            new UnsavedRecall(memory(on.site()), on).recallAll();
        } catch (JournalException e) {
            LOG.log(System.Logger.Level.WARNING, "the journal could not be asked", e);
        }
    }

    /// Lets a tour follow every run too.
    public void follow(Consumer<Progress> follower) {
        followers.add(follower);
    }

    @Override
    public StartResult start(
            Connection on, ReloadPlan plan, SecretValues secrets, Consumer<Progress> publish) {
        // Before the window learns of the end, because it then reads the cluster.
        Consumer<Progress> recall =
                progress -> {
                    if (plan.traits().hazards().revivedCannotSave()
                            && progress.run().verdict().isPresent()) {
                        new UnsavedRecall(Ledger.of(progress.run()), on).recallAll();
                    }
                };
        try {
            return begin(on.cluster(), plan, secrets, recall.andThen(publish));
        } catch (JournalException e) {
            LOG.log(System.Logger.Level.ERROR, "a run could not be recorded", e);
            return new Refusal(
                    Refusal.Code.NOT_RECORDED,
                    "Nothing was sent, because the reload can’t be recorded. " + e.getMessage());
        }
    }

    private StartResult begin(
            Cluster cluster, ReloadPlan plan, SecretValues secrets, Consumer<Progress> publish)
            throws JournalException {
        synchronized (starting) {
            if (finishing) {
                return new Refusal(
                        Refusal.Code.CLOSED, "Nothing was sent, because Reseat is closing.");
            }
            Optional<Cluster.Hold> hold = cluster.hold();
            if (hold.isEmpty()) {
                return Refusal.ENDED;
            }
            Begun now;
            try {
                now =
                        new Begun(
                                new Runner(cluster, journal(), clock, threads)
                                        .start(plan, secrets, p -> publish(p, publish)));
            } catch (JournalException | RuntimeException e) {
                hold.get().close();
                throw e;
            }
            begun.add(now);
            if (plan.id().equals(leftLast)) {
                leave(plan.id());
            }
            Thread.startVirtualThread(() -> {
                now.close(cluster, hold.get());
                begun.remove(now);
            });
            return now;
        }
    }

    private void publish(Progress progress, Consumer<Progress> window) {
        window.accept(progress);
        followers.forEach(f -> f.accept(progress));
        begun.stream()
                .filter(b -> b.left && b.is(progress.run().plan().id()))
                .forEach(b -> left.accept(b.told()));
    }

    @Override
    public Optional<RunHistory> history() {
        return opening.exists() ? Optional.of(this) : Optional.empty();
    }

    @Override
    public Ledger memory(Site cluster) throws JournalException {
        return opening.exists() ? memory.of(cluster, journal(), going()) : Ledger.of();
    }

    @Override
    public List<ReloadRun> before(ReloadPlan plan) throws JournalException {
        return opening.exists() ? memory.before(plan, journal(), going()) : List.of();
    }

    @Override
    public Optional<ReloadRun> overtaking(RunSeries series) throws JournalException {
        return opening.exists() ? memory.overtaking(series, journal(), going()) : Optional.empty();
    }

    private Set<RunId> going() {
        return begun.stream()
                .filter(b -> !b.running.ended())
                .map(b -> b.progress().run())
                .filter(run -> run.verdict().isEmpty())
                .map(run -> run.plan().id())
                .collect(Collectors.toSet());
    }

    /// Returns the failures that a later check has to look at: those of the history, and the run's own if it isn't recorded whole.
    private List<FailedReload> failuresFor(ReloadRun run) {
        try {
            List<FailedReload> open = memory(run.plan().origin().site()).open();
            boolean recorded =
                    read(run.plan().id()).stream()
                            .flatMap(s -> s.events().stream())
                            .anyMatch(ReloadEvent.Closed.class::isInstance);
            return recorded
                    ? open
                    : Stream.concat(open.stream(), ReloadResults.of(run).failed().stream())
                            .toList();
        } catch (JournalException _) {
            return ReloadResults.of(run).failed();
        }
    }

    /// Records the check only for an interrupted run, because the journal of others is closed. Those get only
    /// their late reports, which the server forgets.
    @Override
    public void pause(Duration time) {
        clock.pause(time);
    }

    @Override
    public List<ReloadEvent> checkAgain(Connection on, ReloadRun run) {
        List<ReloadEvent> check =
                CheckAgain.of(run, failuresFor(run), on.cluster(), clock, threads);
        recoveries.stream()
                .filter(r -> r.progress().run().plan().id().equals(run.plan().id()))
                .forEach(r -> r.record(check));
        recordLateReports(run, check);
        return check;
    }

    @Override
    public void readLateReports(Connection on, Site cluster) {
        Instant since = clock.now().minus(REPORTS_KEPT);
        try {
            for (ReloadRun run : memory(cluster).runs()) {
                if (run.reports().open()
                        && run.plan().reporting().mode() != Reporting.Mode.DENIED
                        && run.plan().origin().namespace().equals(on.cluster().namespace())
                        && run.endedAt().filter(since::isBefore).isPresent()) {
                    recordLateReports(run, CheckAgain.reports(run, on.cluster(), clock));
                }
            }
        } catch (JournalException _) {
            // The search for failures reports that.
        }
    }

    private void recordLateReports(ReloadRun run, List<ReloadEvent> check) {
        List<ReloadEvent.Reported> late =
                check.stream()
                        .filter(ReloadEvent.Reported.class::isInstance)
                        .map(ReloadEvent.Reported.class::cast)
                        .toList();
        if (late.isEmpty()) {
            return;
        }
        try {
            journal().addLateReports(run.plan().id(), late);
        } catch (JournalException e) {
            LOG.log(System.Logger.Level.ERROR, "late reports could not be recorded", e);
        }
    }

    @Override
    public List<Journal.Summary> recent(int limit) throws JournalException {
        return journal().recent(limit);
    }

    @Override
    public Optional<Journal.Stored> read(RunId run) throws JournalException {
        return journal().read(run);
    }

    @Override
    public List<Journal.Summary> touching(TouchedItem what, Site site, int limit)
            throws JournalException {
        return journal().touching(what, site, limit);
    }

    @Override
    public String report(Journal.Stored run, ReportFormat format) {
        return new RunReports().render(run, format);
    }

    /// Takes over runs that a crash interrupted, newest first. Blocks.
    ///
    /// @param trouble receives a sentence for each run that can't be taken over, or about the whole journal
    public synchronized List<ReloadRun> leftBehind(Consumer<String> trouble) {
        Consumer<JournalException> unreadable =
                e -> {
                    LOG.log(System.Logger.Level.ERROR, "interrupted runs may be unseen", e);
                    trouble.accept(String.valueOf(e.getMessage()));
                };
        try {
            List<CrashRecovery> found = CrashRecovery.ofAll(journal(), clock, unreadable);
            recoveries.addAll(found);
            return found.stream()
                    .map(r -> r.progress().run())
                    .sorted(
                            Comparator.comparing((ReloadRun r) -> r.plan().origin().madeAt())
                                    .reversed())
                    .toList();
        } catch (JournalException e) {
            unreadable.accept(e);
            return List.of();
        }
    }

    /// Returns a left run with its verdict if [#leftBehind(Consumer)] has taken it over because it ended badly. Otherwise returns it
    /// unchanged.
    public ReloadRun ended(ReloadRun run) {
        return recoveries.stream()
                .map(r -> r.progress().run())
                .filter(r -> r.plan().id().equals(run.plan().id()))
                .findFirst()
                .orElse(run);
    }

    /// Returns true if a request may be in flight, or its connection is still open.
    public boolean busy() {
        return turns.any() || begun.stream().anyMatch(b -> !b.over.isDone());
    }

    /// Follows runs that no window shows any more. [#ended(ReloadRun)] adds the verdict.
    public void followLeft(Consumer<DetachedRun> follower) {
        left = follower;
    }

    @Override
    public void leave(RunId run) {
        leftLast = run;
        begun.stream()
                .filter(b -> b.is(run) && !b.left && !b.running.ended())
                .forEach(b -> {
                    b.left = true;
                    if (b.finishes) {
                        b.running.continueUnwatched();
                    } else {
                        b.running.leave();
                    }
                    left.accept(b.told());
                    Thread.startVirtualThread(() -> tellOnceEnded(b));
                });
    }

    private void tellOnceEnded(Begun run) {
        run.over.join();
        synchronized (starting) {
            // Nobody would see it any more, so it is left to the next start.
            if (finishing) {
                return;
            }
        }
        left.accept(run.told());
    }

    /// Blocks until no run or rehearsal is going on, with no time limit.
    public void awaitAll() {
        begun.forEach(b -> b.over.join());
        turns.awaitNone();
    }

    /// Prevents new runs, stops every run after its current step, and waits without a time limit until all have ended. The next
    /// start reports what ended badly.
    public void finish() {
        synchronized (starting) {
            finishing = true;
        }
        begun.forEach(b -> b.running.leave());
        awaitAll();
    }

    @Override
    public synchronized void close() {
        closed = true;
        recoveries.forEach(CrashRecovery::close);
        if (journal != null) {
            journal.close();
            journal = null;
        }
    }
}
