package dev.reseat.ui.reload;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Step;
import dev.reseat.vault.Assessment;
import dev.reseat.vault.Mount;
import dev.reseat.vault.MountPath;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Pure functions about the selection and its plans.
final class SelectionRules {
    private SelectionRules() {}

    /// Returns the plugin whose mounts are exactly the selected ones.
    static Optional<ReloadTarget.OfPlugin> wholePlugin(
            Assessment assessment, Set<MountPath> chosen) {
        Optional<Mount> one =
                chosen.stream()
                        .findFirst()
                        .flatMap(assessment::mount)
                        .map(Assessment.Assessed::mount);
        if (one.isEmpty()) {
            return Optional.empty();
        }
        String plugin = one.get().plugin();
        Set<MountPath> all =
                assessment.mounts().stream()
                        .map(Assessment.Assessed::mount)
                        .filter(m -> m.plugin().equals(plugin) && !m.singleton())
                        .map(Mount::path)
                        .collect(Collectors.toSet());
        return all.equals(chosen)
                ? Optional.of(new ReloadTarget.OfPlugin(one.get().path().type(), plugin))
                : Optional.empty();
    }

    /// Returns the mounts that a run has handled: those whose requests all reached a server, and those left out of the plan.
    static Set<MountPath> dealtWith(ReloadRun run) {
        Set<MountPath> paths =
                run.plan().mounts().stream()
                        .map(PlannedMount::path)
                        .collect(Collectors.toCollection(HashSet::new));
        for (Step step : run.plan().steps()) {
            if (!run.steps().get(step.number()).touched()) {
                step.mounts().forEach(m -> paths.remove(run.plan().mounts().get(m).path()));
            }
        }
        run.plan().leftOut().forEach(l -> paths.add(l.path()));
        return paths;
    }
}
