package dev.reseat.client;

import static dev.reseat.client.AnsweringCluster.data;
import static dev.reseat.client.AnsweringCluster.error;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.MemoryJournal;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.session.JournaledRuns;
import dev.reseat.session.Scope;
import dev.reseat.session.Session;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.traits.Product;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The usual scope right after a failover, while raft confirms the list of nodes, but standbys give no answer of their own yet.
class SilentStandbyTest {
    private static final ReloadTarget DOCS =
            new ReloadTarget.OfMounts(List.of(new MountPath("docs/")));

    @AutoClose private final AnsweringCluster cluster = new AnsweringCluster();
    private final FakeClock clock = new FakeClock();
    private final List<String> said = new ArrayList<>();

    @AutoClose
    private final HttpCluster signedIn = cluster.one.cluster(Product.OPENBAO, "2.7.2", clock::now);

    SilentStandbyTest() {
        cluster.one.put(" sys/leader", error(500, "no answer yet"));
        cluster.one.put(
                " sys/ha-status",
                data(
                        """
                        "nodes": [
                          {"hostname": "one", "api_address": "%s", "cluster_address": "https://one:8201", "active_node": true},
                          {"hostname": "two", "api_address": "%s", "cluster_address": "https://two:8201", "last_echo": "2026-12-01T10:00:00Z"},
                          {"hostname": "three", "api_address": "%s", "cluster_address": "https://three:8201", "last_echo": "2026-12-01T10:00:00Z"}]
                        """
                                .formatted(
                                        cluster.one.address(),
                                        cluster.two.address(),
                                        cluster.three.address())));
        cluster.one.put(
                " sys/storage/raft/configuration",
                data(
                        """
                        "config": {"servers": [
                          {"node_id": "one", "address": "one:8201", "voter": true, "leader": true},
                          {"node_id": "two", "address": "two:8201", "voter": true},
                          {"node_id": "three", "address": "three:8201", "voter": true}]}
                        """));
    }

    private static void answers(NamespaceServer node, MockResponse answer) {
        node.put(" sys/mounts", answer);
        node.put(" sys/internal/ui/mounts", answer);
    }

    private void forFourSeconds(NamespaceServer node, MockResponse answer) {
        answers(node, answer);
        clock.after(
                Duration.ofSeconds(4),
                () -> answers(node, AnsweringCluster.mounts("v1.0.0", "v1.0.0")));
    }

    /// Chooses as a command without `--scope` does.
    private Scope usual() {
        Session session =
                Session.open(
                        Example.connection(
                                signedIn, "prod", Environment.STAGING, cluster.one.address()),
                        new JournaledRuns(
                                MemoryJournal::new,
                                clock,
                                Runnable::run,
                                new MemoryTemporaryMounts()),
                        clock::now,
                        (_, _) -> Optional.empty());
        assertTrue(Scope.mayGoNodeByNode(session.newest(), DOCS, null, Optional.empty(), 0));
        assertEquals(Optional.empty(), session.awaitNodes(said::add));
        return Scope.usual(session.newest(), DOCS, null, List.of());
    }

    @Test
    void oneThatForwardsIsAskedAgain() {
        forFourSeconds(cluster.two, cluster.forwarded());

        assertEquals(Scope.NODE_BY_NODE, usual());
        assertTrue(said.getFirst().contains("its standbys may not be ready"), said::toString);
    }

    @Test
    void ifAllForwardTheyAreNotTakenForStandbysWithoutPlugins() {
        forFourSeconds(cluster.two, cluster.forwarded());
        forFourSeconds(cluster.three, cluster.forwarded());

        assertEquals(Scope.NODE_BY_NODE, usual());
    }

    @Test
    void oneThatHasNotCaughtUpIsAskedAgain() {
        forFourSeconds(cluster.two, NamespaceServer.answer(429, "{\"errors\":[]}"));

        assertEquals(Scope.NODE_BY_NODE, usual());
    }

    @Test
    void standbysThatAlwaysForwardCostOneWait() {
        answers(cluster.two, cluster.forwarded());
        answers(cluster.three, cluster.forwarded());

        assertEquals(Scope.GLOBAL, usual());
        assertEquals(Duration.ofSeconds(15), clock.elapsed());
    }

    @Test
    void standbysThatAnswerCostNone() {
        assertEquals(Scope.NODE_BY_NODE, usual());
        assertEquals(Duration.ZERO, clock.elapsed());
    }
}
