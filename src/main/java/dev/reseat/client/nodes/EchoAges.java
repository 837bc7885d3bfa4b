package dev.reseat.client.nodes;

import dev.reseat.client.http.ServerClock;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.snapshot.Node;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/// Measures the age of the standbys' echoes by the active node's clock, which stamped them. Takes that clock from the health that
/// is read anyway. Thread-safe.
final class EchoAges {
    private final Map<NodeAddress, Reading> activeClocks = new ConcurrentHashMap<>();

    /// @param nanos `System.nanoTime` when the node told its time
    private record Reading(Instant time, long nanos) {
        Instant at(long otherNanos) {
            return time.plusNanos(otherNanos - nanos);
        }
    }

    /// Notes the time in a health that has just arrived, and returns that health.
    JsonNode note(NodeAddress at, JsonNode health) {
        Optional<Instant> time = ServerClock.time(health);
        if (time.isEmpty() || ServerClock.isStandby(health)) {
            activeClocks.remove(at);
        } else {
            activeClocks.put(at, new Reading(time.get(), System.nanoTime()));
        }
        return health;
    }

    /// Returns the nodes with the ages that their echoes had when they were listed. Without the active node's clock, they keep
    /// the least age that the list itself proves.
    ///
    /// @param listed as the cluster listed them; the clock of a node that has taken over since didn't stamp their echoes
    /// @param reached the same nodes, after their health was read
    /// @param listedAt `System.nanoTime` when the list arrived
    List<Node> measure(List<Node> listed, List<Node> reached, long listedAt) {
        List<NodeAddress> leading =
                listed.stream().filter(Node::active).map(Node::apiAddress).toList();
        return reached.stream()
                .filter(n -> leading.contains(n.apiAddress()) && n.trouble() == null)
                .findFirst()
                .map(active -> activeClocks.get(active.asked()))
                .map(clock -> reached.stream().map(n -> aged(n, clock.at(listedAt))).toList())
                .orElse(reached);
    }

    private static Node aged(Node node, Instant now) {
        ServerTime echo = node.lastEcho();
        if (echo == null) {
            return node;
        }
        ServerTime measured = ServerTime.of(echo.stamp(), now);
        return measured.age().compareTo(echo.age()) > 0 ? node.echoed(measured) : node;
    }
}
