package dev.reseat.reload.execute;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Reads which version each external mount of a run starts next. The active node decides that for all nodes.
record SettingsReader(Cluster cluster, ReloadRun run, RunClock clock, Executor threads) {
    /// @param complete false if the active node gave no answer about some mount
    record Settings(List<ReloadEvent.Setting> read, boolean complete) {}

    Settings read(List<Node> nodes) {
        ReloadPlan plan = run.plan();
        Optional<Node> active =
                nodes.stream().filter(n -> n.active() && n.failure().isEmpty()).findFirst();
        List<Integer> mounts =
                plan.allMounts().stream()
                        .filter(m ->
                                plan.mounts().get(m).external() || plan.choice().changesVersions())
                        .toList();
        Optional<NodeAddress> source = active.map(Node::asked).or(() -> standby(nodes));
        if (source.isEmpty() || mounts.isEmpty()) {
            return new Settings(List.of(), mounts.isEmpty() || nodes.isEmpty());
        }
        NodeAddress asked = source.get();
        boolean reloaded = active.isPresent() && (plan.followsActive() || readsInPlan(asked));
        Optional<Map<MountPath, String>> pins = pins(mounts);
        Map<Integer, ReloadEvent.Setting> found = new ConcurrentSkipListMap<>();
        AtomicBoolean gone = new AtomicBoolean();
        Consumer<Integer> readOne =
                m -> {
                    PlannedMount mount = plan.mounts().get(m);
                    boolean pinned = !mount.pinned().isEmpty() || plan.choice().changesPin("");
                    if (gone.get() || (pinned && pins.isEmpty())) {
                        return;
                    }
                    switch (new RateLimit(clock)
                            .mount(() -> cluster.readMount(asked, mount.path()))) {
                        case MountReading.Own own when !mount.isNot(own) -> {
                            Map<MountPath, String> pinOf = pins.orElse(Map.of());
                            String version =
                                    pinOf.getOrDefault(mount.path(), own.configuredVersion());
                            PluginBuild build =
                                    reloaded ? running(m, version, own.running(), asked) : null;
                            found.put(m, new ReloadEvent.Setting(m, version, build));
                        }
                        // Each further mount would fail in the same way.
                        case MountReading.NotReadable(var why) when why.leavesOpen() ->
                                gone.set(true);
                        default -> {}
                    }
                };
        new ParallelProbes(threads).each(mounts, readOne);
        return new Settings(List.copyOf(found.values()), !gone.get());
    }

    private boolean readsInPlan(NodeAddress address) {
        return run.plan().nodes().stream()
                .anyMatch(n -> n.asked().equals(address) && n.unseen() == null);
    }

    /// Returns the standby that the run went through for want of a route to the active node, if it learns what mounts are set to.
    private Optional<NodeAddress> standby(List<Node> nodes) {
        boolean tells =
                run.plan().traits().standbyLearnsTune()
                        && nodes.stream().anyMatch(n -> n.active() && n.unrouted());
        return tells ? Optional.of(run.plan().nodes().getFirst().asked()) : Optional.empty();
    }

    /// Returns what the active node runs, or else a standby that doesn't run the set version. A node that has become active starts
    /// that version without a reload, and the others don't.
    private PluginBuild running(int mount, String version, PluginBuild active, NodeAddress asked) {
        PlannedMount planned = run.plan().mounts().get(mount);
        if (run.touched(mount)
                || !active.version().equals(version)
                || active.equals(planned.before())) {
            return active;
        }
        return run.nodes().stream()
                .filter(n -> n.unseen() == null && !n.asked().equals(asked))
                .flatMap(n ->
                        cluster.readMount(n.asked(), planned.path()) instanceof MountReading.Own own
                                ? Stream.of(own.running())
                                : Stream.empty())
                .filter(build -> !build.version().isEmpty() && !build.version().equals(version))
                .findFirst()
                .orElse(active);
    }

    /// Returns the pinned versions. Empty if they can't be read.
    private Optional<Map<MountPath, String>> pins(List<Integer> mounts) {
        Map<MountPath, String> plugins = new HashMap<>();
        mounts.stream()
                .map(run.plan().mounts()::get)
                .filter(m -> !m.overridesPin())
                .forEach(m -> plugins.put(m.path(), m.plugin()));
        return run.plan().traits().pins() && !plugins.isEmpty()
                ? new RateLimit(clock).part(() -> cluster.readPins(plugins)).known()
                : Optional.of(Map.of());
    }
}
