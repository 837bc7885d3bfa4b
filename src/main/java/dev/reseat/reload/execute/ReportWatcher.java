package dev.reseat.reload.execute;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Reporting;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.StepReports;
import dev.reseat.reload.state.StepState;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Capabilities;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Reads the reports of Vault Enterprise's nodes on a global reload. They have no end marker, so only a count or the time ends that.
final class ReportWatcher {
    /// The server's default time limit for a request.
    private static final Duration LONGEST_RELOAD = Duration.ofSeconds(90);

    /// Time for which reports are read that no count ends.
    private static final Duration FOLLOWED = Duration.ofMinutes(5);

    /// Most reports come within this time. Each reading adds to the audit log, so later ones are rarer.
    private static final Duration EARLY = Duration.ofSeconds(11);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(125);
    private static final Duration EARLY_PAUSE = Duration.ofMillis(500);
    private static final Duration LATE_PAUSE = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final EventRecorder recorder;
    private final RunClock clock;
    private final ReloadPlan plan;

    ReportWatcher(Cluster cluster, EventRecorder recorder, RunClock clock) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.clock = clock;
        this.plan = recorder.run().plan();
    }

    /// Waits for the reports on a reload that the server has accepted.
    void await(Step step, BooleanSupplier watching) {
        if (plan.reporting().mode() == Reporting.Mode.DENIED) {
            record(
                    ReloadStatus.EMPTY,
                    new ReloadEvent.Poll(
                            step.number(), 0, "your token lacks read on " + Capabilities.REPORTS));
            // The probes that follow should meet the new processes.
            clock.pause(WaitTimes.FOR_STANDBYS);
            return;
        }
        boolean sparing = plan.says(Check.Code.TOKEN_USES_LIMITED);
        Duration begun = clock.elapsed();
        Duration pause = sparing ? Duration.ofSeconds(1) : FIRST_PAUSE;
        Duration limit = limit(step);
        while (read(step.number(), limit)) {
            clock.pause(pause);
            Duration waited = clock.elapsed().minus(begun);
            boolean early = !sparing && waited.compareTo(EARLY) < 0;
            pause =
                    Collections.min(
                            List.of(pause.multipliedBy(2), early ? EARLY_PAUSE : LATE_PAUSE));
            limit =
                    watching.getAsBoolean() && waited.compareTo(limit(step)) < 0
                            ? limit(step)
                            : Duration.ZERO;
        }
        readBefore(step);
    }

    /// Without a count, a step waits as for a late node. Only the last one waits longer, unless it has failed already.
    private Duration limit(Step step) {
        if (plan.reporting().counted()) {
            return LONGEST_RELOAD;
        }
        boolean last = step.number() == plan.steps().size() - 1;
        return last && recorder.run().reportedErrors() == 0 ? FOLLOWED : WaitTimes.FOR_CHANGE;
    }

    /// Reads the late reports on the steps shortly before this one, because an error in them stops the rest too.
    void readBefore(Step step) {
        if (plan.reporting().mode() == Reporting.Mode.DENIED) {
            return;
        }
        Instant since = recorder.run().facts().sent().orElseGet(clock::now).minus(FOLLOWED);
        readOpen(earlier ->
                earlier.number() < step.number()
                        && recorder.run().steps().get(earlier.number())
                                instanceof StepState.Ended ended
                        && ended.at().isAfter(since));
    }

    /// Reads once more the reports on each selected step that may get more.
    void readOpen(Predicate<Step> selected) {
        if (!plan.reporting().applies()) {
            return;
        }
        for (Step step : plan.steps()) {
            if (step instanceof Step.Reload
                    && selected.test(step)
                    && recorder.run()
                            .reports()
                            .of(step.number())
                            .filter(StepReports::complete)
                            .isEmpty()) {
                read(step.number(), Duration.ZERO);
            }
        }
    }

    /// @param limit zero for the last reading
    /// @return true if more reports are awaited
    private boolean read(int step, Duration limit) {
        if (!(recorder.run().answer(step).orElse(null) instanceof Answer.Done done)) {
            return false;
        }
        Part<ReloadStatus> read = cluster.readStatus(done.reloadId());
        ReloadStatus all =
                recorder.run()
                        .reports()
                        .of(step)
                        .map(StepReports::status)
                        .orElse(ReloadStatus.EMPTY)
                        .plus(read.known().orElse(ReloadStatus.EMPTY));
        boolean over =
                limit.isZero()
                        || (plan.reporting().counted()
                                && all.reports().size() >= plan.nodes().size());
        String unread = "";
        if (read instanceof Part.Unreadable<ReloadStatus>(VaultFailure why)) {
            unread = why.brief();
            over |= why.byPolicy() || why instanceof VaultFailure.TokenRefused;
        }
        record(all, new ReloadEvent.Poll(step, over ? 0 : (int) limit.toSeconds(), unread));
        return !over;
    }

    private void record(ReloadStatus status, ReloadEvent.Poll poll) {
        if (recorder.run()
                .reports()
                .of(poll.step())
                .filter(known -> known.status().equals(status) && known.poll().equals(poll))
                .isEmpty()) {
            recorder.record((n, at) -> new ReloadEvent.Reported(n, at, status, poll));
        }
    }
}
