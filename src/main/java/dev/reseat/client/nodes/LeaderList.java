package dev.reseat.client.nodes;

import dev.reseat.client.http.HaStatusParser;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerJson;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.nodes.NodeList.Listed;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Finds the nodes that a token sees without the cluster's list. The active node is the one that `sys/leader` names, whoever answers.
/// Its cluster address identifies it, because all nodes may publish the API address of their load balancer. Thread-safe.
final class LeaderList {
    private final ReadClient client;
    private final TrustedAddresses addresses;
    private final NodeIdentifier identifier;
    private final BooleanSupplier standbysForward;

    /// The cluster address of the node that is named after an entered address, because only it has answered there.
    private final Map<NodeAddress, String> owners = new ConcurrentHashMap<>();

    /// The names of other active nodes, by cluster address. Another name would look like a failover.
    private final Map<String, String> names = new HashMap<>();

    /// An answer to `sys/leader`. Its addresses are empty during an election, and if the listener hides them.
    private record Leader(boolean self, NodeAddress published, String clusterAddress) {
        static Leader of(JsonNode answer) {
            String address = answer.path("leader_address").asString("");
            return new Leader(
                    answer.path("is_self").asBoolean(false),
                    new NodeAddress(ServerJson.whole(address) ? address : ""),
                    HaStatusParser.hostAndPort(answer.path("leader_cluster_address").asString("")));
        }

        String id() {
            return clusterAddress.isEmpty() ? published.value() : clusterAddress;
        }

        boolean publishesOtherThan(NodeAddress entry) {
            return !published.value().isEmpty() && !published.sameAs(entry);
        }
    }

    LeaderList(
            ReadClient client,
            TrustedAddresses addresses,
            NodeIdentifier identifier,
            BooleanSupplier standbysForward) {
        this.client = client;
        this.addresses = addresses;
        this.identifier = identifier;
        this.standbysForward = standbysForward;
    }

    /// Returns the active node, and the connection's own if that is one other node.
    ///
    /// @param denied why the cluster's list is missing; null if the server has none
    Listed read(@Nullable VaultFailure denied) throws RequestFailedException {
        NodeAddress entry = addresses.entry();
        ReadResponse reply = client.leader(entry);
        if (reply.ok() && !reply.json().path("ha_enabled").asBoolean(true)) {
            // Without high availability there is no other node, so nothing is missing.
            return new Listed(List.of(NodeList.unnamed(entry, NodeRole.ACTIVE)), null);
        }
        Leader leader = Leader.of(reply.json());
        // Standbys go on naming a leader after the quorum is lost.
        boolean unanswered =
                denied instanceof VaultFailure.Standby
                        || (denied instanceof VaultFailure.Rejected r && r.status() >= 500);
        if (!identifier.takesTurns(entry) && !hasOtherOwner(entry, leader)) {
            return new Listed(atOneNode(entry, leader, unanswered), denied);
        }
        Optional<Leader> proven =
                leader.self() ? Optional.of(leader) : client.leaderItself(entry).map(Leader::of);
        if (proven.isEmpty()
                && standbysForward.getAsBoolean()
                && !unanswered
                && !leader.id().isEmpty()) {
            // The active node has refused the list, so it serves.
            proven = Optional.of(leader);
        }
        if (proven.isPresent()) {
            return new Listed(List.of(behindBalancer(entry, proven.get())), whyIncomplete(denied));
        }
        return new Listed(
                identifier.balances(entry)
                        ? List.of()
                        : List.of(NodeList.unnamed(entry, NodeRole.UNKNOWN)),
                denied);
    }

    /// A load balancer shows that more nodes run plugins, also on a server that has no list of them.
    private @Nullable VaultFailure whyIncomplete(@Nullable VaultFailure denied) {
        if (denied != null || standbysForward.getAsBoolean()) {
            return denied;
        }
        return new VaultFailure.AddressShared(
                new FailedRequest("GET", addresses.entry(), "/v1/sys/leader"));
    }

    /// Returns true if an address has followed a failover, or no longer leads to the node that is still called active.
    private boolean hasOtherOwner(NodeAddress entry, Leader leader) {
        String owner = owners.get(entry);
        return owner != null && leader.self() != owner.equals(leader.id());
    }

    private List<Node> atOneNode(NodeAddress entry, Leader leader, boolean unanswered) {
        if (leader.self()) {
            owners.put(entry, leader.id());
            return List.of(NodeList.unnamed(entry, NodeRole.ACTIVE));
        }
        Node own = NodeList.unnamed(entry, NodeRole.UNKNOWN);
        boolean published = leader.publishesOtherThan(entry);
        if (!published && leader.clusterAddress().isEmpty()) {
            return List.of(own);
        }
        NodeAddress address =
                published ? leader.published() : Node.identified(leader.clusterAddress());
        Node other = NodeList.unnamed(address, unanswered ? NodeRole.UNKNOWN : NodeRole.ACTIVE);
        return List.of(own, other.named(name(leader, address.value())));
    }

    private Node behindBalancer(NodeAddress entry, Leader leader) {
        boolean namedAfterEntry = leader.id().isEmpty() || leader.id().equals(owners.get(entry));
        String name = namedAfterEntry ? entry.value() : name(leader, leader.id());
        NodeAddress address = leader.publishesOtherThan(entry) ? leader.published() : entry;
        String version = identifier.activeVersion(entry);
        Node active = Node.listed(name, address, NodeRole.ACTIVE, version, null, "");
        if (!address.equals(entry) && addresses.objection(address).isEmpty()) {
            return active;
        }
        return active.routed(
                        entry,
                        standbysForward.getAsBoolean() ? Node.Way.PASSED_ON : Node.Way.BALANCED)
                .answered(entry, NodeRole.ACTIVE, SealStatus.UNSEALED, version);
    }

    private synchronized String name(Leader leader, String wanted) {
        String free = names.containsValue(wanted) ? leader.id() : wanted;
        return names.computeIfAbsent(leader.id(), _ -> free);
    }
}
