package dev.reseat.practice.routes;

import dev.reseat.practice.state.JsonAnswers;
import dev.reseat.practice.state.Mount;
import dev.reseat.practice.state.ServerBehaviour;
import dev.reseat.practice.state.Trait;
import tools.jackson.databind.node.ObjectNode;

final class MountInfo {
    private MountInfo() {}

    static ObjectNode of(ApiCall call, Mount mount) {
        var behaviour = call.behaviour();
        var showing =
                behaviour.has(Trait.STANDBYS_SHOW_THEIR_OWN)
                        ? call.node()
                        : call.cluster().active();
        var running = showing.backend(mount).running();
        var info = JsonAnswers.object();
        info.put("accessor", mount.accessor());
        config(behaviour, mount, info.putObject("config"));
        call.cluster()
                .catalog()
                .builtin(mount.pluginType(), mount.type())
                .ifPresent(row -> info.put("deprecation_status", row.deprecation()));
        info.put("description", mount.description());
        info.put("external_entropy_access", false).put("local", mount.type().endsWith("cubbyhole"));
        if (mount.singleton()) {
            info.putNull("options");
        } else if (mount.kv2()) {
            info.putObject("options").put("version", "2");
        } else {
            info.putObject("options");
        }
        info.put("plugin_version", mount.version());
        info.put("running_plugin_version", running.version())
                .put("running_sha256", running.sha256());
        info.put("seal_wrap", mount.type().endsWith("system"));
        return info.put("type", mount.type()).put("uuid", mount.uuid());
    }

    private static void config(ServerBehaviour behaviour, Mount mount, ObjectNode config) {
        config.put("default_lease_ttl", 0).put("max_lease_ttl", 0).put("force_no_cache", false);
        if (mount.auth()) {
            config.put("token_type", "default-service");
        }
        if (mount.visible()) {
            config.put("listing_visibility", "unauth");
        }
        if (mount.type().endsWith("system")) {
            config.putArray("passthrough_request_headers").add("Accept");
        }
        if (mount.type().endsWith("identity") && behaviour.has(Trait.AGENT_REGISTRY)) {
            config.putArray("allowed_response_headers").add("Location");
        }
        if (mount.type().endsWith("identity") || mount.type().equals("agent_registry")) {
            config.putArray("passthrough_request_headers").add("Authorization");
        }
    }
}
