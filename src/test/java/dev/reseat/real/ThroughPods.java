package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.GuardedReload;
import dev.reseat.fakes.MemoryThrowAwayMounts;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.servers.Await;
import dev.reseat.servers.NodeCertificate;
import dev.reseat.servers.PodCluster;
import dev.reseat.servers.Product;
import dev.reseat.servers.SeparateJvm;
import dev.reseat.servers.ServerBinary;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.UserPrograms;
import dev.reseat.vault.Answer;
import dev.reseat.vault.Node;
import dev.reseat.vault.VaultFailure;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Three pods with TLS that only the real kubectl reaches. Each product has a subclass.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ThroughPods {
    private static final List<String> ALL_WELL = List.of("vault-0 UNSEALED", "vault-1 UNSEALED", "vault-2 UNSEALED");

    final PodCluster pods;
    private final UserPrograms user;

    ThroughPods(Product product) {
        pods = PodCluster.start("pods-" + product, ServerBinary.standard(product));
        user = pods.api().user();
        Upgrade.install(pods.raft());
        pods.raft().settled();
    }

    @AfterEach
    void leavesNoProcess() {
        pods.api().comeBack();
        pods.api().deny();
        user.awaitNoneRunning();
    }

    @AfterAll
    void stop() {
        pods.close();
    }

    private Operator signIn() {
        return signIn(pods.raft().rootToken());
    }

    private Operator signIn(String token) {
        return Operator.through(user, pods.server(), token);
    }

    static List<String> nodes(Operator operator) {
        return Operator.known(operator.read().nodes()).stream()
                .sorted(Comparator.comparing(Node::name))
                .map(node -> node.name() + " " + node.troubled().map(VaultFailure::what).orElse(node.seal().name()))
                .toList();
    }

    private List<ProcessHandle> forwards(ServerNode node) {
        return user.running("kubectl", "pod/" + node.hostName());
    }

    @Test
    void aRehearsalAndAReloadReachEveryNodeAndEndNoForward() {
        try (Upgrade upgrade = new Upgrade(pods.raft()); Operator operator = signIn()) {
            assertEquals(ALL_WELL, nodes(operator));
            List<ProcessHandle> shared = user.running("kubectl", "port-forward");

            RehearsalResult rehearsed = operator.rehearse(upgrade.plan(operator), new MemoryThrowAwayMounts());
            System.out.println("SAW " + rehearsed);
            upgrade.assertVerified(operator);

            assertEquals("", rehearsed.left());
            Await.until("only the first forwards run", () -> user.running("kubectl", "port-forward").equals(shared));
        }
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
        pods.raft().nodes().forEach(node -> Await.until("the token is known", () -> node.api().as(token).get("sys/mounts").status() == 200));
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

            assertTrue(nodes.toString().contains("leads to the active node, not to " + standby.hostName()), nodes::toString);
        } finally {
            pods.put(standby);
        }
    }

    @Test
    void aReloadOutlivesTheForwardsForReads() {
        try (Upgrade upgrade = new Upgrade(pods.raft()); Operator operator = signIn()) {
            assertEquals(ALL_WELL, nodes(operator));
            List<ProcessHandle> shared = user.running("kubectl", "port-forward");

            upgrade.runWith(operator, () -> shared.forEach(ProcessHandle::destroyForcibly)).is(Verdict.Word.VERIFIED);
        }
    }

    @Test
    void aPodIsReplacedInMidReload() {
        ServerNode standby = pods.raft().standbys().getFirst();
        try (Upgrade upgrade = new Upgrade(pods.raft()); Operator operator = signIn()) {
            assertEquals(ALL_WELL, nodes(operator));
            List<ProcessHandle> before = forwards(standby);

            Findings found = upgrade.runWith(operator, () -> pods.replace(standby));

            System.out.println("SAW replaced " + found.whole());
            assertInstanceOf(Answer.Done.class, found.answer(0));
            Await.until("all nodes answer again", () -> nodes(operator).equals(ALL_WELL));
            assertFalse(forwards(standby).containsAll(before));
        }
    }

    @Test
    void theLeadMovesInMidReload() {
        try (Upgrade upgrade = new Upgrade(pods.raft()); Operator operator = signIn()) {
            Findings found = upgrade.runWith(operator, () -> pods.raft().stepDown());

            System.out.println("SAW lead " + found.whole());
            String active = pods.raft().active().hostName();
            Await.until(
                    "the new active node is known",
                    () -> Operator.known(operator.cluster().readNodes()).stream().anyMatch(node -> node.active() && node.name().equals(active)));
        }
    }

    @Test
    void theApiServerGoesAwayInMidReload() {
        try (Upgrade upgrade = new Upgrade(pods.raft()); Operator operator = signIn()) {
            Findings found = upgrade.runWith(operator, pods.api()::goAway).is(Verdict.Word.UNKNOWN);

            System.out.println("SAW api " + found.whole() + operator.cluster().readNodes());
            assertInstanceOf(Answer.Lost.class, found.answer(0));
            pods.api().comeBack();
            Await.until("all nodes answer again", () -> operator.cluster().readNodes().known().filter(all -> all.stream().allMatch(n -> n.trouble() == null)).isPresent());
        }
    }

    @Test
    void ctrlCInMidReloadWaitsForTheAnswer(@TempDir Path folder) {
        try (Upgrade upgrade = new Upgrade(pods.raft())) {
            upgrade.slowDown();
            try (SeparateJvm reseat =
                    new SeparateJvm(GuardedReload.class, folder.resolve("output"), user.home().toString(), pods.address().value(),
                            NodeCertificate.authority().toString(), pods.raft().rootToken(), Upgrade.MOUNT, upgrade.scope().name())) {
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
            System.out.println("SAW sealed " + nodes(operator));
        } finally {
            pods.raft().revive();
        }
    }
}
