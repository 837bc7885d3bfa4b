package dev.reseat.client.http;

import dev.reseat.vault.address.NodeAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Reads a node's own clock, the only one that its timestamps may be compared with. The header `Date` can't replace
/// `sys/health`, because a proxy or a forwarding standby writes its own.
public final class ServerClock {
    /// The year 5138. Later values are invalid.
    private static final long LATEST = 100_000_000_000L;

    private ServerClock() {}

    /// Returns the time in a node's health. Rounds up, because the server tells whole seconds.
    public static Optional<Instant> time(JsonNode health) {
        long seconds = health.path("server_time_utc").asLong(0);
        return seconds > 0 && seconds < LATEST
                ? Optional.of(Instant.ofEpochSecond(seconds + 1))
                : Optional.empty();
    }

    /// Reads a node's time. Empty if it doesn't tell.
    public static Optional<Instant> now(ReadClient client, NodeAddress node) {
        try {
            return time(client.health(node));
        } catch (RequestFailedException _) {
            return Optional.empty();
        }
    }

    /// Reads how long a node has been active at most. Empty if it doesn't tell, or if its clock was set back since.
    ///
    /// @param since its own `active_time`
    public static Optional<Duration> activeFor(ReadClient client, NodeAddress node, Instant since) {
        return activeTime(client, node)
                .filter(now -> !now.isBefore(since))
                .map(now -> Duration.between(since, now));
    }

    /// Asks again while a standby answers, because the address may be a load balancer's.
    private static Optional<Instant> activeTime(ReadClient client, NodeAddress node) {
        try {
            JsonNode health = client.health(node);
            for (int i = 1; i < ReadClient.TURNS && isStandby(health); i++) {
                health = client.unpooled().health(node);
            }
            return isStandby(health) ? Optional.empty() : time(health);
        } catch (RequestFailedException _) {
            return Optional.empty();
        }
    }

    public static boolean isStandby(JsonNode health) {
        return health.path("standby").asBoolean(false);
    }
}
