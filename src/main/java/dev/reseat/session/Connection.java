package dev.reseat.session;

import dev.reseat.profile.SavedConnection;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.Namespace;
import dev.reseat.vault.NodeAddress;
import dev.reseat.vault.signin.Environment;

/// A signed-in connection, with the name and environment shown for it.
///
/// @param name the host, or the name that the user gave
/// @param address the first that the user entered for it
/// @param note the user's own text; may be empty
public record Connection(
        Cluster cluster, String name, Environment environment, NodeAddress address, String note) {
    public Connection(Cluster cluster, String name, Environment environment, NodeAddress address) {
        this(cluster, name, environment, address, "");
    }

    /// Creates the connection for which a saved one was used.
    public static Connection of(SavedConnection used, Cluster cluster, NodeAddress address) {
        return new Connection(
                cluster, used.name(), used.environment(), address, used.extras().note());
    }

    public Connection in(Namespace other) {
        return new Connection(cluster.in(other), name, environment, address, note);
    }

    public Connection as(Environment other) {
        return new Connection(cluster, name, other, address, note);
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
