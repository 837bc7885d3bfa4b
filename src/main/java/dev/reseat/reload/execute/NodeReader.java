package dev.reseat.reload.execute;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadEvent.Trouble;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.answer.VaultFailure;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// Reads and probes the mounts of a step at one node. Journals only new results. Several threads can use it, each
/// for other mounts.
final class NodeReader {
    /// Reason why a reading is not about the planned mount.
    static final String ANOTHER = "another mount is at this path now";

    static final String NO_MOUNT = "this node has no such mount";
    static final String FORWARDED = "passes questions on to the active node";

    private final Readings readings;
    private final EventRecorder recorder;
    private final RunClock clock;
    private final Step step;
    private final int node;
    private final PlannedNode planned;
    private final Map<Integer, MountReading> posted = new ConcurrentHashMap<>();
    private final Set<Integer> readSinceTheEnd = ConcurrentHashMap.newKeySet();
    private volatile MountReading.@Nullable NotReadable silent;
    private volatile boolean speechless;

    /// Response times of the probes that were answered in this round, in milliseconds.
    private final Queue<Long> answers = new ConcurrentLinkedQueue<>();

    NodeReader(Readings readings, EventRecorder recorder, Step step, int node) {
        this.readings = readings;
        this.recorder = recorder;
        this.clock = readings.clock();
        this.step = step;
        this.node = node;
        this.planned = recorder.run().nodes().get(node);
    }

    /// Starts another round, in which a silent node is asked again.
    void nextRound() {
        silent = null;
        speechless = false;
        answers.clear();
    }

    /// Returns true if a mount answered a probe of this round much later than another, as when a reload holds it back.
    boolean waited() {
        return !answers.isEmpty()
                && Collections.max(answers) - Collections.min(answers) > RaftWait.START.toMillis();
    }

    /// Returns true if the node gave no answer at all in this round.
    boolean silent() {
        return silent != null;
    }

    /// Returns true if the results are about the active node, and this one told nothing in this round. Another may be active
    /// by now.
    boolean mayBeFormer() {
        return speechless && recorder.run().plan().followsActive();
    }

    private PlannedMount planned(int mount) {
        return recorder.run().plan().mounts().get(mount);
    }

    Question.OfMount mountQuestion(int mount) {
        return new Question.OfMount(planned.asked(), planned(mount).path());
    }

    Question.OfProbe probeQuestion(int mount) {
        ReloadRun run = recorder.run();
        Cell cell = run.cells().at(mount, node);
        // A hanging plugin reloads slowly, which lengthens the limit. Wait that long only once.
        boolean hung =
                cell.probe() instanceof Probe.Down d
                        && d.silent()
                        && cell.state() instanceof CellState.Down;
        return new Question.OfProbe(
                planned.asked(),
                run.plan().locate(planned(mount)),
                hung ? Cluster.PROBE_LIMIT : run.probeLimit());
    }

    /// Reads a mount. Journals only new results; the first reading after the answer always counts as new.
    MountReading read(int mount) {
        MountReading seen = silent;
        long took = 0;
        if (seen == null) {
            Readings.Timed<MountReading> read = readings.ask(mountQuestion(mount));
            seen = read.answer();
            took = read.took().toMillis();
        }
        if (seen instanceof MountReading.NotReadable n
                && (n.why() instanceof VaultFailure.Unreachable
                        || n.why() instanceof VaultFailure.TimedOut)) {
            // Each further mount would wait as long for a node that is gone.
            silent = n;
        }
        boolean toldNothing =
                switch (seen) {
                    case MountReading.Forwarded _ -> true;
                    case MountReading.NotReadable(var why) -> !lasting(why);
                    case MountReading.Own _, MountReading.NoMount _, MountReading.NotTold _ ->
                            false;
                };
        if (toldNothing) {
            speechless = true;
        }
        CellRef place = new CellRef(mount, node);
        boolean ended = recorder.run().steps().get(step.number()) instanceof StepState.Ended;
        boolean first = ended && readSinceTheEnd.add(mount);
        if (seen.equals(posted.get(mount)) && !first) {
            return seen;
        }
        posted.put(mount, seen);
        // Vault from 1.21 answers about a mount only after its reload.
        boolean waits =
                seen instanceof MountReading.NotReadable(VaultFailure.TimedOut _)
                        && recorder.run().steps().get(step.number()) instanceof StepState.Out;
        recorder.record(
                waits
                        ? notRead(place, Trouble.OTHER, "no answer while it reloads")
                        : event(place, planned(mount), seen, took));
        return seen;
    }

    static EventRecorder.Event event(
            CellRef place, PlannedMount mount, MountReading seen, long tookMillis) {
        return switch (seen) {
            case MountReading.Own own when mount.isNot(own) ->
                    notRead(place, Trouble.ANOTHER_MOUNT, ANOTHER);
            case MountReading.Own own ->
                    (n, at) -> new ReloadEvent.Read(n, at, place, own.running(), tookMillis);
            case MountReading.Forwarded _ -> notRead(place, Trouble.FORWARDED, FORWARDED);
            case MountReading.NoMount _ -> notRead(place, Trouble.NO_MOUNT, NO_MOUNT);
            case MountReading.NotTold _ ->
                    notRead(
                            place,
                            Trouble.NOT_TOLD,
                            "this server doesn’t report what a mount runs");
            case MountReading.NotReadable(var why) ->
                    notRead(
                            place,
                            why instanceof VaultFailure.Denied ? Trouble.DENIED : Trouble.OTHER,
                            why.brief());
        };
    }

    /// Returns true if asking again doesn't help: the token lacks the right, or may not go there.
    static boolean lasting(VaultFailure why) {
        return why instanceof VaultFailure.Denied
                || why instanceof VaultFailure.NotAccepted
                || why instanceof VaultFailure.TokenWithheld;
    }

    private static EventRecorder.Event notRead(CellRef place, Trouble code, String why) {
        return (n, at) -> new ReloadEvent.NotRead(n, at, place, why, code);
    }

    /// Sends a mount's test read, if the user named one and the mount has just answered a probe. After the reload only if
    /// there is a result to compare with.
    void test(int mount) {
        TestRead read = planned(mount).testRead();
        if (read == null || silent != null || planned.unseen() != null) {
            return;
        }
        Cell cell = recorder.run().cells().at(mount, node);
        boolean ended = recorder.run().steps().get(step.number()) instanceof StepState.Ended;
        boolean useful =
                ended
                        ? cell.probe() instanceof Probe.Serves && cell.tests().comparable()
                        : (cell.probeBefore() instanceof Probe.Serves || showsRight(cell))
                                && cell.tests().before() == null;
        if (!useful) {
            return;
        }
        Duration start = clock.elapsedHere();
        TestResult result = readings.cluster().test(planned.asked(), read);
        long took = clock.elapsedHere().minus(start).toMillis();
        recorder.record(
                (n, at) -> new ReloadEvent.Tested(n, at, new CellRef(mount, node), result, took));
    }

    /// The server checks the token's rights for a mount that is down too. A denial after the repair is then known to be old or new.
    private static boolean showsRight(Cell cell) {
        return cell.tests().lostEarlier()
                && cell.probeBefore() instanceof Probe.Down d
                && !d.silent();
    }

    /// Keeps a remembered *can't save* from failing a later run, if the server shows no restart. It stays for a mount that this run may
    /// have revived.
    static Probe servesIfOnlyAwaitsRestart(
            Probe probe, ReloadRun run, CellRef place, Cluster cluster) {
        if (!(probe instanceof Probe.CannotSave)
                || !cluster.awaitsRestart(
                        run.nodes().get(place.node()).asked(),
                        run.plan().mounts().get(place.mount()).path())) {
            return probe;
        }
        boolean hadBackend =
                switch (run.cells().at(place).probeBefore()) {
                    case null -> !run.touched(place);
                    case Probe.Serves _, Probe.CannotSave _ -> true;
                    case Probe.Down down -> !down.noBackend();
                    case Probe.CannotTell _ -> false;
                };
        return hadBackend ? new Probe.Serves() : probe;
    }

    /// Probes a mount, unless the node was silent in this round or too many mounts hang.
    ///
    /// @return false if that told nothing about the mount
    boolean probe(int mount, HangBudget hangBudget) {
        if (silent != null || !hangBudget.lasts()) {
            return false;
        }
        Readings.Timed<Probe> sent = readings.ask(probeQuestion(mount));
        Probe probe =
                servesIfOnlyAwaitsRestart(
                        hangBudget.spend(sent.answer()),
                        recorder.run(),
                        new CellRef(mount, node),
                        readings.cluster());
        long took = sent.took().toMillis();
        if (probe instanceof Probe.Serves) {
            answers.add(took);
        }
        recorder.record(
                (n, at) -> new ReloadEvent.Probed(n, at, new CellRef(mount, node), probe, took));
        return !(probe instanceof Probe.CannotTell);
    }
}
