package dev.reseat.client.nodes;

import dev.reseat.client.http.HaStatusParser;
import dev.reseat.client.http.PodAddresses;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Lists the nodes that the cluster names, and those that it named earlier in this connection. A node that fails vanishes
/// from the cluster's own list, and so do healthy ones for some seconds after a change of leaders. Thread-safe.
public final class NodeList {
    private final ReadClient client;
    private final TrustedAddresses addresses;
    private final Namespace namespace;

    private final LeaderList leaders;

    private final Map<NodeAddress, Node> remembered = new ConcurrentHashMap<>();

    /// @param denied why nodes may be missing; null if the cluster's list was read
    record Listed(List<Node> nodes, @Nullable VaultFailure denied) {}

    NodeList(
            ReadClient client,
            TrustedAddresses addresses,
            Namespace namespace,
            LeaderList leaders) {
        this.leaders = leaders;
        this.client = client;
        this.addresses = addresses;
        this.namespace = namespace;
        client.pods().filter(pods -> pods.listed().size() > 1).ifPresent(this::remember);
    }

    /// Reads the list. Without it, returns the remembered nodes or those that every client can see.
    Listed read() throws RequestFailedException {
        List<Node> listed = List.of();
        @Nullable VaultFailure denied = null;
        try {
            listed = byStatus();
        } catch (RequestFailedException u) {
            if (!isWithheld(u.why())) {
                throw u;
            }
            denied = leavesNodesOut(u.why()) ? u.why() : null;
        }
        List<Node> all = withRemembered(listed);
        return all.isEmpty() ? leaders.read(denied) : new Listed(distinct(all), denied);
    }

    /// Knows the pods from the start, because the cluster doesn't list one that is sealed or down. Their health tells their roles.
    private void remember(PodAddresses pods) {
        for (String pod : pods.listed()) {
            NodeAddress at = pods.address(pod);
            remembered.put(at, Node.listed(pod, at, NodeRole.UNKNOWN, "", null, ""));
        }
        addresses.accept(List.copyOf(remembered.keySet()));
    }

    Collection<Node> remembered() {
        return remembered.values();
    }

    void forget(NodeAddress node) {
        remembered.remove(node);
    }

    private List<Node> withRemembered(List<Node> listed) {
        List<Node> all = new ArrayList<>(listed);
        for (Node n : remembered.values()) {
            if (listed.stream().noneMatch(l -> isSame(l, n))) {
                all.add(n);
            }
        }
        remembered.values().removeIf(n -> listed.stream().anyMatch(l -> isSame(l, n)));
        listed.forEach(n -> remembered.put(n.apiAddress(), standby(n)));
        return all;
    }

    /// Returns true for one node, even if another address of it is known by now.
    private static boolean isSame(Node one, Node other) {
        return one.apiAddress().equals(other.apiAddress())
                || (!one.clusterAddress().isEmpty()
                        && one.clusterAddress().equals(other.clusterAddress()));
    }

    /// Turns a node that is no longer listed into a standby without a heartbeat.
    private static Node standby(Node n) {
        return Node.listed(
                n.name(), n.apiAddress(), NodeRole.STANDBY, n.version(), null, n.clusterAddress());
    }

    /// Returns true if the server answers but gives no list. The token then lacks the right, or no node can provide it.
    private static boolean isWithheld(VaultFailure why) {
        return why.byPolicy()
                || why instanceof VaultFailure.NotOffered
                || why instanceof VaultFailure.NotFound
                || why instanceof VaultFailure.Standby
                || why instanceof VaultFailure.Rejected;
    }

    /// Returns false for a server that has no such list, and for a transient failure while an earlier list is remembered.
    private boolean leavesNodesOut(VaultFailure why) {
        return why.byPolicy()
                || (remembered.isEmpty() && !(why instanceof VaultFailure.NotOffered));
    }

    private List<Node> byStatus() throws RequestFailedException {
        List<Node> listed = client.nodes(addresses.entry(), namespace);
        Map<NodeAddress, Long> sharing =
                listed.stream()
                        .collect(Collectors.groupingBy(Node::apiAddress, Collectors.counting()));
        return listed.stream()
                .map(n ->
                        sharing.getOrDefault(n.apiAddress(), 1L) == 1
                                        || n.clusterAddress().isEmpty()
                                ? n
                                : shared(n))
                .toList();
    }

    /// Identifies a node by its cluster address, because it publishes a load balancer's address like others.
    private static Node shared(Node n) {
        FailedRequest tried = new FailedRequest("GET", n.apiAddress(), "/v1/sys/health");
        return Node.listed(
                        n.name(),
                        Node.identified(n.clusterAddress()),
                        n.role(),
                        n.version(),
                        n.lastEcho(),
                        n.clusterAddress())
                .routed(n.apiAddress(), Node.Way.NONE)
                .failed(new VaultFailure.AddressShared(tried));
    }

    /// Adds the address to the names of nodes that share a host name, as on one machine or in similar containers.
    private static List<Node> distinct(List<Node> named) {
        return named.stream().map(node -> withDistinctName(node, named)).toList();
    }

    private static Node withDistinctName(Node node, List<Node> all) {
        if (all.stream().filter(other -> other.name().equals(node.name())).count() <= 1) {
            return node;
        }
        return node.named(
                node.name() + " at " + HaStatusParser.hostAndPort(node.apiAddress().value()));
    }

    /// A node of which only the address is known.
    public static Node unnamed(NodeAddress address, NodeRole role) {
        return Node.listed(address.value(), address, role, "", null, "");
    }
}
