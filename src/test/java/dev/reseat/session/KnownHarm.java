package dev.reseat.session;

import dev.reseat.fakes.LivingCluster;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.Optional;
import java.util.Set;

/// Finds how a plan would take down what works, by what the fake cluster tells anybody who asks. It reads no check of the plan.
final class KnownHarm {

    private KnownHarm() {}

    static Optional<String> of(ReloadPlan plan, LivingCluster cluster) {
        ClusterSnapshot now = cluster.snapshot();
        Set<String> working = cluster.working();
        for (Mount mount : now.mounts()) {
            boolean works = working.stream().anyMatch(place -> place.endsWith(" " + mount.path()));
            if (plan.stepsDown()
                    && works
                    && mount.external()
                    && !isRegistered(now, mount.configuredVersion())) {
                return Optional.of("no successor can start " + mount.path());
            }
        }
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
        if (cluster.readProgram(node.asked(), PluginType.SECRET, mount.plugin(), version)
                instanceof Part.Unreadable<?>(VaultFailure.Rejected _)) {
            return Optional.of("the file is missing");
        }
        if (plan.traits().standbysCanCrash()
                && node.role() != NodeRole.ACTIVE
                && !cluster.away().isEmpty()
                && !plan.choice().goesBack()) {
            return Optional.of("its crash would cost the quorum");
        }
        return Optional.empty();
    }

    private static boolean isRegistered(ClusterSnapshot now, String version) {
        Catalog catalog = now.catalog().known().orElseThrow();
        return catalog.row(PluginType.SECRET, "docs", version).isPresent();
    }
}
