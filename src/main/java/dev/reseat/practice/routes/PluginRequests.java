package dev.reseat.practice.routes;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.http.ClientSocket;
import dev.reseat.practice.state.Backend;
import dev.reseat.practice.state.ErrorEnvelope;
import dev.reseat.practice.state.JsonAnswers;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.PluginFile;
import dev.reseat.practice.state.Refused;
import dev.reseat.practice.state.StartFailed;
import dev.reseat.practice.state.Trait;
import java.time.Duration;

/// Answers requests to the mounts, which is every request without a route of its own. An external plugin reports its process at
/// `info`, answers `config`, and accepts writes to `put/…`.
final class PluginRequests {
    /// The servers' default for `max_request_duration`.
    private static final Duration LONGEST_REQUEST = Duration.ofSeconds(90);

    private static final Duration TURN = Duration.ofMillis(50);

    private PluginRequests() {}

    private static Answer help(ApiCall call) {
        var body = JsonAnswers.object();
        body.put("help", "Practice cluster: this mount answers.");
        var openapi = body.putObject("openapi");
        openapi.put("openapi", "3.0.2");
        openapi.putObject("info")
                .put("title", "HashiCorp Vault API")
                .put("description", "A practice cluster.")
                .put("version", call.behaviour().version())
                .putObject("license")
                .put("name", "Mozilla Public License 2.0")
                .put("url", "https://www.mozilla.org/en-US/MPL/2.0");
        openapi.putObject("paths");
        openapi.putObject("components");
        body.putNull("see_also");
        return JsonAnswers.raw(200, body);
    }

    static Answer answer(ApiCall call) throws InterruptedException {
        boolean help = call.operation().equals("help");
        var path = help && !call.path().endsWith("/") ? call.path() + "/" : call.path();
        var mount = mount(call, path);
        var backend = call.node().backend(mount);
        backend.route.readLock().lockInterruptibly();
        try {
            running(call, mount, backend, path);
            var process = backend.process();
            if (process != null && process.hangs()) {
                return silence(call, backend);
            }
            if (help) {
                return help(call);
            }
            if (mount.type().equals("database")) {
                return DatabaseRoutes.answer(call, mount);
            }
            if (process == null) {
                throw Refused.unsupportedPath();
            }
            if (call.operation().equals("update")
                    && call.path().startsWith(mount.path() + "put/")) {
                return write(call, backend);
            }
            if (call.operation().equals("read") && call.path().equals(mount.path() + "config")) {
                return config(call, mount, backend);
            }
            if (!call.path().equals(mount.path() + "info")) {
                throw Refused.unsupportedPath();
            }
            return Replies.data(
                    call,
                    JsonAnswers.object()
                            .put("pid", process.pid())
                            .put("version", backend.running().version()));
        } finally {
            backend.route.readLock().unlock();
        }
    }

    /// Waits until the client or the server gives up. A reload of the mount waits as long, except on OpenBao 2.7.2.
    private static Answer silence(ApiCall call, Backend backend) throws InterruptedException {
        boolean yields = call.behaviour().has(Trait.LISTS_WAIT_FOR_RELOAD);
        for (long turn = 0; turn < LONGEST_REQUEST.dividedBy(TURN); turn++) {
            if (call.request().socket().disconnectsWithin(TURN)) {
                return Answer.NONE;
            }
            if (yields && backend.route.hasQueuedThreads()) {
                throw new Refused(
                        500, "rpc error: code = Unavailable desc = error reading from server: EOF");
            }
        }
        throw new Refused(
                500, "rpc error: code = DeadlineExceeded desc = context deadline exceeded");
    }

    private static Answer config(ApiCall call, Mount mount, Backend backend) {
        if (call.node().starter().trouble(mount, backend.running().version())
                instanceof PluginFile.Trouble.ReadingFails(var text)) {
            throw new Refused(500, ErrorEnvelope.around(text));
        }
        return Replies.data(call, JsonAnswers.object().put("max_ttl", 3600));
    }

    /// Stores nothing, but shows if the storage accepts writes.
    private static Answer write(ApiCall call, Backend backend) {
        if (backend.wasDeadFromStart() && call.behaviour().has(Trait.STORAGE_STAYS_STUCK)) {
            throw new Refused(500, ErrorEnvelope.around("cannot write to storage during setup"));
        }
        return JsonAnswers.nothing();
    }

    private static Mount mount(ApiCall call, String path) {
        return call.mounts()
                .serving(path)
                .orElseThrow(() ->
                        new Refused(
                                404,
                                "no handler for route \"" + path + "\". route entry not found."));
    }

    /// Restarts the process if it isn't running. A mount stays dead after a failed reload killed it.
    private static void running(ApiCall call, Mount mount, Backend backend, String path)
            throws InterruptedException {
        if (backend.dead()) {
            throw new Refused(
                    404,
                    "no handler for route \""
                            + path
                            + "\". route entry found, but backend is nil.");
        }
        backend.restart.lockInterruptibly();
        try {
            var process = backend.process();
            if (process == null || process.alive()) {
                return;
            }
            var started =
                    call.node()
                            .starter()
                            .start(mount, backend.running().version(), new ClientSocket());
            backend.serves(started.process());
        } catch (StartFailed e) {
            throw new Refused(
                    e.cause().contains("permission denied") ? 403 : 500,
                    ErrorEnvelope.around(e.cause()));
        } finally {
            backend.restart.unlock();
        }
    }
}
