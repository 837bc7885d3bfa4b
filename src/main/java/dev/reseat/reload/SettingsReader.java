package dev.reseat.reload;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.MountPath;
import dev.reseat.vault.MountReading;
import dev.reseat.vault.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import dev.reseat.vault.Node;

/// Reads which version each external mount of a run starts next. The active node decides that for all nodes.
record SettingsReader(Cluster cluster, ReloadRun run, Executor threads) {

    /// Returns the mounts that could be read.
    List<ReloadEvent.Setting> read(List<Node> nodes) {
        ReloadPlan plan = run.plan();
        Optional<Node> active =
                nodes.stream().filter(n -> n.active() && n.troubled().isEmpty()).findFirst();
        List<Integer> mounts =
                plan.allMounts().stream()
                        .filter(m ->
                                plan.mounts().get(m).external() || plan.choice().changesVersions())
                        .toList();
        if (active.isEmpty() || mounts.isEmpty()) {
            return List.of();
        }
        NodeAddress asked = active.get().asked();
        boolean reloaded =
                plan.followsActive()
                        || plan.nodes().stream()
                                .anyMatch(n -> n.asked().equals(asked) && n.unseen() == null);
        Optional<Map<MountPath, String>> pins = pins(mounts);
        Map<Integer, ReloadEvent.Setting> found = new ConcurrentSkipListMap<>();
        AtomicBoolean gone = new AtomicBoolean();
        new Sweep(threads)
                .each(
                        mounts,
                        m -> {
                            PlannedMount mount = plan.mounts().get(m);
                            boolean pinned =
                                    !mount.pinned().isEmpty() || plan.choice().changesPin("");
                            if (gone.get() || (pinned && pins.isEmpty())) {
                                return;
                            }
                            switch (cluster.readMount(asked, mount.path())) {
                                case MountReading.Own own when !mount.isNot(own) -> {
                                    String version =
                                            pins.orElse(Map.of())
                                                    .getOrDefault(
                                                            mount.path(), own.configuredVersion());
                                    found.put(
                                            m,
                                            new ReloadEvent.Setting(
                                                    m, version, reloaded ? own.running() : null));
                                }
                                // Each further mount would fail in the same way.
                                case MountReading.NotReadable(var why) when why.leavesOpen() ->
                                        gone.set(true);
                                default -> {}
                            }
                        });
        return List.copyOf(found.values());
    }

    /// Returns the pinned versions. Empty if they can't be read.
    private Optional<Map<MountPath, String>> pins(List<Integer> mounts) {
        Map<MountPath, String> plugins = new HashMap<>();
        mounts.stream()
                .map(run.plan().mounts()::get)
                .filter(m -> !m.overridesPin())
                .forEach(m -> plugins.put(m.path(), m.plugin()));
        return run.plan().traits().pins() && !plugins.isEmpty()
                ? cluster.readPins(plugins).known()
                : Optional.of(Map.of());
    }
}
