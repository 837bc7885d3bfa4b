package dev.reseat.client.read;

import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.client.http.ReadResponse;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerJson;
import dev.reseat.client.read.DatabaseCache.Engine;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.Databases.Closed;
import dev.reseat.wave.Lanes;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Reads the connections of database engines, first their names and then their configurations. Reads a few at a time, up to
/// a maximum number, and skips cached ones.
///
/// The answers also contain the connection's address and user. Only hashes of them leave this package.
public record DatabaseReader(
        ReadClient client, Supplier<NodeAddress> at, Namespace namespace, DatabaseCache cache) {
    /// Maximum number of engines and of connections per reading, because each costs a request.
    private static final int MOST = 256;

    /// Number of engines read in parallel, and of connections of each. Together they fill a node's lanes.
    private static final int AT_ONCE = 4;

    /// Reads the connections of all database engines among these mounts. If the mounts are unreadable, so is the result.
    ///
    /// @param timed true to list only names if the connections have been read before, because that starts no plugin
    Part<Databases> read(Part<List<Mount>> mounts, InstantSource clock, boolean timed) {
        return mounts.map(all -> read(all, clock.instant(), timed && cache.filled()));
    }

    private Databases read(List<Mount> mounts, Instant now, boolean onlyNames) {
        List<Mount> engines =
                mounts.stream().filter(m -> m.plugin().equals(Databases.ENGINE)).toList();
        cache.retain(engines);
        List<Mount> asked = engines.subList(0, Math.min(engines.size(), MOST));
        AtomicInteger left = new AtomicInteger(MOST);
        List<Engine> read = new Lanes(AT_ONCE).map(asked, m -> engine(m, now, left, onlyNames));
        cache.fill();
        return databases(read, asked.size() < engines.size());
    }

    private static Databases databases(List<Engine> engines, boolean cut) {
        Map<MountPath, Instant> readAt = new HashMap<>();
        engines.forEach(e -> readAt.put(e.mount().path(), e.readAt()));
        return new Databases(
                engines.stream()
                        .flatMap(e -> e.connections().stream())
                        .sorted(
                                Comparator.comparing(DatabaseConnection::engine)
                                        .thenComparing(DatabaseConnection::name))
                        .toList(),
                engines.stream()
                        .flatMap(e -> e.closed().stream())
                        .sorted(Comparator.comparing(Closed::engine))
                        .toList(),
                cut || engines.stream().anyMatch(Engine::cut),
                readAt);
    }

    /// @param left number of connections that may still be read
    private Engine engine(Mount mount, Instant now, AtomicInteger left, boolean onlyNames) {
        Optional<Engine> unlisted = cache.unlisted(mount);
        if (unlisted.isPresent()) {
            return unlisted.get();
        }
        try {
            List<String> names = names(mount.path());
            return onlyNames
                    ? cache.lastKnown(mount, names)
                    : cache.of(mount, names)
                            .orElseGet(() -> cache.put(configured(mount, names, now, left)));
        } catch (RequestFailedException u) {
            List<Closed> closed = List.of(new Closed(mount.path(), u.why()));
            Engine failed = new Engine(mount, List.of(), List.of(), closed, false, now);
            return failed.lasting() ? cache.put(failed) : failed;
        }
    }

    /// Reads an engine's connections. Of those that can't be read, the name is known.
    private Engine configured(Mount mount, List<String> names, Instant now, AtomicInteger left) {
        int most = Math.clamp(left.getAndAdd(-names.size()), 0, names.size());
        AtomicBoolean denied = new AtomicBoolean();
        Queue<Closed> closed = new ConcurrentLinkedQueue<>();
        Map<String, DatabaseConnection> all = new LinkedHashMap<>();
        names.forEach(n -> all.put(n, DatabaseConnection.named(mount.path(), n)));
        List<DatabaseConnection> first = List.copyOf(all.values()).subList(0, most);
        new Lanes(AT_ONCE)
                .map(first, c -> configured(c, denied, closed))
                .forEach(c -> all.put(c.name(), c));
        return new Engine(
                mount,
                names,
                List.copyOf(all.values()),
                List.copyOf(closed),
                most < names.size(),
                now);
    }

    /// Reads one connection. After one denial it skips the engine's other connections. Each would add a refusal to the
    /// server's audit log on every refresh.
    private DatabaseConnection configured(
            DatabaseConnection c, AtomicBoolean denied, Queue<Closed> closed) {
        if (denied.get()) {
            return c;
        }
        try {
            return connection(c.engine(), c.name());
        } catch (RequestFailedException u) {
            if (!u.why().byPolicy() || denied.compareAndSet(false, true)) {
                closed.add(new Closed(c.engine(), u.why()));
            }
            return c;
        }
    }

    public List<String> names(MountPath engine) throws RequestFailedException {
        String path = engine.value() + "config";
        ReadRequest q =
                ReadRequest.get(at.get(), path)
                        .needs(new RequiredRight("list", path))
                        .in(namespace);
        return ReadResponse.texts(client.keys(q).path("keys")).stream()
                .filter(ServerJson::whole)
                .toList();
    }

    public DatabaseConnection connection(MountPath engine, String name)
            throws RequestFailedException {
        ReadRequest q = ReadRequest.get(at.get(), engine.value() + "config/" + name).in(namespace);
        JsonNode data = client.ask(q).data();
        return new DatabaseConnection(
                engine,
                name,
                data.path("plugin_name").asString(""),
                data.path("plugin_version").asString(""),
                told(data),
                data.path("verify_connection").asBoolean(true),
                ConnectionDetails.login(data.path("connection_details")).orElse(null));
    }

    private static @Nullable String told(JsonNode data) {
        return data.has("running_plugin_version")
                ? data.path("running_plugin_version").asString("")
                : null;
    }
}
