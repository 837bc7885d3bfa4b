package dev.reseat.reload.state;

import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Step;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;
import java.util.List;
import java.util.Optional;

/// Recognizes a run that a policy has refused for its parameters, although the token may reload. Most often, the policy requires
/// `scope=global`, and Reseat couldn't read that. Pure.
public final class RefusedScope {

    public static final String WHY =
            "Your token may reload plugins, so its policy limits the parameters. Most often, it requires scope=global.";

    private RefusedScope() {}

    /// Finds the same choice in the global scope. Any step without that would be refused like the run.
    ///
    /// @param now the cluster as read since; a token that has ended is refused too
    public static Optional<ReloadChoice> globally(ReloadRun run, Assessment now) {
        ReloadPlan plan = run.plan();
        ReloadChoice choice = plan.choice();
        boolean refused =
                plan.steps().stream()
                        .filter(Step.Reload.class::isInstance)
                        .findFirst()
                        .flatMap(first -> run.answer(first.number()))
                        .filter(answer -> answer instanceof Answer.Refused r && r.status() == 403)
                        .isPresent();
        boolean mayReload =
                now.snapshot()
                        .rights()
                        .known()
                        .filter(r -> r.may("update", Capabilities.RELOAD))
                        .isPresent();
        // Nodes that the user has chosen are no request for the whole cluster.
        if (!refused || !mayReload || !plan.walksAllNodes()) {
            return Optional.empty();
        }
        return Optional.of(
                new ReloadChoice(
                        choice.target(),
                        ReloadScope.GLOBAL,
                        choice.pace(),
                        List.of(),
                        choice.version(),
                        choice.byBatch(),
                        choice.pinning(),
                        choice.earlier()));
    }
}
