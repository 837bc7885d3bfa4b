package dev.reseat.client.nodes;

import dev.reseat.client.http.HaStatusParser;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.text.HiddenCharacters;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.wave.Lanes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/// Finds out which node answers at an address, from what servers say about themselves. Thread-safe.
final class NodeIdentifier {
    /// Connections that have to reach the same node before an address counts as that node's.
    private static final int SAMPLES = 8;

    /// Standbys without a name look alike, so only the active node reveals a load balancer. That takes more samples.
    private static final int ROUNDS_WITHOUT_NAME = 3;

    private final ReadClient client;
    private final Map<NodeAddress, Identity> steady = new ConcurrentHashMap<>();
    private final Set<NodeAddress> balancers = ConcurrentHashMap.newKeySet();
    private volatile boolean namesDenied;

    /// A node's report about itself.
    ///
    /// @param leader the active node's cluster address; empty during an election
    /// @param hostname empty unless it is a standby that tells
    record Identity(boolean active, String leader, String hostname) {

        /// Returns true if it can only have come from this node.
        boolean identifies(Node node) {
            if (!active) {
                return hostname.equals(node.name());
            }
            return (node.clusterAddress().isEmpty() || leader.isEmpty())
                    ? node.active()
                    : leader.equals(node.clusterAddress());
        }

        /// Returns true if it can't have come from this node. Nodes with the same host name have their address in their name.
        boolean excludes(Node node) {
            if (node.clusterAddress().isEmpty()) {
                return false;
            }
            boolean named =
                    hostname.isEmpty()
                            || node.name().equals(hostname)
                            || node.name().startsWith(hostname + " at ");
            return !named || (!leader.isEmpty() && active != leader.equals(node.clusterAddress()));
        }

        /// Returns a later report, with this one's host name if the standby has left it out.
        Identity after(Identity later) {
            return later.active || !later.hostname.isEmpty()
                    ? later
                    : new Identity(false, later.leader, hostname);
        }

        private boolean differs(Identity other) {
            return active != other.active
                    || (!hostname.isEmpty()
                            && !other.hostname.isEmpty()
                            && !hostname.equals(other.hostname));
        }
    }

    NodeIdentifier(ReadClient client) {
        this.client = client;
    }

    /// Asks once. Empty if the server doesn't tell who is active.
    Optional<Identity> at(NodeAddress address) {
        return ask(client, address, true);
    }

    /// Asks, and verifies a new answer over several connections. Empty if different nodes answer, or if that isn't known.
    Optional<Identity> stableAt(NodeAddress address) {
        Optional<Identity> told = balances(address) ? Optional.empty() : at(address);
        if (told.isEmpty() || told.get().equals(steady.get(address))) {
            return told;
        }
        ReadClient fresh = client.unpooled();
        boolean named = !told.get().hostname().isEmpty();
        int rounds = named || told.get().active() ? 1 : ROUNDS_WITHOUT_NAME;
        for (int i = 0; i < rounds; i++) {
            List<Identity> again =
                    new Lanes()
                                    .map(
                                            Collections.nCopies(SAMPLES, address),
                                            at -> ask(fresh, at, named))
                                    .stream()
                                    .flatMap(Optional::stream)
                                    .filter(t -> t.leader().equals(told.get().leader()))
                                    .toList();
            if (again.size() < SAMPLES) {
                return Optional.empty();
            }
            if (again.stream().anyMatch(told.get()::differs)) {
                balancers.add(address);
                return Optional.empty();
            }
        }
        steady.put(address, told.get());
        return told;
    }

    /// Returns true if different nodes have answered at an address while the same one was active.
    boolean balances(NodeAddress address) {
        return balancers.contains(address);
    }

    /// Finds out whether different nodes answer at an address, unless that is known.
    boolean takesTurns(NodeAddress address) {
        return stableAt(address).isEmpty() && balances(address);
    }

    /// Reads the version of the active node behind a load balancer. Empty if that doesn't answer there.
    String activeVersion(NodeAddress balancer) {
        ReadClient fresh = client.unpooled();
        try {
            for (int i = 0; i < ReadClient.TURNS; i++) {
                JsonNode health = fresh.health(balancer);
                if (ServerFacts.role(health) == NodeRole.ACTIVE) {
                    return ServerFacts.version(health).text();
                }
            }
        } catch (RequestFailedException _) {
            // A proxy may keep this path to itself.
        }
        return "";
    }

    private Optional<Identity> ask(ReadClient through, NodeAddress address, boolean withName) {
        try {
            ReadResponse reply = through.leader(address);
            JsonNode leader = reply.json();
            // Standbys of OpenBao 2.6 leave out what is false.
            if (!reply.ok() || !(leader.has("is_self") || leader.has("ha_enabled"))) {
                return Optional.empty();
            }
            boolean active =
                    leader.path("is_self").asBoolean(false)
                            || !leader.path("ha_enabled").asBoolean(true);
            String cluster =
                    HaStatusParser.hostAndPort(leader.path("leader_cluster_address").asString(""));
            if (active || !withName) {
                return Optional.of(new Identity(active, cluster, ""));
            }
            String header = reply.headers().get("X-Vault-Hostname");
            String name =
                    header == null ? hostname(through, address) : HiddenCharacters.inName(header);
            return Optional.of(new Identity(false, cluster, name));
        } catch (RequestFailedException _) {
            return Optional.empty();
        }
    }

    /// Standbys that forward requests answer with a redirect, also where Reseat lets them forward.
    private String hostname(ReadClient through, NodeAddress address) {
        if (namesDenied) {
            return "";
        }
        try {
            return through.ask(ReadRequest.get(address, "sys/host-info").unforwarded())
                    .data()
                    .at("/host/hostname")
                    .asString("");
        } catch (RequestFailedException u) {
            namesDenied = u.why() instanceof VaultFailure.Denied;
            return "";
        }
    }
}
