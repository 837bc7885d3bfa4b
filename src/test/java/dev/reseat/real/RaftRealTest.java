package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.servers.Await;
import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.ServerNode;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.Raft;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// Members of a cluster's raft storage, before and after one of them is killed.
@RealServer
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RaftRealTest {

    @AutoClose private static RaftCluster cluster;

    @BeforeAll
    static void start() {
        cluster = RaftCluster.start("raft-facts");
        cluster.setUp().mountBuiltin("raft/kv", "kv");
    }

    @Test
    @Order(1)
    void everyNodeIsAMemberAndTheActiveOneLeads() {
        cluster.settled();
        Await.until(
                "the autopilot has taken in that all three vote",
                () ->
                        cluster.api()
                                        .get("sys/storage/raft/autopilot/state")
                                        .data()
                                        .path("failure_tolerance")
                                        .asInt(0)
                                == 1);
        try (Operator operator = at(cluster.active())) {
            ClusterSnapshot snapshot = operator.read();
            Raft raft = Operator.known(snapshot.raft());

            assertEquals(3, raft.servers().size());
            for (Node node : Operator.known(snapshot.nodes())) {
                Raft.Server server = raft.server(node).orElseThrow();
                assertEquals(node.active(), server.leader(), node::name);
                assertTrue(server.voter(), node::name);
                OptionalLong lag = raft.lag(server);
                assertTrue(lag.isPresent() && lag.getAsLong() < 1000, () -> node + " " + lag);
            }
            assertEquals(3, Operator.known(raft.pulses()).size());
            assertEquals(List.of(), snapshot.unlisted());
        }
    }

    @Test
    @Order(2)
    void aWeakTokenIsToldWhichRightItLacks() {
        String token = Tokens.reading(cluster.api(), "sys/storage/raft/configuration");
        try (Operator members = Operator.at(cluster.active().address(), token);
                Operator nobody =
                        Operator.at(
                                cluster.active().address(),
                                Tokens.with(cluster.api(), "raft-nobody", ""))) {
            Raft raft = Operator.known(members.read().raft());
            assertEquals(3, raft.servers().size());
            assertEquals(
                    "the token lacks read on sys/storage/raft/autopilot/state",
                    assertInstanceOf(Part.Unreadable.class, raft.pulses()).why().brief());
            Part.Unreadable<?> none = assertInstanceOf(Part.Unreadable.class, nobody.read().raft());
            assertInstanceOf(VaultFailure.Denied.class, none.why());
            assertEquals(
                    "the token lacks read on sys/storage/raft/configuration", none.why().brief());
        }
    }

    @Test
    @Order(3)
    void aFreshConnectionRightAfterAChangeOfLeadersIsWarnedOfTheNodesNotListedYet() {
        ServerNode leader = cluster.stepDown();
        // Killed instead of stopped, because a node that steps down soon reports again.
        ServerNode killed = cluster.standbys().getLast();
        cluster.kill(killed);
        Await.until(
                "the killed node is no longer listed",
                () ->
                        cluster.api(leader)
                                .get("sys/ha-status")
                                .ok()
                                .data()
                                .path("nodes")
                                .valueStream()
                                .noneMatch(n ->
                                        n.path("api_address")
                                                .asString()
                                                .equals(killed.address().toString())));

        try (Operator operator = at(leader)) {
            ClusterSnapshot snapshot = operator.read();
            List<String> missing = snapshot.unlisted().stream().map(Raft.Server::id).toList();
            assertTrue(missing.contains(killed.name()), missing::toString);
            ReloadPlan plan = operator.plan(Operator.mounts("raft/kv/"), ReloadScope.LOCAL);
            assertTrue(
                    plan.checks().stream().anyMatch(c -> c.text().contains(killed.name())),
                    plan.checks()::toString);
        }
    }

    private static Operator at(ServerNode node) {
        return Operator.at(node.address(), cluster.rootToken());
    }
}
