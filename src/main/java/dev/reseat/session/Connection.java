package dev.reseat.session;

import dev.reseat.profile.ClusterIdentity;
import dev.reseat.profile.ClusterMemory;
import dev.reseat.profile.SavedConnection;
import dev.reseat.profile.TextStore;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.journal.Journal;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A signed-in connection, with the name and environment shown for it.
///
/// @param name the host, or the name that the user gave
/// @param address the first that the user entered for it
/// @param note the user's own text; may be empty
/// @param ownNodes addresses on other computers that the user has declared to belong to a local cluster
/// @param unmarked why the marks of the saved connections are unknown, as sentences; empty if they were read
public record Connection(
        Cluster cluster,
        String name,
        Environment environment,
        NodeAddress address,
        String note,
        Set<NodeAddress> ownNodes,
        ClusterIdentity identity,
        String unmarked) {
    public Connection {
        ownNodes = Set.copyOf(ownNodes);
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
                used.cluster(),
                "");
    }

    public Connection in(Namespace other) {
        return new Connection(
                cluster.in(other), name, environment, address, note, ownNodes, identity, unmarked);
    }

    public Connection as(Environment other) {
        return new Connection(cluster, name, other, address, note, ownNodes, identity, unmarked);
    }

    public Connection owning(Set<NodeAddress> nodes) {
        return new Connection(cluster, name, environment, address, note, nodes, identity, unmarked);
    }

    /// Returns a connection that changes nothing, because the user's marks are unknown. A practice cluster has none.
    ///
    /// @param why empty if they are known
    public Connection withoutMarks(String why) {
        return environment == Environment.PRACTICE
                ? this
                : new Connection(
                        cluster, name, environment, address, note, ownNodes, identity, why);
    }

    /// Empty unless the cluster is reached through Kubernetes.
    public Optional<Tunnel.Kubernetes> kubernetes() {
        return cluster.tunnel()
                .filter(Tunnel.Kubernetes.class::isInstance)
                .map(Tunnel.Kubernetes.class::cast);
    }

    /// Returns the origin that a run on this connection has in the history.
    public Journal.Where where() {
        return new Journal.Where(
                name, address.value(), cluster.namespace(), kubernetes().orElse(null));
    }

    /// Returns what the user has said about this cluster.
    public ClusterMemory memory(TextStore store) {
        return ClusterMemory.met(store, identity, address);
    }

    /// Applies what the user has said about this cluster's nodes earlier: their addresses, which of them get the token, and
    /// whether their logs are read. A practice cluster's logs always are at first.
    public Connection recalling(TextStore store) {
        ClusterMemory memory = memory(store);
        cluster.accept(memory.accepted());
        memory.given().forEach(cluster::route);
        cluster.allowLogs(environment == Environment.PRACTICE || memory.logs());
        return owning(memory.ownNodes());
    }

    /// Lets reloads read the nodes' logs or not, now and whenever the user connects to this cluster in the same way.
    public void readLogs(boolean allowed, TextStore store) {
        cluster.allowLogs(allowed);
        if (environment != Environment.PRACTICE) {
            memory(store).logs(allowed);
        }
    }

    /// Gives a node an address, now and whenever the user connects to this cluster in the same way.
    ///
    /// @param typed empty to remove the address
    /// @return why it was refused, as a sentence; empty if it wasn't
    public Optional<String> route(String node, String typed, TextStore store) {
        Optional<NodeAddress> at =
                Optional.of(typed).filter(t -> !t.isBlank()).map(NodeAddress::typed);
        Optional<String> problem =
                at.flatMap(
                        a -> ServerAddress.problemWith(typed).or(() -> objection(node, a, store)));
        if (problem.isEmpty()) {
            cluster.route(node, at.orElse(null));
            memory(store).giveAddress(node, at);
        }
        return problem;
    }

    private Optional<String> objection(String node, NodeAddress at, TextStore store) {
        if (at.unencrypted() && !address.unencrypted()) {
            return Optional.of("Use https, because your token goes to this address too.");
        }
        return memory(store).given().entrySet().stream()
                .filter(e -> e.getValue().equals(at) && !e.getKey().equals(node))
                .findFirst()
                .map(e ->
                        "You gave this address to %s. Remove it there first."
                                .formatted(e.getKey()));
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
        // In Kubernetes, two contexts can have the same address.
        return name.equals(saved.name())
                && address.equals(new NodeAddress(saved.address()))
                && (identity.place().isEmpty() || identity.place().equals(saved.route().place()));
    }

    /// Returns the node through which the cluster is read, while the one at its address is gone or sealed. Kubernetes needs none.
    public Optional<NodeAddress> detour(ClusterSnapshot now) {
        boolean serves =
                now.nodes().known().orElse(List.of()).stream()
                        .anyMatch(n ->
                                n.asked().sameAs(address) && n.trouble() == null && !n.absent());
        return Optional.of(cluster.entry())
                .filter(entry -> !serves && !entry.sameAs(address) && kubernetes().isEmpty());
    }

    /// Describes the cluster as far as that is known without reading its nodes.
    public Site site() {
        String place = kubernetes().map(Tunnel.Kubernetes::place).orElse("");
        return new Site(identity.id(), cluster.name(), address.value(), place, Set.of());
    }

    public Site site(ClusterSnapshot now) {
        return site().withNodes(now.nodeAddresses());
    }

    /// Returns true if a run may be followed here though it was sent to another node, because its own may have died. That needs
    /// both IDs and no tunnel.
    public boolean reachesOtherNode(ReloadPlan plan, ClusterSnapshot now) {
        ReloadPlan.Origin then = plan.origin();
        return identity.known()
                && !then.clusterId().isEmpty()
                && site(now).isSameCluster(then.site())
                && cluster.namespace().equals(then.namespace())
                && cluster.tunnel().isEmpty()
                && then.kubernetes() == null
                && then.bastion().isEmpty();
    }

    /// Returns true if a plan was made for this cluster, address and namespace.
    public boolean reaches(ReloadPlan plan) {
        return site().isSameEntry(plan.origin().site())
                && cluster.namespace().equals(plan.origin().namespace());
    }
}
