package dev.reseat.reload.state;

import dev.reseat.reload.PlannedMount;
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
/// @param wasDown the errors of reloaded mounts that were down when their node lost its lead
public record StepFacts(
        Optional<Instant> sent,
        Duration took,
        Duration slowest,
        Map<Integer, NamedFailures> failures,
        Map<AtNode, ReloadEvent.RaftChecked> lagging,
        Map<MountPath, String> wasDown) {
    static final StepFacts NONE =
            new StepFacts(
                    Optional.empty(), Duration.ZERO, Duration.ZERO, Map.of(), Map.of(), Map.of());

    private static final Duration LONGEST = Duration.ofSeconds(90);

    public record AtNode(int step, int node) {}

    StepFacts after(ReloadEvent event, ReloadRun run) {
        ReloadPlan plan = run.plan();
        return switch (event) {
            case ReloadEvent.Sent e ->
                    new StepFacts(Optional.of(e.at()), took, slowest, failures, lagging, wasDown);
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
                        wasDown);
            }
            case ReloadEvent.RaftChecked e -> {
                Map<AtNode, ReloadEvent.RaftChecked> now = new HashMap<>(lagging);
                now.compute(new AtNode(e.step(), e.node()), (_, _) -> e.reached() ? null : e);
                yield new StepFacts(sent, took, slowest, failures, Map.copyOf(now), wasDown);
            }
            case ReloadEvent.TakenOver _
                    when run.rules().keepsErrorAfterFailover()
                            && run.takenOver().isEmpty()
                            && run.verdict().isEmpty() ->
                    new StepFacts(sent, took, slowest, failures, lagging, down(run));
            default -> this;
        };
    }

    private static Map<MountPath, String> down(ReloadRun run) {
        Map<MountPath, String> down = new HashMap<>();
        for (ReloadRun.Placed at : run.placedCells().toList()) {
            if (run.touched(at.place())
                    && at.cell().state() instanceof CellState.Down(String words)) {
                down.put(at.mount().path(), words);
            }
        }
        return Map.copyOf(down);
    }

    /// Returns the error that a former active node has given for a mount: in its answer, or else to a probe.
    Optional<String> formerError(int step, PlannedMount mount, Answer answer) {
        Optional<String> answered =
                answer instanceof Answer.Failed failed
                        ? failures(step).about(mount, failed)
                        : Optional.empty();
        return answered.or(() -> Optional.ofNullable(wasDown.get(mount.path())));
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
