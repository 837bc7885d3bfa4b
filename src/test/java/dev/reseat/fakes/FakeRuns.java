package dev.reseat.fakes;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.execute.CheckAgain;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.rehearsal.ProgramRow;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.reload.rehearsal.RehearsalResult.Finding;
import dev.reseat.reload.rehearsal.Trial;
import dev.reseat.reload.rehearsal.TrialResult;
import dev.reseat.reload.rehearsal.TrialRunner;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.RulesVersion;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.verdict.Verdicts;
import dev.reseat.session.Connection;
import dev.reseat.session.Refusal;
import dev.reseat.session.RunHistory;
import dev.reseat.session.Runs;
import dev.reseat.session.StartResult;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.PluginBuild;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Runs whose events a test adds one by one. Nothing is sent.
public final class FakeRuns implements Runs {
    private final String refusal;
    private final List<ReloadPlan> started = new CopyOnWriteArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private final List<ReloadEvent> events = new CopyOnWriteArrayList<>();
    private Consumer<Progress> publish = _ -> {};
    private @Nullable Progress progress;
    private Instant now = SampleCluster.READ;
    private String notRecorded = "";
    private RehearsalResult rehearsal = RehearsalResult.NONE;
    private volatile RehearsalResult trialResult = RehearsalResult.NONE;
    private final List<Trial> tried = new CopyOnWriteArrayList<>();
    private volatile boolean trialWaits;
    private volatile boolean disconnected;
    private int nodesAsked;
    private volatile Ledger memory = Ledger.of();
    private volatile List<ReloadRun> past = List.of();
    private Optional<RunHistory> history = Optional.empty();
    private boolean recording;
    private boolean sendsTrials;
    private Optional<FakeClock> living = Optional.empty();
    private RehearsalResult rows = RehearsalResult.NONE;

    private FakeRuns(String refusal) {
        this.refusal = refusal;
    }

    /// Accepts every run.
    public static FakeRuns willing() {
        return new FakeRuns("");
    }

    /// Refuses every run.
    public static FakeRuns refusing(String why) {
        return new FakeRuns(why);
    }

    /// Lets runs begin but report nothing, as while the journal is being written.
    public void keepRecording() {
        recording = true;
    }

    @Override
    public void connected(Connection on) {}

    @Override
    public void leave(RunId run) {}

    @Override
    public void pause(Duration time) {}

    @Override
    public StartResult start(
            Connection on, ReloadPlan plan, SecretValues secrets, Consumer<Progress> taker) {
        return start(plan, taker);
    }

    public StartResult start(ReloadPlan plan, Consumer<Progress> taker) {
        if (!refusal.isEmpty()) {
            return new Refusal(Refusal.Code.NOT_RECORDED, refusal);
        }
        publish = taker;
        events.clear();
        if (!recording) {
            show(new Progress(ReloadRun.of(plan), ""));
        }
        // Last, because tests on another thread wait for this and then add events.
        started.add(plan);
        return new StartResult.Begun() {
            @Override
            public Progress progress() {
                return Objects.requireNonNull(progress);
            }

            @Override
            public boolean ended() {
                return run().verdict().isPresent();
            }

            @Override
            public void stopAfterThisStep() {
                asked.add("stop");
            }

            @Override
            public void stopWatching() {
                asked.add("unwatch");
            }

            @Override
            public void finishInBackground() {
                asked.add("finish");
            }
        };
    }

    @Override
    public Optional<RunHistory> history() {
        return history;
    }

    @Override
    public Ledger memory(Site cluster) {
        return memory;
    }

    @Override
    public List<ReloadRun> before(ReloadPlan plan) {
        return past.stream().takeWhile(run -> !run.plan().id().equals(plan.id())).toList();
    }

    @Override
    public Optional<ReloadRun> overtaking(RunSeries series) {
        return past.reversed().stream()
                .takeWhile(run -> !series.isLast(run))
                .filter(series::overtakenBy)
                .findFirst();
    }

    @Override
    public void readLateReports(Connection on, Site cluster) {}

    /// Sets what the history knows.
    public FakeRuns remembering(Ledger recorded) {
        memory = recorded;
        return this;
    }

    /// Makes these runs the history, the oldest first.
    public FakeRuns after(List<ReloadRun> runs) {
        past = List.copyOf(runs);
        return remembering(Ledger.of(runs.toArray(ReloadRun[]::new)));
    }

    /// Keeps the failures, but finds no earlier runs, as after a day.
    public void forgetSeries() {
        past = List.of();
    }

    /// Sets where the runs of a mount are searched.
    public FakeRuns searching(RunHistory runs) {
        history = Optional.of(runs);
        return this;
    }

    /// Lets checks and questions about programs go to the connection's cluster.
    public FakeRuns asking(FakeClock clock) {
        living = Optional.of(clock);
        return this;
    }

    /// Lets the trials go there too.
    public FakeRuns sendingTrials() {
        sendsTrials = true;
        return this;
    }

    /// Finds that everything answers, unless it is [#asking].
    @Override
    public List<ReloadEvent> checkAgain(Connection on, ReloadRun run) {
        asked.add("check");
        if (living.isPresent()) {
            return CheckAgain.of(
                    run, memory.open(), on.cluster(), living.get(), living.get().threads());
        }
        return List.of(
                new ReloadEvent.CheckedAgain(
                        run.last() + 1, now, 1, List.of(), List.of(), List.of()));
    }

    @Override
    public RehearsalResult askNodes(
            Connection on, List<PlannedNode> nodes, List<PluginChange> builds) {
        nodesAsked++;
        return living.isPresent()
                ? ProgramRow.ofAll(on.cluster(), nodes, builds, Runnable::run)
                : rows;
    }

    /// Returns how often the nodes were asked for programs.
    public int nodesAsked() {
        return nodesAsked;
    }

    /// Sets what the nodes answer when they are asked for the programs of new versions.
    public FakeRuns having(RehearsalResult result) {
        rows = result;
        return this;
    }

    @Override
    public RehearsalResult rehearse(
            Connection on, ReloadPlan plan, Consumer<RehearsalResult> taker) {
        taker.accept(rehearsal);
        return rehearsal;
    }

    @Override
    public Optional<List<TrialResult>> tryFirst(
            Connection on, ReloadPlan plan, List<Trial> trials) {
        if (trialWaits) {
            return Optional.empty();
        }
        if (disconnected) {
            return Optional.of(List.of());
        }
        tried.addAll(trials);
        if (sendsTrials) {
            TrialRunner runner =
                    new TrialRunner(
                            on.cluster(),
                            on.address(),
                            living.orElseThrow(),
                            new MemoryTemporaryMounts(),
                            own -> new MemoryJournal().begin(own));
            return Optional.of(runner.run(plan, trials));
        }
        return Optional.of(trials.stream().map(this::result).toList());
    }

    /// A check of the file shows only faults of the file.
    private TrialResult result(Trial trial) {
        List<Finding> findings =
                trialResult.findings().stream()
                        .filter(f -> !trial.onlyChecksFile() || f.blamesFile())
                        .toList();
        return new TrialResult(trial, findings, List.of(), List.of());
    }

    /// Ends the connection before the next trial.
    public FakeRuns disconnected() {
        disconnected = true;
        return this;
    }

    /// Lets an earlier trial wait for its server, or not.
    public FakeRuns trialWaits(boolean waits) {
        trialWaits = waits;
        return this;
    }

    /// Sets the result of each trial from now on. Without one, nothing speaks against a build.
    public FakeRuns trying(RehearsalResult result) {
        trialResult = result;
        return this;
    }

    /// The trials that were made before plans, in order.
    public List<Trial> tried() {
        return List.copyOf(tried);
    }

    /// Sets the result of the next rehearsal.
    public FakeRuns rehearsing(RehearsalResult result) {
        rehearsal = result;
        return this;
    }

    /// The plans that were started, in order.
    public List<ReloadPlan> started() {
        return List.copyOf(started);
    }

    /// The user's requests to the run: `stop`, `unwatch`.
    public List<String> asked() {
        return List.copyOf(asked);
    }

    public ReloadRun run() {
        return Objects.requireNonNull(progress, "no run was begun").run();
    }

    /// Returns the newest run as a journal would keep it.
    public Journal.Stored stored() {
        return new Journal.Stored(run().plan(), List.copyOf(events));
    }

    private void show(Progress next) {
        progress = next;
        publish.accept(next);
    }

    /// Makes writing the journal fail.
    public FakeRuns diskFails(String why) {
        notRecorded = why;
        return this;
    }

    /// Sets the time of the next event.
    public FakeRuns at(Instant time) {
        now = time;
        return this;
    }

    /// Adds an event and advances the time by 200 ms.
    public FakeRuns then(LongFunction<ReloadEvent> event) {
        ReloadEvent next = event.apply(run().last() + 1);
        events.add(next);
        show(new Progress(run().after(next), notRecorded));
        now = now.plusMillis(200);
        return this;
    }

    /// Records and sends a step.
    public FakeRuns sent(int step) {
        for (int m : run().plan().steps().get(step).mounts()) {
            for (int n : run().plan().steps().get(step).nodes()) {
                ReloadEvent.CellRef place = new ReloadEvent.CellRef(m, n);
                PluginBuild before = run().plan().mounts().get(m).before();
                if (before != null) {
                    then(i -> new ReloadEvent.Read(i, now, place, before, 4));
                }
            }
        }
        return then(i -> new ReloadEvent.Intended(i, now, step))
                .then(i -> new ReloadEvent.Sent(i, now, step));
    }

    /// Ends a step with this answer.
    public FakeRuns answered(int step, Answer answer) {
        return then(i -> new ReloadEvent.Answered(i, now, step, answer));
    }

    /// Ends a step successfully.
    public FakeRuns done(int step) {
        return answered(
                step,
                new Answer.Done(200, "4f1c2b9e-8d0a-4c1e-9f00-00000000000" + step, "", List.of()));
    }

    /// Adds a reading of this build and a successful probe.
    public FakeRuns seen(int mount, int node, PluginBuild build) {
        ReloadEvent.CellRef place = new ReloadEvent.CellRef(mount, node);
        return then(i -> new ReloadEvent.Read(i, now, place, build, 3))
                .then(i -> new ReloadEvent.Probed(i, now, place, new Probe.Serves(), 9));
    }

    /// Ends a step with the new version running everywhere.
    public FakeRuns verified(int step) {
        sent(step).done(step);
        Step all = run().plan().steps().get(step);
        for (int m : all.mounts()) {
            all.nodes().forEach(n -> seen(m, n, SampleCluster.CORP_NEW));
        }
        return this;
    }

    /// Ends every step so.
    public FakeRuns verified() {
        IntStream.range(0, run().plan().steps().size()).forEach(this::verified);
        return this;
    }

    /// Adds a probe that finds a mount dead.
    public FakeRuns down(int mount, int node) {
        return then(i ->
                new ReloadEvent.Probed(
                        i,
                        now,
                        new ReloadEvent.CellRef(mount, node),
                        new Probe.Down(404, "route entry found, but backend is nil"),
                        4));
    }

    /// Adds mounts that no request named, but that are down too.
    public FakeRuns alsoDown(ReloadEvent.DownMount... mounts) {
        return then(i ->
                new ReloadEvent.Surveyed(
                        i, now, 9, List.of(mounts), List.of(), List.of(), List.of()));
    }

    /// Adds a survey that finds other mounts which respond, although their start has failed.
    public FakeRuns halfStarted(ReloadEvent.DownMount... mounts) {
        return then(i ->
                new ReloadEvent.Surveyed(
                        i, now, 9, List.of(), List.of(), List.of(), List.of(mounts)));
    }

    /// Adds a later check, which finds that everything responds.
    public FakeRuns checkedAgain() {
        return then(i -> new ReloadEvent.CheckedAgain(i, now, 5, List.of(), List.of(), List.of()));
    }

    /// Adds the node that is active after a step-down.
    public FakeRuns takenOver(String node) {
        return then(i -> new ReloadEvent.TakenOver(i, now, node, null));
    }

    /// Stops waiting for a cell.
    public FakeRuns givenUp(int mount, int node, String why) {
        return then(
                i -> new ReloadEvent.GivenUp(i, now, new ReloadEvent.CellRef(mount, node), why));
    }

    /// Stops the run before its next step.
    public FakeRuns stopped(ReloadEvent.Cause cause, String why) {
        return then(i -> new ReloadEvent.Stopped(i, now, cause, why, Stop.Code.OTHER));
    }

    /// Ends the run with its verdict.
    public Verdict closed() {
        if (run().inspected().isEmpty()
                && run().stopped().filter(s -> s.cause() == ReloadEvent.Cause.CRASH).isEmpty()
                && !run().plan().mounts().isEmpty()
                && run().steps().stream().anyMatch(StepState::touched)) {
            List<String> unseen =
                    run().placedCells()
                            .filter(p ->
                                    run().touched(p.place())
                                            && !(p.cell().probe() instanceof Probe.Serves)
                                            && !(p.node().unseen() != null
                                                    && run().confirmed(p.place())))
                            .map(p -> p.node().name())
                            .distinct()
                            .toList();
            then(i -> new ReloadEvent.Inspected(i, now, List.of(), unseen));
        }
        Verdict verdict = Verdicts.of(run());
        then(i -> new ReloadEvent.Closed(i, now, verdict, RulesVersion.CURRENT.version()));
        return verdict;
    }
}
