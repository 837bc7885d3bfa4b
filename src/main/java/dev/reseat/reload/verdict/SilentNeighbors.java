package dev.reseat.reload.verdict;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.FailedReload;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Names the neighbors that respond after a restart of their process, in which a planned mount has failed. Only the first request
/// to a mount gets the error of its start, and a client can be faster than Reseat.
final class SilentNeighbors {
    private SilentNeighbors() {}

    static Optional<String> of(ReloadRun run) {
        ReloadPlan plan = run.plan();
        Set<MountLocation> told =
                Stream.concat(
                                run.otherMounts().down().stream(),
                                run.otherMounts().halfStarted().stream())
                        .map(DownMount::mount)
                        .collect(Collectors.toSet());
        List<String> silent =
                plan.interrupted().stream()
                        .filter(m -> !told.contains(m))
                        .map(m -> m.seenFrom(plan.origin().namespace()))
                        .toList();
        if (silent.isEmpty() || !failedInRestartedProcess(run)) {
            return Optional.empty();
        }
        return Optional.of(
                "%s may share the failed mount’s process, and may have failed unseen. Once the cause is gone, reload %s too."
                        .formatted(Plurals.some(silent), silent.size() == 1 ? "it" : "them"));
    }

    /// A mount that moves to another version fails in another process than that of its neighbors.
    private static boolean failedInRestartedProcess(ReloadRun run) {
        ReloadPlan plan = run.plan();
        Set<MountLocation> staying =
                plan.mounts().stream()
                        .filter(m -> keepsVersion(plan, m))
                        .map(plan::locate)
                        .collect(Collectors.toSet());
        return ReloadResults.of(run).failed().stream()
                .filter(f -> staying.contains(f.mount()) && !f.ofConnection())
                .filter(f -> !f.unanswered() && !f.suspected())
                .map(FailedReload::words)
                .anyMatch(PluginErrorGuide::mayBePluginsOwn);
    }

    private static boolean keepsVersion(ReloadPlan plan, PlannedMount mount) {
        String starts = ReloadPlan.starts(plan.choice(), mount).version();
        return mount.ran().filter(build -> build.version().equals(starts)).isPresent();
    }
}
