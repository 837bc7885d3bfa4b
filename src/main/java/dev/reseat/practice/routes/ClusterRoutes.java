package dev.reseat.practice.routes;

import dev.reseat.practice.http.Answer;
import dev.reseat.practice.state.Fault;
import dev.reseat.practice.state.JsonAnswers;
import dev.reseat.practice.state.Node;
import dev.reseat.practice.state.Refused;
import dev.reseat.practice.state.Trait;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/// Serves the state of the nodes, the members of the raft storage, including sealed ones, and the namespaces.
final class ClusterRoutes {
    /// Last log entry of the raft storage. The practice cluster never adds one.
    private static final int LAST_INDEX = 129;

    private ClusterRoutes() {}

    static Answer health(ApiCall call) {
        if (call.node().has(Fault.SEALED)) {
            return sealedHealth(call);
        }
        boolean standby = !call.node().isActive();
        var body = JsonAnswers.object();
        body.put("initialized", true);
        body.put("sealed", false);
        body.put("standby", standby);
        call.behaviour().describe("health", body);
        if (standby) {
            call.behaviour().describe("standby", body);
        }
        body.put("replication_dr_mode", "disabled");
        body.put("server_time_utc", Instant.now().getEpochSecond());
        body.put("version", call.behaviour().version());
        body.put("cluster_name", "practice");
        body.put("cluster_id", call.cluster().id());
        int usual = standby ? call.behaviour().statuses().standby() : 200;
        return JsonAnswers.raw(status(call, "standbycode", usual), body);
    }

    /// From Vault Enterprise's documents, for a cluster that replicates with no other.
    static Answer replication(ApiCall call) {
        var body = JsonAnswers.object();
        var data = body.putObject("data");
        data.putObject("dr").put("mode", "disabled");
        data.putObject("performance").put("mode", "disabled");
        return JsonAnswers.raw(200, body);
    }

    private static Answer sealedHealth(ApiCall call) {
        var body = JsonAnswers.object().put("initialized", true).put("sealed", true);
        body.put("standby", true);
        call.behaviour().describe("health", body);
        body.put("replication_performance_mode", "unknown").put("replication_dr_mode", "unknown");
        body.put("server_time_utc", Instant.now().getEpochSecond());
        body.put("version", call.behaviour().version());
        return JsonAnswers.raw(status(call, "sealedcode", 503), body);
    }

    private static int status(ApiCall call, String parameter, int usual) {
        return call.request().query(parameter).map(Integer::valueOf).orElse(usual);
    }

    static Answer sealStatus(ApiCall call) {
        var body = JsonAnswers.object();
        body.put("type", "shamir")
                .put("initialized", true)
                .put("sealed", call.node().has(Fault.SEALED));
        body.put("t", 3).put("n", 5).put("progress", 0).put("nonce", "");
        body.put("version", call.behaviour().version());
        call.behaviour().describe("seal", body);
        body.put("migration", false).put("recovery_seal", false).put("storage_type", "raft");
        if (!call.node().has(Fault.SEALED)) {
            body.put("cluster_name", "practice").put("cluster_id", call.cluster().id());
        }
        return JsonAnswers.raw(200, body);
    }

    static Answer leader(ApiCall call) {
        var leading = call.cluster().leading();
        var body = JsonAnswers.object();
        body.put("ha_enabled", true).put("is_self", call.node().isActive());
        body.put("leader_address", leading.map(node -> node.address().toString()).orElse(""));
        body.put("leader_cluster_address", leading.map(ClusterRoutes::clusterAddress).orElse(""));
        call.behaviour().describe("leader", body);
        if (call.node().isActive()) {
            body.put("active_time", call.cluster().leadership().since().toString());
        } else {
            call.behaviour().describe("follower", body);
        }
        body.put("raft_committed_index", LAST_INDEX).put("raft_applied_index", LAST_INDEX);
        return JsonAnswers.raw(200, body);
    }

    private static String clusterAddress(Node node) {
        return "https://" + address(node);
    }

    static Answer haStatus(ApiCall call) {
        var data = JsonAnswers.object();
        var nodes = data.putArray("nodes");
        var core = call.behaviour().release();
        for (var node : call.cluster().nodes()) {
            boolean heard = node.isActive() || call.cluster().leadership().heardOfOthers();
            if (node.has(Fault.SEALED) || !heard) {
                continue;
            }
            ObjectNode row = nodes.addObject();
            row.put("hostname", node.name()).put("api_address", node.address().toString());
            row.put("cluster_address", clusterAddress(node)).put("active_node", node.isActive());
            if (node.isActive()) {
                row.putNull("last_echo");
            } else {
                row.put("last_echo", Instant.now().toString());
            }
            row.put("version", core).put("upgrade_version", core);
            call.behaviour().describe("member", row);
        }
        return Replies.merged(call, data);
    }

    static Answer stepDown(ApiCall call) {
        call.cluster().stepDown();
        return JsonAnswers.nothing();
    }

    /// Answers like OpenBao 2.7.2 without `telemetry` in its configuration, which is the default.
    static Answer metrics(ApiCall call) {
        return new Answer(400, Map.of("Content-Type", "text/plain"), "prometheus is not enabled");
    }

    /// Host and cluster port.
    private static String address(Node node) {
        return "127.0.0.1:" + (node.address().getPort() + 1);
    }

    static Answer members(ApiCall call) {
        var data = JsonAnswers.object();
        var config = data.putObject("config");
        var servers = config.putArray("servers");
        for (var node : call.cluster().nodes()) {
            servers.addObject()
                    .put("node_id", node.name())
                    .put("address", address(node))
                    .put("leader", node.isActive())
                    .put("protocol_version", "3")
                    .put("voter", true);
        }
        config.put("index", 0);
        return Replies.data(call, data);
    }

    static Answer autopilot(ApiCall call) {
        var nodes = call.cluster().nodes();
        long well = nodes.stream().filter(node -> !node.has(Fault.SEALED)).count();
        var data = JsonAnswers.object();
        data.put("failure_tolerance", Math.max(0, well - nodes.size() / 2 - 1));
        data.put("healthy", well == nodes.size());
        data.put("leader", call.cluster().leading().map(Node::name).orElse(""));
        var servers = data.putObject("servers");
        nodes.forEach(node -> describeMember(call, node, servers.putObject(node.name())));
        var voters = data.putArray("voters");
        nodes.forEach(node -> voters.add(node.name()));
        return Replies.data(call, data);
    }

    /// Describes a member. A sealed one has reported nothing since its start (recorded as "node-killed-autopilot").
    private static void describeMember(ApiCall call, Node node, ObjectNode server) {
        boolean well = !node.has(Fault.SEALED);
        server.put("id", node.name()).put("name", node.name()).put("address", address(node));
        server.put("node_status", "alive");
        server.put("last_contact", node.isActive() ? "0s" : well ? "1.141755971s" : "4m12.5s");
        server.put("last_term", well ? 3 : 0).put("last_index", well ? LAST_INDEX : 0);
        server.put("healthy", well);
        server.put("stable_since", (well ? call.cluster().begun() : Instant.now()).toString());
        server.put("status", node.isActive() ? "leader" : "voter");
        server.put("version", call.behaviour().version()).put("node_type", "voter");
    }

    static Answer namespaces(ApiCall call) {
        if (!call.behaviour().has(Trait.NAMESPACES)) {
            throw new Refused(404, "enterprise-only feature");
        }
        var names = call.cluster().namespaces().below(call.namespace());
        if (names.isEmpty()) {
            throw new Refused(404);
        }
        var data = JsonAnswers.object();
        var infos = data.putObject("key_info");
        for (var name : names) {
            var path = call.namespace().isEmpty() ? name : call.namespace() + "/" + name;
            var uuid = UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8)).toString();
            var info = infos.putObject(name);
            info.putObject("custom_metadata");
            info.put("id", uuid.substring(0, 6)).put("path", path).put("uuid", uuid);
            info.put("locked", false).put("tainted", false);
        }
        names.forEach(data.putArray("keys")::add);
        return Replies.data(call, data);
    }
}
