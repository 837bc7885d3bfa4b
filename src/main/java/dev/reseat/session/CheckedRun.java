package dev.reseat.session;

import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.adviser.Adviser;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunFailures;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.text.OneLine;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.snapshot.Assessment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// An ended run and the cluster since, for a user who can't ask for another check.
///
/// @param series ends with the run, and has its check if it needed one
/// @param check the events of that check
public record CheckedRun(RunSeries series, List<ReloadEvent> check, Assessment now) {

    /// Checks a run again if that is recommended, and reads the cluster. Changes nothing there. Blocks.
    ///
    /// @param fresh true if the run has ended just now
    public static CheckedRun of(Session session, ReloadRun ended, boolean fresh) {
        boolean checks = Recommendation.checksFirst(ended, fresh);
        CheckedRun read = read(session, ended, checks ? session.checkAgain(ended) : List.of());
        if (checks
                || new RunFailures(ended, Damage.of(ended))
                        .goneSince(read.now().snapshot())
                        .isEmpty()) {
            return read;
        }
        return read(session, ended, session.checkAgain(ended));
    }

    private static CheckedRun read(Session session, ReloadRun ended, List<ReloadEvent> check) {
        ReloadRun run = ended;
        for (ReloadEvent event : check) {
            run = run.after(event);
        }
        Cluster cluster = session.connection().cluster();
        cluster.clearCaches();
        // Finds another node first if the connection's own has died, or the mounts would be asked
        // for there.
        cluster.readNodes();
        return new CheckedRun(session.series(run), check, session.read());
    }

    /// Returns true if a run has sent its whole plan, and its end needs no attention.
    public static boolean done(ReloadRun run) {
        return !AttentionNeeded.after(run) && run.finished();
    }

    /// Returns true if an ended run, or one that it follows, may have left something to do. Blocks.
    public static boolean needed(Session session, ReloadRun run) {
        return run.verdict().isPresent()
                && (!done(run)
                        || !run.otherMounts().halfStarted().isEmpty()
                        || !ReloadResults.of(run).doubted().isEmpty()
                        || !Ledger.of(run).revivedSince(Instant.MIN).isEmpty()
                        || !session.series(run).earlier().isEmpty());
    }

    public ReloadRun run() {
        return series.last();
    }

    /// Names the test reads that only this check has seen failing. No check is stored, so a plan wouldn't begin with their mounts.
    public List<String> newFailures() {
        List<String> found = new ArrayList<>();
        for (ReloadEvent event : check) {
            if (event instanceof ReloadEvent.Tested t
                    && t.result() instanceof TestResult.Fails(_, var words, _)) {
                found.add(
                        "%s on %s (%s)"
                                .formatted(
                                        run().plan().mounts().get(t.place().mount()).testRead(),
                                        run().nodes().get(t.place().node()).name(),
                                        OneLine.ofError(words)));
            }
        }
        return found;
    }

    /// Lists the changes of one kind that the user may ask for, also those that aren't offered. Their plans tell why not.
    public List<ReloadChoice> choices(NextStep.Kind kind, Pace pace) {
        return Adviser.possible(now, series).stream()
                .filter(step -> step.kind() == kind)
                .map(step -> ChoiceBuilder.of(step, pace, now))
                .toList();
    }

    /// Lists the steps to offer, with those that can't be sent now. Blocks.
    public MountAdvice advice(Session session) {
        return MountAdvice.after(series, now, next(session));
    }

    /// Lists the steps to offer. Blocks.
    public NextSteps next(Session session) {
        return session.nextSteps(series, now);
    }
}
