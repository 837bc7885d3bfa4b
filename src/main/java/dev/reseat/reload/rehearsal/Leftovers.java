package dev.reseat.reload.rehearsal;

import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.execute.PacedClock;
import dev.reseat.reload.execute.RunClock;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.TemporaryName;
import dev.reseat.vault.snapshot.Node;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Notes on disk what rehearsals and trials make on one cluster, so that it can be removed after a crash. Blocks.
public final class Leftovers {
    private final Cluster cluster;
    private final NodeAddress address;
    private final RunClock clock;
    private final TemporaryMounts mounts;

    public Leftovers(Cluster cluster, NodeAddress address, RunClock clock, TemporaryMounts mounts) {
        this.cluster = cluster;
        this.address = address;
        this.clock = new PacedClock(clock, cluster.pacing());
        this.mounts = mounts;
    }

    /// Describes what is about to be made. Notes nothing yet.
    TemporaryMount named(TemporaryName kind, PluginChange change, String firstVersion) {
        return new TemporaryMount(
                kind.fresh(),
                address,
                TemporaryMount.nameOf(cluster),
                cluster.namespace(),
                change.type(),
                firstVersion,
                change.to().version());
    }

    /// @throws IOException if the note isn't on disk; nothing may be sent then
    void note(TemporaryMount mount) throws IOException {
        mounts.add(mount);
    }

    void forget(TemporaryMount mount) {
        mounts.remove(mount);
    }

    /// @param nodes all nodes that run plugins; not empty
    TemporaryMountRequests requests(
            TemporaryMount mount, List<PlannedNode> nodes, TemporaryMountRequests.Sent sent) {
        return new TemporaryMountRequests(cluster, clock, mount, nodes, sent);
    }

    /// Forgets a mount after its removal, unless that has left something.
    ///
    /// @param left as the removal has returned it
    Optional<String> afterRemoval(TemporaryMount mount, Optional<String> left) {
        if (left.isEmpty()) {
            forget(mount);
        }
        return left;
    }

    /// Removes what earlier rehearsals and trials have left on this cluster, for example because Reseat crashed.
    public void removeAll() {
        List<TemporaryMount> left =
                mounts.all().stream()
                        .filter(m -> m.isOn(address, cluster))
                        .filter(m -> m.onlyInCatalog() || m.namespace().equals(cluster.namespace()))
                        .toList();
        if (left.isEmpty()) {
            return;
        }
        List<Node> listed = whole(cluster.readNodes());
        List<PlannedNode> nodes = runningPlugins(listed.stream().filter(n -> !n.absent()).toList());
        for (TemporaryMount mount : left) {
            if (mount.onlyInCatalog()) {
                NodeAddress active =
                        nodes.isEmpty() ? cluster.entry() : PlannedNode.activeOf(nodes).asked();
                afterRemoval(mount, new CatalogCopy(cluster, mount, active).remove(false));
            } else if (!nodes.isEmpty()) {
                TemporaryMountRequests requests = requests(mount, nodes, (_, _, _) -> {});
                // Such a mount keeps its plugin until a failover has shown it to the active node.
                if (!requests.isOnlyOnStandby()) {
                    afterRemoval(mount, requests.remove());
                }
            }
        }
    }

    /// Empty if the whole list can't be read.
    static List<Node> whole(Part<List<Node>> read) {
        return read instanceof Part.Known<List<Node>> k ? k.value() : List.of();
    }

    /// Selects the nodes that run plugins. A standby passes changes on to an active node that has no route.
    List<PlannedNode> runningPlugins(List<Node> all) {
        return all.stream()
                .filter(n -> n.active() || cluster.traits().othersRunPlugins())
                .map(n ->
                        n.active() && n.unrouted()
                                ? n.routed(cluster.entry(), Node.Way.PASSED_ON)
                                : n)
                .map(PlannedNode::of)
                .toList();
    }
}
