package dev.reseat.reload.execute;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.SecretValues;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Cells;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.verdict.StopConditions;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.PluginProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Carries out a run. For each step it does the following:
///
/// 1. Check the preconditions, and read and probe the mounts ([StepChecks]).
/// 2. Write the intent to disk.
/// 3. Send the request once.
/// 4. Watch every node until each cell is decided.
/// 5. Look for bad signs. The next step follows only if the nodes have shown that this one worked.
///
/// However it ends, [FinalCheck] comes before the verdict.
public final class RunExecution {
    private static final System.Logger LOG = System.getLogger(RunExecution.class.getName());

    private static final String NOT_WRITTEN =
            "The reload history can’t be written, so nothing more is sent.";

    private final Cluster cluster;
    private final EventRecorder recorder;
    private final RunClock clock;
    private final Executor threads;
    private final DamageSurvey survey;
    private final LogWatcher logs;
    private final ConnectionResets resets;
    private final SecretValues secrets;
    private final Map<Integer, HangBudget> hangBudgets = new ConcurrentHashMap<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean stopAsked;
    private volatile boolean stopsUnseen;
    private volatile boolean watching = true;
    private volatile boolean seen = true;

    /// The time that the checks before the current step took. It tells how far away the cluster is.
    private volatile Duration checksTook = Duration.ZERO;

    RunExecution(
            Cluster cluster,
            EventRecorder recorder,
            RunClock clock,
            Executor threads,
            SecretValues secrets) {
        this.secrets = secrets;
        this.cluster = cluster;
        this.recorder = recorder;
        this.clock = clock;
        this.threads = threads;
        this.logs = new LogWatcher(cluster, recorder);
        this.resets = new ConnectionResets(cluster, recorder, clock);
        this.survey = new DamageSurvey(cluster, recorder, clock, threads);
    }

    public Progress progress() {
        return recorder.progress();
    }

    /// Stops before the next request. Never aborts the one in flight.
    public void stopAfterThisStep() {
        stopAsked = true;
    }

    /// Stops watching the nodes, so undecided cells become *unknown*. The
    /// reload itself continues, and its answer is still awaited.
    public void stopWatching() {
        stopAsked = true;
        watching = false;
        logs.leave();
    }

    /// Goes on though no window shows the run any more. If the end needs attention, it stays open until somebody is told.
    public void continueUnwatched() {
        seen = false;
        logs.leave();
    }

    /// Stops before the next request, because no window shows the run any more.
    public void leave() {
        continueUnwatched();
        if (!stopAsked) {
            stopsUnseen = true;
            stopAsked = true;
        }
    }

    /// Returns true once the run has ended and its log is closed.
    public boolean ended() {
        return ended.getCount() == 0;
    }

    /// Waits until the run has ended and its log is closed.
    ///
    /// @throws InterruptedException if the waiting thread is interrupted; the run continues
    public void awaitEnd() throws InterruptedException {
        ended.await();
    }

    /// Lets [#awaitEnd()] return. Call it last, after closing the run's log.
    void end() {
        ended.countDown();
    }

    void carryOut() {
        try {
            for (Step step : recorder.run().plan().steps()) {
                try {
                    if (!mayGoOn(step)) {
                        break;
                    }
                    send(step);
                } finally {
                    logs.endStep();
                }
            }
            new FinalCheck(cluster, recorder, clock, threads, survey).take(() -> watching);
        } catch (RuntimeException | Error e) {
            // Even after a bug the run needs a verdict. An open request becomes unknown.
            LOG.log(System.Logger.Level.ERROR, "a run ended badly", e);
            stop(
                    Stop.Code.PROGRAM_FAILED,
                    "Reseat failed during this reload. See the log for details.");
        }
        recorder.close(clock.now(), seen);
    }

    private boolean mayGoOn(Step step) {
        if (recorder.run().stopped().isPresent()) {
            return false;
        }
        if (step.number() > 0) {
            // If the user stopped watching, unknown cells are no reason to stop.
            Optional<Stop> sign =
                    watching
                            ? StopConditions.after(recorder.run(), step.number() - 1)
                            : StopConditions.badSign(recorder.run(), step.number() - 1);
            if (sign.isPresent()) {
                return stop(sign.get());
            }
        }
        if (stopAsked) {
            return stopByPerson(step);
        }
        Duration begun = clock.elapsed();
        Optional<Stop> gate =
                new StepChecks(readings(), recorder, threads, survey, hangBudgets, step)
                        .reasonToStop(() -> !stopAsked);
        if (gate.isPresent()) {
            return stop(gate.get());
        }
        checksTook = clock.elapsed().minus(begun);
        logs.open(step, threads);
        cluster.pacing().makeRoom();
        // Reading before a large step takes time, so check again if the user stopped the run.
        return !stopAsked || stopByPerson(step);
    }

    /// Returns readings without any earlier answer.
    private Readings readings() {
        return new Readings(cluster, clock);
    }

    private boolean stopByPerson(Step step) {
        String before = " before step " + (step.number() + 1);
        return !stopsUnseen
                ? stop(Stop.Code.BY_USER, "Stopped by you" + before + ".")
                : stop(
                        Stop.Code.CONNECTION_CLOSED,
                        "Stopped" + before + ", because the connection was closing.");
    }

    private boolean stop(Stop.Code code, String why) {
        return stop(new Stop(code, why));
    }

    private boolean stop(Stop stop) {
        recorder.record(stop::event);
        return false;
    }

    private void send(Step step) {
        int number = step.number();
        recorder.record((n, at) -> new ReloadEvent.Intended(n, at, number));
        if (!recorder.recorded()) {
            // The intent is not on disk, so nothing is sent. End the step at once, or it would
            // count as sent.
            Answer notSent =
                    new Answer.Refused(0, recorder.progress().notRecorded(), "it was never sent");
            recorder.record((n, at) -> new ReloadEvent.Answered(n, at, number, notSent));
            stop(Stop.Code.NOT_RECORDED, NOT_WRITTEN);
            return;
        }
        recorder.record((n, at) -> new ReloadEvent.Sent(n, at, number));
        logs.sent(step);
        List<Runnable> tasks = new ArrayList<>();
        AtomicReference<Duration> answered = new AtomicReference<>(clock.elapsed());
        tasks.add(() -> reload(step, answered));
        for (int node : step.nodes()) {
            if (plan().nodes().get(node).unseen() == null) {
                tasks.add(() -> watch(step, node, answered::get));
            }
        }
        recorder.perform(threads, tasks);
        if (watching) {
            probeStandbys(step);
        }
        int asked = plan().askedNode(step);
        if (watching
                && asked >= 0
                && !plan().goesThroughProbedStandby(step)
                && plan().nodes().stream()
                        .noneMatch(n -> n.asked().equals(step.asked()) && n.unseen() == null)) {
            watcher(step, asked).probeBlindly();
        }
        if (step instanceof Step.ChangeCatalog
                && plan().choice().target() instanceof ReloadTarget.CatalogEntry entry
                && recorder.run().steps().get(number).touched()) {
            list(step, entry);
            return;
        }
        if (plan().choice().target() instanceof ReloadTarget.Connections) {
            // It reloads no mount, so one that is down is no result of this run.
            if (step instanceof Step.MoveConnection move) {
                new ConnectionMoveWatcher(readings(), recorder).after(move, readback());
            }
            return;
        }
        if (step instanceof Step.StepDown && recorder.run().steps().getFirst().touched()) {
            new ActiveNodeTracker(cluster, recorder, clock).awaitOther(() -> watching);
        }
        Cells cells = recorder.run().cells();
        if (plan().followsActive()
                && step.mounts().stream()
                        .anyMatch(m -> cells.at(m, 0).state() instanceof CellState.Reloading)) {
            new ActiveNodeTracker(cluster, recorder, clock).follow(threads, () -> watching);
        }
        if (watching) {
            new ConnectionWatcher(cluster, recorder, () -> watching)
                    .after(step, resets, () -> stopAsked);
            survey.after(step, () -> watching);
        } else {
            giveUpRest(step);
        }
        if (!recorder.recorded()) {
            stop(Stop.Code.NOT_RECORDED, NOT_WRITTEN);
        }
    }

    private void watch(Step step, int node, Supplier<Duration> answered) {
        try {
            NodeWatcher watcher = watcher(step, node);
            // A reading that is still out when the answer arrives would delay the result.
            watcher.awaitAnswer(checksTook.multipliedBy(2));
            watcher.follow(() -> watching, answered, () -> logs.reads(node));
        } finally {
            logs.close(node);
        }
    }

    private NodeWatcher watcher(Step step, int node) {
        return new NodeWatcher(readings(), recorder, threads, step, node);
    }

    /// Reads what the catalog has now. The server can have stored another version than the request names, if the program reports
    /// its own. A standby may lag behind, so its answer counts only once it shows the change.
    private void list(Step step, ReloadTarget.CatalogEntry entry) {
        Optional<String> wanted = Optional.of(entry.removes() ? "" : entry.build().sha256());
        Optional<String> listed = readback().until(() -> listedSum(step, entry), wanted::equals);
        if (listed.equals(wanted) || !readback().mayLag()) {
            listed.ifPresent(
                    sha256 -> recorder.record((n, at) -> new ReloadEvent.Listed(n, at, sha256)));
        }
    }

    private Readback readback() {
        return new Readback(plan(), clock, () -> watching);
    }

    /// Returns the entry's sha256, or an empty text if the catalog has no such entry. Empty if that is unknown.
    private Optional<String> listedSum(Step step, ReloadTarget.CatalogEntry entry) {
        Part<PluginProgram> row =
                cluster.readProgram(
                        step.asked(), entry.type(), entry.name(), entry.build().version());
        boolean none = row instanceof Part.Unreadable<PluginProgram>(VaultFailure.NotFound _);
        return row.known()
                .map(PluginProgram::sha256)
                // The event can't tell an entry without a sum from none.
                .filter(sha256 -> !sha256.isEmpty())
                .or(() -> none ? Optional.of("") : Optional.empty());
    }

    private void reload(Step step, AtomicReference<Duration> answered) {
        Answer answer = new Answer.Lost("Reseat failed while it waited for the answer");
        Duration sent = clock.elapsedHere();
        try {
            Answer told = cluster.send(step.asked(), secrets.fill(step.wire()));
            Duration took = clock.elapsedHere().minus(sent);
            answer = new RefusalCheck(cluster, recorder.run()).checked(step, told, took);
            answer = new RunningReloads(readings()).ended(step, answer, () -> watching);
        } finally {
            Answer end = answer;
            answered.set(clock.elapsed());
            recorder.record((n, at) -> new ReloadEvent.Answered(n, at, step.number(), end));
        }
        if (answer instanceof Answer.Done
                && step instanceof Step.Reload
                && plan().reporting().applies()) {
            new ReportWatcher(cluster, recorder, clock).await(step, () -> watching);
        }
    }

    private void probeStandbys(Step step) {
        recorder.perform(
                threads,
                plan().probedStandbys().stream()
                        .<Runnable>map(node -> watcher(step, node)::probeStandby)
                        .toList());
    }

    private void giveUpRest(Step step) {
        for (int m : step.mounts()) {
            for (int node : step.nodes()) {
                CellRef place = new CellRef(m, node);
                if (recorder.run().cells().at(place).state() instanceof CellState.Reloading) {
                    recorder.record((n, at) ->
                            new ReloadEvent.NotRead(
                                    n,
                                    at,
                                    place,
                                    NodeWatcher.UNWATCHED,
                                    ReloadEvent.Trouble.UNWATCHED));
                    recorder.record((n, at) ->
                            new ReloadEvent.GivenUp(n, at, place, NodeWatcher.UNWATCHED));
                }
            }
        }
    }

    private ReloadPlan plan() {
        return recorder.run().plan();
    }
}
