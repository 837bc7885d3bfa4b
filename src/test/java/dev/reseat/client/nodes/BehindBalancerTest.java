package dev.reseat.client.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.HttpCluster;
import dev.reseat.client.PlayedCluster;
import dev.reseat.client.Replay;
import dev.reseat.reload.PlannedNode;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.Product;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Three nodes take turns at one address, which all of them publish. The token can't list them.
class BehindBalancerTest {
    private static final String LOOKUP = "/v1/auth/token/lookup-self";

    @AutoClose private final PlayedCluster balancer = new PlayedCluster();
    private volatile int leader = 1;
    private volatile List<Integer> pool = List.of(1, 2, 3);

    @BeforeEach
    void takeTurns() {
        balancer.deny("sys/ha-status");
        inTurn(
                "sys/leader",
                node ->
                        ok(
                                """
                                {"ha_enabled":true,"is_self":%s,"leader_address":"%s","leader_cluster_address":"https://127.0.0.%s:1"}
                                """
                                        .formatted(
                                                node == leader,
                                                balancer.server().address(),
                                                leader)));
        inTurn(
                "sys/health",
                node ->
                        ok(
                                """
                                {"initialized":true,"sealed":false,"standby":%s,"version":"%s"}
                                """
                                        .formatted(node != leader, node == 1 ? "2.6.2" : "2.7.2")));
    }

    private void inTurn(String path, IntFunction<MockResponse> answer) {
        AtomicInteger turn = new AtomicInteger();
        balancer.server()
                .play(
                        "GET",
                        "/v1/" + path,
                        () -> answer.apply(pool.get(turn.getAndIncrement() % pool.size())));
    }

    private static MockResponse ok(String json) {
        return new MockResponse.Builder().body(json).build();
    }

    private HttpCluster connect(Product product) {
        return balancer.cluster(
                Namespace.ROOT, product, product == Product.OPENBAO ? "2.7.2" : "2.0.1");
    }

    private static List<Node> nodes(HttpCluster cluster) {
        return cluster.readNodes().known().orElseThrow();
    }

    private static Node active(HttpCluster cluster) {
        return nodes(cluster).stream().filter(Node::active).findFirst().orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(names = {"OPENBAO", "VAULT_COMMUNITY"})
    void onlyAFailoverChangesTheActiveNode(Product product) {
        HttpCluster cluster = connect(product);
        Node first = active(cluster);
        for (int i = 0; i < 3; i++) {
            assertEquals(List.of(first), nodes(cluster));
        }

        leader = 2;

        assertFalse(PlannedNode.of(first).is(active(cluster)));
    }

    @Test
    void aBalancerThatFollowsTheActiveNodeHidesNoFailover() {
        pool = List.of(1);
        HttpCluster cluster = connect(Product.VAULT_COMMUNITY);
        PlannedNode planned = PlannedNode.of(active(cluster));

        pool = List.of(2);
        assertTrue(planned.is(active(cluster)));

        leader = 2;
        assertFalse(planned.is(active(cluster)));
    }

    @Test
    void aLeaderThatOnlyStandbysNameIsNotActive() {
        HttpCluster cluster = connect(Product.OPENBAO);
        active(cluster);

        pool = List.of(2);

        assertEquals(List.of(NodeRole.STANDBY), nodes(cluster).stream().map(Node::role).toList());
    }

    @Test
    void aStandbyThatCannotPassRequestsOnProvesNoLeader() {
        pool = List.of(2);
        balancer.redirect("/v1/sys/ha-status", balancer.server().address());

        assertTrue(nodes(connect(Product.VAULT_COMMUNITY)).stream().noneMatch(Node::active));
    }

    @Test
    void theActiveNodesVersionDecides() {
        HttpCluster cluster = connect(Product.OPENBAO);
        assertFalse(PlayedCluster.last(cluster).traits().offersGlobal());

        leader = 2;

        assertTrue(PlayedCluster.last(cluster).traits().offersGlobal());
    }

    @Test
    void aMountIsDownIfAnyNodeSaysSo() {
        MockResponse dead =
                new MockResponse.Builder()
                        .code(404)
                        .body("{\"errors\":[\"backend is nil\"]}")
                        .build();
        inTurn("docs/", node -> node == 3 ? dead : ok("{\"help\":\"\"}"));
        HttpCluster cluster = connect(Product.OPENBAO);

        assertInstanceOf(
                Probe.Down.class, cluster.probe(active(cluster).asked(), new MountPath("docs/")));
    }

    @Test
    void anAddressIsNoRouteWhileOnlyItRefusesTheToken() {
        try (Replay standby = new Replay()) {
            pool = List.of(1);
            balancer.list(standby.address());
            PlayedCluster.health(standby, true);
            standby.play("GET", LOOKUP, 403, PlayedCluster.DENIED);
            HttpCluster cluster = connect(Product.OPENBAO);
            assertTrue(nodes(cluster).getLast().unrouted());

            standby.play("GET", LOOKUP, 200, "{}");
            assertNull(nodes(cluster).getLast().trouble());

            standby.play("GET", LOOKUP, 403, PlayedCluster.DENIED);
            balancer.deny("auth/token/lookup-self");
            assertNull(nodes(connect(Product.OPENBAO)).getLast().trouble());
        }
    }

    @Test
    void aServerWithoutAListIsNotTakenForASingleNode() {
        balancer.server()
                .play("GET", "/v1/sys/ha-status", 404, "{\"errors\":[\"unsupported path\"]}");

        assertInstanceOf(Part.Partial.class, connect(Product.VAULT_ENTERPRISE).readNodes());
    }
}
