package dev.reseat.ui.changes;

import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Step;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.changes.Change.Aspect;
import dev.reseat.ui.text.MountBadge;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.MountState;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Leaves out the changes that this window's own reloads were meant to make. What went otherwise stays a change.
final class OwnReloads {
    /// The reloads whose results may not have been read yet.
    private final Map<RunId, ReloadRun> runs = new ConcurrentHashMap<>();

    private record Planned(Object identity, Aspect aspect, String after) {}

    void add(ReloadRun run) {
        runs.put(run.plan().id(), run);
    }

    void clear() {
        runs.clear();
    }

    /// Forgets the reloads that ended before a snapshot which has been compared as a whole.
    void forgetEndedBefore(Instant read) {
        runs.values().removeIf(run -> run.endedAt().filter(read::isAfter).isPresent());
    }

    List<Change> without(List<Change> changes) {
        Set<Planned> planned = new HashSet<>();
        for (ReloadRun run : runs.values()) {
            addMounts(run.plan(), planned);
            addSettings(run.plan(), planned);
            addConnections(run.plan(), planned);
        }
        return changes.stream()
                .filter(c ->
                        !planned.contains(
                                new Planned(c.subject().identity(), c.aspect(), c.after())))
                .toList();
    }

    private static void addMounts(ReloadPlan plan, Set<Planned> planned) {
        String well = MountBadge.word(new MountState.InOrder());
        for (PlannedMount mount : plan.mounts()) {
            PluginBuild build = ReloadPlan.starts(plan.choice(), mount);
            planned.add(
                    new Planned(
                            mount.path(),
                            Aspect.RUNS,
                            SnapshotComparison.runs(build, mount.before())));
            planned.add(new Planned(mount.path(), Aspect.STATE, well));
        }
    }

    private static void addSettings(ReloadPlan plan, Set<Planned> planned) {
        for (Step step : plan.steps()) {
            if (step instanceof Step.SetVersion set && !plan.mounts().isEmpty()) {
                PlannedMount mount = plan.mounts().get(set.mount());
                if (set.pin()) {
                    Object pin = List.of(mount.path().type(), mount.plugin());
                    planned.add(new Planned(pin, Aspect.PRESENCE, set.version()));
                    planned.add(new Planned(pin, Aspect.BUILD, set.version()));
                } else {
                    planned.add(
                            new Planned(
                                    mount.path(),
                                    Aspect.ASKS,
                                    SnapshotComparison.asks(set.version())));
                }
            }
        }
    }

    private static void addConnections(ReloadPlan plan, Set<Planned> planned) {
        for (PlannedConnection connection : plan.connections()) {
            PluginBuild build = connection.starts();
            if (build != null) {
                String label = connection.config().toString();
                String version = SnapshotComparison.asks(build.version());
                planned.add(new Planned(label, Aspect.ASKS, version));
                planned.add(new Planned(label, Aspect.RUNS, version));
            }
        }
    }
}
