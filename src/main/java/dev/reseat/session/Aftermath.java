package dev.reseat.session;

import dev.reseat.reload.ConnectionResults;
import dev.reseat.reload.NextMove;
import dev.reseat.reload.NextStep;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadRun;
import dev.reseat.vault.Assessment;
import java.util.List;
import java.util.Optional;

/// What can follow an ended run, for a user who can't ask for another check.
///
/// @param run with the check, if it needed one
/// @param check the events of that check
/// @param steps the possible reloads, the most urgent first
public record Aftermath(
        ReloadRun run, List<ReloadEvent> check, List<NextStep> steps, List<NextMove> moves) {

    /// Checks a run again if that is recommended, and reads the cluster. Changes nothing there. Blocks.
    ///
    /// @param fresh true if the run has ended just now
    public static Aftermath of(Session session, ReloadRun ended, boolean fresh) {
        List<ReloadEvent> check =
                Recommendation.of(ended, fresh, List.of()) instanceof Recommendation.Check
                        ? session.checkAgain(ended)
                        : List.of();
        ReloadRun run = ended;
        for (ReloadEvent event : check) {
            run = run.after(event);
        }
        session.connection().cluster().forgetKept();
        Assessment now = session.read();
        return new Aftermath(
                run,
                check,
                NextStep.after(run, Optional.of(now)),
                NextMove.after(run, now.snapshot().catalog().known()));
    }

    /// Returns the reload that the evidence recommends. Empty if that is none, or a move of connections.
    public Optional<NextStep> bestStep() {
        ConnectionResults results = ConnectionResults.of(run);
        return switch (Recommendation.of(run, true, steps)) {
            case Recommendation.Plan(NextStep step) -> Optional.of(step);
            case Recommendation.Check _ -> Optional.empty();
            case Recommendation.Nothing _ ->
                    results.down().isEmpty()
                                    || run.plan().changesSettings()
                                    || bestMove().isPresent()
                            ? Optional.empty()
                            : Optional.of(Recommendation.reopening(run.plan(), results));
        };
    }

    public Optional<NextMove> bestMove() {
        return Recommendation.of(run, true, steps) instanceof Recommendation.Nothing
                ? Recommendation.among(moves, ConnectionResults.of(run))
                : Optional.empty();
    }
}
