package dev.reseat.ui.reload;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.Step;
import dev.reseat.session.Connection;
import dev.reseat.vault.Assessment;
import dev.reseat.vault.Mount;
import dev.reseat.vault.MountPath;
import dev.reseat.vault.signin.Environment;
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

    /// Returns true if two plans differ in any request or message. Ignores id and creation time.
    static boolean differ(ReloadPlan a, ReloadPlan b) {
        return !(a.choice().equals(b.choice())
                && a.mounts().equals(b.mounts())
                && a.nodes().equals(b.nodes())
                && a.steps().equals(b.steps())
                && a.leftOut().equals(b.leftOut())
                && a.interrupted().equals(b.interrupted())
                && a.checks().equals(b.checks()));
    }

    /// Returns true if the user must type the connection's name before sending.
    static boolean guarded(Connection connection) {
        return connection.environment() == Environment.PRODUCTION;
    }

    /// Returns true if the typed name allows sending. A production connection without a name is never confirmed, because an empty
    /// text would match it.
    static boolean named(Connection connection, String typed) {
        return !guarded(connection)
                || (!connection.name().isBlank()
                        && typed.strip().equals(connection.name().strip()));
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
