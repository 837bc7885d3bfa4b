package dev.reseat.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.practice.state.Node;
import dev.reseat.practice.state.PluginFile;
import dev.reseat.servers.Await;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Global reloads and new mounts that one standby of OpenBao 2.7.2 can't follow, so that its core restarts.
@Execution(ExecutionMode.CONCURRENT)
class CoreRestartTest extends OnPracticeCluster {
    private static final String CORP = "{\"mounts\":[\"auth/corp/\"],\"scope\":\"global\"}";

    private final PracticeCluster cluster =
            start(SimulatedServer.OPENBAO_2_7_2, BadDay.ONE_NODE_FAILING);
    private final Node failing = cluster.state().nodes().get(3);
    private final Node other = cluster.state().nodes().get(4);

    private void reloadEverywhere() {
        assertEquals(200, asker.post(cluster.activeAddress(), RELOAD, CORP).status());
    }

    private void awaitStandbys() {
        FollowingStandbys.await(cluster);
    }

    private Asker.Reply probe(Node node, String mount) {
        return asker.get(node.address(), mount + "?help=1");
    }

    private int pid(Node node, String mount) {
        return asker.get(node.address(), mount + "info").data().path("pid").asInt();
    }

    @Test
    void everyMountSetToTheMissingVersionIsDeadThereAndNowhereElse() {
        reloadEverywhere();
        awaitStandbys();

        for (var mount : List.of("auth/corp/", "auth/corp-partners/", "auth/corp-ci/")) {
            assertEquals(404, probe(failing, mount).status());
            assertEquals(
                    "no handler for route \""
                            + mount
                            + "\". route entry found, but backend is nil.",
                    probe(failing, mount).error());
            var shown = asker.get(failing.address(), "sys/mounts/" + mount).data();
            assertEquals("", shown.path("running_plugin_version").asString());
            assertEquals("", shown.path("running_sha256").asString());
            assertEquals(200, probe(other, mount).status());
        }
        assertEquals(200, probe(failing, "acme/").status());
    }

    @Test
    void otherPluginsRestartThereAndNowhereElse() {
        int before = pid(failing, "devices/");
        int elsewhere = pid(other, "devices/");

        reloadEverywhere();
        awaitStandbys();

        assertNotEquals(before, pid(failing, "devices/"));
        assertEquals(elsewhere, pid(other, "devices/"));
    }

    @Test
    void meanwhileTheStandbyPassesRequestsOn() {
        reloadEverywhere();
        Await.until("the core restarts", failing::coreRestarts);

        var passedOn = probe(failing, "auth/corp/");
        var redirected =
                asker.ask(
                        "GET",
                        failing.address(),
                        "auth/corp/?help=1",
                        "",
                        Map.of("X-Vault-No-Request-Forwarding", "true"));

        assertEquals(200, passedOn.status());
        assertEquals("bao-0", passedOn.headers().get("x-vault-hostname"));
        assertEquals(307, redirected.status());
        assertEquals(429, asker.get(failing.address(), "sys/health").status());
    }

    @Test
    void aFailedInitialisationLeavesTheNewVersionServing() {
        var trouble = new PluginFile.Trouble.InitialisingFails("no database today");
        failing.files().putAll(other.files());
        failing.files().replaceAll((name, file) -> file.in(trouble));

        reloadEverywhere();
        awaitStandbys();

        assertEquals(200, probe(failing, "auth/corp/").status());
        var shown = asker.get(failing.address(), "sys/mounts/auth/corp").data();
        assertEquals("v0.9.2", shown.path("running_plugin_version").asString());
    }

    @Test
    void aReloadThereHealsWhatIsRepaired() {
        reloadEverywhere();
        awaitStandbys();
        failing.files().putAll(other.files());
        assertEquals(404, probe(failing, "auth/corp/").status());

        assertEquals(200, asker.post(failing.address(), RELOAD, CORP).status());
        awaitStandbys();

        assertEquals(200, probe(failing, "auth/corp/").status());
        assertEquals(404, probe(failing, "auth/corp-ci/").status());
    }

    private Asker.Reply mount(Node node) {
        return asker.ask(
                "POST",
                node.address(),
                "sys/auth/new",
                "{\"type\":\"corp-sso\",\"config\":{\"plugin_version\":\"v0.9.2\"}}",
                Map.of("X-Vault-Token", cluster.token(), "X-Vault-No-Request-Forwarding", "true"));
    }

    @Test
    void aStandbyTellsIfItCanStartANewMountAndRestartsOnlyOnceThatIsMade() {
        int before = pid(failing, "devices/");

        assertEquals(307, mount(other).status());
        Asker.Reply refused = mount(failing);
        assertEquals(400, refused.status());
        assertTrue(refused.error().contains("no such file"), refused::error);
        assertEquals(before, pid(failing, "devices/"));

        assertEquals(204, mount(cluster.state().active()).status());
        assertNotEquals(before, pid(failing, "devices/"));
    }
}
