package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.ui.board.content.NodeCard;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The header's lamps and their count say what the nodes' cards say.
class HeaderNodesTest {
    private static final PluginBuild OLD = Example.build("v1.0.0");
    private static final PluginBuild NEW = Example.build("v2.0.0");

    private static ClusterSnapshot withStandbysOn(PluginBuild build) {
        return Example.snapshot(
                        Example.BAO_2_7,
                        List.of(Example.mount("docs/", "docs", NEW)),
                        List.of(
                                Example.row("docs/", "docs", OLD),
                                Example.row("docs/", "docs", NEW)))
                .withExternal(
                        Example.known(
                                Example.external(
                                        Example.running("bao-0", "", "docs/", NEW),
                                        Example.running("bao-1", "", "docs/", build),
                                        Example.running("bao-2", "", "docs/", build))));
    }

    /// @param connection empty if the mount itself has failed, as by a test read
    private static Assessment failedAt(String node, String connection) {
        FailedReload failure =
                new FailedReload(
                        new MountLocation(Namespace.ROOT, new MountPath("docs/")),
                        connection,
                        "",
                        "docs",
                        new FailedReload.At(node, Example.address(node), true),
                        NEW,
                        Set.of(NEW),
                        FailedReload.Sign.NAMED,
                        Example.START,
                        "no license",
                        "no license",
                        "run",
                        false,
                        0);
        return Assessment.of(withStandbysOn(NEW))
                .with(FailedReloads.NONE.withNewer(List.of(failure)));
    }

    private static void assertShows(Assessment now, String count, String... words) {
        HeaderFacts header =
                HeaderFacts.of(
                        new FakeCluster(now.snapshot()).connection(Environment.STAGING),
                        List.of(),
                        now,
                        false,
                        Example.START);
        List<BadgeText> cards =
                NodeCard.of(now, Example.START).stream().map(NodeCard::seen).toList();

        assertEquals(count, header.nodes());
        assertEquals(List.of(words), header.lamps().stream().map(BadgeText::word).toList());
        assertEquals(List.of(words), cards.stream().map(BadgeText::word).toList());
        assertEquals(
                cards.stream().map(BadgeText::tone).toList(),
                header.lamps().stream().map(BadgeText::tone).toList());
    }

    @Test
    void aHealthyClusterIsOnlyCounted() {
        assertShows(
                Assessment.of(withStandbysOn(NEW)),
                "3 nodes",
                "reachable",
                "reachable",
                "reachable");
    }

    @Test
    void nodesThatWaitForTheirReloadAreNotUnhealthy() {
        assertShows(
                Assessment.of(withStandbysOn(OLD)),
                "3 nodes · 2 differ",
                "reachable",
                "1 mount differs",
                "1 mount differs");
    }

    @Test
    void aConnectionThatCannotStartItsPluginMarksTheActiveNode() {
        assertShows(
                withConnectionThatRuns(null),
                "3 nodes · 1 with a failure",
                "1 connection failed",
                "reachable",
                "reachable");
        assertShows(
                withConnectionThatRuns("v1.0.0"), "3 nodes", "reachable", "reachable", "reachable");
    }

    private static Assessment withConnectionThatRuns(@Nullable String version) {
        DatabaseConnection main =
                new DatabaseConnection(new MountPath("db/"), "main", "pg", "v1.0.0", version);
        return Assessment.of(
                Example.snapshot(Example.VAULT_1_20, List.of(), List.of())
                        .withDatabases(
                                Example.known(new Databases(List.of(main), List.of(), false))));
    }

    @Test
    void aFailedTestReadMarksItsNode() {
        assertShows(
                failedAt("bao-1", ""),
                "3 nodes · 1 with a failure",
                "reachable",
                "1 mount failed",
                "reachable");
    }

    @Test
    void aFailedConnectionMarksItsNodeWhileThatIsActive() {
        assertShows(
                failedAt("bao-0", "main"),
                "3 nodes · 1 with a failure",
                "1 connection failed",
                "reachable",
                "reachable");
        assertShows(failedAt("bao-1", "main"), "3 nodes", "reachable", "reachable", "reachable");
    }
}
