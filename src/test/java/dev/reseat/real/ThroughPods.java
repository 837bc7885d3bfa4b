package dev.reseat.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.real.fixtures.Findings;
import dev.reseat.real.fixtures.Operator;
import dev.reseat.real.fixtures.Policies;
import dev.reseat.real.fixtures.Tokens;
import dev.reseat.real.fixtures.Upgrade;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.servers.Await;
import dev.reseat.servers.PodCluster;
import dev.reseat.servers.Product;
import dev.reseat.servers.ServerBinary;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.UserPrograms;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Node;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Three pods with TLS that only the real kubectl reaches. Each product has a subclass.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ThroughPods {
    static final List<String> ALL_WELL =
            List.of("vault-0 UNSEALED", "vault-1 UNSEALED", "vault-2 UNSEALED");

    final PodCluster pods;
    final UserPrograms user;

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

    Operator signIn() {
        return signIn(pods.raft().rootToken());
    }

    Operator signIn(String token) {
        return Operator.through(user, pods.server(), token);
    }

    static List<String> nodes(Operator operator) {
        return Operator.known(operator.read().nodes()).stream()
                .sorted(Comparator.comparing(Node::name))
                .map(node ->
                        node.name()
                                + " "
                                + node.failure().map(VaultFailure::what).orElse(node.seal().name()))
                .toList();
    }

    private List<ProcessHandle> forwards(ServerNode node) {
        return user.running("kubectl", "pod/" + node.hostName());
    }

    @Test
    void aRehearsalAndAReloadReachEveryNodeAndEndNoForward() {
        String token =
                Tokens.onAllNodes(
                        pods.raft(),
                        "rehearses",
                        Policies.of("Read and reload", "Rehearse a new version"));
        try (Upgrade upgrade = new Upgrade(pods.raft());
                Operator operator = signIn(token)) {
            assertEquals(ALL_WELL, nodes(operator));
            List<ProcessHandle> shared = user.running("kubectl", "port-forward");

            RehearsalResult rehearsed =
                    operator.rehearse(upgrade.plan(operator), new MemoryTemporaryMounts());
            upgrade.assertVerified(operator);

            assertEquals(
                    Collections.nCopies(
                            pods.raft().product() == Product.VAULT ? 1 : 3,
                            new RehearsalResult.Starts()),
                    rehearsed.findings().stream().map(RehearsalResult.Finding::outcome).toList());
            assertEquals("", rehearsed.left());
            Await.until(
                    "only the first forwards run",
                    () -> user.running("kubectl", "port-forward").equals(shared));
        }
    }

    @Test
    void aLogStreamEndsAtTheServerAndEndsNoForward() {
        pods.raft().setUp().mountBuiltin("logged", "kv");
        try (Operator operator = signIn()) {
            operator.cluster().allowLogs(true);
            ReloadPlan plan = operator.plan(Operator.mounts("logged/"), ReloadScope.LOCAL);
            List<ProcessHandle> shared = user.running("kubectl", "port-forward");

            new Findings(operator.run(plan)).is(Verdict.Word.VERIFIED);

            ReadingLogs.awaitNoStream(pods.raft());
            assertTrue(shared.stream().allMatch(ProcessHandle::isAlive));
        } finally {
            pods.raft().api().delete("sys/mounts/logged").ok();
        }
    }

    @Test
    void aReloadOutlivesTheForwardsForReads() {
        try (Upgrade upgrade = new Upgrade(pods.raft());
                Operator operator = signIn()) {
            assertEquals(ALL_WELL, nodes(operator));
            List<ProcessHandle> shared = user.running("kubectl", "port-forward");

            upgrade.runWith(operator, () -> shared.forEach(ProcessHandle::destroyForcibly))
                    .is(Verdict.Word.VERIFIED);
        }
    }

    @Test
    void aPodIsReplacedInMidReload() {
        ServerNode standby = pods.raft().standbys().getFirst();
        try (Upgrade upgrade = new Upgrade(pods.raft());
                Operator operator = signIn()) {
            assertEquals(ALL_WELL, nodes(operator));
            List<ProcessHandle> before = forwards(standby);

            Findings found = upgrade.runWith(operator, () -> pods.replace(standby));

            assertInstanceOf(Answer.Done.class, found.answer(0));
            Await.until("all nodes answer again", () -> nodes(operator).equals(ALL_WELL));
            assertFalse(forwards(standby).containsAll(before));
        }
    }

    @Test
    void theLeadMovesInMidReload() {
        try (Upgrade upgrade = new Upgrade(pods.raft());
                Operator operator = signIn()) {
            var _ = upgrade.runWith(operator, () -> pods.raft().stepDown());

            String active = pods.raft().active().hostName();
            Await.until(
                    "the new active node is known",
                    () ->
                            Operator.known(operator.cluster().readNodes()).stream()
                                    .anyMatch(node -> node.active() && node.name().equals(active)));
        }
    }

    @Test
    void theApiServerRestartsInMidReload() {
        try (Upgrade upgrade = new Upgrade(pods.raft());
                Operator operator = signIn()) {
            Findings found =
                    upgrade.runWith(
                            operator,
                            () -> {
                                pods.api().goAway();
                                pods.api().comeBack();
                            });

            assertInstanceOf(Answer.Lost.class, found.answer(0));
            assertEquals(ALL_WELL, nodes(operator));
        }
    }
}
