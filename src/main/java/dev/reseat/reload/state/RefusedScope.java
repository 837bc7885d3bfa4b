package dev.reseat.reload.state;

import dev.reseat.reload.Step;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Capabilities;

/// Recognizes a run that a policy has refused for its parameters, although the token may reload. Most often, the policy requires
/// `scope=global`, and Reseat couldn't read that. Pure.
public final class RefusedScope {

    public static final String WHY =
            "Your token may reload plugins, so its policy limits the parameters. Most often, it requires scope=global.";

    private RefusedScope() {}

    /// Returns true if the server has refused the first reload of a run with 403.
    public static boolean isRefused(ReloadRun run) {
        return run.plan().steps().stream()
                .filter(Step.Reload.class::isInstance)
                .findFirst()
                .flatMap(first -> run.answer(first.number()))
                .filter(answer -> answer instanceof Answer.Refused r && r.status() == 403)
                .isPresent();
    }

    /// Returns true if only the global scope may help. Any step without it would be refused like the run.
    ///
    /// @param now the cluster as read since; a token that has ended is refused too
    public static boolean needsGlobal(ReloadRun run, Assessment now) {
        boolean mayReload =
                now.snapshot()
                        .rights()
                        .known()
                        .filter(r -> r.may("update", Capabilities.RELOAD))
                        .isPresent();
        // Nodes that the user has chosen are no request for the whole cluster.
        return isRefused(run)
                && mayReload
                && run.plan().walksAllNodes()
                && run.plan().traits().offersGlobal();
    }
}
