package dev.reseat.reload.execute;

import dev.reseat.reload.Check;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.Cells;
import dev.reseat.reload.state.Judge;
import dev.reseat.reload.state.StepState;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.wave.Lanes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Watches one step at one node. Reads its mounts until each is decided or late, then probes each once. While the request
/// is in flight it reads only mounts that can change, by a path that doesn't wait for the reload.
public final class NodeWatcher {
    /// Time limit for a log line that has to come. It takes another connection than the answer.
    private static final Duration LINE = Duration.ofSeconds(1);

    /// Time after a good probe for which a standby may still tell of a failure. Nothing tells of a success. See `LogsBenchmark`.
    private static final Duration FAILURE_LINE = Duration.ofMillis(250);

    private static final Duration MOMENT = Duration.ofMillis(5);

    public static final String UNWATCHED = "no longer watched";

    /// Stands for the answer of a former active node. The new one has started every mount by itself.
    private static final Answer STARTED = new Answer.Done(0, "", "", List.of());

    /// The first pause after an answer, when the result is near.
    private static final Duration SOON = Duration.ofMillis(25);

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration AGAIN = Duration.ofMillis(500);
    private static final Duration LONGEST = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final EventRecorder recorder;
    private final RunClock clock;
    private final Step step;
    private final int node;
    private final NodeReader reader;
    private final Lanes parallel;
    private final HangBudget hangBudget = new HangBudget();
    private final Set<Integer> probedSinceTheEnd = ConcurrentHashMap.newKeySet();
    private final Set<Integer> probedAgain = ConcurrentHashMap.newKeySet();

    NodeWatcher(Readings readings, EventRecorder recorder, Executor threads, Step step, int node) {
        this.cluster = readings.cluster();
        this.recorder = recorder;
        this.clock = readings.clock();
        this.step = step;
        this.node = node;
        this.reader = new NodeReader(readings, recorder, step, node);
        this.parallel = new Lanes(threads);
    }

    /// The result of the check before a step, as clauses for the user.
    ///
    /// @param differences what has changed since the plan was made
    /// @param settings what differs on a standby, which may only have missed a change
    /// @param unread what could not be read although the token has the right
    record Before(List<String> differences, List<String> settings, List<String> unread) {}

    /// Returns what [#before] asks, in its order.
    List<Question<?>> questionsBefore(HangBudget waiting) {
        List<Question<?>> questions = new ArrayList<>();
        step.checked().forEach(mount -> questions.add(reader.mountQuestion(mount)));
        if (waiting.lasts()) {
            toProbe().forEach(mount -> questions.add(reader.probeQuestion(mount)));
        }
        return questions;
    }

    /// Reads and probes every mount of the step, before it is sent. A standby learns of a change a moment after the active
    /// node, so a difference counts only if it is still there after [#WaitTimes.FOR_STANDBYS].
    ///
    /// @param waiting for all steps at this node
    Before before(HangBudget waiting) {
        List<String> differences = new ArrayList<>();
        List<String> settings = new ArrayList<>();
        List<String> unread = new ArrayList<>();
        Duration begun = clock.elapsed();
        List<Integer> mounts = step.checked();
        List<MountReading> read = parallel.map(mounts, mount -> readSettled(mount, begun));
        for (int i = 0; i < mounts.size(); i++) {
            int mount = mounts.get(i);
            MountReading seen = read.get(i);
            Optional<String> setting = otherSettingOfStandby(mount, seen);
            if (setting.isPresent()) {
                settings.add(setting.get());
            } else {
                difference(mount, seen).ifPresent(differences::add);
            }
            unread(seen).ifPresent(why -> unread.add(planned(mount).path() + ": " + why));
        }
        parallel.each(
                toProbe(),
                mount -> {
                    reader.probe(mount, waiting);
                    reader.test(mount);
                });
        return new Before(differences, settings, unread);
    }

    private MountReading readSettled(int mount, Duration begun) {
        MountReading seen = reader.read(mount);
        while (clock.elapsed().minus(begun).compareTo(repeatFor(mount, seen)) < 0) {
            clock.pause(SHORTEST);
            seen = reader.read(mount);
        }
        return seen;
    }

    /// Time for which a reading is repeated. A standby that restarts its core forwards requests meanwhile.
    private Duration repeatFor(int mount, MountReading seen) {
        if (difference(mount, seen).isPresent()) {
            return WaitTimes.FOR_STANDBYS;
        }
        return unread(seen).isEmpty() || reader.silent()
                ? Duration.ZERO
                : seen instanceof MountReading.Forwarded
                        ? WaitTimes.FOR_CHANGE
                        : WaitTimes.FOR_STANDBYS;
    }

    /// Returns why a node that could be read can't any more. Without the right there was nothing to compare from the start.
    private Optional<String> unread(MountReading seen) {
        Cells.Counts earlier = recorder.run().cells().countsOf(node);
        return switch (seen) {
            case MountReading.NotReadable(var why) when !(why instanceof VaultFailure.Denied) ->
                    Optional.of(why.brief());
            case MountReading.Forwarded _ when earlier.verified() + earlier.unverified() > 0 ->
                    Optional.of(
                            recorder.run().nodes().get(node).name() + " " + NodeReader.FORWARDED);
            default -> Optional.empty();
        };
    }

    /// The mounts to probe before the step. If the plan sets versions, only the first probe of a mount counts. So
    /// all mounts that are set in a row are probed together, and one that hangs is waited for only once.
    private List<Integer> toProbe() {
        ReloadPlan plan = recorder.run().plan();
        if (plan.choice().version() == null) {
            return step.checked();
        }
        Cells cells = recorder.run().cells();
        if (step instanceof Step.SetVersion set) {
            return cells.at(set.mount(), node).probeBefore() != null
                    ? List.of()
                    : plan.steps().stream()
                            .skip(step.number())
                            .takeWhile(Step.SetVersion.class::isInstance)
                            .flatMap(s -> s.checked().stream())
                            .distinct()
                            .toList();
        }
        return step.checked().stream()
                .filter(m ->
                        !(cells.at(m, node).probeBefore() instanceof Probe.Down d && d.silent()))
                .toList();
    }

    private Optional<String> difference(int mount, MountReading seen) {
        ReloadPlan plan = recorder.run().plan();
        PlannedMount m = planned(mount);
        String change =
                switch (seen) {
                    case MountReading.NoMount _ -> " is gone";
                    case MountReading.Own own when m.isNot(own) -> " is another mount now";
                    case MountReading.Own own when !own.isSetTo(plan.versionAt(step, m)) ->
                            " is now set to " + named(own.configuredVersion());
                    // A plan only assumes the build of a standby whose list it lacks. So would
                    // the next one, and no repair could be sent.
                    case MountReading.Own own
                            when node == 0
                                    && plan.nodes().getFirst().role() != NodeRole.STANDBY
                                    && !plan.nodes().getFirst().balanced()
                                    && m.before() != null
                                    && !own.running().equals(m.before()) ->
                            " now runs " + own.running().label();
                    // The active node would get the reload instead.
                    case MountReading.Forwarded _
                            when !plan.choice().nodes().isEmpty()
                                    && plan.traits().othersRunPlugins() ->
                            " isn’t served by " + plan.nodes().get(node).name() + " itself";
                    default -> null;
                };
        return change == null ? Optional.empty() : Optional.of(m.path() + change);
    }

    private Optional<String> otherSettingOfStandby(int mount, MountReading seen) {
        ReloadPlan plan = recorder.run().plan();
        PlannedNode here = plan.nodes().get(node);
        PlannedMount m = planned(mount);
        if (here.role() == NodeRole.STANDBY && seen instanceof MountReading.NoMount) {
            return Optional.of("%s isn’t mounted on %s".formatted(m.path(), here.name()));
        }
        return here.role() == NodeRole.STANDBY
                        && seen instanceof MountReading.Own own
                        && !m.isNot(own)
                        && !own.isSetTo(plan.versionAt(step, m))
                ? Optional.of(
                        "%s is set to %s on %s"
                                .formatted(m.path(), named(own.configuredVersion()), here.name()))
                : Optional.empty();
    }

    /// Reads and probes a mount again, for example after its node restarted. One that responded a moment ago may only be restarting,
    /// so it gets some time.
    ///
    /// @param end the time until which a mount that tells nothing is asked again, by [RunClock#elapsed()]
    /// @return false if it told nothing
    boolean again(int mount, Duration end, HangBudget waiting) {
        while (true) {
            MountReading seen = reader.read(mount);
            if (seen instanceof MountReading.Own own && planned(mount).isNot(own)) {
                return false;
            }
            boolean told = reader.probe(mount, waiting);
            Cell cell = recorder.run().cells().at(mount, node);
            if (told && cell.tests().unanswered()) {
                reader.test(mount);
            }
            if (told
                    || !(cell.responds()
                            || new Judge(recorder.run()).awaitsCoreRestart(cell, asked()))
                    || reader.silent()
                    || !waiting.lasts()
                    || clock.elapsed().compareTo(end) > 0) {
                return told || cell.alwaysForwarded();
            }
            clock.pause(AGAIN);
        }
    }

    /// Probes the mounts once the step has ended, at an address where any node may answer. That proves nothing, but finds what is
    /// down.
    void probeBlindly() {
        if (recorder.run().steps().get(step.number()).touched()) {
            ReloadPlan plan = recorder.run().plan();
            if (plan.everywhere()
                    && plan.nodes().get(node).balanced()
                    && step.mounts().stream().anyMatch(m -> planned(m).external())) {
                // The standbys behind it follow the reload a moment later.
                clock.pause(WaitTimes.FOR_STANDBYS);
            }
            parallel.each(step.mounts(), mount -> reader.probe(mount, hangBudget));
        }
    }

    /// Probes the mounts at a standby that reports. Leaves one alone that redirects or gives no answer.
    void probeStandby() {
        AtomicBoolean answers = new AtomicBoolean(state().touched());
        parallel.each(
                step.mounts(),
                mount -> {
                    if (answers.get() && !reader.probe(mount, hangBudget)) {
                        answers.set(false);
                    }
                });
    }

    private static String named(String version) {
        return version.isEmpty() ? "no version" : version;
    }

    /// Watches the step until every mount is decided here, or until watching is stopped. Ends early if the results are about
    /// the active node and this one may no longer be active.
    ///
    /// @param answered when the step had its answer, by [RunClock#elapsed()]
    void follow(BooleanSupplier watching, Supplier<Duration> answered) {
        follow(watching, answered, () -> false);
    }

    /// Watches a step whose log lines are recorded meanwhile.
    ///
    /// @param logging true while lines of this node may still arrive
    void follow(BooleanSupplier watching, Supplier<Duration> answered, BooleanSupplier logging) {
        if (step.mounts().isEmpty()) {
            return;
        }
        for (Duration pause = SHORTEST;
                watching.getAsBoolean() && !(state() instanceof StepState.Ended);
                pause = longer(pause)) {
            reader.nextRound();
            // A slow reload would use up a limited token before its result can be read.
            if (!recorder.run().plan().says(Check.Code.TOKEN_USES_LIMITED)) {
                for (int mount : step.mounts()) {
                    if (planned(mount).changes() && !(state() instanceof StepState.Ended)) {
                        reader.read(mount);
                    }
                }
            }
            awaitAnswer(pause);
        }
        if (!(state() instanceof StepState.Ended ended)) {
            step.mounts().forEach(this::recordEndOfWatching);
        } else if (ended.touched()) {
            decideAll(ended, answered.get(), watching, logging);
        }
    }

    private void decideAll(
            StepState.Ended ended,
            Duration answered,
            BooleanSupplier watching,
            BooleanSupplier logging) {
        ReloadArrival arrival = new ReloadArrival(cluster, recorder, clock, step, node, answered);
        List<Integer> open = new ArrayList<>(step.mounts());
        Duration pause = SOON;
        while (!open.isEmpty()) {
            if (!watching.getAsBoolean()) {
                open.forEach(this::recordEndOfWatching);
                return;
            }
            if (asked() && ended.answer() instanceof Answer.Done) {
                // A probe only proves a restart that was logged before it.
                awaitLines(
                        answered,
                        LINE,
                        logging,
                        m -> planned(m).changes() || cell(m).log().namesRestart());
            }
            arrival.check();
            boolean early = !arrival.begun();
            open.removeAll(round(open, ended, arrival));
            if (reader.mayBeFormer()) {
                return;
            }
            if (!open.isEmpty() && early) {
                arrival.await(pause);
                pause = arrival.begun() ? SOON : longer(pause);
            } else if (!open.isEmpty()) {
                clock.pause(pause);
                pause = longer(pause);
            }
        }
        if (!asked()) {
            probeWhileBusy(watching);
            // A failed reload lets the probe pass, and is logged next.
            awaitLines(clock.elapsed(), FAILURE_LINE, logging, m -> cell(m).log().coreRestarted());
        }
        if (!asked() || ended.answer() instanceof Answer.Done) {
            awaitCauses(logging);
        }
    }

    private StepState state() {
        return recorder.run().steps().get(step.number());
    }

    /// Pauses for some time, but only until the answer is there, and for a second at most.
    void awaitAnswer(Duration most) {
        Duration end = clock.elapsed().plus(Collections.min(List.of(most, LONGEST)));
        while (!(state() instanceof StepState.Ended) && clock.elapsed().compareTo(end) < 0) {
            clock.pause(MOMENT);
        }
    }

    /// Grows slowly, because a result that comes during a pause is seen late by up to that pause.
    private static Duration longer(Duration pause) {
        return Collections.min(List.of(pause.multipliedBy(4).dividedBy(3), LONGEST));
    }

    /// Looks at each open mount once, and returns those that are decided.
    private Set<Integer> round(List<Integer> open, StepState.Ended ended, ReloadArrival arrival) {
        reader.nextRound();
        Set<Integer> decided = ConcurrentHashMap.newKeySet();
        parallel.each(
                open,
                mount -> {
                    if (decide(mount, ended, arrival)) {
                        reader.test(mount);
                        decided.add(mount);
                    }
                });
        return decided;
    }

    /// A probe that had to wait shows that this standby is slower than the active node. The old processes of a list may then have
    /// answered the others.
    private void probeWhileBusy(BooleanSupplier watching) {
        List<Integer> unchanged = step.mounts().stream().filter(m -> !cell(m).changed()).toList();
        for (int left = step.mounts().size() - 1;
                left > 0 && watching.getAsBoolean() && reader.waited();
                left--) {
            reader.nextRound();
            parallel.each(
                    unchanged,
                    mount -> {
                        if (cell(mount).responds()) {
                            reader.probe(mount, hangBudget);
                        }
                    });
        }
    }

    /// Only its log tells why a mount is down at a node that has answered with no error.
    private void awaitCauses(BooleanSupplier logging) {
        awaitLines(
                clock.elapsed(),
                LINE,
                logging,
                m -> !cell(m).state().bad() || !cell(m).log().cause().isEmpty());
    }

    private void awaitLines(
            Duration since, Duration most, BooleanSupplier logging, Predicate<Integer> arrived) {
        while (logging.getAsBoolean()
                && clock.elapsed().minus(since).compareTo(most) < 0
                && !step.mounts().stream().allMatch(arrived)) {
            clock.pause(MOMENT);
        }
    }

    private boolean asked() {
        return node == recorder.run().plan().askedNode(step);
    }

    private Cell cell(int mount) {
        return recorder.run().cells().at(mount, node);
    }

    /// Reads one mount, and probes it if that can decide it. Returns true once nothing more is awaited for it here.
    private boolean decide(int mount, StepState.Ended ended, ReloadArrival arrival) {
        MountReading seen = reader.read(mount);
        if (seen instanceof MountReading.Own own && planned(mount).isNot(own)) {
            giveUp(mount, NodeReader.ANOTHER);
            return true;
        }
        Answer answer = recorder.run().activeChanged() ? STARTED : ended.answer();
        Duration grace = grace(answer);
        boolean late = arrival.late(grace);
        boolean conclusive = conclusive(mount, seen, answer) && arrival.counts(cell(mount));
        if (!late && !(conclusive && probedSinceTheEnd.add(mount))) {
            return false;
        }
        if (!hangBudget.lasts()) {
            giveUp(mount, "not probed, because many mounts hang");
            return true;
        }
        boolean logged = cell(mount).log().namesRestart();
        reader.probe(mount, hangBudget);
        if (!logged && cell(mount).log().namesRestart()) {
            // That probe left before the line, so the old process may have answered it.
            reader.probe(mount, hangBudget);
        }
        if (!late && seen instanceof MountReading.Own && untold(mount) && probedAgain.add(mount)) {
            // The plugin was stopping: it restarts, or somebody unmounts it.
            probedSinceTheEnd.remove(mount);
            return false;
        }
        if (late) {
            // The probe waited for a reload that was still running, so its result is visible now.
            seen = reader.read(mount);
        }
        if (settled(mount)) {
            return true;
        }
        if (late || !(seen instanceof MountReading.Own)) {
            giveUp(
                    mount,
                    late
                            ? grace.toSeconds() + " s after the answer"
                            : "it reports nothing of its own");
            return true;
        }
        return false;
    }

    private boolean untold(int mount) {
        return recorder.run().cells().at(mount, node).probe() instanceof Probe.CannotTell;
    }

    private boolean settled(int mount) {
        return recorder.run().cells().at(mount, node).state().settled();
    }

    private static Duration grace(Answer answer) {
        return answer instanceof Answer.Done ? WaitTimes.FOR_CHANGE : WaitTimes.AFTER_TROUBLE;
    }

    private boolean conclusive(int mount, MountReading seen, Answer answer) {
        ReloadPlan plan = recorder.run().plan();
        ExpectedBuild expected = planned(mount).expectation();
        return switch (seen) {
            // A standby of OpenBao 2.7.2 restarts its core if a cluster-wide reload fails there.
            // It forwards all requests for a second or two, then answers for itself again.
            case MountReading.Forwarded _ -> before(mount) == null;
            case MountReading.NoMount _, MountReading.NotTold _ -> true;
            case MountReading.NotReadable(var why) ->
                    why instanceof VaultFailure.NotAccepted
                            || why instanceof VaultFailure.TokenWithheld;
            // This may be an earlier failure, with this reload still to come.
            case MountReading.Own own when recorder.run().plan().traits().failed(own.running()) ->
                    !own.running().equals(before(mount));
            case MountReading.Own own -> {
                boolean arrived =
                        switch (expected) {
                            case ExpectedBuild.Changes(var to) -> own.running().equals(to);
                            case ExpectedBuild.SameBinary(var same) -> own.running().equals(same);
                            case ExpectedBuild.Builtin _, ExpectedBuild.Unknown _ -> true;
                        };
                yield switch (answer) {
                    case Answer.Done _ -> arrived;
                    // The node that answered has ended; others may still act.
                    case Answer.Failed _ ->
                            (arrived && expected instanceof ExpectedBuild.Changes)
                                    || node == plan.askedNode(step);
                    case Answer.Lost _, Answer.Refused _ ->
                            arrived && expected instanceof ExpectedBuild.Changes;
                };
            }
        };
    }

    private PlannedMount planned(int mount) {
        return recorder.run().plan().mounts().get(mount);
    }

    private @Nullable PluginBuild before(int mount) {
        return recorder.run().cells().at(mount, node).before();
    }

    /// Records that watching ended. This is neither a reading of the node nor a failure.
    private void recordEndOfWatching(int mount) {
        recorder.record((n, at) ->
                new ReloadEvent.NotRead(
                        n, at, new CellRef(mount, node), UNWATCHED, ReloadEvent.Trouble.UNWATCHED));
        giveUp(mount, UNWATCHED);
    }

    private void giveUp(int mount, String why) {
        recorder.record((n, at) -> new ReloadEvent.GivenUp(n, at, new CellRef(mount, node), why));
    }
}
