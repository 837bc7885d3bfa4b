package dev.reseat.client.nodes;

import dev.reseat.client.http.RequestFailedException;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.wave.Wave;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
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
    private record Answer(JsonNode health, long arrived) {
        boolean fresh() {
            return System.nanoTime() - arrived < NodeHealth.SLOW.toNanos();
        }
    }

    /// Begins to ask.
    HealthWave(NodeHealth health, NodeHealth.Source source, Set<NodeAddress> addresses) {
        this.health = health;
        this.source = source;
        for (NodeAddress at : addresses) {
            asked.put(at, wave.start(() -> new Answer(health.of(at, source), System.nanoTime())));
        }
    }

    /// Returns the health of an address. Asks now if the wave's answer is missing, taken, or outdated.
    JsonNode take(NodeAddress at) throws RequestFailedException {
        var reading = asked.get(at);
        if (reading == null || !taken.add(at)) {
            return health.of(at, source);
        }
        Answer answer = reading.get();
        return answer.fresh() ? answer.health() : health.of(at, source);
    }

    /// Lets [#take] ask every address again.
    void discard() {
        taken.addAll(asked.keySet());
    }

    /// Returns true if a node of this cluster has just answered there. A sealed one doesn't tell its cluster's ID.
    boolean identified(NodeAddress at) {
        return answer(at)
                .filter(a -> a.fresh() && ServerFacts.seal(a.health()) == SealStatus.UNSEALED)
                .isPresent();
    }

    /// Returns true if an address has answered long before the slowest one.
    boolean aged(NodeAddress at) {
        return answer(at).filter(a -> !a.fresh()).isPresent();
    }

    private Optional<Answer> answer(NodeAddress at) {
        var reading = asked.get(at);
        try {
            return reading == null ? Optional.empty() : Optional.of(reading.get());
        } catch (RequestFailedException _) {
            return Optional.empty();
        }
    }

    /// Waits for all answers, which stay available.
    @Override
    public void close() {
        wave.close();
    }
}
