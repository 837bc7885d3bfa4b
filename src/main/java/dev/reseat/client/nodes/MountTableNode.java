package dev.reseat.client.nodes;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Finds the node whose mount tables count, the active one. A standby that answers for itself lists what its own processes
/// run. Up to OpenBao 2.6 it never learns a tuned version (recorded as "upgrade-3-tuned-mount-standby"). Through a load
/// balancer, the answers would alternate between nodes.
public final class MountTableNode {
    private final ReadClient client;
    private final TrustedAddresses addresses;
    private final Namespace namespace;
    private final ServerTraits traits;
    private final NodesReader nodes;
    private @Nullable NodeAddress found;

    public MountTableNode(
            ReadClient client,
            TrustedAddresses addresses,
            Namespace namespace,
            ServerTraits traits,
            NodesReader nodes) {
        this.nodes = nodes;
        this.client = client;
        this.addresses = addresses;
        this.namespace = namespace;
        this.traits = traits;
    }

    /// Returns the connection's address, except if it leads to a standby that answers for itself. Then returns the active
    /// node's address if that is reachable. Looked up once.
    public synchronized NodeAddress node() {
        if (found == null) {
            found = look();
        }
        return found;
    }

    private NodeAddress look() {
        NodeAddress entry = addresses.entry();
        if (traits.standbys() != Standbys.ANSWER_FOR_THEMSELVES) {
            return entry;
        }
        if (addresses.several()) {
            nodes.findRoutes();
        }
        Optional<NodeAddress> own = routeToActive();
        if (own.isEmpty() && client.pods().isPresent()) {
            client.learnNodes(entry, namespace);
            own = routeToActive();
        }
        if (own.isPresent()) {
            return own.get();
        }
        try {
            JsonNode leader = client.leader(entry).json();
            String address = leader.path("leader_address").asString("");
            NodeAddress active = new NodeAddress(address);
            if (address.isEmpty() || active.equals(entry)) {
                return entry;
            }
            if (leader.path("is_self").asBoolean(false)
                    && (addresses.objection(active).isPresent() || !nodes.isBalancer(entry))) {
                return entry;
            }
            if (addresses.objection(active).isPresent()
                    && !addresses.unaccepted().contains(active)) {
                client.learnNodes(entry, namespace);
            }
            boolean leads =
                    addresses.objection(active).isEmpty()
                            && ServerFacts.role(client.health(active)) == NodeRole.ACTIVE
                            && nodes.activeAcceptsToken(active);
            return leads ? active : entry;
        } catch (RequestFailedException u) {
            return entry;
        }
    }

    private Optional<NodeAddress> routeToActive() {
        return addresses
                .leader()
                .filter(node -> {
                    try {
                        return ServerFacts.role(client.health(node)) == NodeRole.ACTIVE;
                    } catch (RequestFailedException _) {
                        return false;
                    }
                });
    }
}
