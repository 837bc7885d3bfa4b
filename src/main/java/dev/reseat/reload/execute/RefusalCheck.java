package dev.reseat.reload.execute;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Decides if a refused reload did nothing. Its mounts tell where the answer doesn't.
record RefusalCheck(Cluster cluster, ReloadRun run) {
    /// The statuses that a plugin's text can cause.
    private static final Set<Integer> OF_PLUGINS = Set.of(400, 403, 404, 503);

    private static final Duration AT_ONCE = Duration.ofSeconds(1);

    /// The results of checking a mount, the worst last.
    private enum Found {
        AS_BEFORE,
        /// The server refuses this token everywhere, so also for the reload.
        TOKEN_REFUSED,
        UNKNOWN,
        HIT
    }

    /// Returns the answer, or another one if the refusal proves nothing.
    Answer checked(Step step, Answer answer, Duration took) {
        if (!(answer instanceof Answer.Refused refused)) {
            return answer;
        }
        if (refused.held()) {
            // A proxy that asks for response wrapping causes this answer even if the reload ran.
            return changed(step)
                    ? new Answer.Lost("the answer is wrapped, although a mount has changed")
                    : refused;
        }
        if (refused.status() == 307 && step.wire().forbidsForwarding()) {
            return redirected(step);
        }
        if (refused.status() == 307 || refused.status() == 500) {
            return withoutLead(step, refused, took);
        }
        return step.byName() && OF_PLUGINS.contains(refused.status())
                ? byName(step, refused)
                : refused;
    }

    /// A standby redirects before it begins, or when a plugin tries to write as it starts. Only the latter leaves a mount down.
    private Answer redirected(Step step) {
        for (int m : step.mounts()) {
            Probe probe = cluster.probe(step.asked(), run.plan().mounts().get(m).path());
            if (probe instanceof Probe.Down) {
                return new Answer.Failed(307, PluginErrorGuide.REDIRECTED, List.of());
            }
            if (probe instanceof Probe.CannotTell) {
                return new Answer.Lost(
                        "the standby pointed to the active node, and hasn’t shown what it did before that");
            }
        }
        if (changed(step)) {
            return new Answer.Lost(
                    "the standby pointed to the active node, although a mount has changed");
        }
        String why = "the standby pointed to the active node, and its mounts work as before";
        return new Answer.Refused(307, why, why);
    }

    /// A node that steps down during a reload still restarts plugins. It fails to record that, and only then redirects to the next
    /// active node (OpenBao 2.5 to 2.7). A standby that runs no plugins can't show what it ran before.
    private Answer withoutLead(Step step, Answer.Refused refused, Duration took) {
        return took.compareTo(AT_ONCE) < 0 && (run.plan().followsActive() || unchanged(step))
                ? refused
                : new Answer.Lost(
                        "the node lost its lead, and may have reloaded mounts before that (status %s)"
                                .formatted(refused.status()));
    }

    private boolean changed(Step step) {
        return step.mounts().stream()
                .filter(m -> run.plan().mounts().get(m).changes())
                .limit(1)
                .anyMatch(m -> look(step, m) == Found.HIT);
    }

    private boolean unchanged(Step step) {
        int node = run.plan().askedNode(step);
        return node >= 0 && step.mounts().stream().allMatch(m -> runsAsBefore(step, m, node));
    }

    private boolean runsAsBefore(Step step, int mount, int node) {
        MountReading seen = cluster.readMount(step.asked(), run.plan().mounts().get(mount).path());
        return seen instanceof MountReading.Own own
                && own.running().equals(run.cells().at(mount, node).before());
    }

    /// From Vault 1.19, a plugin that fails with the text `permission denied` gives the same answer as a missing policy. That is a
    /// failure if a mount has changed or is down since, and a lost answer if that can't be seen.
    private Answer byName(Step step, Answer.Refused refused) {
        List<Integer> external =
                step.mounts().stream().filter(m -> run.plan().mounts().get(m).external()).toList();
        if (external.isEmpty()) {
            return refused;
        }
        Found worst = Found.AS_BEFORE;
        for (int i = 0; i < external.size() && worst != Found.HIT; i++) {
            Found found = look(step, external.get(i));
            worst = found.compareTo(worst) > 0 ? found : worst;
        }
        return switch (worst) {
            // On servers that start the old version again, even that may have happened.
            case AS_BEFORE ->
                    new Answer.Refused(
                            refused.status(),
                            refused.words(),
                            "the server answered “%s”, and every mount works as before"
                                    .formatted(refused.words()));
            case TOKEN_REFUSED -> refused;
            case HIT -> new Answer.Failed(refused.status(), refused.words(), List.of());
            case UNKNOWN ->
                    new Answer.Lost(
                            "“%s” can come from the server or from the plugin, and the mounts don’t show which"
                                    .formatted(refused.words()));
        };
    }

    private Found look(Step step, int mount) {
        int node = run.plan().askedNode(step);
        if (node < 0) {
            return Found.UNKNOWN;
        }
        Cell before = run.cells().at(mount, node);
        boolean told = before.before() == null;
        PlannedMount planned = run.plan().mounts().get(mount);
        switch (cluster.readMount(step.asked(), planned.path())) {
            case MountReading.Own own -> {
                if (before.before() != null && !own.running().equals(before.before())) {
                    return Found.HIT;
                }
                told = true;
            }
            case MountReading.NotReadable(VaultFailure.TokenRefused _) -> {
                return Found.TOKEN_REFUSED;
            }
            case MountReading.NotReadable _,
                    MountReading.Forwarded _,
                    MountReading.NoMount _,
                    MountReading.NotTold _ -> {}
        }
        return switch (cluster.probe(step.asked(), planned.path())) {
            case Probe.Serves _, Probe.CannotSave _ -> told ? Found.AS_BEFORE : Found.UNKNOWN;
            case Probe.Down _ ->
                    before.probeBefore() instanceof Probe.Down ? Found.UNKNOWN : Found.HIT;
            case Probe.CannotTell _ -> Found.UNKNOWN;
        };
    }
}
