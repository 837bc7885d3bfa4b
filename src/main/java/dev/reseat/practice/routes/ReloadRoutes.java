package dev.reseat.practice.routes;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.http.ClientSocket;
import dev.reseat.practice.state.ClusterState;
import dev.reseat.practice.state.Fault;
import dev.reseat.practice.state.JsonAnswers;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.Node;
import dev.reseat.practice.state.Refused;
import dev.reseat.practice.state.Reloader;
import dev.reseat.practice.state.Trait;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.node.ObjectNode;

final class ReloadRoutes {
    private static final Logger LOG = System.getLogger(ReloadRoutes.class.getName());
    static final String PATH = "sys/plugins/reload/backend";

    private ReloadRoutes() {}

    static boolean isReload(ApiCall call) {
        return call.path().equals(PATH) && call.operation().equals("update");
    }

    /// Returns true for a reload of all nodes, which the active one leads.
    static boolean reachesAll(ApiCall call) {
        return isReload(call)
                && isGlobal(call)
                && call.behaviour().has(Trait.GLOBAL_REACHES_STANDBYS);
    }

    private static boolean isGlobal(ApiCall call) {
        return call.text("scope").equals("global");
    }

    static Answer reload(ApiCall call) throws InterruptedException {
        var plugin = call.text("plugin");
        if (call.behaviour().has(Trait.REFUSES_ODD_NAMES) && !plugin.isEmpty()) {
            refuseOddName(call, plugin);
        }
        boolean matched = matches(call, plugin);
        var error = run(call, call.node(), call.request().socket());
        if (error.isPresent()) {
            return JsonAnswers.errors(call.behaviour().statuses().failedReload(), error.get());
        }
        var body = Replies.frame(call, JsonAnswers.object());
        var id = body.get("request_id").asString();
        body.putObject("data").put("reload_id", id);
        if (reachesAll(call)) {
            note(call.node(), id, Optional.empty());
            follow(call, id);
        }
        if (!matched && call.behaviour().has(Trait.WARNS_IF_NOTHING_MATCHES)) {
            body.putArray("warnings").add("no plugins were reloaded");
        }
        return JsonAnswers.raw(
                isGlobal(call) ? call.behaviour().statuses().globalReload() : 200, body);
    }

    private static boolean matches(ApiCall call, String plugin) {
        if (plugin.isEmpty() || !call.mounts().running(plugin).isEmpty()) {
            return true;
        }
        if (!call.behaviour().has(Trait.RELOADS_DATABASE_PLUGINS)) {
            return false;
        }
        // The server passes the name on to the database engines as part of a path.
        if (plugin.contains(" ")) {
            throw Refused.unsupportedPath();
        }
        return call.cluster().databases().uses(plugin);
    }

    private static void refuseOddName(ApiCall call, String name) {
        if (Mount.isSingleton(name)) {
            throw new Refused(400, "singleton plugin cannot be reloaded: \"" + name + "\"");
        }
        var rows = call.cluster().catalog().named(name);
        if (rows.isEmpty()) {
            throw new Refused(400, "plugin not found in the catalog: \"" + name + "\"");
        }
        if (rows.stream().allMatch(row -> row.id().type().equals("database"))) {
            throw new Refused(
                    400,
                    "plugin \"%s\" cannot be reloaded, only plugins of type auth and secret can be reloaded"
                            .formatted(name));
        }
    }

    /// Reloads at one node what the request names. Returns the error text, if there was one.
    ///
    /// @param socket closing it makes the reload fail
    private static Optional<String> run(ApiCall call, Node node, ClientSocket socket)
            throws InterruptedException {
        var reloader = new Reloader(node, call.namespace(), socket, !node.equals(call.node()));
        var plugin = call.text("plugin");
        return plugin.isEmpty() ? reloader.byMounts(call.texts("mounts")) : reloader.byName(plugin);
    }

    /// Makes each standby reload too, once it learns of the reload through the storage. Until then its old processes serve.
    private static void follow(ApiCall call, String id) {
        var cluster = call.cluster();
        for (Node node : cluster.nodes()) {
            if (!node.isActive() && !node.has(Fault.SEALED)) {
                Runnable reload = () -> follow(node, call, id);
                cluster.following().add(CompletableFuture.runAsync(reload, cluster.background()));
            }
        }
    }

    private static void follow(Node standby, ApiCall call, String id) {
        try {
            var socket = new ClientSocket();
            socket.disconnectsWithin(standby.hearsAfter());
            var failed = run(call, standby, socket);
            note(standby, id, failed);
            if (failed.isPresent()
                    && standby.cluster().behaviour().has(Trait.STANDBY_RESTARTS_AFTER_FAILURE)) {
                standby.restartCore(socket);
            }
        } catch (InterruptedException e) {
            LOG.log(
                    Level.DEBUG,
                    () -> "closed while " + standby.name() + " was following a reload");
            Thread.currentThread().interrupt();
        }
    }

    private static void note(Node node, String id, Optional<String> error) {
        if (node.cluster().behaviour().has(Trait.RELOAD_STATUS)) {
            node.cluster()
                    .outcomes(id)
                    .put(
                            node.participant(),
                            new ClusterState.Outcome(Instant.now(), error.orElse("")));
        }
    }

    static Answer status(ApiCall call) {
        if (!call.behaviour().has(Trait.RELOAD_STATUS)) {
            throw Refused.unsupportedPath();
        }
        var id = call.request().query("reload_id").orElse("");
        var data = JsonAnswers.object();
        data.put("reload_id", id);
        ObjectNode results = data.putObject("results");
        call.cluster()
                .outcomes(id)
                .forEach((participant, outcome) ->
                        results.putObject(participant)
                                .put("timestamp", outcome.at().toString())
                                .put("error", outcome.error()));
        return Replies.data(call, data);
    }
}
