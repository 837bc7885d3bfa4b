package dev.reseat.reload.execute;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.wave.Lanes;
import java.util.ArrayList;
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
record SettingsReader(Readings readings, ReloadRun run, Executor threads) {
    /// @param complete false if the active node gave no answer about some mount
    record Settings(List<ReloadEvent.Setting> read, boolean complete) {}

    /// Returns what [#read] asks if the node that the run knows as active still is.
    List<Question<?>> questions() {
        List<Integer> mounts = mounts();
        List<Question<?>> questions = new ArrayList<>();
        pinQuestion(mounts).ifPresent(questions::add);
        for (PlannedNode node : run.nodes()) {
            if (node.role() == NodeRole.ACTIVE) {
                mounts.forEach(m ->
                        questions.add(
                                new Question.OfMount(
                                        node.asked(), run.plan().mounts().get(m).path())));
            }
        }
        return questions;
    }

    private List<Integer> mounts() {
        ReloadPlan plan = run.plan();
        return plan.allMounts().stream()
                .filter(m -> plan.mounts().get(m).external() || plan.choice().changesVersions())
                .toList();
    }

    Settings read(List<Node> nodes) {
        ReloadPlan plan = run.plan();
        Optional<Node> active =
                nodes.stream().filter(n -> n.active() && n.failure().isEmpty()).findFirst();
        List<Integer> mounts = mounts();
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
                    switch (readings.ask(new Question.OfMount(asked, mount.path())).answer()) {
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
        new Lanes(threads).each(mounts, readOne);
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
                        readings.cluster().readMount(n.asked(), planned.path())
                                        instanceof MountReading.Own own
                                ? Stream.of(own.running())
                                : Stream.empty())
                .filter(build -> !build.version().isEmpty() && !build.version().equals(version))
                .findFirst()
                .orElse(active);
    }

    /// Returns the pinned versions. Empty if they can't be read.
    private Optional<Map<MountPath, String>> pins(List<Integer> mounts) {
        return pinQuestion(mounts).map(q -> readings.part(q).known()).orElse(Optional.of(Map.of()));
    }

    private Optional<Question.OfPins> pinQuestion(List<Integer> mounts) {
        Map<MountPath, String> plugins = new HashMap<>();
        mounts.stream()
                .map(run.plan().mounts()::get)
                .filter(m -> !m.overridesPin())
                .forEach(m -> plugins.put(m.path(), m.plugin()));
        return run.plan().traits().pins() && !plugins.isEmpty()
                ? Optional.of(new Question.OfPins(plugins))
                : Optional.empty();
    }
}
