package dev.reseat.real;

import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.Plans;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.PluginFile;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.session.StartResult;
import dev.reseat.vault.plugins.MountPath;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Three mounts that a test moves to a new version while something goes wrong. Closing it makes the cluster whole again.
final class LabMove implements AutoCloseable {
    static final PluginFile OLD = LabPlugins.engineWithoutSharing("v1.0.0");
    static final PluginFile NEW = LabPlugins.engineWithoutSharing("v1.1.0");
    static final String CANARY = "moving-a/";
    static final String SECOND = "moving-b/";
    static final String THIRD = "moving-c/";
    static final List<String> ALL = List.of(CANARY, SECOND, THIRD);

    private static final Duration VERDICT = Duration.ofSeconds(90);

    private final RaftCluster cluster;
    private final Map<ServerNode, Long> audited;

    LabMove(RaftCluster cluster) {
        this.cluster = cluster;
        ALL.forEach(path -> cluster.mount(bare(path), OLD));
        audited = cluster.nodes().stream().collect(Collectors.toMap(n -> n, n -> n.audit().size()));
    }

    static String bare(String path) {
        return new MountPath(path).bare();
    }

    static ReloadTarget target() {
        return Operator.mounts(ALL.toArray(String[]::new));
    }

    /// Plans as the window does: each batch is set right before its reload.
    ReloadPlan plan(Operator operator, ReloadScope scope, Pace pace) {
        return operator.plan(Plans.moving(new ReloadChoice(target(), scope, pace), NEW.version()));
    }

    /// Runs a plan, and holds it at the first event that fits until `act` is done. Returns at the verdict, also if a request is
    /// still out.
    static Findings run(
            Operator operator, ReloadPlan plan, Predicate<ReloadEvent> at, Runnable act) {
        AtomicBoolean done = new AtomicBoolean();
        return verdict(
                operator.start(
                        plan,
                        new MemoryJournal(),
                        progress -> {
                            if (progress.run().newest().filter(at).isPresent()
                                    && !done.getAndSet(true)) {
                                act.run();
                            }
                        }));
    }

    static Findings verdict(StartResult.Begun running) {
        Await.until(
                "the run has a verdict",
                VERDICT,
                () -> running.progress().run().verdict().isPresent());
        return new Findings(running.progress().run());
    }

    /// The paths that Reseat calls down at any node, sorted.
    static List<String> down(ReloadRun run) {
        return Damage.of(run).mounts().stream().map(m -> m.path().value()).sorted().toList();
    }

    /// The paths that Reseat calls set to a version that they don't run, sorted.
    static List<String> onlySet(ReloadRun run) {
        return PendingVersions.of(run).entries().stream()
                .filter(PendingVersions.Entry::pending)
                .map(e -> e.mount().value())
                .sorted()
                .toList();
    }

    /// Number of reload requests that have reached any node.
    int reloads() {
        return audited.entrySet().stream()
                .mapToInt(e ->
                        e.getKey()
                                .audit()
                                .requestsSince(e.getValue(), "sys/plugins/reload/backend")
                                .size())
                .sum();
    }

    /// The paths that a node has set to the new version.
    List<String> setToNew(ServerNode node) {
        return ALL.stream()
                .filter(path ->
                        cluster.api(node)
                                .get("sys/mounts/" + bare(path))
                                .ok()
                                .data()
                                .path("plugin_version")
                                .asString()
                                .equals(NEW.version()))
                .toList();
    }

    /// The paths that have no backend at a node.
    List<String> deadAt(ServerNode node) {
        return ALL.stream()
                .filter(path -> cluster.api(node).get(path + "info").status() == 404)
                .toList();
    }

    static void removeNewFrom(List<ServerNode> nodes) {
        nodes.forEach(node -> NEW.removeFrom(node.pluginDirectory()));
    }

    @Override
    public void close() {
        for (ServerNode node : cluster.nodes()) {
            NEW.installInto(node.pluginDirectory());
            NEW.unsteer(node.pluginDirectory());
        }
        cluster.revive();
        ALL.forEach(path -> cluster.api().delete("sys/mounts/" + bare(path)).ok());
    }
}
