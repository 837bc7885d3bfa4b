package dev.reseat.practice.routes;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.state.DatabaseEngine.Database;
import dev.reseat.practice.state.ErrorEnvelope;
import dev.reseat.practice.state.JsonAnswers;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.PluginId;
import dev.reseat.practice.state.Refused;
import dev.reseat.practice.state.Trait;
import java.util.NavigableMap;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// Answers requests for connections of database engines. Never connects to a database.
final class DatabaseRoutes {
    private DatabaseRoutes() {}

    static Answer answer(ApiCall call, Mount mount) {
        var rest = call.path().substring(mount.path().length());
        var connections = call.cluster().databases().of(mount.full());
        if (call.operation().equals("list") && rest.equals("config")) {
            return list(call, connections);
        }
        if (call.operation().equals("update") && rest.startsWith("reset/")) {
            return reset(call, mount, rest.substring("reset/".length()));
        }
        if (!rest.startsWith("config/")) {
            throw Refused.unsupportedPath();
        }
        var name = rest.substring("config/".length());
        if (call.operation().equals("update")) {
            var old = connections.get(name);
            if (old == null || !call.text("plugin_name").isEmpty()) {
                connections.put(name, configured(name, call));
                call.cluster().databases().close(mount, name);
            } else {
                connections.put(name, move(call, mount, old));
            }
            return JsonAnswers.nothing();
        }
        if (!call.operation().equals("read")) {
            throw Refused.unsupportedPath();
        }
        var found = connections.get(name);
        if (found == null) {
            throw new Refused(404);
        }
        return Replies.data(call, describe(call, mount, found));
    }

    private static Answer reset(ApiCall call, Mount mount, String name) {
        var connection = call.cluster().databases().of(mount.full()).get(name);
        if (connection == null) {
            throw new Refused(
                    500,
                    ErrorEnvelope.around(
                            "failed to find entry for connection with name: \"" + name + "\""));
        }
        call.cluster().databases().close(mount, name);
        start(call, mount, connection)
                .ifPresent(error -> {
                    throw new Refused(
                            500,
                            ErrorEnvelope.around("unable to create database instance: " + error));
                });
        return JsonAnswers.nothing();
    }

    /// Changes only the version. The connection stays as it is if that doesn't start.
    private static Database move(ApiCall call, Mount mount, Database old) {
        if (pin(call, old).isPresent()) {
            throw new Refused(
                    400,
                    "cannot specify plugin_version for plugin \""
                            + old.plugin()
                            + "\" as it is pinned");
        }
        var version = call.text("plugin_version");
        var moved =
                new Database(
                        old.name(),
                        old.plugin(),
                        version.contains("+builtin") ? "" : version,
                        old.url());
        start(call, mount, moved)
                .ifPresent(error -> {
                    throw new Refused(
                            400,
                            "error creating database object: invalid database version: " + error);
                });
        return moved;
    }

    /// Opens a connection. Returns the error text, if its plugin doesn't start.
    private static Optional<String> start(ApiCall call, Mount mount, Database connection) {
        var version = pin(call, connection).orElse(connection.version());
        var row = call.cluster().catalog().find("database", connection.plugin(), version);
        if (row.isEmpty()) {
            return Optional.of(
                    "plugin not found in the catalog: "
                            + connection.plugin()
                            + ", version="
                            + version);
        }
        if (!row.get().builtin()) {
            var file = call.node().files().get(row.get().command());
            if (file == null) {
                return Optional.of(
                        "error verifying checksum: open /opt/plugins/"
                                + row.get().command()
                                + ": no such file or directory");
            }
            if (!file.sha256().equals(row.get().sha256())) {
                return Optional.of("checksums did not match");
            }
        }
        call.cluster()
                .databases()
                .open(mount, connection.name(), row.get().builtin() ? "" : version);
        return Optional.empty();
    }

    private static Optional<String> pin(ApiCall call, Database connection) {
        return call.cluster().pins().all().stream()
                .filter(id -> id.type().equals("database") && id.name().equals(connection.plugin()))
                .map(PluginId::version)
                .findFirst();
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
        var data = JsonAnswers.object();
        connections.keySet().forEach(data.putArray("keys")::add);
        return Replies.data(call, data);
    }

    private static ObjectNode describe(ApiCall call, Mount mount, Database connection) {
        var data = JsonAnswers.object();
        data.putArray("allowed_roles").add("*");
        data.putObject("connection_details")
                .put("connection_url", connection.url())
                .put("username", "vault");
        data.put("password_policy", "").put("plugin_name", connection.plugin());
        data.put("plugin_version", connection.version());
        data.putArray("root_credentials_rotate_statements");
        if (call.behaviour().has(Trait.RELOADS_DATABASE_PLUGINS)) {
            // Vault opens a connection to read it.
            var databases = call.cluster().databases();
            if (databases.running(mount, connection.name()).isEmpty()) {
                var _ = start(call, mount, connection);
            }
            databases
                    .running(mount, connection.name())
                    .filter(version -> !version.isEmpty())
                    .ifPresent(version -> data.put("running_plugin_version", version));
        }
        return data;
    }
}
