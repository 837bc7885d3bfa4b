package dev.reseat.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.traits.Product;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import mockwebserver3.MockResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Reads the external mounts of all namespaces in a cluster of two nodes.
class ExternalMountsTest {
    @AutoClose private final NamespaceServer active = new NamespaceServer();
    @AutoClose private final NamespaceServer standby = new NamespaceServer();

    @BeforeEach
    void twoNodes() {

        active.put(
                " sys/ha-status",
                NamespaceServer.answer(
                        200,
                        PlayedCluster.nodes(
                                PlayedCluster.node("one", active.address(), true),
                                PlayedCluster.node("two", standby.address(), false))));
        health(active, false);
        health(standby, true);
        active.put(" sys/mounts", external("docs/", "v2"));
        standby.put(" sys/mounts", external("docs/", "v1"));
        active.put("team1 sys/mounts", external("own/", "v1"));
        standby.put("team1 sys/mounts", external("own/", "v1"));
    }

    private static void health(NamespaceServer node, boolean standby) {
        node.put(
                " sys/health",
                NamespaceServer.answer(
                        200,
                        "{\"initialized\":true,\"sealed\":false,\"standby\":" + standby + "}"));
    }

    private static MockResponse external(String path, String version) {
        return NamespaceServer.answer(
                200,
                """
                {"data": {
                  "%s": {"type": "docs", "running_plugin_version": "%s", "running_sha256": "ab"},
                  "kv/": {"type": "kv", "running_plugin_version": "v2.7.2+builtin.bao"}
                }}
                """
                        .formatted(path, version));
    }

    private List<String> rows(ExternalMounts found) {
        return found.rows().stream()
                .map(r ->
                        (r.node().equals(active.address()) ? "one " : "two ")
                                + r.mount().seenFrom(Namespace.ROOT)
                                + " "
                                + r.running().version())
                .sorted()
                .toList();
    }

    @Test
    void aStandbyThatHasAnAccessorAtAnotherPathHasMissedItsMove() {
        String table =
                "{\"data\": {\"%s\": {\"type\": \"docs\", \"accessor\": \"docs_1\", \"running_plugin_version\": \"v1\", \"running_sha256\": \"ab\"}}}";
        active.put(" sys/mounts", NamespaceServer.answer(200, table.formatted("sales/")));
        standby.put(" sys/mounts", NamespaceServer.answer(200, table.formatted("crm/")));
        ExternalMounts found = active.cluster().readExternalMounts();
        assertEquals(
                List.of("one sales/ v1", "one team1/own/ v1", "two team1/own/ v1"), rows(found));
        assertEquals(
                List.of("two"),
                found.missedMoves().of(new MountLocation(Namespace.ROOT, new MountPath("sales/"))));
    }

    @Test
    void eachNodeIsAskedForItsOwnMountsInAllNamespaces() {
        ExternalMounts found = active.cluster().readExternalMounts();

        assertEquals(
                List.of("one docs/ v2", "one team1/own/ v1", "two docs/ v1", "two team1/own/ v1"),
                rows(found));
        assertEquals(List.of(), found.gaps());
    }

    @Test
    void fromAChildNamespaceItsParentsAndSiblingsAreReadToo() {
        assertEquals(
                rows(active.cluster().readExternalMounts()),
                rows(active.cluster().in(new Namespace("team2")).readExternalMounts()));
    }

    @Test
    void whereStandbysRunNoPluginsOnlyTheActiveNodeIsAsked() {
        assertEquals(
                List.of("one docs/ v2", "one team1/own/ v1"),
                rows(active.cluster(Product.OPENBAO, "2.4.4").readExternalMounts()));
    }

    @Test
    void aStandbyThatForwardsEverythingRunsNothing() {
        MockResponse redirect =
                new MockResponse.Builder()
                        .code(307)
                        .addHeader("Location", active.address() + "/v1/sys/mounts")
                        .build();
        for (String namespace : List.of("", "team1", "team1/blue", "team2")) {
            standby.put(namespace + " sys/mounts", redirect);
            standby.put(namespace + " sys/auth", redirect);
        }

        ExternalMounts found = active.cluster().readExternalMounts();

        assertEquals(List.of("one docs/ v2", "one team1/own/ v1"), rows(found));
        assertEquals(List.of(), found.gaps());
    }

    @Test
    void whatCannotBeReadIsOneGapEach() {
        for (NamespaceServer node : List.of(active, standby)) {
            node.deny("team2 sys/mounts");
            node.deny("team2 sys/internal/ui/mounts");
        }
        standby.close();

        ExternalMounts found = active.cluster().readExternalMounts();

        assertEquals(List.of("one docs/ v2", "one team1/own/ v1"), rows(found));
        assertEquals(
                List.of(
                        "team2: the token lacks read on sys/mounts",
                        "two: no server answers at " + standby.address()),
                found.gaps());
        assertEquals(Map.of(found.gaps().getLast(), "two"), found.nodeByGap());
    }

    @Test
    void aTokenOfAChildNamespaceSeesWhatIsBelowIt() {
        active.deny(" sys/namespaces");
        active.deny(" sys/internal/ui/namespaces");

        ExternalMounts found = active.cluster().in(new Namespace("team1")).readExternalMounts();

        assertEquals(List.of("one team1/own/ v1", "two team1/own/ v1"), rows(found));
        assertEquals(
                List.of("child namespaces of root: the token lacks list on sys/namespaces"),
                found.gaps());
    }

    @Test
    void ofManyNamespacesSomeAreLeftOutAndThatIsSaid() {
        active.children(
                "", IntStream.range(0, 300).mapToObj(i -> "n" + i + "/").toArray(String[]::new));

        ExternalMounts found = active.cluster(Product.OPENBAO, "2.4.4").readExternalMounts();

        assertEquals("namespaces after the first 200", found.gaps().getLast());
    }

    @Test
    void aRefreshReadsThemLastAndTheNextOneKeepsThem() {
        HttpCluster cluster = active.cluster();
        ClusterSnapshot first = last(cluster);
        int before = standby.requests();
        ClusterSnapshot second = last(cluster);
        int kept = standby.requests() - before;
        cluster.clearCaches();
        last(cluster);

        assertEquals(4, first.external().rows().size());
        assertEquals(first.external(), second.external());
        // Two lists in each of four namespaces, which also say what the two mounts run.
        assertEquals(kept + 8 - 2, standby.requests() - before - kept);
    }

    private static ClusterSnapshot last(HttpCluster cluster) {
        AtomicReference<ClusterSnapshot> last = new AtomicReference<>();
        cluster.read(last::set);
        return last.get();
    }
}
