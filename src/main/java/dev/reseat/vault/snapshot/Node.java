package dev.reseat.vault.snapshot;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One node of the cluster. No list reports when its process started; use `Cluster.readStart`.
///
/// @param name its host name in `sys/ha-status`; the address if that can't be read
/// @param apiAddress the address that the cluster advertises for it; its cluster address if it shares that with others
/// @param asked the address that Reseat uses; `apiAddress` if there is no other
/// @param seal from its own `sys/health`
/// @param version the server version; empty if unknown
/// @param lastEcho when the active node last heard from it; null for the active node and if unknown
/// @param trouble why it could not be reached directly; null if it answered
/// @param clusterAddress host and port for traffic between nodes, from `sys/ha-status`; empty if unknown
/// @param way how `asked` leads to it
public record Node(
        String name,
        NodeAddress apiAddress,
        NodeAddress asked,
        NodeRole role,
        SealStatus seal,
        String version,
        @Nullable ServerTime lastEcho,
        @Nullable VaultFailure trouble,
        String clusterAddress,
        Way way) {

    /// Relation between a node and the address at which Reseat asks it.
    public enum Way {
        /// The address leads to this node and no other.
        OWN,
        /// The address leads to any node, and standbys pass every request on to this one.
        PASSED_ON,
        /// The address may be a load balancer's, where another node can answer for itself.
        BALANCED,
        /// Like `BALANCED`, only because the user hasn't accepted the node's own address.
        UNACCEPTED,
        /// No address has led to this node since the user connected.
        NONE;

        /// Returns true if the address may be a load balancer's.
        public boolean mayBalance() {
            return this == BALANCED || this == UNACCEPTED;
        }
    }

    public Node(
            String name,
            NodeAddress apiAddress,
            NodeAddress asked,
            NodeRole role,
            SealStatus seal,
            String version,
            @Nullable ServerTime lastEcho,
            @Nullable VaultFailure trouble,
            String clusterAddress) {
        this(
                name,
                apiAddress,
                asked,
                role,
                seal,
                version,
                lastEcho,
                trouble,
                clusterAddress,
                asked.equals(apiAddress) ? Way.OWN : Way.BALANCED);
    }

    /// Creates a node that was listed but not asked.
    public static Node listed(
            String name,
            NodeAddress address,
            NodeRole role,
            String version,
            @Nullable ServerTime lastEcho,
            String clusterAddress) {
        SealStatus seal = SealStatus.UNKNOWN;
        return new Node(
                name, address, address, role, seal, version, lastEcho, null, clusterAddress);
    }

    public Node answered(NodeAddress at, NodeRole now, SealStatus sealed, String running) {
        Way how = at.equals(asked) ? way : Way.BALANCED;
        return new Node(
                name, apiAddress, at, now, sealed, running, lastEcho, null, clusterAddress, how);
    }

    public Node routed(NodeAddress at, Way how) {
        return new Node(
                name, apiAddress, at, role, seal, version, lastEcho, trouble, clusterAddress, how);
    }

    public Node named(String other) {
        return new Node(
                other,
                apiAddress,
                asked,
                role,
                seal,
                version,
                lastEcho,
                trouble,
                clusterAddress,
                way);
    }

    public Node echoed(ServerTime echo) {
        return new Node(
                name, apiAddress, asked, role, seal, version, echo, trouble, clusterAddress, way);
    }

    public Node failed(VaultFailure why) {
        return new Node(
                name, apiAddress, asked, role, seal, version, lastEcho, why, clusterAddress, way);
    }

    /// Returns the reason why it could not be reached directly. Empty if it answered.
    public Optional<VaultFailure> failure() {
        return Optional.ofNullable(trouble);
    }

    /// Returns true if Reseat doesn't contact the node, because it may not get the token or another one may answer.
    public boolean withheld() {
        return trouble instanceof VaultFailure.NotAccepted
                || trouble instanceof VaultFailure.AddressShared
                || trouble instanceof VaultFailure.TokenWithheld;
    }

    /// Returns true if Reseat has no route to it. That says nothing about its health.
    public boolean unrouted() {
        return way == Way.NONE && trouble != null;
    }

    /// Returns true if the cluster names one address for this node and others. Such a node is identified by its cluster address.
    private boolean sharesAddress() {
        return apiAddress.equals(identified(clusterAddress));
    }

    /// The address by which a node is identified that shares its API address with others.
    public static NodeAddress identified(String clusterAddress) {
        return new NodeAddress("https://" + clusterAddress);
    }

    /// The address that the cluster names for it, maybe among others.
    public NodeAddress published() {
        return sharesAddress() ? asked : apiAddress;
    }

    /// Returns true if nothing shows that it serves: it is sealed, or neither Reseat nor the active node hears from it.
    public boolean absent() {
        return seal.closed() || (trouble != null && !active() && lastEcho == null);
    }

    public boolean active() {
        return role == NodeRole.ACTIVE;
    }
}
