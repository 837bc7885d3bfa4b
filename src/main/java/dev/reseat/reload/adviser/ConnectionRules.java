package dev.reseat.reload.adviser;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.advice.FollowUp;
import dev.reseat.reload.advice.NextConnectionMove;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.NextStep.Kind;
import dev.reseat.reload.advice.Repair;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.FailedReload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Proposes steps for database connections. Each rule is in the list of [Adviser].
public final class ConnectionRules {

    private ConnectionRules() {}

    static List<FollowUp> back(Situation s) {
        return moves(s, Kind.GO_BACK);
    }

    static List<FollowUp> retry(Situation s) {
        return setsFailedVersionAgain(s) ? List.of() : moves(s, Kind.RETRY);
    }

    static List<FollowUp> halfDone(Situation s) {
        return setsFailedVersionAgain(s) ? List.of() : moves(s, Kind.CONTINUE);
    }

    static List<FollowUp> reopen(Situation s) {
        return s.hasConnections()
                ? reopening(s.run()).stream().map(FollowUp.class::cast).toList()
                : List.of();
    }

    /// Long after a run, somebody may have gone back by hand.
    private static boolean setsFailedVersionAgain(Situation s) {
        return s.watched().isEmpty()
                && s.open().stream()
                        .anyMatch(f ->
                                f.ofConnection()
                                        && !f.unanswered()
                                        && !Repair.retryKeepsSettings(f, s.now()));
    }

    private static List<FollowUp> moves(Situation s, Kind kind) {
        if (!s.hasConnections()) {
            return List.of();
        }
        return NextConnectionMove.after(s.run(), s.now().snapshot().catalog().known()).stream()
                .filter(move -> move.kind() == kind)
                .map(FollowUp.class::cast)
                .toList();
    }

    static boolean proposed(FollowUp step, Situation s) {
        return s.hasSeries() && proposed(step, s.run());
    }

    /// Returns true if a step is about database connections, and not about the mounts themselves.
    public static boolean proposed(FollowUp step, ReloadRun run) {
        return step instanceof NextConnectionMove
                || reopening(run).filter(step::equals).isPresent();
    }

    /// Returns the reload that opens the database connections again which a reload of their engines has left down or unanswered.
    public static Optional<NextStep> reopening(ReloadRun run) {
        return reopening(run, List.of());
    }

    /// Returns the same, also for connections that only the memory knows as failed. A check that finds their plugin starting
    /// doesn't end their failure.
    public static Optional<NextStep> reopening(ReloadRun run, List<FailedReload> remembered) {
        ReloadPlan plan = run.plan();
        Stream<MountPath> down =
                ConnectionResults.of(run).down().stream()
                        .map(d -> d.result().connection().engine());
        Stream<MountPath> lost =
                ConnectionResults.unanswered(run).stream().map(c -> c.config().engine());
        Stream<MountPath> known =
                remembered.stream()
                        .filter(f -> f.run().equals(plan.id().value()))
                        .map(f -> f.mount().path());
        List<MountPath> engines =
                Stream.concat(Stream.concat(down, lost), known).distinct().toList();
        return engines.isEmpty() || plan.changesSettings()
                ? Optional.empty()
                : Optional.of(
                        new NextStep(
                                Kind.RETRY,
                                engines,
                                plan.choice().scope(),
                                plan.choice().nodes().isEmpty() ? List.of() : plan.nodes(),
                                null));
    }
}
