package dev.reseat.reload.state;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.Step;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.snapshot.NodeRole;

/// Decides whether a node has carried out its reload itself. A success alone doesn't tell, because a standby can pass a request
/// on. Pure.
public final class OwnAnswers {
    private OwnAnswers() {}

    /// Returns true if a node has answered its own request for a mount with a plain success, and the lead hasn't changed since.
    public static boolean at(ReloadRun run, CellRef place) {
        return answered(run, run.plan().steps().get(run.stepOf(place)), place.node());
    }

    /// Returns true if that holds for all reloads of a node that have ended. Linear in the steps.
    public static boolean at(ReloadRun run, int node) {
        return run.plan().steps().stream()
                .filter(step -> step instanceof Step.Reload && step.nodes().contains(node))
                .filter(step -> run.answer(step.number()).isPresent())
                .filter(step -> run.steps().get(step.number()).touched())
                .allMatch(step -> answered(run, step, node));
    }

    private static boolean answered(ReloadRun run, Step step, int node) {
        PlannedNode planned = run.plan().nodes().get(node);
        return run.takenOver().isEmpty()
                && planned.unseen() == null
                && planned.asked().equals(step.asked())
                && (planned.role() == NodeRole.ACTIVE || step.wire().forbidsForwarding())
                && run.answer(step.number()).orElse(null) instanceof Answer.Done done
                && done.warnings().isEmpty();
    }
}
