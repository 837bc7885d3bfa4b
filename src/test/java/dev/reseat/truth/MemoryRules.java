package dev.reseat.truth;

import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.session.Health;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks that a failure is remembered until it is mended, and no longer.
final class MemoryRules {
    private final List<String> problems = new ArrayList<>();

    List<String> problems() {
        return List.copyOf(problems);
    }

    /// Compares the status after a run with its results.
    void status(String after, ReloadRun run, Assessment status) {
        List<Health.Concern> concerns = new Health(status).concerns();
        boolean told =
                concerns.contains(Health.Concern.DOWN)
                        || concerns.contains(Health.Concern.LAST_RELOAD_FAILED);
        if (!failed(run).isEmpty() && !told) {
            problems.add(
                    "after " + after + ", the status has forgotten the failure of " + failed(run));
        }
        if (run.verdict().orElseThrow().confirmed() && told) {
            problems.add("after " + after + ", which is green, the status says " + concerns);
        }
    }

    void secondPlan(ReloadRun first, ReloadPlan second) {
        Set<MountPath> failed = failed(first);
        if (failed.isEmpty()) {
            problems.add("the first run tells of no failure: " + first.verdict().orElseThrow());
            return;
        }
        if (second.checks().stream().noneMatch(c -> c.code() == Check.Code.FAILED_BEFORE)) {
            problems.add("the second plan doesn't say that this version has failed");
        }
        second.steps().stream()
                .filter(Step.Reload.class::isInstance)
                .limit(1)
                .filter(canary ->
                        canary.mounts().stream()
                                .noneMatch(m -> failed.contains(second.mounts().get(m).path())))
                .forEach(_ ->
                        problems.add("the second plan begins with a mount that hasn't failed"));
    }

    void mended(ReloadRun second) {
        if (!second.verdict().orElseThrow().confirmed()) {
            problems.add("the program works again, and the second run isn't green");
        }
    }

    private static Set<MountPath> failed(ReloadRun run) {
        return run.placedCells()
                .filter(p -> p.cell().state().bad())
                .map(p -> p.mount().path())
                .collect(Collectors.toSet());
    }
}
