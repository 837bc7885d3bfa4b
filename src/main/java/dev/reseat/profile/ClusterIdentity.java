package dev.reseat.profile;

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

    /// Returns true if the IDs are equal, and no place tells a copy from its source.
    public boolean matches(ClusterIdentity other) {
        return known()
                && id.equals(other.id)
                && (place.isEmpty() || other.place.isEmpty() || place.equals(other.place));
    }

    /// Names the cluster in keys of stored values.
    public String key() {
        return ("cluster " + id + " " + place).strip();
    }
}
