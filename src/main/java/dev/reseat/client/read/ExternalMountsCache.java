package dev.reseat.client.read;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.ExternalMounts.Row;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Caches external mounts between refreshes, because reading them requests whole lists from every node. A sign that they
/// have changed ends the cache time.
final class ExternalMountsCache {
    /// Minimum age before a quick reading is repeated.
    static final Duration SHORTEST = Duration.ofMinutes(1);

    /// Maximum age of a slow reading.
    static final Duration LONGEST = Duration.ofMinutes(15);

    /// Limits reading to a twentieth of the time.
    private static final int SHARE = 20;

    private final InstantSource clock;
    private @Nullable CacheEntry entry;

    private record CacheEntry(
            ExternalMounts mounts, List<String> nodes, Instant from, Instant until) {}

    ExternalMountsCache(InstantSource clock) {
        this.clock = clock;
    }

    /// Returns the last reading while it is fresh enough and nothing contradicts it.
    synchronized Optional<ExternalMounts> fresh(ClusterSnapshot now) {
        Instant time = clock.instant();
        return Optional.ofNullable(entry)
                .filter(k -> !time.isBefore(k.from()) && time.isBefore(k.until()))
                .filter(k -> k.nodes().equals(states(now)) && agree(k.mounts(), now))
                .map(CacheEntry::mounts);
    }

    /// Reads and caches the result. A slow reading is cached longer.
    ExternalMounts keep(ClusterSnapshot now, Supplier<ExternalMounts> reading) {
        Instant begun = clock.instant();
        ExternalMounts mounts = reading.get();
        Instant read = clock.instant();
        Duration worth = Duration.between(begun, read).multipliedBy(SHARE);
        Duration bounded =
                worth.compareTo(SHORTEST) < 0
                        ? SHORTEST
                        : worth.compareTo(LONGEST) > 0 ? LONGEST : worth;
        keep(new CacheEntry(mounts, states(now), read, read.plus(bounded)));
        return mounts;
    }

    /// A node that fails, returns or takes over starts its plugins again.
    private static List<String> states(ClusterSnapshot now) {
        return now.nodes().known().orElse(List.of()).stream()
                .map(n -> n.asked() + " " + n.role() + n.seal() + n.failure().isEmpty())
                .toList();
    }

    /// Compares the active node's rows with the newer mount tables.
    private static boolean agree(ExternalMounts mounts, ClusterSnapshot now) {
        Optional<NodeAddress> active = now.active().map(Node::asked);
        Map<MountLocation, PluginBuild> rows = new HashMap<>();
        for (Row row : mounts.rows()) {
            if (active.filter(row.node()::equals).isPresent()
                    && row.mount().namespace().equals(now.namespace())) {
                rows.put(row.mount(), row.running());
            }
        }
        for (Mount m : now.mounts()) {
            PluginBuild row = rows.remove(new MountLocation(now.namespace(), m.path()));
            if (active.isPresent()
                    && m.canFailToStart()
                    && (row == null || !row.equals(m.running()))) {
                return false;
            }
        }
        return rows.isEmpty();
    }

    private synchronized void keep(CacheEntry now) {
        entry = now;
    }
}
