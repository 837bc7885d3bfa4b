package dev.reseat.client.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.HttpCluster;
import dev.reseat.client.PlayedCluster;
import dev.reseat.client.Replay;
import dev.reseat.client.http.ReadRequest;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.ServerTraits.Standbys;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodesReaderTest {
    private static final String HEALTH = "/v1/sys/health";

    @AutoClose private final PlayedCluster played = new PlayedCluster();

    @Test
    void aRedirectIsFollowedToANodeThatTheClusterLists() throws IOException {
        try (Replay active = new Replay()) {
            active.play("GET", "/v1/sys/mounts", 200, "{\"request_id\":\"r\",\"data\":{}}");
            played.redirect("/v1/sys/mounts", active.address());
            played.list(active.address());

            ClusterSnapshot last = PlayedCluster.last(played.cluster(new Namespace("team1")));

            assertEquals(List.of(), last.secrets().known().orElseThrow());
            RecordedRequest arrived =
                    active.asked().stream()
                            .filter(r -> r.getUrl().encodedPath().equals("/v1/sys/mounts"))
                            .findFirst()
                            .orElseThrow();
            assertEquals("s.test", arrived.getHeaders().get("X-Vault-Token"));
            assertEquals("team1", arrived.getHeaders().get("X-Vault-Namespace"));
        }
    }

    @Test
    void aRedirectToAStrangerIsNotFollowed() throws IOException {
        try (Replay stranger = new Replay()) {
            played.redirect("/v1/sys/mounts", stranger.address());
            played.redirect("/v1/auth/token/lookup-self", stranger.address());
            played.leader(new NodeAddress("http://127.0.0.1:1"));

            ClusterSnapshot last = played.read();

            assertEquals(List.of(), stranger.asked());
            assertInstanceOf(
                    VaultFailure.Standby.class,
                    assertInstanceOf(Part.Unreadable.class, last.secrets()).why());
            assertInstanceOf(Part.Unreadable.class, last.token());
        }
    }

    @Test
    void anAddressThatOnlyTheLeaderQuestionNamesNeverGetsTheToken() throws IOException {
        try (Replay leader = new Replay()) {
            played.redirect("/v1/sys/mounts", leader.address());
            played.redirect("/v1/auth/token/lookup-self", leader.address());
            played.leader(leader.address());

            HttpCluster cluster = played.cluster(Namespace.ROOT);
            PlayedCluster.last(cluster);

            assertTrue(cluster.named().contains(leader.address()));
            assertEquals(List.of(), leader.asked());
        }
    }

    @Test
    void aNodeOnAnotherHostIsNotAskedBeforeTheUserAcceptsIt() throws IOException {
        try (Replay node = new Replay()) {
            // Reseat doesn't take this form for a loopback address, though it leads there.
            String url = node.address().value().replace("127.0.0.1", "[::ffff:127.0.0.1]");
            NodeAddress elsewhere = new NodeAddress(url);
            PlayedCluster.health(node, true);
            played.list(elsewhere);
            HttpCluster cluster = played.cluster(Namespace.ROOT);

            Node other = cluster.readNodes().known().orElseThrow().getLast();
            cluster.readMount(elsewhere, new MountPath("docs/"));

            assertInstanceOf(VaultFailure.NotAccepted.class, other.trouble());
            assertEquals(Set.of(elsewhere), cluster.unaccepted());
            assertEquals(List.of(), node.asked());

            cluster.accept(Set.of(elsewhere));
            other = cluster.readNodes().known().orElseThrow().getLast();
            cluster.readMount(elsewhere, new MountPath("docs/"));

            assertNull(other.trouble());
            assertEquals(Set.of(), cluster.unaccepted());
            assertEquals("s.test", node.asked().getLast().getHeaders().get("X-Vault-Token"));
        }
    }

    @Test
    void theConnectionsOwnAddressStandsInForTheActiveNode() {
        played.server()
                .play(
                        "GET",
                        HEALTH,
                        200,
                        "{\"initialized\":true,\"sealed\":false,\"standby\":false,\"version\":\"2.7.2\"}");

        List<Node> nodes = played.cluster(Namespace.ROOT).readNodes().known().orElseThrow();

        Node active = nodes.stream().filter(Node::active).findFirst().orElseThrow();
        assertEquals("node-1", active.name());
        assertEquals(played.server().address(), active.asked());
        assertNull(active.trouble());
        Node other =
                nodes.stream().filter(n -> n.name().equals("node-2")).findFirst().orElseThrow();
        assertEquals(NodeRole.STANDBY, other.role());
        assertInstanceOf(
                VaultFailure.NotAccepted.class,
                other.trouble(),
                "behind a tunnel it may be any server");
    }

    @Test
    void withoutTheRightToTheListTheLeaderIsStillFound() throws IOException {
        try (Replay active = new Replay()) {
            played.deny("sys/ha-status");
            played.leader(active.address());
            PlayedCluster.health(played.server(), true);
            PlayedCluster.health(active, false);

            List<Node> nodes = played.cluster(Namespace.ROOT).readNodes().known().orElseThrow();

            assertEquals(
                    List.of(NodeRole.STANDBY, NodeRole.ACTIVE),
                    nodes.stream().map(Node::role).toList());
            assertEquals(active.address(), nodes.getLast().asked());
        }
    }

    /// A node that was stopped for a while can go on calling itself active (Vault 2.0).
    @ParameterizedTest
    @ValueSource(ints = {0, -7, 7})
    void ofTwoActiveNodesTheOneThatTookOverCounts(int minutesAhead) throws IOException {
        try (Replay next = new Replay()) {
            Instant now = Instant.parse("2026-12-23T10:00:00Z");
            Instant nowAtNext = now.plus(Duration.ofMinutes(minutesAhead));
            played.list(next.address());
            PlayedCluster.health(played.server(), false, now);
            PlayedCluster.health(next, false, nowAtNext);
            String leader = "{\"is_self\":true,\"active_time\":\"%s\"}";
            played.answer("sys/leader", leader.formatted(now.minusSeconds(120)));
            next.play("GET", "/v1/sys/leader", 200, leader.formatted(nowAtNext.minusSeconds(60)));

            List<Node> nodes = played.cluster(Namespace.ROOT).readNodes().known().orElseThrow();

            assertEquals(
                    List.of(NodeRole.STANDBY, NodeRole.ACTIVE),
                    nodes.stream().map(Node::role).toList());
        }
    }

    @Test
    void nodesOfOneHostNameAreToldApartByTheirAddresses() throws IOException {
        try (Replay standby = new Replay()) {
            PlayedCluster.health(standby, true);
            NodeAddress active = played.server().address();
            played.answer(
                    "sys/ha-status",
                    PlayedCluster.nodes(
                            PlayedCluster.node("same", active, true),
                            PlayedCluster.node("same", standby.address(), false)));

            List<String> names =
                    played.cluster(Namespace.ROOT).readNodes().known().orElseThrow().stream()
                            .map(Node::name)
                            .toList();

            assertEquals(
                    Set.of(
                            active.value().replace("http://", "same at "),
                            standby.address().value().replace("http://", "same at ")),
                    Set.copyOf(names));
        }
    }

    @Test
    void mountsAreTheActiveNodesWordWhereAStandbyWasTyped() throws IOException {
        try (Replay active = new Replay()) {
            played.list(active.address());
            played.leader(active.address());
            PlayedCluster.health(active, false);
            active.play("GET", "/v1/sys/mounts", 200, "{\"request_id\":\"r\",\"data\":{}}");
            active.play("GET", "/v1/sys/auth", 200, "{\"request_id\":\"r\",\"data\":{}}");

            ClusterSnapshot last = played.read();

            assertEquals(List.of(), last.mounts());
            assertTrue(
                    played.server().asked().stream()
                            .filter(r -> r.getUrl().encodedPath().equals("/v1/sys/mounts"))
                            .allMatch(r -> r.getHeaders().get(ReadRequest.NO_FORWARDING) != null),
                    "the standby is asked for its own processes only");
        }
    }

    @Test
    void standbysThatAllPassQuestionsOnRunNoPlugins() throws IOException {
        try (Replay standby = new Replay()) {
            played.list(standby.address());
            PlayedCluster.health(standby, true);
            standby.play(
                    "GET",
                    "/v1/sys/internal/ui/mounts",
                    new MockResponse.Builder().code(307).build());
            HttpCluster cluster = played.cluster(Namespace.ROOT);

            assertEquals(Standbys.RUN_NO_PLUGINS, PlayedCluster.last(cluster).traits().standbys());

            standby.play("GET", "/v1/sys/internal/ui/mounts", 200, "{\"data\":{}}");

            assertEquals(
                    Standbys.ANSWER_FOR_THEMSELVES,
                    PlayedCluster.last(cluster).traits().standbys());
            assertTrue(
                    standby.asked().stream()
                            .filter(r -> r.getUrl().encodedPath().endsWith("ui/mounts"))
                            .allMatch(r -> r.getHeaders().get("X-Vault-Token") == null));
        }
    }

    @Test
    void aNodeIsAskedForItsOwnWordOnly() {
        played.play("upgrade-3-tuned-mount");

        MountReading seen =
                played.cluster(Namespace.ROOT)
                        .readMount(played.server().address(), new MountPath("docs/"));

        assertEquals("v0.25.0", assertInstanceOf(MountReading.Own.class, seen).configuredVersion());
        assertEquals(
                "true",
                played.server()
                        .asked()
                        .getFirst()
                        .getHeaders()
                        .get("X-Vault-No-Request-Forwarding"));
    }

    @Test
    void theTokenGoesToNoNodeThatNobodyNamed() {
        MountReading seen =
                played.cluster(Namespace.ROOT)
                        .readMount(new NodeAddress("http://127.0.0.1:1"), new MountPath("docs/"));

        assertInstanceOf(
                VaultFailure.TokenWithheld.class,
                assertInstanceOf(MountReading.NotReadable.class, seen).why());
    }

    @Test
    void aProbeIsAskedOnceEvenWhereTheServerWantsItAgain() {
        played.server()
                .play(
                        "GET",
                        "/v1/docs/",
                        new MockResponse.Builder()
                                .code(503)
                                .addHeader("Retry-After", "0")
                                .body("{\"errors\":[\"busy\"]}")
                                .build());

        Probe probe =
                played.cluster(Namespace.ROOT)
                        .probe(played.server().address(), new MountPath("docs/"));

        assertInstanceOf(Probe.CannotTell.class, probe);
        assertEquals(1, played.server().count("/v1/docs/"));
    }

    @Test
    void pathsWithBlanksAndSignsAreEscaped() {
        played.cluster(Namespace.ROOT)
                .readMount(played.server().address(), new MountPath("auth/a b?c#d%e/"));

        assertEquals(
                "/v1/sys/mounts/auth/a%20b%3Fc%23d%25e",
                played.server().asked().getFirst().getUrl().encodedPath());
    }
}
