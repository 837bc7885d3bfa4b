package dev.reseat.client.nodes;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.nodes.NodeIdentifier.Identity;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.Node.Way;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.wave.Lanes;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/// Finds the address that leads to each node, and checks the node there. Thread-safe. In this order:
///
/// 1. the address that the user gave it
/// 2. its pod, or the address that it publishes
/// 3. an entered address at which it identifies itself
/// 4. for the active node only: standbys that pass requests on to it, or a load balancer
final class NodeRoutes {
    private final TrustedAddresses addresses;
    private final NodeHealth health;
    private final NodeIdentifier identifier;
    private final TokenAcceptance tokens;
    private final boolean inPods;
    private final BooleanSupplier standbysForward;

    /// Nodes that have answered at a given or published address, or in their pod. If they no longer do, they have a problem.
    private final Set<NodeAddress> routed = ConcurrentHashMap.newKeySet();

    /// The node that answered last at each entered address.
    private final Map<NodeAddress, NodeAddress> owners = new ConcurrentHashMap<>();

    /// The last identity reported at each address that was chosen for a node.
    private final Map<NodeAddress, Identity> lastIdentities = new ConcurrentHashMap<>();

    private final Set<NodeAddress> checkedPods = ConcurrentHashMap.newKeySet();

    /// @param standbysForward true if no standby of this server version ever answers about a mount itself
    NodeRoutes(
            ReadClient client,
            TrustedAddresses addresses,
            NodeHealth health,
            NodeIdentifier identifier,
            TokenAcceptance tokens,
            BooleanSupplier standbysForward) {
        this.addresses = addresses;
        this.health = health;
        this.identifier = identifier;
        this.tokens = tokens;
        this.inPods = client.pods().isPresent();
        this.standbysForward = standbysForward;
    }

    /// Returns the listed nodes with their routes and the health that each reports.
    ///
    /// @param known has the health of the addresses that were asked beside the list
    List<Node> reach(List<Node> listed, NodeHealth.Source known) {
        List<Node> nodes =
                new ArrayList<>(
                        new Lanes().map(listed, Node::apiAddress, n -> forToken(ask(n, known))));
        if (!inPods) {
            for (NodeAddress entered : addresses.entered()) {
                if (isWanted(entered, nodes)) {
                    assign(entered, nodes, known);
                }
            }
        }
        nodes.replaceAll(this::forToken);
        nodes.replaceAll(n -> n.active() && n.trouble() != null ? indirectly(n, known) : n);
        addresses.relayAt(
                nodes.stream()
                        .filter(n -> n.way() == Way.PASSED_ON)
                        .map(Node::asked)
                        .findFirst()
                        .orElse(null));
        for (Node n : listed) {
            nodes.stream()
                    .filter(r ->
                            r.apiAddress().equals(n.apiAddress())
                                    && r.active()
                                    && r.way() == Way.OWN
                                    && !r.asked().equals(n.asked()))
                    .forEach(r -> addresses.lead(n.asked(), r.asked()));
        }
        return nodes;
    }

    /// Drops a route that refuses the token. Standbys that run no plugins never get it, and all pods are reached alike.
    private Node forToken(Node n) {
        boolean serves = n.trouble() == null && n.seal() == SealStatus.UNSEALED;
        if (inPods || !serves || (!n.active() && standbysForward.getAsBoolean())) {
            return n;
        }
        return tokens.refusal(n.asked(), n.active())
                .map(why -> n.routed(n.asked(), Way.NONE).failed(why))
                .orElse(n);
    }

    /// Checks a node at its given or published address. One that the list has described fully isn't asked.
    Node ask(Node n) {
        return ask(n, health::of);
    }

    private Node ask(Node n, NodeHealth.Source known) {
        Optional<NodeAddress> given = addresses.given(n.name());
        if (given.isPresent()) {
            return identified(at(n.routed(given.get(), Way.OWN), known));
        }
        if (n.seal() != SealStatus.UNKNOWN || n.trouble() != null) {
            return n;
        }
        Node asked = at(n, known);
        if (inPods && !asked.withheld()) {
            return inPod(asked);
        }
        if (asked.trouble() == null) {
            routed.add(n.apiAddress());
        }
        return routed.contains(n.apiAddress()) ? asked : asked.routed(asked.asked(), Way.NONE);
    }

    /// A forward keeps its pod, so it is checked only when it is new.
    private Node inPod(Node asked) {
        Node checked = checkedPods.contains(asked.asked()) ? asked : identified(asked);
        if (checked.trouble() == null
                && checked.seal() == SealStatus.UNSEALED
                && lastIdentities.containsKey(asked.asked())) {
            checkedPods.add(asked.asked());
        } else {
            checkedPods.remove(asked.asked());
        }
        return checked;
    }

    /// Sends nothing to an address that may not get the token, because it may lead anywhere. One that led to another cluster is
    /// asked again, without the token.
    private Node at(Node n, NodeHealth.Source known) {
        Optional<VaultFailure> withheld = addresses.withheld(tried(n));
        if (withheld.isPresent() && !addresses.isForeign(n.asked())) {
            return n.failed(withheld.get());
        }
        try {
            return answered(n, known.health(n.asked()));
        } catch (RequestFailedException u) {
            return n.failed(u.why());
        }
    }

    private static FailedRequest tried(Node n) {
        return new FailedRequest("GET", n.asked(), "/v1/sys/health");
    }

    private static Node answered(Node n, JsonNode health) {
        String version = ServerFacts.version(health).text();
        SealStatus seal = ServerFacts.seal(health);
        NodeRole role = ServerFacts.role(health);
        // A sealed node has no role. If an unsealed one reports none, the cluster's list decides.
        boolean untold = role == NodeRole.UNKNOWN && seal == SealStatus.UNSEALED;
        return n.answered(
                n.asked(),
                untold ? n.role() : role,
                seal,
                version.isEmpty() ? n.version() : version);
    }

    /// Refuses a route at which another node answers. The node keeps its listed role, because the health was the other one's.
    private Node identified(Node asked) {
        if (asked.trouble() != null || asked.seal() != SealStatus.UNSEALED) {
            return asked;
        }
        NodeAddress at = asked.asked();
        // No answer, or one without a name, doesn't take back an earlier one.
        (inPods ? identifier.at(at) : identifier.stableAt(at))
                .ifPresent(now -> lastIdentities.merge(at, now, Identity::after));
        Optional<Identity> identity = Optional.ofNullable(lastIdentities.get(at));
        if (identifier.balances(at)) {
            return misrouted(asked, "several nodes", Optional.empty());
        }

        if (identity.isEmpty() || !identity.get().excludes(asked)) {
            return asked;
        }
        return misrouted(asked, describe(identity.get()), identity);
    }

    private static String describe(Identity identity) {
        if (identity.active()) {
            return "the active node";
        }
        return identity.hostname().isEmpty() ? "a standby" : identity.hostname();
    }

    private static Node misrouted(Node n, String reached, Optional<Identity> identity) {
        NodeRole role = NodeRole.UNKNOWN;
        if (identity.isPresent()) {
            boolean leads = identity.get().leader().equals(n.clusterAddress());
            role = leads ? NodeRole.ACTIVE : NodeRole.STANDBY;
        }
        return n.answered(n.apiAddress(), role, SealStatus.UNKNOWN, n.version())
                .routed(n.apiAddress(), Way.NONE)
                .failed(
                        new VaultFailure.RouteFailed(
                                tried(n),
                                "%s leads to %s, not to %s".formatted(n.asked(), reached, n.name()),
                                "Check where that address leads.",
                                ""));
    }

    /// Returns true if a node lacks a route, and no node publishes this address or was given it.
    private static boolean isWanted(NodeAddress entered, List<Node> nodes) {
        return nodes.stream().anyMatch(n -> n.trouble() != null)
                && nodes.stream().noneMatch(n -> n.asked().equals(entered));
    }

    /// Makes an entered address the route of the node that answers there.
    /// If it is unreachable or sealed, so is the node that answered there last.
    private void assign(NodeAddress entered, List<Node> nodes, NodeHealth.Source known) {
        Node there = at(NodeList.unnamed(entered, NodeRole.UNKNOWN), known);
        if (there.trouble() == null && there.seal() == SealStatus.UNSEALED) {
            owners.remove(entered);
            owner(entered, nodes).ifPresent(n -> owners.put(entered, n.apiAddress()));
        } else if (addresses.isForeign(entered)) {
            owners.remove(entered);
        }
        nodes.replaceAll(n -> {
            if (n.trouble() == null
                    || !n.apiAddress().equals(owners.get(entered))
                    || addresses.given(n.name()).isPresent()) {
                return n;
            }
            Node moved = n.routed(entered, Way.OWN);
            if (there.failure().isPresent()) {
                return moved.failed(there.failure().get());
            }
            boolean roleUntold = there.role() == NodeRole.UNKNOWN && !there.seal().closed();
            return moved.answered(
                    entered,
                    roleUntold ? n.role() : there.role(),
                    there.seal(),
                    there.version().isEmpty() ? n.version() : there.version());
        });
    }

    private Optional<Node> owner(NodeAddress entered, List<Node> nodes) {
        Optional<Identity> identity = identifier.stableAt(entered);
        if (identifier.balances(entered)) {
            return Optional.empty();
        }
        // A cluster's main address often follows the active node.
        // Only a local address counts as a forward.
        boolean mayFollow = entered.equals(addresses.typed()) && !entered.local();
        return identity.filter(id -> !(id.active() && mayFollow))
                .flatMap(t -> only(nodes, t::identifies))
                .or(() ->
                        only(nodes, n -> isOnHost(n, entered))
                                .filter(n -> identity.filter(id -> id.excludes(n)).isEmpty()));
    }

    /// Returns the nodes of which one answers at an entered address. See [dev.reseat.vault.Cluster#nodesAt].
    List<Node> nodesAt(NodeAddress entered, List<Node> nodes) {
        if (inPods) {
            return List.of();
        }
        Optional<Identity> identity = identifier.stableAt(entered);
        if (identifier.balances(entered)) {
            return List.of();
        }
        List<Node> asked = nodes.stream().filter(n -> n.asked().equals(entered)).toList();
        if (!asked.isEmpty()) {
            return asked.size() == 1 && asked.getFirst().way() == Way.OWN ? asked : List.of();
        }
        List<Node> possible =
                nodes.stream()
                        .filter(n ->
                                identity.filter(id -> id.active() != n.active() || id.excludes(n))
                                        .isEmpty())
                        .toList();
        return only(possible, n -> isSameSocket(n.asked(), entered))
                .or(() -> only(possible, n -> isOnHost(n, entered)))
                .map(List::of)
                .orElse(possible.isEmpty() ? nodes : possible);
    }

    /// Returns true for two names of one host with the same port.
    private static boolean isSameSocket(NodeAddress own, NodeAddress entered) {
        try {
            return TrustedAddresses.port(own) == TrustedAddresses.port(entered)
                    && !own.host().isEmpty()
                    && List.of(InetAddress.getAllByName(entered.host()))
                            .contains(InetAddress.getByName(own.host()));
        } catch (UnknownHostException _) {
            return false;
        }
    }

    private static Optional<Node> only(List<Node> nodes, Predicate<Node> wanted) {
        List<Node> found = nodes.stream().filter(wanted).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /// Returns true if an address names the host of the node's cluster address. A forward's host says nothing.
    private static boolean isOnHost(Node node, NodeAddress entered) {
        String host = Node.identified(node.clusterAddress()).host();
        if (host.isEmpty()
                || (entered.local() && !entered.host().matches("127\\.0\\.0\\.([2-9]|\\d\\d+)"))) {
            return false;
        }
        try {
            return entered.host().equals(host)
                    || List.of(InetAddress.getAllByName(entered.host()))
                            .contains(InetAddress.getByName(host));
        } catch (UnknownHostException _) {
            return false;
        }
    }

    /// Reaches the active node at an address that isn't its own.
    private Node indirectly(Node active, NodeHealth.Source known) {
        NodeAddress entry = addresses.entry();
        if (active.unrouted() && standbysForward.getAsBoolean()) {
            Node door = at(NodeList.unnamed(entry, NodeRole.UNKNOWN), known);
            return door.seal() == SealStatus.UNSEALED
                    ? reached(active, entry, Way.PASSED_ON)
                    : active;
        }
        NodeAddress typed = addresses.typed();
        if (active.trouble() instanceof VaultFailure.AddressShared
                && addresses.objection(active.asked()).isEmpty()
                && at(NodeList.unnamed(active.asked(), NodeRole.UNKNOWN), known).trouble()
                        == null) {
            // Finds out now, while the active node still answers there.
            identifier.takesTurns(active.asked());
            return reached(active, active.asked(), Way.BALANCED);
        }
        if (inPods || active.asked().equals(typed)) {
            return active;
        }
        Way way =
                active.trouble() instanceof VaultFailure.NotAccepted
                        ? Way.UNACCEPTED
                        : Way.BALANCED;
        return identifier.balances(typed)
                        || at(NodeList.unnamed(typed, NodeRole.UNKNOWN), known).active()
                ? reached(active, typed, way)
                : active;
    }

    private static Node reached(Node active, NodeAddress at, Way way) {
        return active.routed(at, way)
                .answered(at, NodeRole.ACTIVE, SealStatus.UNSEALED, active.version());
    }
}
