package dev.reseat.client.read;

import dev.reseat.client.http.ReadClient;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Remembers mounts without a backend. If a reload revives one, its server can't write for it until another node is active,
/// also after further reloads, and no answer shows that (Vault, and OpenBao up to 2.6). Thread-safe.
public record RevivedMounts(
        ReadClient client, Supplier<ServerTraits> traits, Map<Place, Seen> seen) {
    record Place(NodeAddress node, MountLocation mount) {}

    /// A mount that was found unable to save.
    ///
    /// @param active a time at which the node was active and the mount couldn't save
    /// @param accessor tells a mount from a later one at its path; empty if unknown
    public record Seen(Instant active, String accessor) {}

    public RevivedMounts(ReadClient client, Supplier<ServerTraits> traits) {
        this(client, traits, new ConcurrentHashMap<>());
    }

    /// Returns a view of the same data whose probes have another time limit.
    public RevivedMounts within(Duration limit) {
        return new RevivedMounts(client.probingWithin(limit), traits, seen);
    }

    /// Adds what an earlier session found out.
    public void recall(NodeAddress node, MountLocation mount, Seen then) {
        seen.putIfAbsent(new Place(node, mount), then);
    }

    /// Probes a mount. Corrects the result for a mount that was revived since its node became active.
    public Probe probe(NodeAddress node, MountLocation mount) {
        NodeMountReader at = new NodeMountReader(client, mount.namespace());
        Probe probe = at.probe(node, mount.path());
        if (!traits.get().hazards().revivedCannotSave()) {
            return probe;
        }
        Place place = new Place(node, mount);
        Seen before = seen.get(place);
        if (probe instanceof Probe.Down d && d.noBackend()) {
            client.activeSince(node)
                    .ifPresent(since -> seen.put(place, new Seen(since, accessor(at, place))));
        } else if (probe instanceof Probe.Serves && before != null) {
            Optional<Instant> since = client.activeSince(node);
            String accessor = accessor(at, place);
            boolean same =
                    accessor.isEmpty()
                            || before.accessor().isEmpty()
                            || accessor.equals(before.accessor());
            // Only a later activation clears the mark. An unknown one doesn't.
            if (same && since.filter(s -> s.isAfter(before.active())).isEmpty()) {
                return new Probe.CannotSave();
            }
            seen.remove(place);
        }
        return probe;
    }

    private static String accessor(NodeMountReader at, Place place) {
        return at.read(place.node(), place.mount().path()) instanceof MountReading.Own own
                ? own.accessor()
                : "";
    }
}
