package dev.reseat.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/// Sends the same requests to every server version.
class PracticeClusterTest extends OnPracticeCluster {

    @ParameterizedTest
    @EnumSource
    void fiveNodesAreUpAndOneOfThemIsActive(SimulatedServer server) {
        var cluster = start(server, BadDay.ALL_WELL);
        var statuses =
                cluster.addresses().stream()
                        .map(node -> asker.get(node, "sys/health").status())
                        .toList();
        int standby = server.id().equals("vault-enterprise-1.19") ? 473 : 429;
        assertEquals(List.of(200, standby, standby, standby, standby), statuses);
        var nodes = asker.get(cluster.activeAddress(), "sys/ha-status").data().get("nodes");
        assertEquals(5, nodes.size());
        assertEquals(
                cluster.activeAddress().toString(), nodes.get(0).get("api_address").asString());
        assertTrue(
                cluster.addresses().stream().allMatch(node -> node.getHost().equals("127.0.0.1")));
    }

    /// Matches OpenBao 2.7.2.
    @Test
    void noNodeTellsSinceWhenItRunsAsNoneDoesWithoutTelemetry() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        for (var node : cluster.addresses()) {
            var reply = asker.get(node, "sys/metrics?format=prometheus");
            assertEquals(400, reply.status());
            assertEquals("text/plain", reply.headers().get("content-type"));
            assertEquals("prometheus is not enabled", reply.body().asString());
        }
    }

    @ParameterizedTest
    @EnumSource
    void exactlyTwoOfThirtyMountsNeedAReload(SimulatedServer server) {
        var cluster = start(server, BadDay.ALL_WELL);
        var secret = asker.get(cluster.activeAddress(), "sys/mounts").data();
        var auth = asker.get(cluster.activeAddress(), "sys/auth").data();
        int own = server == SimulatedServer.VAULT_2_0 ? 5 : 4;
        assertEquals(30 + own, secret.size() + auth.size(), "with the server's own mounts");
        assertEquals(List.of(), behind(secret));
        assertEquals(List.of("corp/", "corp-partners/"), behind(auth));
    }

    private static List<String> behind(JsonNode mounts) {
        return mounts.properties().stream()
                .filter(e -> !e.getValue().get("plugin_version").asString().isEmpty())
                .filter(e ->
                        !e.getValue()
                                .get("plugin_version")
                                .equals(e.getValue().get("running_plugin_version")))
                .map(Map.Entry::getKey)
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void aReloadStartsTheTunedVersion(SimulatedServer server) {
        var cluster = start(server, BadDay.ALL_WELL);
        var node = cluster.activeAddress();
        var reply = asker.post(node, RELOAD, "{\"mounts\":[\"auth/corp/\"]}");
        assertEquals(200, reply.status());
        assertEquals(reply.body().get("request_id"), reply.data().get("reload_id"));
        var mount = asker.get(node, "sys/mounts/auth/corp").data();
        assertEquals("v0.9.2", mount.get("running_plugin_version").asString());
        var row = asker.get(node, "sys/plugins/catalog/auth/corp-sso?version=v0.9.2").data();
        assertEquals(row.get("sha256"), mount.get("running_sha256"));
        var partners = asker.get(node, "sys/mounts/auth/corp-partners").data();
        assertEquals("v0.9.1", partners.get("running_plugin_version").asString());
    }

    @ParameterizedTest
    @EnumSource
    void aStrangerIsRefused(SimulatedServer server) {
        var cluster = start(server, BadDay.ALL_WELL);
        asker.signIn("nobody");
        var refused = asker.post(cluster.activeAddress(), RELOAD, "{\"plugin\":\"kv\"}");
        assertEquals(403, refused.status());
        assertEquals("permission denied", refused.error());
    }

    @ParameterizedTest
    @EnumSource
    void theCatalogHasBuiltinsAndWhatWasRegistered(SimulatedServer server) {
        var cluster = start(server, BadDay.ALL_WELL);
        var rows = asker.get(cluster.activeAddress(), "sys/plugins/catalog").data().get("detailed");
        var external =
                StreamSupport.stream(rows.spliterator(), false)
                        .filter(row -> !row.get("builtin").asBoolean())
                        .map(row ->
                                row.get("name").asString() + " " + row.get("version").asString())
                        .toList();
        assertEquals(
                List.of(
                        "corp-sso v0.9.1",
                        "corp-sso v0.9.2",
                        "oracle-db v0.11.0",
                        "acme-dns v1.4.2",
                        "acme-dns v1.5.0",
                        "device-certs "),
                external);
        assertTrue(rows.size() > 25, "builtins too");
    }

    @Test
    void theSameIdsFindTheSameThings() {
        assertEquals(SimulatedServer.VAULT_1_15, SimulatedServer.of("vault-1.15"));
        assertEquals(BadDay.ONE_NODE_FAILING, BadDay.of("one-node-failing"));
        assertThrows(IllegalArgumentException.class, () -> SimulatedServer.of("vault-0"));
        assertThrows(IllegalArgumentException.class, () -> BadDay.of("rain"));
    }

    @ParameterizedTest
    @EnumSource
    void itIsUpAndGoneAtOnceEvenInMidReload(SimulatedServer server) {
        var cluster = start(server, BadDay.ONE_NODE_SLOW);
        var running =
                asker.begin(
                        "POST",
                        cluster.addresses().get(2),
                        RELOAD,
                        "{\"mounts\":[\"auth/corp/\"]}");
        assertEquals(200, asker.get(cluster.addresses().get(1), "sys/seal-status").status());
        assertFalse(running.isDone() || cluster.ended());
        cluster.close();
        assertTrue(cluster.ended(), "threads are left");
        cluster.addresses()
                .forEach(node ->
                        assertThrows(
                                UncheckedIOException.class, () -> asker.get(node, "sys/health")));
    }
}
