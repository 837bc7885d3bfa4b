package dev.reseat.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.practice.state.Node;
import dev.reseat.servers.Await;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Effects of a reload at each node, while it runs, and after the client disconnects.
@Execution(ExecutionMode.CONCURRENT)
class ReloadOnNodesTest extends OnPracticeCluster {
    private static final String GLOBAL = "{\"mounts\":[\"auth/corp/\"],\"scope\":\"global\"}";

    private String running(URI node) {
        return asker.get(node, "sys/mounts/auth/corp")
                .data()
                .get("running_plugin_version")
                .asString();
    }

    private List<String> running(PracticeCluster cluster) {
        return cluster.addresses().stream().map(node -> running(node)).toList();
    }

    /// Lets no program start on a node until the same thread releases it.
    private static void holdStarts(Node node) {
        node.starter().catalogLock.writeLock().lock();
    }

    private static void releaseStarts(Node node) {
        node.starter().catalogLock.writeLock().unlock();
    }

    private static void soon(BooleanSupplier holds) {
        Await.until("soon", holds);
    }

    @Test
    void standbysOfOpenBaoFollowAGlobalReloadByThemselves() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        var standbys = cluster.state().nodes().subList(1, 5);
        standbys.forEach(ReloadOnNodesTest::holdStarts);
        assertEquals(200, asker.post(cluster.addresses().get(3), RELOAD, GLOBAL).status());
        assertEquals(
                List.of("v0.9.2", "v0.9.1", "v0.9.1", "v0.9.1", "v0.9.1"),
                running(cluster),
                "the answer comes when the active node is done");
        standbys.forEach(ReloadOnNodesTest::releaseStarts);
        FollowingStandbys.await(cluster);
        assertEquals(List.of("v0.9.2", "v0.9.2", "v0.9.2", "v0.9.2", "v0.9.2"), running(cluster));
    }

    @Test
    void aProbeThatComesTooEarlyFindsTheOldProcessAndALaterOneWaits() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        var standby = cluster.state().nodes().get(1);
        assertEquals(Duration.ofMillis(44), standby.hearsAfter());
        standby.hearsAfter(Duration.ofHours(1));
        var acme = cluster.state().namespaces().mounts("").at("acme/").orElseThrow();
        int before = pid(standby.address(), "acme");
        var all = "{\"mounts\":[\"acme/\"],\"scope\":\"global\"}";
        assertEquals(200, asker.post(cluster.activeAddress(), RELOAD, all).status());
        assertEquals(before, pid(standby.address(), "acme"));
        standby.hearsAfter(Duration.ZERO);
        holdStarts(standby);
        asker.post(cluster.activeAddress(), RELOAD, all);
        soon(standby.backend(acme).route::isWriteLocked);
        var later = asker.begin("GET", standby.address(), "acme/info", "");
        releaseStarts(standby);
        assertNotEquals(before, later.join().data().get("pid").asInt());
    }

    @Test
    void aSlowStandbyOfOpenBaoFollowsLast() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_SLOW);
        var slow = cluster.state().nodes().get(2);
        assertTrue(
                slow.files().values().stream()
                        .allMatch(file -> file.start().equals(Duration.ofSeconds(6))));
        slow.files().replaceAll((name, file) -> file.starting(Duration.ZERO));
        holdStarts(slow);
        asker.post(cluster.activeAddress(), RELOAD, GLOBAL);
        soon(() -> running(cluster.addresses().get(4)).equals("v0.9.2"));
        assertEquals("v0.9.1", running(slow.address()));
        releaseStarts(slow);
        FollowingStandbys.await(cluster);
        assertEquals("v0.9.2", running(slow.address()));
    }

    @Test
    void onVaultAStandbyWithoutTheBinaryShowsNothing() {
        var cluster = start(SimulatedServer.VAULT_1_15, BadDay.ONE_NODE_FAILING);
        assertEquals(202, asker.post(cluster.activeAddress(), RELOAD, GLOBAL).status());
        assertEquals(List.of("v0.9.2", "v0.9.2", "v0.9.2", "v0.9.2", "v0.9.2"), running(cluster));
    }

    @Test
    void aLocalReloadAtAStandbyOfOpenBaoTouchesThatStandbyOnly() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        asker.post(cluster.addresses().get(1), RELOAD, "{\"mounts\":[\"auth/corp/\"]}");
        assertEquals(List.of("v0.9.1", "v0.9.2", "v0.9.1", "v0.9.1", "v0.9.1"), running(cluster));
    }

    @Test
    void enterpriseTellsByIdHowManyNodesAreDone() {
        var cluster = start(SimulatedServer.VAULT_ENTERPRISE_1_19, BadDay.ONE_NODE_FAILING);
        var reply = asker.post(cluster.activeAddress(), RELOAD, GLOBAL);
        assertEquals(202, reply.status());
        FollowingStandbys.await(cluster);
        var id = reply.data().get("reload_id").asString();
        var results =
                asker.get(cluster.activeAddress(), RELOAD + "/status?reload_id=" + id)
                        .data()
                        .get("results");
        assertEquals(5, results.size());
        long failed =
                results.values().stream()
                        .filter(result -> !result.get("error").asString().isEmpty())
                        .count();
        assertEquals(1, failed);
    }

    @Test
    void whileAReloadRunsListsWaitAndSingleMountsDoNot() throws Exception {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        var node = cluster.state().active();
        holdStarts(node);
        var reload = asker.begin("POST", node.address(), RELOAD, "{\"mounts\":[\"auth/corp/\"]}");
        soon(node.mountsLock::isWriteLocked);
        var list = asker.begin("GET", node.address(), "sys/auth", "");
        var catalog = asker.begin("GET", node.address(), "sys/plugins/catalog", "");
        var probe = asker.begin("GET", node.address(), "auth/corp/?help=1", "");
        assertEquals("v0.9.1", running(node.address()));
        assertEquals(200, asker.get(node.address(), "acme/?help=1").status());
        assertFalse(list.isDone() || catalog.isDone() || probe.isDone() || reload.isDone());
        releaseStarts(node);
        for (var answer : List.of(reload, list, catalog, probe)) {
            assertEquals(200, answer.join().status());
        }
    }

    @Test
    void whoHangsUpKillsTheRestOfAListButNotOfAName() throws Exception {
        var list = "{\"mounts\":[\"devices/\",\"devices-test/\",\"acme/\"]}";
        assertEquals(List.of(404, 404, 404), probesAfterCut(SimulatedServer.OPENBAO_2_7_2, list));
        assertEquals(
                List.of(404, 200, 200),
                probesAfterCut(SimulatedServer.OPENBAO_2_7_2, "{\"plugin\":\"device-certs\"}"));
        assertEquals(List.of(200, 200, 200), probesAfterCut(SimulatedServer.VAULT_1_15, list));
    }

    /// Disconnects while the first mount is reloaded, and probes each mount when the reload has ended.
    private List<Integer> probesAfterCut(SimulatedServer server, String body) throws Exception {
        var cluster = start(server, BadDay.ALL_WELL);
        var node = cluster.state().active();
        node.files().replaceAll((name, file) -> file.starting(Duration.ofSeconds(20)));
        try (var line = asker.send("POST", node.address(), RELOAD, body)) {
            assertTrue(line.isConnected());
            soon(() -> node.starter().catalogLock.isWriteLocked());
        }
        soon(() -> !node.mountsLock.isWriteLocked() && node.mountsLock.getReadLockCount() == 0);
        node.files().replaceAll((name, file) -> file.starting(Duration.ofMillis(1)));
        return List.of("devices/", "devices-test/", "acme/").stream()
                .map(path -> asker.get(node.address(), path + "?help=1").status())
                .toList();
    }

    @Test
    void anAnswerThatIsLostWasAReloadAllTheSame() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ANSWER_LOST);
        var node = cluster.activeAddress();
        assertThrows(
                UncheckedIOException.class,
                () -> asker.post(node, RELOAD, "{\"mounts\":[\"auth/corp/\"]}"));
        assertEquals("v0.9.2", running(node));
    }

    @Test
    void aSealedStandbySaysSoAndFollowsNothing() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.STANDBY_SEALED);
        var sealed = cluster.addresses().getLast();
        assertEquals(503, asker.get(sealed, "sys/health").status());
        assertEquals("Vault is sealed", asker.get(sealed, "sys/mounts").error());
        assertEquals(
                4, asker.get(cluster.activeAddress(), "sys/ha-status").data().get("nodes").size());
    }

    @Test
    void aSharedProcessIsStartedOnceForSeveralMounts() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        var node = cluster.activeAddress();
        var before = pid(node, "acme");
        assertEquals(before, pid(node, "acme-internal"));
        asker.post(node, RELOAD, "{\"mounts\":[\"acme/\"]}");
        var after = pid(node, "acme");
        assertTrue(after != before);
        assertEquals(after, pid(node, "acme-internal"), "it lost its process too");
    }

    private int pid(URI node, String mount) {
        return asker.get(node, mount + "/info").data().get("pid").asInt();
    }
}
