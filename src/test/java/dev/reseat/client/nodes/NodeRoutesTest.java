package dev.reseat.client.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.client.HttpCluster;
import dev.reseat.client.PlayedCluster;
import dev.reseat.client.Replay;
import dev.reseat.reload.PlannedRequests;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import mockwebserver3.MockResponse;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Three nodes that publish closed ports, so that only entered addresses lead to them.
class NodeRoutesTest {
    private static final String LEADER = "bao-0.internal:8201";

    @AutoClose private final PlayedCluster played = new PlayedCluster();
    @AutoClose private final Replay other = new Replay();

    @BeforeEach
    void list() {
        played.answer(
                "sys/ha-status",
                PlayedCluster.nodes(
                        IntStream.range(0, 3)
                                .mapToObj(i ->
                                        """
                                        {"hostname":"bao-%1$d","api_address":"http://127.0.0.1:%2$d","cluster_address":"https://bao-%1$d.internal:8201","active_node":%3$s}\
                                        """
                                                .formatted(i, i + 1, i == 0))
                                .toArray(String[]::new)));
    }

    private static void is(Replay server, String name, String cluster) {
        boolean active = name.equals("bao-0");
        PlayedCluster.says(server, name, LEADER, active);
        server.play(
                "GET",
                "/v1/sys/health",
                200,
                "{\"initialized\":true,\"sealed\":false,\"standby\":%s,\"cluster_id\":\"%s\"}"
                        .formatted(!active, cluster));
    }

    private static List<Node> nodes(HttpCluster cluster) {
        return cluster.readNodes().known().orElseThrow();
    }

    private static List<Node.Way> ways(HttpCluster cluster) {
        return nodes(cluster).stream().map(Node::way).toList();
    }

    @Test
    void eachEnteredAddressBelongsToTheNodeThatNamesItselfThere() {
        is(played.server(), "bao-2", "a");
        is(other, "bao-0", "a");
        HttpCluster cluster = played.cluster(List.of(other.address()));

        assertEquals(List.of(Node.Way.OWN, Node.Way.NONE, Node.Way.OWN), ways(cluster));
        assertEquals(other.address(), nodes(cluster).getFirst().asked());
        assertEquals(played.server().address(), nodes(cluster).getLast().asked());
    }

    @Test
    void aForwardThatIsRestartedToAnotherNodeChangesItsOwner() {
        is(played.server(), "bao-2", "a");
        HttpCluster cluster = played.cluster(List.of());
        assertEquals(List.of(Node.Way.NONE, Node.Way.NONE, Node.Way.OWN), ways(cluster));

        is(played.server(), "bao-1", "a");

        assertEquals(List.of(Node.Way.NONE, Node.Way.OWN, Node.Way.NONE), ways(cluster));
    }

    @Test
    void aStandbyThatMayNotTellItsNameIsNoNodesRoute() {
        is(played.server(), "bao-2", "a");
        played.deny("sys/host-info");

        assertEquals(
                List.of(Node.Way.NONE, Node.Way.NONE, Node.Way.NONE),
                ways(played.cluster(List.of())));
    }

    @Test
    void anAddressAtWhichNodesTakeTurnsIsALoadBalancer() {
        is(played.server(), "bao-0", "a");
        AtomicInteger turn = new AtomicInteger();
        played.server()
                .play(
                        "GET",
                        "/v1/sys/leader",
                        () ->
                                new MockResponse.Builder()
                                        .body(
                                                "{\"ha_enabled\":true,\"is_self\":%s,\"leader_cluster_address\":\"https://%s\"}"
                                                        .formatted(
                                                                turn.getAndIncrement() % 3 == 0,
                                                                LEADER))
                                        .build());

        HttpCluster cluster = played.cluster(List.of());

        assertEquals(List.of(Node.Way.UNACCEPTED, Node.Way.NONE, Node.Way.NONE), ways(cluster));
        cluster.accept(cluster.unaccepted());
        assertEquals(List.of(Node.Way.BALANCED, Node.Way.NONE, Node.Way.NONE), ways(cluster));
        assertEquals(List.of(), cluster.nodesAt(played.server().address()));
    }

    private List<String> namesAtTheAddress() {
        HttpCluster cluster = played.cluster(List.of());
        cluster.readNodes();
        return cluster.nodesAt(played.server().address()).stream().map(Node::name).toList();
    }

    @Test
    void theNodeAtAnAddressIsTheOneThatNamesItselfThereOrElseAnyStandby() {
        is(played.server(), "bao-2", "a");
        assertEquals(List.of("bao-2"), namesAtTheAddress());

        // as OpenBao 2.6 answers
        played.answer(
                "sys/leader",
                "{\"ha_enabled\":true,\"leader_cluster_address\":\"https://" + LEADER + "\"}");
        assertEquals(List.of("bao-2"), namesAtTheAddress());

        played.deny("sys/host-info");
        assertEquals(List.of("bao-1", "bao-2"), namesAtTheAddress());
    }

    @Test
    void aGivenAddressAtWhichAnotherStandbyAnswersIsRefused() {
        is(played.server(), "bao-0", "a");
        is(other, "bao-2", "a");
        HttpCluster cluster = played.cluster(List.of());
        cluster.route("bao-1", other.address());

        Node wrong = nodes(cluster).get(1);

        assertEquals(
                other.address() + " leads to bao-2, not to bao-1",
                wrong.failure().orElseThrow().brief());
        assertNotEquals(other.address(), wrong.asked());
    }

    @Test
    void anotherClusterAtAGivenAddressGetsNoToken() {
        is(played.server(), "bao-0", "a");
        is(other, "bao-1", "b");
        HttpCluster cluster = played.cluster(List.of());
        cluster.route("bao-1", other.address());

        PlayedCluster.last(cluster);

        assertInstanceOf(VaultFailure.OtherCluster.class, nodes(cluster).get(1).trouble());
        assertEquals(List.of(), withToken(other));
    }

    @Test
    void aForwardThatLeadsToAnotherClusterByNowGetsNoTokenUntilItLeadsBack() {
        is(played.server(), "bao-0", "a");
        HttpCluster cluster = played.cluster(List.of());
        nodes(cluster);
        int before = withToken(played.server()).size();

        is(played.server(), "bao-0", "b");
        cluster.readToken();
        ClusterSnapshot seen = PlayedCluster.last(cluster);
        Answer answer = cluster.send(played.server().address(), PlannedRequests.ofStepDown());

        assertInstanceOf(
                VaultFailure.OtherCluster.class,
                assertInstanceOf(Part.Unreadable.class, seen.secrets()).why());
        assertInstanceOf(Answer.Refused.class, answer);
        assertEquals(before, withToken(played.server()).size());
        is(played.server(), "bao-0", "a");
        assertTrue(PlayedCluster.last(cluster).secrets().known().isPresent());
    }

    private static List<RecordedRequest> withToken(Replay server) {
        return server.asked().stream()
                .filter(r -> r.getHeaders().get("X-Vault-Token") != null)
                .toList();
    }

    @Test
    void aRefusedAddressStaysRefusedWhileTheStandbyTellsNoName() {
        is(played.server(), "bao-0", "a");
        is(other, "bao-2", "a");
        HttpCluster cluster = played.cluster(List.of());
        cluster.route("bao-1", other.address());
        nodes(cluster);

        other.play("GET", "/v1/sys/host-info", 429, "{\"errors\":[\"rate limit quota exceeded\"]}");

        assertInstanceOf(VaultFailure.RouteFailed.class, nodes(cluster).get(1).trouble());
    }
}
