package dev.reseat.client.nodes;

import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.wave.Wave;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/// The health of several addresses, asked at once and without the token. It serves one reading of the nodes. Thread-safe.
final class HealthWave implements AutoCloseable {
    private final NodeHealth health;
    private final NodeHealth.Source source;
    private final Wave wave = new Wave();
    private final Map<NodeAddress, Wave.Reading<Answer, RequestFailedException>> asked =
            new HashMap<>();
    private final Set<NodeAddress> taken = ConcurrentHashMap.newKeySet();

    /// @param arrived by [System#nanoTime()]
    private record Answer(JsonNode health, long arrived) {}

    /// Begins to ask.
    HealthWave(NodeHealth health, NodeHealth.Source source, Set<NodeAddress> addresses) {
        this.health = health;
        this.source = source;
        for (NodeAddress at : addresses) {
            asked.put(at, wave.start(() -> new Answer(health.of(at, source), System.nanoTime())));
        }
    }

    /// Returns the health of an address. Asks now if the wave's answer is missing, taken, or outdated by a slow list of nodes.
    JsonNode take(NodeAddress at) throws RequestFailedException {
        var reading = asked.get(at);
        if (reading == null || !taken.add(at)) {
            return health.of(at, source);
        }
        Answer answer = reading.get();
        return System.nanoTime() - answer.arrived() < NodeHealth.SLOW.toNanos()
                ? answer.health()
                : health.of(at, source);
    }

    /// Returns true if a node of this cluster has answered there. A sealed one doesn't tell its cluster's ID.
    boolean identified(NodeAddress at) {
        var reading = asked.get(at);
        try {
            return reading != null
                    && ServerFacts.seal(reading.get().health()) == SealStatus.UNSEALED;
        } catch (RequestFailedException _) {
            return false;
        }
    }

    /// Waits for all answers, which stay available.
    @Override
    public void close() {
        wave.close();
    }
}
