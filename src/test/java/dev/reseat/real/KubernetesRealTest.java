package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.GuardedReload;
import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.real.fixtures.Upgrade;
import dev.reseat.reload.Verdict;
import dev.reseat.servers.Await;
import dev.reseat.servers.KubeStandIn;
import dev.reseat.servers.NodeCertificate;
import dev.reseat.servers.Product;
import dev.reseat.servers.RealPlugins;
import dev.reseat.servers.RealServer;
import dev.reseat.servers.SeparateJvm;
import dev.reseat.servers.ServerNode;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.Node;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Adds the cases that don't differ between the products.
@RealServer
@RealPlugins
@Order(2) // starts early, because it takes long
class KubernetesRealTest extends ThroughPods {
    KubernetesRealTest() {
        super(Product.OPENBAO);
    }

    @Test
    void withoutTheRightToListPodsTheClusterNamesThem() {
        pods.api().deny("list pods");
        try (Operator operator = signIn()) {
            assertEquals(ALL_WELL, nodes(operator));
        }
    }

    @Test
    void withoutTheRightToListNodesKubernetesNamesThemAndTheTokenIsRevokedAfterClosing() {
        String token = Tokens.reading(pods.raft().api(), "sys/mounts");
        Tokens.awaitOnAllNodes(pods.raft());
        Operator operator = signIn(token);
        try (operator) {
            assertEquals(ALL_WELL, nodes(operator));
        }
        user.awaitNoneRunning();

        assertEquals(Optional.empty(), operator.cluster().revokeToken());
        assertEquals(403, pods.raft().active().api().as(token).get("sys/mounts").status());
    }

    @Test
    void aForwardToAnotherNodeIsNoticed() {
        ServerNode standby = pods.raft().standbys().getLast();
        pods.misroute(standby, pods.raft().active());
        try (Operator operator = signIn()) {
            List<String> nodes = nodes(operator);

            assertTrue(
                    nodes.toString()
                            .contains("leads to the active node, not to " + standby.hostName()),
                    nodes::toString);
        } finally {
            pods.put(standby);
        }
    }

    @Test
    void ctrlCInMidReloadWaitsForTheAnswer(@TempDir Path folder) {
        try (Upgrade upgrade = new Upgrade(pods.raft())) {
            upgrade.slowDown();
            try (SeparateJvm reseat =
                    new SeparateJvm(
                            GuardedReload.class,
                            folder.resolve("output"),
                            user.home().toString(),
                            pods.address().value(),
                            NodeCertificate.authority().toString(),
                            pods.raft().rootToken(),
                            Upgrade.MOUNT,
                            upgrade.scope().name())) {
                var _ = reseat.await("guarded");
                upgrade.awaitArrival();

                reseat.signalGroup("INT");

                var _ = reseat.await("A reload is still running");
                assertEquals("VERIFIED", reseat.await("verdict"));
                reseat.release();
            }
            upgrade.assertDone();
        }
    }

    @Test
    void aSealedPodIsShownAndAnotherOneSignsIn() {
        ServerNode first = pods.raft().node(1);
        pods.raft().seal(first);
        pods.raft().active();
        try (Operator operator = signIn()) {
            assertEquals(
                    List.of("vault-0 SEALED", "vault-1 UNSEALED", "vault-2 UNSEALED"),
                    nodes(operator));
        } finally {
            pods.raft().revive();
        }
    }

    @Test
    void anUnreachableKubeletCostsOnlyItsOwnPod() {
        ServerNode standby = pods.raft().standbys().getFirst();
        pods.api().cutOff(standby.hostName());
        Tunnel there =
                new Tunnel.Kubernetes(
                        KubeStandIn.CONTEXT, KubeStandIn.NAMESPACE, standby.hostName());
        try (Operator operator =
                Operator.through(
                        user,
                        NodeCertificate.trusting(pods.address(), there),
                        pods.raft().rootToken())) {
            List<Node> silent =
                    Operator.known(operator.read().nodes()).stream()
                            .filter(n -> n.trouble() != null)
                            .toList();

            assertEquals(List.of(standby.hostName()), silent.stream().map(Node::name).toList());
            String words = silent.getFirst().failure().orElseThrow().what();
            assertTrue(words.contains("can’t reach the kubelet of this pod"), words);
        } finally {
            pods.api().cutOff();
        }
    }

    @Test
    void withHostNetworkingEachNodeIsShownOnce() {
        Map<String, String> machines = new HashMap<>();
        for (ServerNode node : pods.raft().nodes()) {
            String pod = node.hostName().replace("vault", "bao");
            pods.api().put(pod, Product.OPENBAO, "https", pods.port(node));
            machines.put(pod, node.hostName());
        }
        pods.api().onMachines(machines);
        Tunnel there = new Tunnel.Kubernetes(KubeStandIn.CONTEXT, KubeStandIn.NAMESPACE, "bao-0");
        try (Operator operator =
                Operator.through(
                        user,
                        NodeCertificate.trusting(pods.address(), there),
                        pods.raft().rootToken())) {
            assertEquals(ALL_WELL, nodes(operator));
        } finally {
            machines.keySet().forEach(pods.api()::delete);
        }
    }

    @Test
    void aRefreshByTheUserTriesANewLoginAtOnce() {
        try (Operator operator = signIn()) {
            assertEquals(ALL_WELL, nodes(operator));
            pods.api().expireLogin();
            pods.api().goAway();
            user.awaitNoneRunning();
            pods.api().comeBack();
            Await.until(
                    "the login is refused",
                    () -> operator.cluster().readNodes().toString().contains("has expired"));
            pods.api().renewLogin();
            assertInstanceOf(Part.Unreadable.class, operator.cluster().readNodes());

            operator.cluster().clearCaches();

            assertEquals(ALL_WELL, nodes(operator));
        } finally {
            pods.api().renewLogin();
        }
    }

    @Test
    void withoutTheApiServerTheResultIsUnknownAndNoNodeIsBlamed() {
        try (Upgrade upgrade = new Upgrade(pods.raft());
                Operator operator = signIn()) {
            Findings found = upgrade.runWith(operator, pods.api()::goAway).is(Verdict.Word.UNKNOWN);

            assertInstanceOf(Answer.Lost.class, found.answer(0));
            assertTrue(
                    found.said().contains("The Kubernetes API server of staging doesn’t answer"),
                    found::said);
            assertFalse(
                    found.whole().matches("(?s).*(no server answers|isn’t reachable).*"),
                    found::whole);
        }
    }
}
