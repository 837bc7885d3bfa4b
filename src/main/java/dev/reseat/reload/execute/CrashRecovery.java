package dev.reseat.reload.execute;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunName;
import dev.reseat.reload.Stop;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Closes a run that a crash interrupted or whose end nobody saw, and records later checks of it. Never sends any of its
/// requests again.
public final class CrashRecovery implements AutoCloseable {
    private final Journal.RunLog log;
    private final EventRecorder recorder;

    private CrashRecovery(Journal.Unfinished unfinished, RunClock clock) {
        this.log = unfinished.log();
        this.recorder = new EventRecorder(unfinished.stored().run(), log, clock, _ -> {});
    }

    /// Takes over every such run and records its verdict. It is *unknown* if a request had no end.
    ///
    /// @param unreadable receives the reason for each run that can't be taken over
    /// @throws JournalException if the journal can't be read
    public static List<CrashRecovery> ofAll(
            Journal journal, RunClock clock, Consumer<JournalException> unreadable)
            throws JournalException {
        List<CrashRecovery> all = new ArrayList<>();
        for (Journal.Unfinished u : journal.recover(unreadable)) {
            try {
                CrashRecovery r = new CrashRecovery(u, clock);
                r.close(clock);
                all.add(r);
            } catch (RuntimeException e) {
                // The events don't fit the plan.
                ReloadPlan plan = u.stored().plan();
                String text =
                        "The record of “%s” on %s is inconsistent, and has no verdict."
                                .formatted(RunName.of(plan), plan.origin().connection());
                unreadable.accept(new JournalException(text, e));
                u.log().close();
            }
        }
        return all;
    }

    private void close(RunClock clock) {
        ReloadRun run = recorder.run();
        if (run.verdict().isPresent()) {
            return;
        }
        if (interrupted(run)) {
            Stop stop =
                    new Stop(
                            Stop.Code.PROGRAM_CLOSED, "Reseat closed before this reload finished.");
            recorder.record(stop::event);
        }
        recorder.close(recorder.run().newest().map(ReloadEvent::at).orElseGet(clock::now), true);
    }

    /// Returns false if nothing more was to be sent or answered.
    private static boolean interrupted(ReloadRun run) {
        return run.steps().stream()
                .anyMatch(s ->
                        s instanceof StepState.Out
                                || (s instanceof StepState.Pending && run.stopped().isEmpty()));
    }

    /// The run, including what was read again.
    public Progress progress() {
        return recorder.progress();
    }

    /// Records a later check. The verdict doesn't change.
    public void record(List<ReloadEvent> check) {
        check.forEach(recorder::add);
    }

    @Override
    public void close() {
        log.close();
    }
}
