package dev.reseat.practice.routes;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.state.JsonAnswers;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.PluginId;
import dev.reseat.practice.state.Trait;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/// Serves the mount tables. Lists wait for a reload if the real server's do. Single mounts never wait, except under
/// `sys/auth`.
final class MountRoutes {
    /// Servers repeat a table beside `data`. The copy of a larger cluster saves that memory, which it shares with the window.
    private static final int MOST_REPEATED = 20_000;

    /// Longest lease in seconds, if neither the server nor the mount says otherwise.
    private static final int LEASE = 2_764_800;

    private MountRoutes() {}

    /// Waits for a tune and for the start of a process. Also waits for a whole reload if that locks the mounts for writing.
    private static void awaitListLocks(ApiCall call) throws InterruptedException {
        var node = call.node();
        node.mountsLock.readLock().lockInterruptibly();
        node.mountsLock.readLock().unlock();
        node.starter().awaitStart();
    }

    static Answer table(ApiCall call) throws InterruptedException {
        awaitListLocks(call);
        var data = JsonAnswers.object();
        call.mounts().all().stream()
                .filter(mount -> mount.auth() == call.ofAuthTable())
                .forEach(mount ->
                        data.putRawValue(
                                mount.listed(),
                                new RawValue(MountInfo.of(call, mount).toString())));
        return data.size() <= MOST_REPEATED ? Replies.merged(call, data) : Replies.data(call, data);
    }

    static Answer one(ApiCall call) throws InterruptedException {
        boolean auth = call.ofAuthTable();
        if (auth && call.behaviour().has(Trait.LISTS_WAIT_FOR_RELOAD)) {
            awaitListLocks(call);
        }
        var path = call.mountPath();
        var mount =
                call.mount(
                        auth
                                ? "No auth engine at " + path.substring("auth/".length())
                                : "No secret engine mount at " + path);
        var info = MountInfo.of(call, mount);
        return Replies.merged(call, info, warning(call, mount, info));
    }

    /// The warning of a mount that doesn't run its own version.
    private static Optional<String> warning(ApiCall call, Mount mount, ObjectNode info) {
        var running = info.path("running_plugin_version").asString("");
        if (!call.behaviour().has(Trait.PINS)
                || mount.version().isEmpty()
                || mount.version().equals(running)) {
            return Optional.empty();
        }
        boolean pinned = pinBeside(call, mount).filter(running::equals).isPresent();
        var reason =
                pinned
                        ? "because that version is pinned"
                        : "either due to a pinned version or because the plugin was"
                                + " upgraded and not yet reloaded";
        return Optional.of(
                "Plugin version is configured as \"%s\", but running \"%s\" %s"
                        .formatted(mount.version(), running, reason));
    }

    /// The pinned version, if it differs from the mount's own.
    private static Optional<String> pinBeside(ApiCall call, Mount mount) {
        return call.cluster()
                .pins()
                .of(mount)
                .map(PluginId::version)
                .filter(version -> !version.equals(mount.version()));
    }

    /// The settings of a mount, with a warning if a pin overrides its version.
    static Answer tuned(ApiCall call) {
        var mount = call.mount("cannot fetch sysview for path \"" + call.mountPath() + "\"");
        var data = JsonAnswers.object();
        data.put("description", mount.description());
        data.put("default_lease_ttl", LEASE).put("max_lease_ttl", LEASE);
        data.put("force_no_cache", false);
        if (mount.auth()) {
            data.put("token_type", "default-service");
        }
        if (!mount.version().isEmpty()) {
            data.put("plugin_version", mount.version());
        }
        var warning =
                pinBeside(call, mount)
                        .map(pinned ->
                                "plugin_version is configured as %s but a version pin for %s is in effect"
                                        .formatted(mount.version(), pinned));
        return Replies.merged(call, data, warning);
    }

    /// The mounts that a sign-in page shows without a token.
    static Answer visible(ApiCall call) throws InterruptedException {
        awaitListLocks(call);
        var data = JsonAnswers.object();
        data.set("auth", visible(call, true));
        data.set("secret", visible(call, false));
        return Replies.data(call, data);
    }

    private static ObjectNode visible(ApiCall call, boolean auth) {
        var data = JsonAnswers.object();
        call.mounts().all().stream()
                .filter(mount -> mount.auth() == auth && mount.visible())
                .forEach(mount -> {
                    var info = data.putObject(mount.listed());
                    info.put("type", mount.type()).put("description", mount.description());
                    info.putObject("options");
                });
        return data;
    }
}
