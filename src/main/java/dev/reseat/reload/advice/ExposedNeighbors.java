package dev.reseat.reload.advice;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Mounts that work, but share their process with one that has just failed in it. They started before the failure, and nothing
/// shows that they would start again. Any reload of the failed mount ends that process, also the one that goes back. Pure.
public record ExposedNeighbors(Set<MountLocation> mounts) {
    /// @param node null if only the active node runs plugins
    private record PluginProcess(
            @Nullable NodeAddress node, PluginType type, String plugin, String version) {}

    public static ExposedNeighbors of(RunSeries series, Assessment now) {
        boolean standbysRun = now.snapshot().traits().othersRunPlugins();
        Set<PluginProcess> failed = new HashSet<>();
        Set<PluginProcess> restarted = new HashSet<>();
        Set<MountLocation> culprits = new HashSet<>();
        for (ReloadRun run : series.runs()) {
            for (ReloadRun.Placed at : run.placedCells().toList()) {
                PlannedMount mount = at.mount();
                NodeAddress node = standbysRun ? at.node().asked() : null;
                CellState state = at.cell().state();
                boolean bad = state.bad() && !run.cannotSave(at.place());
                PluginProcess joined =
                        process(node, mount, ReloadPlan.starts(run.plan().choice(), mount));
                if (bad) {
                    failed.add(joined);
                    culprits.add(run.plan().locate(mount));
                } else if (state instanceof CellState.Verified
                        || state instanceof CellState.Unverified) {
                    restarted.add(joined);
                }
                // The neighbors that still work have outlived the end of this process.
                PluginBuild before = mount.before();
                if (bad && before != null && !run.plan().traits().failed(before)) {
                    restarted.add(process(node, mount, before));
                }
            }
        }
        failed.removeAll(restarted);
        List<Row> rows =
                now.snapshot().external().rows().stream()
                        .filter(r -> failed.contains(process(r, standbysRun)))
                        .filter(r -> !now.snapshot().traits().failed(r.running()))
                        .toList();
        // A mount that never started holds no process.
        Set<PluginProcess> held =
                rows.stream()
                        .filter(r -> culprits.contains(r.mount()))
                        .map(r -> process(r, standbysRun))
                        .collect(Collectors.toSet());
        return new ExposedNeighbors(
                rows.stream()
                        .filter(r -> r.down().isEmpty() && !culprits.contains(r.mount()))
                        .filter(r -> held.contains(process(r, standbysRun)))
                        .map(Row::mount)
                        .collect(Collectors.toUnmodifiableSet()));
    }

    private static PluginProcess process(
            @Nullable NodeAddress node, PlannedMount mount, PluginBuild build) {
        return new PluginProcess(node, mount.path().type(), mount.plugin(), build.version());
    }

    private static PluginProcess process(Row row, boolean standbysRun) {
        return new PluginProcess(
                standbysRun ? row.node() : null,
                row.mount().path().type(),
                row.plugin(),
                row.running().version());
    }

    /// Returns those that a plan may restart.
    public List<MountLocation> restartedBy(ReloadPlan plan) {
        return plan.interrupted().stream().filter(mounts::contains).toList();
    }
}
