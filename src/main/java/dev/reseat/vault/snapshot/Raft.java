package dev.reseat.vault.snapshot;

import dev.reseat.vault.answer.Part;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// State of a cluster's raft storage. Servers with other storage don't have it (404 `unsupported path`, recorded as
/// "single-raft-configuration").
///
/// @param servers all members from `sys/storage/raft/configuration`, including those that are down; unlike the list of
///     nodes, it is complete right after a change of leaders
/// @param pulses by server id, as the leader updates them every ten seconds (`sys/storage/raft/autopilot/state`); this needs
///     a separate right
public record Raft(List<Server> servers, Part<Map<String, Pulse>> pulses) {
    /// A member.
    ///
    /// @param id its `node_id`
    /// @param address host and cluster port, such as `bao-0.example.com:8201`
    /// @param leader true if it leads raft: this is the active node, except briefly during a change of leaders
    /// @param voter true if it counts for a majority; a member that has just joined does not
    public record Server(String id, String address, boolean leader, boolean voter) {}

    /// Replication state of a server, as the leader sees it.
    public record Pulse(boolean healthy, @Nullable Duration lastContact, long lastIndex) {}

    public Raft {
        servers = List.copyOf(servers);
    }

    /// Finds the member with the node's cluster address. Empty if that address is unknown.
    public Optional<Server> server(Node node) {
        return servers.stream().filter(s -> s.address().equals(node.clusterAddress())).findFirst();
    }

    /// The replication state of a member, if it could be read and the leader knows the member.
    public Optional<Pulse> pulse(Server server) {
        return pulses.known().map(p -> p.get(server.id()));
    }

    /// Number of log entries that a member is behind the leader; 0 for the leader. Both counts are up to ten seconds old
    /// and taken at different times, so a few entries mean nothing. Empty if either is missing.
    public OptionalLong lag(Server server) {
        long own = lastIndex(server);
        long ahead = servers.stream().filter(Server::leader).mapToLong(this::lastIndex).sum();
        return own == 0 || ahead == 0
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, ahead - own));
    }

    private long lastIndex(Server server) {
        return pulse(server).map(Pulse::lastIndex).orElse(0L);
    }

    /// Members that are missing from the nodes because they are down, sealed, or silent since the last change of leaders.
    /// Empty unless there are more members than nodes, so that differently spelled addresses raise no alarm.
    ///
    /// @param nodes as the cluster listed them
    public List<Server> unlisted(List<Node> nodes) {
        if (servers.size() <= nodes.size()) {
            return List.of();
        }
        Set<String> listed = new HashSet<>();
        nodes.forEach(n -> listed.add(n.clusterAddress()));
        return servers.stream().filter(s -> !listed.contains(s.address())).toList();
    }
}
