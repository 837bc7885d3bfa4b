package dev.reseat.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Initial namespaces of the practice cluster.
class PracticeNamespacesTest extends OnPracticeCluster {
    private static final String LIST = "sys/namespaces?list=true";

    @Test
    void thereAreThreeOnServersThatHaveNamespaces() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        assertEquals(List.of("team-payments/", "team-search/"), keys(ask(cluster, "", LIST)));
        assertEquals(List.of("fraud/"), keys(ask(cluster, "team-payments", LIST)));
        assertEquals(404, ask(cluster, "team-search", LIST).status());
        assertEquals(404, ask(cluster, "team-nobody", "sys/mounts").status());
    }

    @Test
    void vaultCommunityHasNoneAndOverlooksTheHeader() {
        var cluster = start(SimulatedServer.VAULT_1_15, BadDay.ALL_WELL);
        assertEquals(
                ask(cluster, "", "sys/mounts").data().propertyNames(),
                ask(cluster, "team-payments", "sys/mounts").data().propertyNames());
    }

    @Test
    void eachHasMountsOfItsOwnAndOneOfThemNeedsAReload() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        var mounts = ask(cluster, "team-payments", "sys/mounts").data();
        assertEquals(
                List.of(
                        "cards/",
                        "certs/",
                        "cubbyhole/",
                        "identity/",
                        "ledger/",
                        "signing/",
                        "sys/"),
                List.copyOf(new TreeSet<>(mounts.propertyNames())));
        assertEquals("ns_system", mounts.path("sys/").path("type").asString());
        var corp = ask(cluster, "team-payments", "sys/auth").data().path("corp/");
        assertEquals("v0.9.2", corp.path("plugin_version").asString());
        assertEquals("v0.9.1", corp.path("running_plugin_version").asString());
    }

    @Test
    void aReloadInANamespaceLeavesTheRootAlone() {
        var cluster = start(SimulatedServer.OPENBAO_2_7_2, BadDay.ALL_WELL);
        var reply =
                asker.ask(
                        "POST",
                        cluster.activeAddress(),
                        RELOAD,
                        "{\"plugin\":\"corp-sso\"}",
                        headers(cluster.token(), "team-payments"));

        assertEquals(200, reply.status());
        assertEquals("v0.9.2", corpRuns(cluster, "team-payments"));
        assertEquals("v0.9.1", corpRuns(cluster, ""));
    }

    private String corpRuns(PracticeCluster cluster, String namespace) {
        return ask(cluster, namespace, "sys/auth")
                .data()
                .path("corp/")
                .path("running_plugin_version")
                .asString();
    }

    private static List<String> keys(Asker.Reply reply) {
        return reply.data().path("keys").valueStream().map(key -> key.asString()).toList();
    }

    private Asker.Reply ask(PracticeCluster cluster, String namespace, String path) {
        return asker.ask(
                "GET", cluster.activeAddress(), path, "", headers(cluster.token(), namespace));
    }

    private static Map<String, String> headers(String token, String namespace) {
        return namespace.isEmpty()
                ? Map.of("X-Vault-Token", token)
                : Map.of("X-Vault-Token", token, "X-Vault-Namespace", namespace);
    }
}
