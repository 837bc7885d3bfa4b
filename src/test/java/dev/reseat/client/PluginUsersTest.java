package dev.reseat.client;

import static dev.reseat.client.AnsweringCluster.connection;
import static dev.reseat.client.AnsweringCluster.data;
import static dev.reseat.client.AnsweringCluster.mount;
import static dev.reseat.client.AnsweringCluster.mounts;
import static dev.reseat.client.NamespaceServer.answer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.PluginUsers;
import dev.reseat.vault.snapshot.PluginUsers.Users;
import dev.reseat.vault.traits.Product;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Finds who uses a version, from the answers of a cluster.
class PluginUsersTest {
    private static final List<String> MAIN = List.of("db/ › main");

    @AutoClose private final AnsweringCluster cluster = new AnsweringCluster();

    private static Users users(Assessment now, String name) {
        Plugin row =
                now.snapshot().catalog().known().orElseThrow().plugins().stream()
                        .filter(p -> p.fullName().equals(name))
                        .findFirst()
                        .orElseThrow();
        return new PluginUsers(now).of(row);
    }

    private Assessment onVault() {
        return cluster.read(Product.VAULT_COMMUNITY, "2.0.1");
    }

    @Test
    void mountsOfAllNamespacesCountOnceHoweverManyNodesRunThem() {
        Assessment now = cluster.read();

        assertEquals(List.of("docs/", "team1/own/"), users(now, "docs v1.0.0").running());
        assertEquals("", users(now, "docs v1.0.0").unknown());
        assertEquals(List.of(), users(now, "docs v2.0.0").needing());
    }

    @Test
    void aVersionThatOnlyAStandbyRunsIsInUse() {
        cluster.two.put(" sys/mounts", mounts("v1.0.0", "v2.0.0"));

        assertEquals(List.of("docs/"), users(cluster.read(), "docs v2.0.0").running());
    }

    @Test
    void aMountThatIsOnlySetToAVersionNeedsItWithoutRunningIt() {
        cluster.one.put(" sys/mounts", mounts("v2.0.0", "v1.0.0"));

        Users users = users(cluster.read(), "docs v2.0.0");

        assertEquals(List.of(), users.running());
        assertEquals(List.of("docs/"), users.needing());
    }

    @Test
    void whatAMountOfAnotherNamespaceIsSetToCountsToo() {
        cluster.one.put("team1 sys/mounts", mounts("v2.0.0", "v1.0.0"));

        Users users = users(cluster.read(), "docs v2.0.0");

        assertEquals(List.of(), users.running());
        assertEquals(List.of("team1/docs/"), users.needing());
    }

    @Test
    void aConnectionRunsThePinnedVersionAndStillNeedsItsOwn() {
        cluster.one.put(
                " sys/plugins/pins",
                data(
                        """
                        "pinned_versions": [{"type": "database", "name": "oracle", "version": "v2.0.0"}]
                        """));
        for (String reported : List.of("v2.0.0", "")) {
            cluster.one.put(" db/config/main", connection("v1.0.0", reported));

            Assessment now = onVault();

            assertEquals(MAIN, users(now, "oracle v2.0.0").running());
            assertEquals(List.of(), users(now, "oracle v1.0.0").running());
            assertEquals(MAIN, users(now, "oracle v1.0.0").needing());
        }
    }

    @Test
    void withoutThePinsAConnectionThatReportsNothingMayRunAnyVersion() {
        cluster.one.deny(" sys/plugins/pins");
        assertEquals("", users(onVault(), "oracle v2.0.0").unknown());

        cluster.one.put(" db/config/main", connection("v1.0.0", ""));
        assertTrue(users(onVault(), "oracle v2.0.0").unknown().startsWith("pinned versions"));
    }

    @Test
    void connectionsThatTheTokenMayNotListAreUnknownAndNotNone() {
        cluster.one.deny(" db/config");

        Assessment now = cluster.read();

        assertEquals(List.of(), users(now, "oracle v1.0.0").running());
        assertEquals("the token lacks list on db/config", users(now, "oracle v1.0.0").unknown());
        assertEquals("", users(now, "docs v1.0.0").unknown());
    }

    @Test
    void aBuiltinOfAnotherNamespaceNeedsTheVersionThatItIsSetTo() {
        cluster.one.put("team1 sys/mounts", data(mount("own/", "v2.0.0", "v2.7.2+builtin")));
        assertEquals(List.of("team1/own/"), users(cluster.read(), "docs v2.0.0").needing());
    }

    @Test
    void onlyTheTableThatCouldUseAPluginCountsAsUnread() {
        cluster.one.put("team1 sys/auth", AnsweringCluster.error(500, "broken"));
        ClusterSnapshot snapshot = cluster.read().snapshot();
        assertEquals(List.of(), snapshot.unreadElsewhere(PluginType.SECRET));
        assertLinesMatch(
                List.of("team1 \\(.*500: “broken”\\)"), snapshot.unreadElsewhere(PluginType.AUTH));
    }

    @Test
    void aStandbyWithoutAnswerLeavesNoSettingUnread() {
        cluster.two.put("team1 sys/mounts", AnsweringCluster.error(500, "broken"));
        assertEquals(List.of(), cluster.read().snapshot().unreadElsewhere(PluginType.SECRET));
    }

    @Test
    void theSettingsAtAStandbyThatMissesChangesCountAsUnread() {
        cluster.one.put(
                " sys/health",
                answer(200, "{\"initialized\":true,\"sealed\":false,\"standby\":true}"));
        List<String> unread =
                cluster.read(Product.OPENBAO, "2.6.2")
                        .snapshot()
                        .unreadElsewhere(PluginType.SECRET);
        assertEquals(
                "team1 (a standby may have answered, which misses changes of a version)",
                unread.getFirst());
        assertEquals(
                List.of(),
                cluster.read().snapshot().unreadElsewhere(PluginType.SECRET),
                "2.7 learns them");
    }

    @Test
    void theConnectionsOfAnotherNamespaceAreUnreadIfItHasAnEngine() {
        assertEquals(List.of(), cluster.read().snapshot().unreadElsewhere(PluginType.DATABASE));
        cluster.one.put("team1 sys/mounts", mounts("v1.0.0", "v1.0.0"));
        assertEquals(
                List.of("team1/db/"),
                cluster.read().snapshot().unreadElsewhere(PluginType.DATABASE));
    }

    @Test
    void insideAChildNamespaceTheMountsOfTheRootAreNamedWithIt() {
        try (HttpCluster root = cluster.one.cluster(Product.OPENBAO, "2.7.2")) {
            Assessment inside =
                    Assessment.of(
                            PlayedCluster.last((HttpCluster) root.in(new Namespace("team1"))));
            assertEquals(List.of("own/", "root/docs/"), users(inside, "docs v1.0.0").running());
        }
    }
}
