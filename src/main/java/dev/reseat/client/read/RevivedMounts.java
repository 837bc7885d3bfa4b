package dev.reseat.client.read;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerClock;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Remembers mounts without a backend. If a reload revives one, its server can't write for it until another node is active,
/// also after further reloads, and no answer shows that (Vault, and OpenBao up to 2.6). Thread-safe.
public record RevivedMounts(
        ReadClient client,
        Supplier<ServerTraits> traits,
        InstantSource clock,
        Map<Place, Seen> seen) {
    record Place(NodeAddress node, MountLocation mount) {}

    /// A mount that was found unable to save.
    sealed interface Seen {
        /// Tells a mount from a later one at its path. Empty if unknown.
        String accessor();

        /// Found by a probe, while the node had been active since that time by its own clock.
        record InTerm(Instant activeSince, String accessor) implements Seen {}

        /// Found by an earlier run, at a time by this computer's clock.
        record InJournal(Instant at, String accessor) implements Seen {}
    }

    public RevivedMounts(ReadClient client, Supplier<ServerTraits> traits, InstantSource clock) {
        this(client, traits, clock, new ConcurrentHashMap<>());
    }

    /// Returns a view of the same data whose probes have another time limit.
    public RevivedMounts within(Duration limit) {
        return new RevivedMounts(client.probingWithin(limit), traits, clock, seen);
    }

    /// Returns a view of the same data with [ReadClient#repeatingProbes()].
    RevivedMounts repeating() {
        return new RevivedMounts(client.repeatingProbes(), traits, clock, seen);
    }

    /// Adds what an earlier session found out.
    public void recall(NodeAddress node, MountLocation mount, String accessor, Instant then) {
        seen.putIfAbsent(new Place(node, mount), new Seen.InJournal(then, accessor));
    }

    /// Probes a mount. Corrects the result for a mount that was revived since its node became active.
    ///
    /// @param ownAddress true if no other node can answer at this address
    public Probe probe(NodeAddress node, MountLocation mount, boolean ownAddress) {
        NodeMountReader at = new NodeMountReader(client, mount.namespace());
        Probe probe = at.probe(node, mount.path());
        if (!traits.get().hazards().revivedCannotSave()) {
            return probe;
        }
        Place place = new Place(node, mount);
        Seen before = seen.get(place);
        if (probe instanceof Probe.Down d && d.noBackend()) {
            client.activeSince(node)
                    .ifPresent(
                            since -> seen.put(place, new Seen.InTerm(since, accessor(at, place))));
        } else if (probe instanceof Probe.Serves && before != null) {
            Optional<Instant> since = client.activeSince(node);
            String accessor = accessor(at, place);
            boolean same =
                    accessor.isEmpty()
                            || before.accessor().isEmpty()
                            || accessor.equals(before.accessor());
            // Only the end of that lead clears the mark. No answer doesn't.
            boolean ended =
                    since.filter(s -> isLaterTerm(s, before, node)).isPresent()
                            || (ownAddress && isStandby(node));
            if (same && !ended) {
                return new Probe.CannotSave();
            }
            seen.remove(place);
        }
        return probe;
    }

    private boolean isLaterTerm(Instant activeSince, Seen before, NodeAddress node) {
        return switch (before) {
            case Seen.InTerm term -> activeSince.isAfter(term.activeSince());
            case Seen.InJournal entry -> {
                // Before the request, so that a slow answer doesn't make the activation look later.
                Instant now = clock.instant();
                yield ServerClock.activeFor(client, node, activeSince)
                        .filter(age -> now.minus(age).isAfter(entry.at()))
                        .isPresent();
            }
        };
    }

    /// A node that steps down starts its mounts anew.
    private boolean isStandby(NodeAddress node) {
        try {
            return ServerClock.isStandby(client.health(node));
        } catch (RequestFailedException _) {
            return false;
        }
    }

    private static String accessor(NodeMountReader at, Place place) {
        return at.read(place.node(), place.mount().path()) instanceof MountReading.Own own
                ? own.accessor()
                : "";
    }
}
