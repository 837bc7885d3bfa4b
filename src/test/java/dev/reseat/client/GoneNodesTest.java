package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Nodes that the cluster no longer lists, or that no longer answer.
class GoneNodesTest {
    private static final String HEALTH = "/v1/sys/health";

    @AutoClose private final PlayedCluster played = new PlayedCluster();

    @Test
    void aNodeThatIsNoLongerListedStaysUntilItIsForgotten() throws IOException {
        try (Replay standby = new Replay()) {
            played.list(standby.address());
            PlayedCluster.health(standby, true);
            HttpCluster cluster = played.cluster(Namespace.ROOT);
            assertEquals(2, cluster.readNodes().known().orElseThrow().size());

            String one = PlayedCluster.node("one", played.server().address(), true);
            played.answer("sys/ha-status", PlayedCluster.nodes(one));

            Node other = cluster.readNodes().known().orElseThrow().getLast();
            assertEquals(standby.address(), other.apiAddress());
            assertEquals("two", other.name());
            assertEquals(NodeRole.STANDBY, other.role());

            standby.play("GET", HEALTH, 502, "{}");
            assertNotNull(cluster.readNodes().known().orElseThrow().getLast().trouble());

            cluster.forgetNode(standby.address());
            assertEquals(1, cluster.readNodes().known().orElseThrow().size());
        }
    }

    @Test
    void ifTheEnteredNodeIsGoneTheClusterIsReadThroughAnother() throws IOException {
        try (Replay standby = new Replay()) {
            played.list(standby.address());
            PlayedCluster.health(standby, true);
            HttpCluster cluster = played.cluster(Namespace.ROOT);
            cluster.readNodes();

            NodeAddress entered = played.server().address();
            played.server().close();
            PlayedCluster.health(standby, false);
            String two = PlayedCluster.node("two", standby.address(), true);
            standby.play("GET", "/v1/sys/ha-status", 200, PlayedCluster.nodes(two));

            List<Node> nodes = cluster.readNodes().known().orElseThrow();

            assertEquals(standby.address(), cluster.entry());
            assertEquals(List.of("two", "one"), nodes.stream().map(Node::name).toList());
            assertTrue(nodes.getFirst().active());
            assertEquals(entered, nodes.getLast().apiAddress());
            assertInstanceOf(VaultFailure.Unreachable.class, nodes.getLast().trouble());
        }
    }

    /// A user who waits for a frozen server should hear of it soon.
    @Test
    void ifNoNodeAnswersNothingMoreIsAsked() {
        HttpCluster cluster = played.cluster(Namespace.ROOT);
        played.server().close();
        AtomicReference<ClusterSnapshot> last = new AtomicReference<>();

        cluster.read(last::set);

        assertTrue(last.get().complete());
        assertInstanceOf(Part.Awaited.class, last.get().everywhere());
    }

    /// A busy server may answer everything but this.
    @Test
    void withoutTheNodesWhatIsDownIsStillRead() {
        for (String path : List.of("/v1/sys/ha-status", "/v1/sys/leader")) {
            played.server().play("GET", path, 503, "{\"errors\":[\"Vault is sealed\"]}");
        }

        ClusterSnapshot seen = played.read();

        assertTrue(seen.nodes().known().isEmpty());
        assertFalse(seen.everywhere() instanceof Part.Awaited<?>);
    }

    @Test
    void anyRequestTellsWhetherANodeIsGone() throws IOException {
        HttpCluster cluster = played.cluster(Namespace.ROOT);
        AtomicReference<Node> told = new AtomicReference<>();
        NodeAddress address;
        try (Replay standby = new Replay()) {
            address = standby.address();
            played.list(address);
            PlayedCluster.health(standby, true);
            cluster.readNodes();
            cluster.onNodes(nodes -> told.set(nodes.known().orElseThrow().getLast()));
        }

        cluster.readMount(address, new MountPath("kv/"));
        assertInstanceOf(VaultFailure.Unreachable.class, told.get().trouble());
        assertEquals(NodeRole.UNKNOWN, told.get().role());

        try (MockWebServer restarted = new MockWebServer()) {
            restarted.enqueue(new MockResponse.Builder().code(307).build());
            restarted.start(
                    InetAddress.getLoopbackAddress(), URI.create(address.value()).getPort());
            cluster.readMount(address, new MountPath("kv/"));
        }
        assertNull(told.get().trouble());
        assertEquals(NodeRole.UNKNOWN, told.get().role(), "it may have become a standby");
    }

    @Test
    void aClusterThatIsSealedMeanwhileSaysSo() {
        HttpCluster cluster = played.cluster(Namespace.ROOT);
        cluster.readNodes();
        for (String path : List.of("/v1/sys/ha-status", "/v1/sys/leader")) {
            played.server().play("GET", path, 503, "{\"errors\":[\"Vault is sealed\"]}");
        }
        played.server().play("GET", HEALTH, 503, "{\"initialized\":true,\"sealed\":true}");

        List<Node> nodes = cluster.readNodes().known().orElseThrow();

        assertTrue(nodes.stream().anyMatch(n -> n.seal() == SealStatus.SEALED), nodes::toString);
    }
}
