package dev.reseat.reload.execute;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.Stop;
import dev.reseat.reload.verdict.StopConditions;
import dev.reseat.wave.Wave;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/// Makes the checks right before the request of one step. They take two round trips: the nodes show their health and their cluster,
/// then one wave has all readings with the token. The checks judge these in a fixed order, and the first reason to stop counts.
final class StepChecks {
    private final EventRecorder recorder;
    private final Executor threads;
    private final DamageSurvey survey;
    private final Map<Integer, HangBudget> hangBudgets;
    private final Step step;
    private final Readings readings;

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
        List<Question<?>> neighbors =
                step.number() == 0 ? survey.neighborProbes(plan().nodes()) : List.of();
        Optional<Stop> stop = awaitVersions(wanted).or(() -> check(drift, neighbors, wanted));
        if (stop.isEmpty() && step.number() == 0) {
            survey.probeNeighbors(plan().nodes(), readings);
        }
        if (stop.isEmpty() && readings.waited() && inWaves() && wanted.getAsBoolean()) {
            // The checks before the wait are outdated.
            stop = check(drift.withoutProbes(), List.of(), wanted);
        }
        return stop;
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
