package dev.reseat.practice;

import dev.reseat.practice.http.Answer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import tools.jackson.databind.node.ObjectNode;

/// Answers requests for connections of database engines. Never connects to a database.
final class DatabaseEngine {
    private final Map<String, NavigableMap<String, Database>> byEngine = new ConcurrentHashMap<>();

    /// A connection as it was configured.
    ///
    /// @param name as the engine lists it
    /// @param plugin its plugin's name in the catalog
    /// @param version the configured version; empty for unversioned or builtin
    /// @param url without a password
    record Database(String name, String plugin, String version, String url) {}

    /// @param connections that exist from the start, by full mount path
    DatabaseEngine(Map<String, List<Database>> connections) {
        connections.forEach((engine, all) -> all.forEach(c -> of(engine).put(c.name(), c)));
    }

    boolean uses(String plugin) {
        return byEngine.values().stream()
                .flatMap(connections -> connections.values().stream())
                .anyMatch(connection -> connection.plugin().equals(plugin));
    }

    private NavigableMap<String, Database> of(String engine) {
        return byEngine.computeIfAbsent(engine, key -> new ConcurrentSkipListMap<>());
    }

    Answer answer(ApiCall call, Mount mount) {
        var rest = call.path().substring(mount.path().length());
        var connections = of(mount.full());
        if (call.operation().equals("list") && rest.equals("config")) {
            return list(call, connections);
        }
        if (!rest.startsWith("config/")) {
            throw Refused.unsupportedPath();
        }
        var name = rest.substring("config/".length());
        if (call.operation().equals("update")) {
            connections.put(name, configured(name, call));
            return Replies.nothing();
        }
        if (!call.operation().equals("read")) {
            throw Refused.unsupportedPath();
        }
        var found = connections.get(name);
        if (found == null) {
            throw new Refused(404);
        }
        return Replies.data(call, describe(call, found));
    }

    private static Database configured(String name, ApiCall call) {
        return new Database(
                name,
                call.text("plugin_name"),
                call.text("plugin_version"),
                call.text("connection_url"));
    }

    private static Answer list(ApiCall call, NavigableMap<String, Database> connections) {
        if (connections.isEmpty()) {
            throw new Refused(404);
        }
        var data = Replies.object();
        connections.keySet().forEach(data.putArray("keys")::add);
        return Replies.data(call, data);
    }

    private static ObjectNode describe(ApiCall call, Database connection) {
        var data = Replies.object();
        data.putArray("allowed_roles").add("*");
        data.putObject("connection_details")
                .put("connection_url", connection.url())
                .put("username", "vault");
        data.put("password_policy", "").put("plugin_name", connection.plugin());
        data.put("plugin_version", connection.version());
        data.putArray("root_credentials_rotate_statements");
        if (call.behaviour().has(Trait.RELOADS_DATABASE_PLUGINS)) {
            call.cluster()
                    .catalog()
                    .find("database", connection.plugin(), connection.version())
                    .ifPresent(row -> data.put("running_plugin_version", row.id().version()));
        }
        return data;
    }
}
