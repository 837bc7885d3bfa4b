package dev.reseat.practice.state;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// The connections of all database engines, the same at every node.
public final class DatabaseEngine {
    private final Map<String, NavigableMap<String, Database>> byEngine = new ConcurrentHashMap<>();

    /// The versions that open connections run, by full mount path and name.
    private final Map<List<String>, String> open = new ConcurrentHashMap<>();

    /// A connection as it was configured.
    ///
    /// @param name as the engine lists it
    /// @param plugin its plugin's name in the catalog
    /// @param version the configured version; empty for unversioned or builtin
    /// @param url without a password
    public record Database(String name, String plugin, String version, String url) {}

    /// @param connections that exist from the start, by full mount path
    DatabaseEngine(Map<String, List<Database>> connections) {
        connections.forEach((engine, all) -> all.forEach(c -> of(engine).put(c.name(), c)));
    }

    public NavigableMap<String, Database> of(String engine) {
        return byEngine.computeIfAbsent(engine, key -> new ConcurrentSkipListMap<>());
    }

    public boolean uses(String plugin) {
        return byEngine.values().stream()
                .flatMap(connections -> connections.values().stream())
                .anyMatch(connection -> connection.plugin().equals(plugin));
    }

    /// Closes the connections of an engine that is reloaded.
    void close(Mount engine) {
        open.keySet().removeIf(key -> key.getFirst().equals(engine.full()));
    }

    public void close(Mount engine, String name) {
        open.remove(List.of(engine.full(), name));
    }

    public void open(Mount engine, String name, String version) {
        open.put(List.of(engine.full(), name), version);
    }

    /// Returns the version that a connection runs; empty while it is closed.
    public Optional<String> running(Mount engine, String name) {
        return Optional.ofNullable(open.get(List.of(engine.full(), name)));
    }
}
