package dev.reseat.client.read;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerClock;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.wave.Wave;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Reads how long ago a node started all its plugins: when its process started, or when it became active. Compares only the node's
/// own times, because its clock may differ from this computer's.
public final class NodeUptime {
    private NodeUptime() {}

    public static Optional<Duration> of(ReadClient client, NodeAddress node) {
        Optional<Instant> start =
                Stream.concat(
                                activeSince(client, node).stream(),
                                processStart(client, node).stream())
                        .max(Comparator.naturalOrder());
        return start.flatMap(from ->
                        ServerClock.now(client, node).map(now -> Duration.between(from, now)))
                .filter(uptime -> !uptime.isNegative());
    }

    /// Reads when a node became active, in one round trip.
    ///
    /// @throws RequestFailedException if it doesn't tell, or isn't active
    public static ServerTime lead(ReadClient client, NodeAddress node)
            throws RequestFailedException {
        try (Wave wave = new Wave()) {
            var clock = wave.start(() -> ServerClock.now(client, node));
            ReadResponse reply = client.leader(node);
            JsonNode leader = reply.json();
            FailedRequest tried = reply.question().tried();
            if (reply.ok() && !leader.path("ha_enabled").asBoolean(true)) {
                throw new RequestFailedException(
                        new VaultFailure.NotOffered(tried, "no high availability"));
            }
            Instant since = ReadResponse.instant(leader.path("active_time").asString(""));
            Optional<Instant> now = clock.get();
            if (since == null
                    || since.isBefore(Instant.EPOCH)
                    || now.isEmpty()
                    || !leader.path("is_self").asBoolean(false)) {
                throw new RequestFailedException(
                        new VaultFailure.NotFound(tried, "no active_time"));
            }
            // The clock was rounded up.
            return ServerTime.of(since, now.get().minusSeconds(1));
        }
    }

    private static Optional<Instant> activeSince(ReadClient client, NodeAddress node) {
        try {
            JsonNode leader = client.leader(node).json();
            return Optional.ofNullable(
                            ReadResponse.instant(leader.path("active_time").asString("")))
                    .filter(_ -> leader.path("is_self").asBoolean(false));
        } catch (RequestFailedException _) {
            return Optional.empty();
        }
    }

    private static Optional<Instant> processStart(ReadClient client, NodeAddress node) {
        try {
            return Optional.of(ProcessStart.stamp(client, node));
        } catch (RequestFailedException _) {
            return Optional.empty();
        }
    }
}
