package dev.reseat.client.read;

import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases.Closed;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Caches the connections of database engines between refreshes, because each costs a request and a line in the server's
/// audit log. An entry is valid for a few minutes while the engine's mount and the names of its connections stay the same.
public final class DatabaseCache {
    /// Maximum age. A connection's configuration can change without its name or engine changing.
    static final Duration LONGEST = Duration.ofMinutes(5);

    private final InstantSource clock;
    private final Map<MountPath, Engine> engines = new HashMap<>();
    private volatile boolean filled;

    DatabaseCache(InstantSource clock) {
        this.clock = clock;
    }

    /// @param mount as it was then
    /// @param names of its connections; empty if they may not be listed
    /// @param closed why some could not be read
    /// @param cut true if some are known by name only, because there were too many to read at once
    record Engine(
            Mount mount,
            List<String> names,
            List<DatabaseConnection> connections,
            List<Closed> closed,
            boolean cut,
            Instant readAt) {
        /// Returns true if it needn't be read again soon. Policies last, but a broken connection may recover.
        boolean lasting() {
            return closed.stream().allMatch(c -> c.why().byPolicy());
        }
    }

    /// Returns true if a reading has gone through all engines since the cache was created.
    boolean filled() {
        return filled;
    }

    void fill() {
        filled = true;
    }

    /// Returns the cached connections with these names, however old. Of new ones, only the name is known.
    synchronized Engine lastKnown(Mount mount, List<String> names) {
        Optional<Engine> last =
                Optional.ofNullable(engines.get(mount.path()))
                        .filter(e ->
                                e.mount().accessor().equals(mount.accessor())
                                        && !e.names().isEmpty());
        Map<String, DatabaseConnection> known = new HashMap<>();
        last.ifPresent(e -> e.connections().forEach(c -> known.put(c.name(), c)));
        return new Engine(
                mount,
                names,
                names.stream()
                        .map(n -> known.getOrDefault(n, DatabaseConnection.named(mount.path(), n)))
                        .toList(),
                last.map(Engine::closed).orElse(List.of()),
                last.filter(Engine::cut).isPresent(),
                last.map(Engine::readAt).orElseGet(clock::instant));
    }

    /// Returns the cached data of an engine whose connections still have these names.
    synchronized Optional<Engine> of(Mount mount, List<String> names) {
        return fresh(mount).filter(e -> e.names().equals(names));
    }

    /// Returns the cached data of an engine whose connections may not be listed.
    synchronized Optional<Engine> unlisted(Mount mount) {
        return fresh(mount).filter(e -> e.names().isEmpty() && !e.closed().isEmpty());
    }

    private Optional<Engine> fresh(Mount mount) {
        Instant now = clock.instant();
        return Optional.ofNullable(engines.get(mount.path()))
                .filter(e -> e.mount().with(null).equals(mount.with(null)) && e.lasting())
                .filter(e -> !now.isBefore(e.readAt()) && now.isBefore(e.readAt().plus(LONGEST)));
    }

    synchronized Engine put(Engine engine) {
        engines.put(engine.mount().path(), engine);
        return engine;
    }

    public synchronized void forget(MountPath engine) {
        engines.remove(engine);
    }

    synchronized void retain(List<Mount> mounts) {
        engines.keySet().retainAll(mounts.stream().map(Mount::path).toList());
    }
}
