package dev.reseat.reload.execute;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.reload.verdict.StopConditions;
import dev.reseat.vault.Pacing;
import dev.reseat.wave.Wave;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/// Makes the checks right before the request of one step. They take two round trips: the nodes show their health and their cluster,
/// then one wave has all readings with the token. The checks judge these in a fixed order, and the first reason to stop counts.
/// After a long wait they are made again, with the leader last.
final class StepChecks {
    private static final int PASSES = 3;

    /// An answer that takes this long outdates any pass.
    private static final Duration SLOW = Duration.ofSeconds(5);

    /// Time in Reseat's own queue after which the leader is read again.
    private static final Duration SPACED = Duration.ofSeconds(3);

    private final EventRecorder recorder;
    private final Executor threads;
    private final DamageSurvey survey;
    private final Map<Integer, HangBudget> hangBudgets;
    private final Step step;
    private final Readings readings;

    private record Pass(int number, int longWaitsBefore, Duration queuedBefore) {}

    /// @param hangBudgets by node, for the whole run
    StepChecks(
            Readings readings,
            EventRecorder recorder,
            Executor threads,
            DamageSurvey survey,
            Map<Integer, HangBudget> hangBudgets,
            Step step) {
        this.readings = readings;
        this.recorder = recorder;
        this.threads = threads;
        this.survey = survey;
        this.hangBudgets = hangBudgets;
        this.step = step;
    }

    /// Returns why the step must not be sent now. Empty if it may be sent.
    ///
    /// @param wanted false once the user has stopped the run, which ends any wait
    Optional<Stop> reasonToStop(BooleanSupplier wanted) {
        DriftCheck drift = new DriftCheck(readings, recorder, threads, hangBudgets, step);
        Optional<Stop> stop = blocked().or(() -> awaitVersions(wanted));
        for (int pass = 1; stop.isEmpty(); pass++) {
            Pass made = new Pass(pass, pacing().longWaits(), pacing().queued());
            stop =
                    pass == 1
                            ? firstPass(drift, wanted)
                            : check(drift.withoutProbes(), List.of(), wanted);
            if (stop.isEmpty() && wanted.getAsBoolean() && endsWithLeader(made)) {
                stop = new Preconditions(readings, plan()).nodes(step);
            }
            stop = stop.or(this::blocked);
            if (stop.isPresent() || !wanted.getAsBoolean() || !isOutdated(made)) {
                return stop;
            }
            if (pass == PASSES) {
                return Stop.checkFailed(
                        "Not sent, because the final check had to wait three times, and was out of date each time. A rate limit or a slow server can cause that. Try again.");
            }
        }
        return stop;
    }

    private Optional<Stop> firstPass(DriftCheck drift, BooleanSupplier wanted) {
        if (step.number() > 0) {
            return check(drift, List.of(), wanted);
        }
        Optional<Stop> stop = check(drift, survey.neighborProbes(plan().nodes()), wanted);
        if (stop.isEmpty()) {
            survey.probeNeighbors(plan().nodes(), readings);
        }
        return stop;
    }

    /// Spacing makes the checks take longer without outdating them. Only the leader is then read once more.
    private boolean endsWithLeader(Pass pass) {
        boolean spaced = pacing().queued().minus(pass.queuedBefore()).compareTo(SPACED) > 0;
        return !isOutdated(pass) && (pass.number() > 1 || (spaced && inWaves()));
    }

    /// A later pass tolerates slower answers, or nothing could be sent to a distant server.
    private boolean isOutdated(Pass pass) {
        return pacing().longWaits() > pass.longWaitsBefore()
                || (inWaves() && readings.waited(pass.number() == 1 ? Readings.FRESH : SLOW));
    }

    private Optional<Stop> blocked() {
        return pacing().blocked()
                .flatMap(why ->
                        Stop.checkFailed(
                                "Not sent, because " + why + ". Try again in a few minutes."));
    }

    private Pacing pacing() {
        return readings.cluster().pacing();
    }

    /// Each request takes a use of a limited token, so that sends only what the next check needs.
    private boolean inWaves() {
        return !plan().says(Check.Code.TOKEN_USES_LIMITED);
    }

    private Optional<Stop> awaitVersions(BooleanSupplier wanted) {
        VersionWait versions =
                new VersionWait(readings.cluster(), plan(), readings.clock(), threads);
        try (Wave wave = new Wave(threads)) {
            if (inWaves()) {
                wave.run(readings::identify);
            }
            return wave.start(() -> versions.reasonToStop(step, wanted)).get();
        }
    }

    /// @param later questions that join the wave, for a caller that asks them after the checks
    private Optional<Stop> check(
            DriftCheck drift, List<Question<?>> later, BooleanSupplier wanted) {
        Preconditions preconditions = new Preconditions(readings, plan());
        RunningReloads running = new RunningReloads(readings);
        if (inWaves()) {
            List<Question<?>> questions = new ArrayList<>(Preconditions.QUESTIONS);
            questions.addAll(RunningReloads.questions(step));
            // Whole lists come between these and the rest, whose answers would be outdated by then.
            if (!step.byName()) {
                questions.addAll(drift.questions());
                questions.addAll(later);
            }
            readings.askAhead(questions, threads);
        }
        return preconditions
                .reasonToStop(step)
                .or(() -> running.reasonToStop(step, wanted))
                .or(() -> new ConnectionMoveWatcher(readings, recorder).reasonToStop(step))
                .or(drift::reasonToStop)
                .or(this::lateError);
    }

    private Optional<Stop> lateError() {
        if (!(step instanceof Step.Reload) || !recorder.run().reports().open()) {
            return Optional.empty();
        }
        new ReportWatcher(readings.cluster(), recorder, readings.clock()).readBefore(step);
        return StopConditions.badSign(recorder.run(), step.number() - 1);
    }

    private ReloadPlan plan() {
        return recorder.run().plan();
    }
}
