package dev.reseat.session;

import dev.reseat.profile.ClusterIdentity;
import dev.reseat.profile.ClusterMemory;
import dev.reseat.profile.Remembered;
import dev.reseat.profile.SavedConnection;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.Namespace;
import dev.reseat.vault.NodeAddress;
import dev.reseat.vault.signin.Environment;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A signed-in connection, with the name and environment shown for it.
///
/// @param name the host, or the name that the user gave
/// @param address the first that the user entered for it
/// @param note the user's own text; may be empty
/// @param ownNodes addresses on other computers that the user has declared to belong to a local cluster
public record Connection(
        Cluster cluster,
        String name,
        Environment environment,
        NodeAddress address,
        String note,
        Set<NodeAddress> ownNodes,
        ClusterIdentity identity) {
    public Connection {
        ownNodes = Set.copyOf(ownNodes);
    }

    public Connection(
            Cluster cluster,
            String name,
            Environment environment,
            NodeAddress address,
            String note) {
        this(cluster, name, environment, address, note, Set.of(), ClusterIdentity.UNKNOWN);
    }

    public Connection(Cluster cluster, String name, Environment environment, NodeAddress address) {
        this(cluster, name, environment, address, "");
    }

    /// Creates the connection for which a saved one was used.
    public static Connection of(SavedConnection used, Cluster cluster, NodeAddress address) {
        return new Connection(
                cluster,
                used.name(),
                used.environment(),
                address,
                used.extras().note(),
                Set.of(),
                used.cluster());
    }

    public Connection in(Namespace other) {
        return new Connection(
                cluster.in(other), name, environment, address, note, ownNodes, identity);
    }

    public Connection as(Environment other) {
        return new Connection(cluster, name, other, address, note, ownNodes, identity);
    }

    public Connection owning(Set<NodeAddress> nodes) {
        return new Connection(cluster, name, environment, address, note, nodes, identity);
    }

    /// Returns what the user has said about this cluster.
    public ClusterMemory memory(Remembered store) {
        return ClusterMemory.met(store, identity, address);
    }

    /// Returns true if changes need the connection's name: it is production, or a tunnel that may lead there.
    public boolean production() {
        return environment == Environment.PRODUCTION || tunnelTo().isPresent();
    }

    /// Finds an address that shows that a loopback address is a tunnel. The user's answer holds only for the addresses named then,
    /// because tomorrow the same tunnel can lead to another cluster.
    public Optional<NodeAddress> tunnelTo() {
        boolean guessed = environment == Environment.LOCAL && address.local();
        return remoteNodes()
                .filter(a -> guessed && !ownNodes.contains(a))
                .min(Comparator.comparing(NodeAddress::value));
    }

    /// Returns the addresses on other computers that the cluster has named.
    public Stream<NodeAddress> remoteNodes() {
        return cluster.named().stream().filter(a -> !a.local());
    }

    /// Returns true if this is a saved connection that is in use.
    public boolean is(SavedConnection saved) {
        return name.equals(saved.name()) && address.equals(new NodeAddress(saved.address()));
    }

    /// Returns true if a plan was made for this cluster and namespace.
    public boolean reaches(ReloadPlan plan) {
        return plan.origin().reachedBy(address, cluster);
    }
}
