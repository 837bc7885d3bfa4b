package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.servers.LabPlugins;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.Reply;
import dev.reseat.servers.ServerCli;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.ServerSetUp;
import dev.reseat.servers.SharedCluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.Product;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@SharedCluster
class ListsRealTest {
    @BeforeAll
    static void mountSomeThings(RaftCluster cluster) {
        ServerSetUp setUp = cluster.setUp();
        setUp.mountBuiltin("lists/kv", "kv");
        setUp.enableBuiltinAuth("lists/people", "userpass");
        cluster.mount("lists/docs", LabPlugins.engine("v1.0.0"));
        cluster.mount("lists/staff", LabPlugins.auth("v1.0.0"));
        setUp.tune("lists/docs", "v1.1.0");
        setUp.api().post("sys/mounts/lists/kv/tune", Map.of("description", "Grüße: \"a\" & b"));
    }

    @Test
    void theCatalogIsWhatTheCommandLineLists(RaftCluster cluster) {
        try (Operator operator = Operator.at(cluster)) {
            List<Plugin> shown = Operator.known(operator.read().catalog()).plugins();

            Set<Plugin> printed = plugins(cluster.cli(cluster.active()).pluginList());
            assertEquals(printed, new HashSet<>(shown.stream().map(ListsRealTest::bare).toList()));
            assertEquals(printed.size(), shown.size(), "no row twice");
            assertEquals(
                    LabPlugins.engine("v1.1.0").sha256(),
                    shown.stream()
                            .filter(p -> p.name().equals("lab-engine"))
                            .filter(p -> p.build().version().equals("v1.1.0"))
                            .findFirst()
                            .orElseThrow()
                            .build()
                            .sha256());
        }
    }

    @Test
    void bothMountTablesAreWhatTheCommandLineLists(RaftCluster cluster) {
        ServerCli cli = cluster.cli(cluster.active());
        try (Operator operator = Operator.at(cluster)) {
            ClusterSnapshot snapshot = operator.read();

            assertEquals(
                    mounts(cli.secretsList(), MountPath::secret),
                    withoutSettings(snapshot.secrets()));
            assertEquals(
                    mounts(cli.authList(), MountPath::auth), withoutSettings(snapshot.auths()));
        }
    }

    @Test
    void theNodesAreWhatTheClusterSaysOfItself(RaftCluster cluster) {
        try (Operator operator = Operator.at(cluster)) {
            Map<String, Node> shown = new TreeMap<>();
            ClusterSnapshot snapshot = operator.read();
            Operator.known(snapshot.nodes()).forEach(n -> shown.put(n.apiAddress().value(), n));

            assertEquals(3, shown.size());
            assertEquals(
                    3,
                    shown.values().stream().map(Node::name).distinct().count(),
                    "all three run on one host");
            for (JsonNode said : cluster.api().get("sys/ha-status").ok().data().path("nodes")) {
                Node node = shown.get(said.path("api_address").asString());
                assertNotNull(node, said::toString);
                same(said, node);
            }
        }
    }

    private static void same(JsonNode said, Node node) {
        boolean active = said.path("active_node").asBoolean();
        assertEquals(node.apiAddress(), node.asked());
        assertTrue(node.name().startsWith(said.path("hostname").asString()), node::name);
        assertEquals(active ? NodeRole.ACTIVE : NodeRole.STANDBY, node.role());
        assertEquals(said.path("version").asString(), node.version());
        assertEquals(SealStatus.UNSEALED, node.seal());
        assertNull(node.trouble());
        ServerTime echo = node.lastEcho();
        if (active) {
            assertNull(echo);
        } else {
            assertNotNull(echo);
            Instant later = OffsetDateTime.parse(said.path("last_echo").asString()).toInstant();
            assertTrue(
                    Duration.between(echo.stamp(), later).abs().toSeconds() < 10,
                    echo + " " + later);
        }
    }

    @Test
    void aRootTokenAndItsServerAreKnown(RaftCluster cluster) {
        try (Operator operator = Operator.at(cluster)) {
            ClusterSnapshot snapshot = operator.read();

            assertEquals(List.of("root"), Operator.known(snapshot.token()).policies());
            assertNull(Operator.known(snapshot.token()).expires());
            assertTrue(
                    Operator.known(snapshot.rights()).may("update", "sys/plugins/reload/backend"));
            assertEquals(Product.OPENBAO, snapshot.traits().product());
            assertTrue(snapshot.traits().known());
            assertTrue(snapshot.traits().offersGlobal());
            assertTrue(snapshot.clusterName().startsWith("vault-cluster-"), snapshot::clusterName);
        }
    }

    @Test
    void aLimitedTokenSeesWhatItMayAndIsToldWhatItLacks(RaftCluster cluster) {
        String token =
                Tokens.onAllNodes(
                        cluster,
                        "lists-limited",
                        """
                        path "sys/mounts" { capabilities = ["read"] }
                        path "sys/plugins/reload/backend" { capabilities = ["update"] }
                        """);
        try (Operator operator = Operator.at(cluster.active().address(), token)) {
            ClusterSnapshot snapshot = operator.read();

            assertEquals(
                    mounts(cluster.cli(cluster.active()).secretsList(), MountPath::secret),
                    withoutSettings(snapshot.secrets()));
            Part.Unreadable<?> catalog =
                    assertInstanceOf(Part.Unreadable.class, snapshot.catalog());
            assertEquals("the token lacks read on sys/plugins/catalog", catalog.why().brief());
            assertEquals(
                    "The token lacks read on sys/plugins/catalog.",
                    assertInstanceOf(VaultFailure.Denied.class, catalog.why()).what());
            assertTrue(
                    Operator.known(snapshot.rights()).may("update", "sys/plugins/reload/backend"));
            assertFalse(Operator.known(snapshot.rights()).may("read", "sys/auth"));
            assertEquals(
                    List.of("default", "lists-limited"),
                    Operator.known(snapshot.token()).policies());
        }
    }

    @Test
    void withoutTheRightToTheNodesTheAskedOneIsShown(RaftCluster cluster) {
        String token = Tokens.onAllNodes(cluster, "lists-nothing", "");
        ServerNode active = cluster.active();
        try (Operator operator = Operator.at(active.address(), token)) {
            Part.Partial<List<Node>> part =
                    (Part.Partial<List<Node>>) operator.cluster().readNodes();
            List<Node> nodes = part.value();

            assertEquals("the token lacks read on sys/ha-status", part.why().brief());
            assertEquals(1, nodes.size());
            assertEquals(NodeRole.ACTIVE, nodes.getFirst().role());
            assertEquals(active.address().toString(), nodes.getFirst().asked().value());
        }
    }

    @Test
    void connectedToAStandbyTheMountsAreStillTheActiveNodesWord(RaftCluster cluster) {
        ServerSetUp setUp = cluster.setUp();
        cluster.mount("lists/ahead", LabPlugins.engine("v1.0.0"));
        ServerNode standby = cluster.standbys().getFirst();
        setUp.tune("lists/ahead", "v1.1.0");
        Reply reload =
                setUp.api()
                        .post(
                                "sys/plugins/reload/backend",
                                Map.of("mounts", List.of("lists/ahead/")));
        reload.ok();

        try (Operator operator = Operator.at(standby.address(), cluster.rootToken())) {
            Mount ahead =
                    Operator.known(operator.read().secrets()).stream()
                            .filter(m -> m.path().value().equals("lists/ahead/"))
                            .findFirst()
                            .orElseThrow();

            String sha256 = LabPlugins.engine("v1.1.0").sha256();
            assertEquals(new PluginBuild("v1.1.0", sha256), ahead.running());
        }
    }

    /// `DetailedListsRealTest` compares the settings.
    private static List<Mount> withoutSettings(Part<List<Mount>> table) {
        return Operator.known(table).stream().map(m -> m.with(null)).toList();
    }

    /// Removes the sha256, because the CLI doesn't print it for catalog rows.
    private static Plugin bare(Plugin p) {
        return new Plugin(
                p.type(),
                p.name(),
                new PluginBuild(p.build().version(), ""),
                p.builtin(),
                p.deprecation());
    }

    private static Set<Plugin> plugins(JsonNode printed) {
        Set<Plugin> plugins = new HashSet<>();
        for (JsonNode row : printed.path("details")) {
            String type = row.path("type").asString();
            plugins.add(
                    new Plugin(
                            Arrays.stream(PluginType.values())
                                    .filter(t -> t.word().equals(type))
                                    .findFirst()
                                    .orElseThrow(),
                            row.path("name").asString(),
                            new PluginBuild(row.path("version").asString(""), ""),
                            row.path("builtin").asBoolean(),
                            row.path("deprecation_status").asString("")));
        }
        assertTrue(plugins.size() > 20, "the command line lists the catalog");
        return plugins;
    }

    private static List<Mount> mounts(JsonNode printed, Function<String, MountPath> path) {
        return printed.properties().stream()
                .map(e -> {
                    JsonNode m = e.getValue();
                    return new Mount(
                            path.apply(e.getKey()),
                            m.path("type").asString(),
                            m.path("accessor").asString(),
                            m.path("description").asString(),
                            m.path("plugin_version").asString(),
                            new PluginBuild(
                                    m.path("running_plugin_version").asString(),
                                    m.path("running_sha256").asString()),
                            m.path("deprecation_status").asString());
                })
                .sorted(Comparator.comparing(Mount::path))
                .toList();
    }
}
