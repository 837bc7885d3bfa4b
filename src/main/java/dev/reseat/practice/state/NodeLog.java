package dev.reseat.practice.state;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.http.ClientSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ObjectNode;

/// The log of one node, which `sys/monitor` streams. Its lines are those of OpenBao 2.7.2 and Vault 2.0.1 (recorded in
/// `src/test/resources/logs`).
public final class NodeLog {
    private static final Duration TURN = Duration.ofMillis(5);

    /// A server buffers this many lines for each client, and drops the rest.
    private static final int BUFFER = 512;

    private final Set<BlockingQueue<String>> clients = ConcurrentHashMap.newKeySet();

    /// Sends lines until the client disconnects.
    public Answer stream(ClientSocket socket) throws InterruptedException {
        var waiting = new ArrayBlockingQueue<String>(BUFFER);
        clients.add(waiting);
        try {
            socket.begin(new Answer(200, Map.of("Content-Type", "text/plain"), ""));
            while (!socket.disconnectsWithin(waiting.isEmpty() ? TURN : Duration.ZERO)) {
                Optional.ofNullable(waiting.poll()).ifPresent(socket::send);
            }
            return Answer.NONE;
        } finally {
            clients.remove(waiting);
        }
    }

    /// @param named the accessor, or the plugin in a reload by name
    void reloaded(Mount mount, String named, String version) {
        write(
                line("info", "successfully reloaded plugin", "core")
                        .put("path", mount.listed())
                        .put("plugin", named)
                        .put("version", version));
    }

    /// Names the mount that started the process, also if another one ends it.
    void exited(PluginProcess process) {
        var mount = process.starter();
        var module =
                String.join(
                        ".",
                        mount.auth() ? "auth" : "secrets",
                        mount.type(),
                        mount.accessor(),
                        mount.type());
        write(
                line("info", "plugin process exited", module)
                        .put("id", Integer.toString(process.pid()))
                        .put("plugin", PluginStarter.FOLDER + mount.type()));
    }

    void coreRestarts(Mount mount, String cause) {
        var key = "core/%s/%s".formatted(mount.auth() ? "auth" : "mounts", mount.uuid());
        write(
                line(
                                "error",
                                "fatal failure dispatching invalidation; restarting core",
                                "core.invalidate-dispatch")
                        .put(
                                "err",
                                "unable to invalidate mount for key \"%s\" in namespace \"%s\": %s"
                                        .formatted(key, new UUID(0, 0), cause))
                        .put("key", key));
    }

    void stepsDown() {
        write(line("warn", "stepping down from active operation to standby", "core"));
    }

    private static ObjectNode line(String level, String message, String module) {
        return JsonAnswers.object()
                .put("@level", level)
                .put("@message", message)
                .put("@module", module)
                .put("@timestamp", Instant.now().toString());
    }

    private void write(ObjectNode line) {
        clients.forEach(client -> client.offer(line + "\n"));
    }
}
