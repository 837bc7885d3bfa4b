package dev.reseat.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.servers.Await;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/// Denied tokens, a step-down, a version that hangs, and mounts that were dead at unsealing.
@Execution(ExecutionMode.CONCURRENT)
class BadDaysTest extends OnPracticeCluster {
    private static final String CORP = "{\"mounts\":[\"auth/corp/\"]}";

    @ParameterizedTest
    @EnumSource
    void aDeniedTokenSeesEverythingAndReloadsNothing(SimulatedServer server) {
        var cluster = start(server, BadDay.TOKEN_DENIED);
        var node = cluster.activeAddress();
        var may =
                asker.post(
                        node,
                        "sys/capabilities-self",
                        "{\"paths\":[\"" + RELOAD + "\",\"sys/mounts\"]}");
        assertFalse(may.data().path(RELOAD).toString().contains("update"));
        assertTrue(may.data().path("sys/mounts").toString().contains("read"));

        var refused = asker.post(node, RELOAD, CORP);

        assertEquals(403, refused.status());
        assertEquals("1 error occurred:\n\t* permission denied\n\n", refused.error());
        assertEquals("v0.9.1", corp(node).path("running_plugin_version").asString());
    }

    @ParameterizedTest
    @EnumSource
    void theReloadThatFindsNoActiveNodeIsRefused(SimulatedServer server) {
        var cluster = start(server, BadDay.ACTIVE_STEPS_DOWN);
        var former = cluster.addresses().getFirst();

        var refused = asker.post(former, RELOAD, CORP);

        assertEquals(500, refused.status());
        assertEquals("local node not active but active cluster node not found", refused.error());
        var leader = asker.get(former, "sys/leader").body().path("leader_address");
        assertEquals("", leader.asString(""));
    }

    @Test
    void afterAStepDownAnotherNodeLeadsAndRunsWhatMountsAreTunedTo() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ACTIVE_STEPS_DOWN);
        var former = cluster.addresses().getFirst();
        var next = cluster.addresses().get(1);
        assertEquals(500, asker.post(former, RELOAD, CORP).status());

        Await.until("the next node leads", () -> asker.get(next, "sys/health").status() == 200);
        assertEquals(1, listed(former), "the others have not been heard of");
        assertEquals(5, members(next));
        assertEquals(
                next.toString(),
                asker.get(former, "sys/leader").body().path("leader_address").asString());
        assertEquals("v0.9.2", corp(next).path("running_plugin_version").asString());
        Await.until("the others are listed", () -> listed(former) == 5);
        assertEquals(200, asker.post(next, RELOAD, CORP).status());
    }

    @Test
    void onVaultAMountThatWasDeadAtTheStartSavesNothingUntilAnotherNodeLeads() {
        var cluster = start(SimulatedServer.VAULT_1_15, BadDay.STORAGE_STUCK);
        var node = cluster.activeAddress();
        assertEquals(404, asker.get(node, "auth/corp/?help=1").status());
        assertEquals(204, save(node, "acme/").status());

        assertEquals(200, asker.post(node, RELOAD, CORP).status());

        assertEquals(200, asker.get(node, "auth/corp/?help=1").status());
        var refused = save(node, "auth/corp/");
        assertEquals(500, refused.status());
        assertEquals(
                "1 error occurred:\n\t* cannot write to storage during setup\n\n", refused.error());
        assertEquals(204, asker.post(node, "sys/step-down", "").status());
        Await.until("another node leads and saves", () -> save(node, "auth/corp/").status() == 204);
    }

    @Test
    void aNewActiveNodeWithoutTheBinaryShowsTheNewVersionOfADeadMount() {
        var cluster = start(SimulatedServer.VAULT_2_0, BadDay.TAKEOVER_WITHOUT_BINARY);
        var former = cluster.addresses().getFirst();
        var next = cluster.addresses().get(1);

        assertEquals(200, asker.post(former, RELOAD, CORP).status());

        Await.until("the next node leads", () -> asker.get(next, "sys/health").status() == 200);
        assertEquals("v0.9.2", corp(next).path("running_plugin_version").asString());
        assertEquals(404, asker.get(next, "auth/corp/?help=1").status());
        assertEquals(200, asker.get(next, "acme/?help=1").status());
        assertEquals(500, asker.post(next, RELOAD, CORP).status());
    }

    @Test
    void onOpenBaoTheNewVersionHangsOnStandbysTooUntilAReloadEndsIt() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.NEW_VERSION_HANGS);
        var standby = cluster.state().nodes().getLast();
        var mount = cluster.state().namespaces().mounts("").at("auth/corp/").orElseThrow();
        assertEquals(200, asker.post(standby.address(), RELOAD, CORP).status());
        var probe = asker.begin("GET", standby.address(), "auth/corp/?help=1", "");
        Await.until(
                "the plugin has the request",
                () -> standby.backend(mount).route.getReadLockCount() == 1);

        assertEquals(200, asker.post(standby.address(), RELOAD, CORP).status());

        assertEquals(500, probe.join().status());
    }

    @Test
    void onVaultAVersionThatHangsLooksWellAndHoldsBackItsNextReload() throws IOException {
        var cluster = start(SimulatedServer.VAULT_2_0, BadDay.NEW_VERSION_HANGS);
        var node = cluster.activeAddress();
        var mount = cluster.state().namespaces().mounts("").at("auth/corp/").orElseThrow();
        var route = cluster.state().active().backend(mount).route;
        assertEquals(200, asker.get(node, "auth/corp/?help=1").status());
        assertEquals(200, asker.post(node, RELOAD, CORP).status());

        CompletableFuture<Asker.Reply> back;
        try (var probe = asker.send("GET", node, "auth/corp/?help=1", "")) {
            Await.until("the plugin has the request", () -> route.getReadLockCount() == 1);
            assertEquals("v0.9.2", corp(node).path("running_plugin_version").asString());
            assertEquals(200, asker.get(node, "auth/corp-partners/?help=1").status());
            var tune = "{\"plugin_version\":\"v0.9.1\"}";
            assertEquals(204, asker.post(node, "sys/mounts/auth/corp/tune", tune).status());
            back = asker.begin("POST", node, RELOAD, CORP);
            Await.until("the reload waits", route::hasQueuedThreads);
            assertEquals(0, probe.getInputStream().available());
        }

        assertEquals(200, back.join().status());
        assertEquals(200, asker.get(node, "auth/corp/?help=1").status());
    }

    @Test
    void aPinDecidesWhatAReloadStarts() {
        var cluster = start(SimulatedServer.VAULT_2_0, BadDay.VERSION_PINNED);
        var node = cluster.activeAddress();
        assertEquals(200, asker.post(node, RELOAD, CORP).status());
        assertEquals("v0.9.1", corp(node).path("running_plugin_version").asString());
        var tune = "{\"plugin_version\":\"v0.9.2\"}";
        assertEquals(400, asker.post(node, "sys/mounts/auth/corp/tune", tune).status());

        assertEquals(200, asker.ask("DELETE", node, "sys/plugins/pins/auth/corp-sso", "").status());
        assertEquals(200, asker.post(node, RELOAD, CORP).status());

        assertEquals("v0.9.2", corp(node).path("running_plugin_version").asString());
    }

    @Test
    void onOpenBaoAReloadHealsSuchAMountWhole() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.STORAGE_STUCK);
        var node = cluster.activeAddress();
        assertEquals(404, save(node, "auth/corp/").status());

        assertEquals(200, asker.post(node, RELOAD, CORP).status());

        assertEquals(204, save(node, "auth/corp/").status());
    }

    private Asker.Reply save(URI node, String mount) {
        return asker.post(node, mount + "put/note", "{\"v\":\"1\"}");
    }

    private int listed(URI node) {
        return asker.get(node, "sys/ha-status").data().path("nodes").size();
    }

    private int members(URI node) {
        return asker.get(node, "sys/storage/raft/configuration")
                .data()
                .path("config")
                .path("servers")
                .size();
    }

    private JsonNode corp(URI node) {
        return asker.get(node, "sys/auth").data().path("corp/");
    }
}
