package dev.reseat.ui.state;

import dev.reseat.profile.ClusterIdentity;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.Optional;

/// Stores mounts and catalog of each cluster and namespace, so that the next connection can tell what has changed since. Holds no
/// secrets.
public interface LastSeen {
    /// Returns the same cluster and namespace as they were when the user was last connected. Its parts have the time at which they
    /// were last known to be so. Empty if unknown.
    Optional<ClusterSnapshot> before(ClusterIdentity cluster, ClusterSnapshot now);

    /// Replaces what is stored. Doesn't block and never fails.
    void keep(ClusterIdentity cluster, ClusterSnapshot now);
}
