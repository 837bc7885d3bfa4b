package dev.reseat.practice.routes;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.state.JsonAnswers;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.PluginId;
import dev.reseat.practice.state.Refused;
import dev.reseat.practice.state.StartFailed;
import dev.reseat.practice.state.Trait;

final class EnableRoutes {
    private EnableRoutes() {}

    /// A standby of OpenBao 2.7.2 that can't start the new mount restarts all its plugins.
    static Answer mount(ApiCall call) throws InterruptedException {
        var mount = start(call);
        call.mounts().put(mount);
        for (var node : call.cluster().nodes()) {
            if (node.backend(mount).dead()
                    && call.behaviour().has(Trait.STANDBY_RESTARTS_AFTER_FAILURE)) {
                node.startAnew();
            }
        }
        return JsonAnswers.nothing();
    }

    /// Starts the plugin of a new mount at one node, and saves nothing.
    static Mount start(ApiCall call) throws InterruptedException {
        var path = call.mountPath();
        call.mounts()
                .conflictingWith(path)
                .ifPresent(other -> {
                    throw new Refused(400, "path is already in use at " + other.path());
                });
        var type = call.text("type");
        var version = call.body().path("config").path("plugin_version").asString("");
        var pin = call.cluster().pins().of(path.startsWith("auth/") ? "auth" : "secret", type);
        if (pin.isPresent()) {
            refuseBesidePin(type, version, pin.get());
            version = pin.get().version();
        }
        var mount = new Mount(call.namespace(), path, type, version, call.text("description"));
        refuseWithoutRow(call, mount);
        try {
            call.node().starter().start(mount, version, call.request().socket());
        } catch (StartFailed e) {
            throw new Refused(400, e.asReloadSaysIt());
        }
        return mount;
    }

    private static void refuseBesidePin(String type, String version, PluginId pin) {
        if (!version.isEmpty()) {
            throw new Refused(
                    400,
                    "cannot specify plugin_version for %s plugin \"%s\", as it is pinned to version %s"
                            .formatted(pin.type(), type, pin.version()));
        }
    }

    private static void refuseWithoutRow(ApiCall call, Mount mount) {
        var catalog = call.cluster().catalog();
        if (catalog.find(mount.pluginType(), mount.type(), mount.version()).isEmpty()) {
            throw new Refused(400, StartFailed.noRow(mount.type(), mount.version()).cause());
        }
    }

    /// Sets the version, which takes effect at the next reload.
    static Answer tune(ApiCall call) throws InterruptedException {
        var path = call.mountPath();
        var lock = call.node().mountsLock.writeLock();
        lock.lockInterruptibly();
        try {
            var mount = call.mount("tune of path \"" + path + "\" failed: no mount entry found");
            call.cluster().pins().of(mount).ifPresent(EnableRoutes::refuseBecausePinned);
            var tuned = mount.tunedTo(call.text("plugin_version"));
            refuseWithoutRow(call, tuned);
            call.mounts().put(tuned);
            return JsonAnswers.nothing();
        } finally {
            lock.unlock();
        }
    }

    private static void refuseBecausePinned(PluginId pin) {
        throw new Refused(
                400,
                "plugin_version cannot be set for %s plugin \"%s\" as a pinned version %s is in effect."
                        .formatted(pin.type(), pin.name(), pin.version()));
    }

    static Answer unmount(ApiCall call) {
        var path = call.mountPath();
        var gone = call.mounts().at(path);
        call.mounts().remove(path);
        gone.ifPresent(mount -> call.cluster().nodes().forEach(node -> node.forget(mount.full())));
        return JsonAnswers.nothing();
    }
}
