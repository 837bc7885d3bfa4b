package dev.reseat.profile;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import java.util.stream.Stream;

/// The clusters that the saved connections know, and how the user has protected them.
public record KnownClusters(List<SavedConnection> saved, TextStore remembered) {
    public KnownClusters {
        saved = List.copyOf(saved);
    }

    /// Returns the environment in which a connection opens. A local one is production if its cluster was last found elsewhere.
    public static Environment opensAs(SavedConnection connection, TextStore remembered) {
        NodeAddress address = new NodeAddress(connection.address());
        return connection.environment() == Environment.LOCAL
                        && new ClusterMemory(remembered, connection.cluster(), address).elsewhere()
                ? Environment.PRODUCTION
                : connection.environment();
    }

    /// Returns a connection that knows a cluster. It is production and read-only if a saved connection to that cluster is, however
    /// it reaches the cluster.
    public SavedConnection protect(SavedConnection used, ClusterIdentity found) {
        SavedConnection safe = used.knowing(found);
        for (SavedConnection other : leadingTo(used, found).toList()) {
            safe = production(other) ? safe.in(Environment.PRODUCTION) : safe;
            safe = other.readOnly() ? safe.onlyReading() : safe;
        }
        return safe;
    }

    Stream<SavedConnection> leadingTo(SavedConnection used, ClusterIdentity found) {
        return saved.stream().filter(other -> leadsTo(other, used, found));
    }

    /// Returns true if another connection may lead to the cluster that one has found. Without an ID, the address decides.
    static boolean leadsTo(SavedConnection other, SavedConnection used, ClusterIdentity found) {
        return (other.cluster().known() && found.known())
                ? other.cluster().matches(found)
                : other.sharesEntry(used);
    }

    List<SavedConnection> knowing(ClusterIdentity cluster) {
        return saved.stream().filter(s -> s.cluster().matches(cluster)).toList();
    }

    boolean production(SavedConnection connection) {
        return opensAs(connection, remembered) == Environment.PRODUCTION;
    }

    /// Returns true if a saved connection has a mark that this one lacks.
    boolean stricter(SavedConnection other, SavedConnection used) {
        return (production(other) && used.environment() != Environment.PRODUCTION)
                || (other.readOnly() && !used.readOnly());
    }
}
