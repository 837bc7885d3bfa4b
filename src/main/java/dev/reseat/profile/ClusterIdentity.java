package dev.reseat.profile;

import dev.reseat.vault.address.Site;
import java.util.Set;

/// Tells clusters apart, whatever address leads to them.
///
/// @param id the server's `cluster_id`; empty if unknown
/// @param place `context/namespace` in Kubernetes, because a restored copy has its source's ID; empty elsewhere
public record ClusterIdentity(String id, String place) {
    public static final ClusterIdentity UNKNOWN = new ClusterIdentity("", "");

    public ClusterIdentity {
        place = id.isEmpty() ? "" : place;
    }

    public boolean known() {
        return !id.isEmpty();
    }

    /// Returns true if both IDs are known, and belong to the same cluster.
    public boolean matches(ClusterIdentity other) {
        return known() && other.known() && site().isSameCluster(other.site());
    }

    private Site site() {
        return new Site(id, "", "", place, Set.of());
    }

    /// Names the cluster in keys of stored values.
    public String key() {
        return ("cluster " + id + " " + place).strip();
    }
}
