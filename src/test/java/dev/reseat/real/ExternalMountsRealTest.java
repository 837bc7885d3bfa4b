package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.servers.Await;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.SharedCluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.snapshot.ExternalMounts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Compares the external mounts of all namespaces and nodes with each node's own answer.
@SharedCluster
class ExternalMountsRealTest {
    private static final String TEAM = "external-team";

    @BeforeAll
    static void mountInTwoNamespaces(RaftCluster cluster) {
        cluster.mount("external/docs", LabPlugins.engine("v1.0.0"));
        cluster.namespace(TEAM);
        ServerSetUp team = new ServerSetUp(cluster.api().in(TEAM));
        team.mount("docs", LabPlugins.engine("v1.0.0"));
        team.mount("staff", LabPlugins.auth("v1.0.0"));
        for (ServerNode node : cluster.nodes()) {
            Await.until(node + " knows the mounts", () -> said(cluster, node, TEAM).size() == 2);
        }
    }

    @AfterAll
    static void leaveNothing(RaftCluster cluster) {
        cluster.api().delete("sys/mounts/external/docs").ok();
        cluster.api().delete("sys/namespaces/" + TEAM).ok();
    }

    private static Set<String> said(RaftCluster cluster, ServerNode node, String namespace) {
        TreeSet<String> rows = new TreeSet<>();
        for (String table : List.of("sys/mounts", "sys/auth")) {
            JsonNode data = cluster.api(node).in(namespace).get(table).data();
            for (Map.Entry<String, JsonNode> m : data.properties()) {
                String version = m.getValue().path("running_plugin_version").asString();
                if (!version.contains("+builtin")) {
                    rows.add(
                            String.join(
                                    " ",
                                    node.address().toString(),
                                    namespace,
                                    (table.equals("sys/auth") ? "auth/" : "") + m.getKey(),
                                    m.getValue().path("type").asString(),
                                    version,
                                    m.getValue().path("running_sha256").asString()));
                }
            }
        }
        return rows;
    }

    private static Set<String> read(ExternalMounts found) {
        return found.rows().stream()
                .map(r ->
                        String.join(
                                " ",
                                r.node().value(),
                                r.mount().namespace().path(),
                                r.mount().path().value(),
                                r.plugin(),
                                r.running().version(),
                                r.running().sha256()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void everyNodeIsReadInEveryNamespace(RaftCluster cluster) {
        Set<String> said = new TreeSet<>();
        for (ServerNode node : cluster.nodes()) {
            said.addAll(said(cluster, node, ""));
            said.addAll(said(cluster, node, TEAM));
        }
        try (Operator operator = Operator.at(cluster)) {
            ExternalMounts found = operator.cluster().readExternalMounts();

            assertEquals(said, read(found));
            assertEquals(List.of(), found.gaps());
            assertTrue(said.size() >= 9, said::toString);
            assertEquals(
                    said,
                    read(operator.cluster().in(new Namespace(TEAM)).readExternalMounts()),
                    "a child namespace shares processes with the root");
            assertEquals(said, read(operator.read().external()), "as a part of a refresh");
        }
    }
}
