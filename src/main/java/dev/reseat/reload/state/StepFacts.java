package dev.reseat.reload.state;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.MountPath;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keeps what the events of a run tell about whole steps. Pure.
///
/// @param sent the time at which the newest request left
/// @param took the time from the newest reload's request to its answer
/// @param slowest the longest time that a reload took for one mount
/// @param failures by step
/// @param lagging the newest event for each step that a standby hasn't received
/// @param former the first error of each reloaded mount that didn't work when a node lost its lead
/// @param reports by step
public record StepFacts(
        Optional<Instant> sent,
        Duration took,
        Duration slowest,
        Map<Integer, NamedFailures> failures,
        Map<AtNode, ReloadEvent.RaftChecked> lagging,
        Map<MountPath, FormerError> former,
        Map<Integer, StepReports> reports) {
    static final StepFacts NONE =
            new StepFacts(
                    Optional.empty(),
                    Duration.ZERO,
                    Duration.ZERO,
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    Map.of());

    private static final Duration LONGEST = Duration.ofSeconds(90);

    public record AtNode(int step, int node) {}

    /// An error that a node gave for a mount while it was active.
    ///
    /// @param down true if only a probe showed it
    public record FormerError(PlannedNode node, String words, boolean down) {}

    StepFacts after(ReloadEvent event, ReloadRun run) {
        ReloadPlan plan = run.plan();
        return switch (event) {
            case ReloadEvent.Sent e ->
                    new StepFacts(
                            Optional.of(e.at()), took, slowest, failures, lagging, former, reports);
            case ReloadEvent.Answered e
                    when plan.steps().get(e.step()) instanceof Step.Reload step -> {
                Map<Integer, NamedFailures> named = new HashMap<>(failures);
                if (e.answer() instanceof Answer.Failed failed) {
                    named.put(e.step(), NamedFailures.of(plan, step, failed, run.rules()));
                }
                Duration all = until(e);
                Duration each = all.dividedBy(Math.max(1, step.mounts().size()));
                yield new StepFacts(
                        sent,
                        all,
                        Collections.max(List.of(slowest, each)),
                        Map.copyOf(named),
                        lagging,
                        former,
                        reports);
            }
            case ReloadEvent.RaftChecked e -> {
                Map<AtNode, ReloadEvent.RaftChecked> now = new HashMap<>(lagging);
                now.compute(new AtNode(e.step(), e.node()), (_, _) -> e.reached() ? null : e);
                yield new StepFacts(
                        sent, took, slowest, failures, Map.copyOf(now), former, reports);
            }
            case ReloadEvent.TakenOver _
                    when run.rules().keepsErrorAfterFailover() && run.verdict().isEmpty() ->
                    new StepFacts(
                            sent, took, slowest, failures, lagging, withErrorsOf(run), reports);
            default -> this;
        };
    }

    StepFacts with(StepReports changed) {
        Map<Integer, StepReports> all = new HashMap<>(reports);
        all.put(changed.poll().step(), changed);
        return new StepFacts(sent, took, slowest, failures, lagging, former, Map.copyOf(all));
    }

    private Map<MountPath, FormerError> withErrorsOf(ReloadRun run) {
        Map<MountPath, FormerError> errors = new HashMap<>(former);
        for (ReloadRun.Placed at : run.placedCells().toList()) {
            CellState state = at.cell().state();
            boolean down = state instanceof CellState.Down;
            if (run.touched(at.place()) && (down || run.failsTest(at.place()))) {
                errors.putIfAbsent(
                        at.mount().path(), new FormerError(at.node(), state.detail(), down));
            }
        }
        return Map.copyOf(errors);
    }

    /// Returns the error that a former active node has given for a mount: in its answer, or else to a probe or a test read.
    Optional<FormerError> formerError(
            ReloadPlan plan, int step, PlannedMount mount, Answer answer) {
        Optional<String> answered =
                answer instanceof Answer.Failed failed
                        ? failures(step).about(mount, failed)
                        : Optional.empty();
        return answered.map(words -> new FormerError(plan.nodes().getFirst(), words, false))
                .or(() -> Optional.ofNullable(former.get(mount.path())));
    }

    /// Stays within the server's own time limit, because the computer's clock can be set meanwhile.
    private Duration until(ReloadEvent.Answered answered) {
        return sent.filter(_ -> !(answered.answer() instanceof Answer.Lost))
                .map(at -> Duration.between(at, answered.at()).toMillis())
                .map(millis -> Duration.ofMillis(Math.clamp(millis, 0L, LONGEST.toMillis())))
                .orElse(Duration.ZERO);
    }

    NamedFailures failures(int step) {
        return failures.getOrDefault(step, NamedFailures.NONE);
    }

    /// Returns true if a standby hasn't shown that it has received a step. A new build shows that only where the active node told no
    /// index, because somebody else's reload can start it too.
    boolean lags(int step, int node, Cell cell) {
        ReloadEvent.RaftChecked lag = lagging.get(new AtNode(step, node));
        return lag != null && (lag.index() > 0 || !cell.changed());
    }

    public boolean lags(int step, int node) {
        return lagging.containsKey(new AtNode(step, node));
    }
}
