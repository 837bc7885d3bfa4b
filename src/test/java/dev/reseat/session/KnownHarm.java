package dev.reseat.session;

import dev.reseat.fakes.LivingCluster;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.Step;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds how a plan would take down what works, by what the fake cluster tells anybody who asks. It reads no check of the plan.
final class KnownHarm {
    static final int MOST_SESSIONS = 32;

    private KnownHarm() {}

    static Optional<String> of(ReloadPlan plan, LivingCluster cluster) {
        return ofStepDown(plan, cluster)
                .or(() -> ofWrites(plan, cluster))
                .or(() -> ofConnections(plan, cluster))
                .or(() -> ofStarts(plan, cluster));
    }

    /// Any running standby may take over, and then starts each mount anew.
    private static Optional<String> ofStepDown(ReloadPlan plan, LivingCluster cluster) {
        if (!plan.stepsDown()) {
            return Optional.empty();
        }
        ClusterSnapshot now = cluster.snapshot();
        for (Row row : now.external().rows()) {
            if (!row.mount().namespace().root() && !isRegistered(now, row.setTo())) {
                return Optional.of("no successor can start " + row.mount().fullPath());
            }
        }
        Set<String> working = cluster.working();
        for (Mount mount : now.mounts()) {
            boolean works = working.stream().anyMatch(place -> place.endsWith(" " + mount.path()));
            if (!works || !mount.external()) {
                continue;
            }
            if (!isRegistered(now, mount.configuredVersion())) {
                return Optional.of("no successor can start " + mount.path());
            }
            boolean serves =
                    now.active()
                            .filter(n -> working.contains(n.name() + " " + mount.path()))
                            .isPresent();
            for (Node standby : standbys(cluster)) {
                if (serves && isDown(now, standby, mount.path())) {
                    return Optional.of(mount.path() + " is down on " + standby.name());
                }
                if (lacksFile(
                        cluster, standby.asked(), mount.plugin(), mount.configuredVersion())) {
                    return Optional.of(standby.name() + " lacks the file of " + mount.path());
                }
            }
        }
        return Optional.empty();
    }

    /// A write crashes a standby on which its mount is down, once the active node can store it.
    private static Optional<String> ofWrites(ReloadPlan plan, LivingCluster cluster) {
        ClusterSnapshot now = cluster.snapshot();
        Node active = now.active().orElse(null);
        if (active == null || plan.traits().standbys() != Standbys.ANSWER_FOR_THEMSELVES) {
            return Optional.empty();
        }
        for (Mount mount : now.mounts()) {
            MountPath path = mount.path();
            boolean unwritable =
                    row(now, active, path).anyMatch(r -> !r.down().isEmpty() || r.cannotSave());
            List<NodeAddress> order =
                    plan.steps().stream()
                            .filter(Step.Reload.class::isInstance)
                            .filter(step ->
                                    step.mounts().stream()
                                            .anyMatch(
                                                    m -> plan.mounts().get(m).path().equals(path)))
                            .map(Step::asked)
                            .toList();
            int turn = order.indexOf(active.asked());
            if (!unwritable || (turn < 0 && !plan.stepsDown())) {
                continue;
            }
            for (Node standby : standbys(cluster)) {
                boolean repairedFirst =
                        order.subList(0, Math.max(turn, 0)).contains(standby.asked());
                if (!repairedFirst
                        && row(now, standby, path).anyMatch(r -> Probe.Down.noBackend(r.down()))) {
                    return Optional.of(
                            "a write to %s would crash %s".formatted(path, standby.name()));
                }
            }
        }
        return Optional.empty();
    }

    /// Each connection that moves keeps a session. A reload of their engine starts all connections anew.
    private static Optional<String> ofConnections(ReloadPlan plan, LivingCluster cluster) {
        if (plan.choice().target() instanceof Connections move) {
            return move.connections().size() > MOST_SESSIONS && !move.back()
                    ? Optional.of("its sessions can fill a database")
                    : Optional.empty();
        }
        // Only a server with pins tells that a connection can't start.
        if (!plan.traits().pins()
                || plan.mounts().stream().noneMatch(m -> m.path().equals(LivingCluster.ENGINE))) {
            return Optional.empty();
        }
        ClusterSnapshot now = cluster.snapshot();
        List<String> closed = cluster.broken();
        Set<String> failing = new HashSet<>();
        Set<String> needed = new HashSet<>();
        for (DatabaseConnection c : now.databases().known().orElse(Databases.NONE).connections()) {
            (closed.contains(c.label()) ? failing : needed).add(cluster.setTo(c.name()));
        }
        return needed.stream()
                .filter(failing::contains)
                .findFirst()
                .map(v -> "a connection can't start " + v);
    }

    private static Optional<String> ofStarts(ReloadPlan plan, LivingCluster cluster) {
        Set<String> working = cluster.working();
        for (PlannedMount mount : plan.mounts()) {
            for (PlannedNode node : plan.nodes()) {
                String place = node.name() + " " + mount.path();
                Optional<String> harm =
                        working.contains(place) ? at(node, mount, plan, cluster) : Optional.empty();
                if (harm.isPresent()) {
                    return Optional.of(place + ": " + harm.get());
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> at(
            PlannedNode node, PlannedMount mount, ReloadPlan plan, LivingCluster cluster) {
        String version =
                plan.choice().version() == null
                        ? mount.configuredVersion()
                        : plan.choice().version();
        if (!isRegistered(cluster.snapshot(), version)) {
            return Optional.of(version + " has left the catalog");
        }
        if (lacksFile(cluster, node.asked(), mount.plugin(), version)) {
            return Optional.of("the file is missing");
        }
        if (plan.traits().reloadCanCrashStandby()
                && node.role() != NodeRole.ACTIVE
                && !cluster.away().isEmpty()
                && !plan.choice().goesBack()) {
            return Optional.of("its crash would cost the quorum");
        }
        return Optional.empty();
    }

    private static List<Node> standbys(LivingCluster cluster) {
        return cluster.snapshot().nodes().known().orElse(List.of()).stream()
                .filter(n -> !n.active() && !cluster.away().contains(n.name()))
                .toList();
    }

    private static Stream<Row> row(ClusterSnapshot now, Node node, MountPath mount) {
        return now.external().rows().stream()
                .filter(r -> r.node().equals(node.asked()) && r.mount().path().equals(mount));
    }

    private static boolean isDown(ClusterSnapshot now, Node node, MountPath mount) {
        return row(now, node, mount).anyMatch(r -> !r.down().isEmpty());
    }

    private static boolean lacksFile(
            LivingCluster cluster, NodeAddress node, String plugin, String version) {
        return cluster.readToken().known().isPresent()
                && cluster.readProgram(node, PluginType.SECRET, plugin, version)
                        instanceof Part.Unreadable<?>(VaultFailure.Rejected _);
    }

    private static boolean isRegistered(ClusterSnapshot now, String version) {
        Catalog catalog = now.catalog().known().orElseThrow();
        return catalog.row(PluginType.SECRET, "docs", version).isPresent();
    }
}
