package dev.reseat.vault.address;

import java.util.Collections;
import java.util.Set;

/// A cluster as a run or a connection has met it. All comparisons of clusters are made here. Each part is empty if it is unknown.
///
/// @param id the server's `cluster_id`
/// @param name the name that the cluster has given itself
/// @param address the one at which it was entered
/// @param place `context/namespace` in Kubernetes
/// @param nodes the addresses at which its nodes reach each other
public record Site(String id, String name, String address, String place, Set<String> nodes) {
    public Site {
        nodes = Set.copyOf(nodes);
    }

    public Site withNodes(Set<String> addresses) {
        return new Site(id, name, address, place, addresses);
    }

    /// Returns true for the same cluster, at any address. A restored copy has the ID of its source, and is another cluster.
    public boolean isSameCluster(Site other) {
        if (differ(id, other.id) || differ(place, other.place)) {
            return false;
        }
        boolean sameAddress = address.equals(other.address);
        if (!id.isEmpty() && !other.id.isEmpty()) {
            // Behind one address, all nodes may have been replaced.
            return sameAddress
                    || nodes.isEmpty()
                    || other.nodes.isEmpty()
                    || !Collections.disjoint(nodes, other.nodes);
        }
        // Runs of early releases have no ID. Practice clusters have none either, and all have the
        // same name.
        boolean namedAlike = !name.isEmpty() && name.equals(other.name) && !id.equals(other.id);
        return !differ(name, other.name) && (sameAddress || namedAlike);
    }

    /// Returns true for the same cluster at the same address. Another name counts too, because a forward may lead to a copy by now.
    public boolean isSameEntry(Site other) {
        return isSameCluster(other) && address.equals(other.address) && !differ(name, other.name);
    }

    private static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }
}
