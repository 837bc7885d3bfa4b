package dev.reseat.client.read;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerClock;
import dev.reseat.vault.address.NodeAddress;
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
