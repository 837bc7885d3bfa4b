package dev.reseat.client;

import static dev.reseat.client.AnsweringCluster.data;
import static dev.reseat.client.AnsweringCluster.error;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.cli.CommandUser;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import mockwebserver3.MockResponse;
import mockwebserver3.SocketEffect;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The usual scope while raft confirms the list of nodes, but standbys give no answer of their own yet.
class SilentStandbyTest {
    private static final ReloadTarget DOCS =
            new ReloadTarget.OfMounts(List.of(new MountPath("docs/")));

    private static final String RELOAD = "reload --mount docs/";
    private static final MockResponse NO_ANSWER =
            new MockResponse.Builder().onResponseStart(new SocketEffect.CloseSocket()).build();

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

    /// Commands wait by the real clock, so the active node has led for long.
    private CommandUser user(Path folder) {
        cluster.one.put(
                " sys/leader",
                NamespaceServer.answer(
                                200,
                                "{\"ha_enabled\":true,\"is_self\":true,\"active_time\":\"2020-01-01T00:00:00Z\"}")
                        .newBuilder()
                        .addHeader("Date", "Tue, 01 Dec 2026 10:00:00 GMT")
                        .build());
        for (NamespaceServer node : cluster.nodes) {
            node.put(
                    " sys/seal-status",
                    NamespaceServer.answer(
                            200,
                            "{\"type\":\"shamir\",\"initialized\":true,\"sealed\":false,\"version\":\"2.7.2\",\"commit_date\":\"2026-11-01T00:00:00Z\"}"));
        }
        return new CommandUser(folder).at(cluster.one.address(), "s.test");
    }

    @Test
    void withoutAnyAnswerACommandNeedsTheAcceptanceOrANamedScope(@TempDir Path folder) {
        answers(cluster.two, NO_ANSWER);
        CommandUser user = user(folder);

        CommandUser.Result refused = user.json(RELOAD + " --yes").ends(3);

        assertEquals(List.of("UNSEEN_NODES"), refused.texts("/accept"));
        assertTrue(cluster.one.asked().stream().noneMatch(asked -> asked.contains("reload")));
        user.json(RELOAD + " --dry-run --accept UNSEEN_NODES").ends(0);
        user.json(RELOAD + " --dry-run --scope global").ends(0);
    }

    @Test
    void theCommandThatMovesNeighborsAlongNamesNoScopeThatTheUserDidNot(@TempDir Path folder) {
        cluster.one.put(
                " sys/plugins/catalog",
                data(
                        """
                        "detailed": [{"type": "secret", "name": "docs", "version": "v2.0.0", "sha256": "v2.0.0"}]
                        """));
        for (NamespaceServer node : cluster.nodes) {
            node.table("team1");
            node.put(" crm/", NamespaceServer.answer(200, "{\"help\":\"docs\"}"));
            answers(
                    node,
                    data(
                            AnsweringCluster.mount("docs/", "v2.0.0", "v1.0.0")
                                    + ","
                                    + AnsweringCluster.mount("crm/", "v1.0.0", "v1.0.0")));
        }
        answers(cluster.two, NO_ANSWER);
        CommandUser user = user(folder);

        CommandUser.Result usual = user.json(RELOAD + " --dry-run");
        CommandUser.Result named = user.json(RELOAD + " --dry-run --scope global");

        assertEquals("MOVE_ALONG", usual.text("/next/0/kind"));
        assertFalse(usual.texts("/next/0/arguments").contains("--scope"));
        assertTrue(named.texts("/next/0/arguments").contains("--scope"));
    }

    @Test
    void oneThatForwardsIsNotSilent(@TempDir Path folder) {
        answers(cluster.two, cluster.forwarded());

        CommandUser.Result plan = user(folder).json(RELOAD + " --dry-run").ends(0);

        assertEquals("GLOBAL", plan.text("/plan/choice/scope"));
    }
}
