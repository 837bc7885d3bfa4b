package dev.reseat.reload.state;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.text.OneLine;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Answer;
import java.util.List;
import java.util.Optional;

/// The error with which a server has answered the first reload of a run that failed. No cell may have it: a mount that restarts by
/// itself afterwards tries its old version, and is down with that one's error. Pure.
///
/// @param mounts the one that the server names, or else all of the request
/// @param node the name of the node that answered
public record FirstError(List<PlannedMount> mounts, String node, String words) {

    public FirstError {
        mounts = List.copyOf(mounts);
    }

    /// Finds the first error. Empty if no request has failed, or if the node has only lost its lead.
    public static Optional<FirstError> of(ReloadRun run) {
        for (Step step : run.plan().steps()) {
            if (step instanceof Step.Reload
                    && run.answer(step.number()).orElse(null) instanceof Answer.Failed failed) {
                return Optional.of(of(run, step, failed))
                        .filter(e -> !e.words().isBlank() && !PluginErrorGuide.leadLost(e.words()));
            }
        }
        return Optional.empty();
    }

    private static FirstError of(ReloadRun run, Step step, Answer.Failed failed) {
        ReloadPlan plan = run.plan();
        String node = plan.nodes().get(Math.max(0, plan.askedNode(step))).name();
        List<PlannedMount> mounts = step.mounts().stream().map(plan.mounts()::get).toList();
        NamedFailures named = run.facts().failures(step.number());
        for (PlannedMount mount : mounts) {
            Optional<String> cause = named.cause(mount);
            if (cause.isPresent()) {
                return new FirstError(List.of(mount), node, cause.get().strip());
            }
        }
        return new FirstError(mounts, node, failed.words().strip());
    }

    /// Quotes it, as a sentence.
    public String answered() {
        return node + " answered: " + OneLine.asSentence(words);
    }

    /// Returns true if a text quotes it.
    public boolean isIn(String text) {
        return OneLine.ofError(text).contains(OneLine.ofError(words));
    }
}
