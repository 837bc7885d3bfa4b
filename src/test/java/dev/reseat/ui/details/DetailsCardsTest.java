package dev.reseat.ui.details;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.OddEntries;
import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.fakes.SampleSettings;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.ui.kit.card.Action;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeReport;
import dev.reseat.vault.snapshot.NodeReports;
import dev.reseat.vault.snapshot.TokenFacts;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The cards of each kind of item: the answer first, and one recommended action.
class DetailsCardsTest extends DetailsSetup {
    private static final DetailsTarget CORP_CI = mount("auth/corp-ci/");

    private final Panel panel = new Panel(model, ZoneOffset.UTC, _ -> false);

    private static DetailsTarget mount(String path) {
        return new DetailsTarget.OfMount(new MountPath(path));
    }

    private List<Card> cards(ClusterSnapshot snapshot, DetailsTarget target, NodeReports words) {
        DetailsInput input =
                new DetailsInput(
                        target,
                        Assessment.of(snapshot),
                        words,
                        Optional.empty(),
                        (now, mounts) -> List.of(Plans.advice(now, mounts)),
                        SampleCluster.READ);
        return input.content().cards(panel).stream().filter(c -> !c.empty()).toList();
    }

    private List<Card> cards(ClusterSnapshot snapshot, DetailsTarget target) {
        return cards(snapshot, target, NodeReports.NONE);
    }

    /// The fold that says why a mount runs its version.
    private String reasons(ClusterSnapshot snapshot, DetailsTarget target) {
        DetailsInput input =
                new DetailsInput(
                        target,
                        Assessment.of(snapshot),
                        NodeReports.NONE,
                        Optional.empty(),
                        (now, mounts) -> List.of(Plans.advice(now, mounts)),
                        SampleCluster.READ);
        return input.content().folded(panel).getLast().text();
    }

    private String first(ClusterSnapshot snapshot, DetailsTarget target) {
        return said(cards(snapshot, target).getFirst());
    }

    /// The text of a card and its buttons; the recommended one with an exclamation mark.
    private static String said(Card card) {
        String buttons =
                card.actions().stream()
                        .map(a ->
                                (a.kind() == Action.Kind.RECOMMENDED ? "\n! " : "\n- ") + a.text())
                        .collect(Collectors.joining());
        return card.text() + buttons;
    }

    private static String card(List<Card> cards, String id) {
        return cards.stream()
                .filter(c -> c.id().equals(id))
                .map(DetailsCardsTest::said)
                .findFirst()
                .orElse("");
    }

    /// All reachable nodes report this build.
    private static NodeReports all(PluginBuild build) {
        return new NodeReports(
                SampleNodes.all().stream().map(n -> new NodeReport(n, said(n, build))).toList());
    }

    private static NodeReport.Said said(Node node, PluginBuild build) {
        return node.failure().isPresent()
                ? new NodeReport.Said.Read(
                        new MountReading.NotReadable(node.failure().get()), SampleCluster.READ)
                : new NodeReport.Said.Read(
                        new MountReading.Own(build, build.version(), ""), SampleCluster.READ);
    }

    private static ClusterSnapshot downEverywhere(String mount) {
        ClusterSnapshot troubled = TroubledCluster.snapshot();
        List<ExternalMounts.Row> rows =
                troubled.external().rows().stream()
                        .map(r ->
                                r.mount().path().value().equals(mount)
                                        ? new ExternalMounts.Row(
                                                r.node(),
                                                r.mount(),
                                                r.plugin(),
                                                r.running(),
                                                "out of order",
                                                false)
                                        : r)
                        .toList();
        return troubled.withExternal(
                new Part.Known<>(new ExternalMounts(rows, List.of()), SampleCluster.READ));
    }

    @Test
    void aMountThatIsDownAtOneNodeIsRepairedThere() {
        List<Card> cards = cards(TroubledCluster.snapshot(), CORP_CI, all(SampleCluster.CORP_NEW));
        assertEquals(
                """
                Why is it down on bao-3?
                The plugin didn’t start on bao-3. Read the server’s log there for the cause. Check every node for the same cause.
                no handler for route "auth/corp-ci/login". route entry found, but backend is nil.
                ! Reload on bao-3…\
                """,
                said(cards.getFirst()));

        assertEquals(
                """
                NODES
                bao-3: doesn’t respond
                bao-4: unknown: no answer within 10 s
                3 others: v0.9.2
                - Refresh\
                """,
                card(cards, "details-nodes"));
        assertEquals(
                List.of("details-why", "details-nodes", "details-facts"),
                cards.stream().map(Card::id).toList());
    }

    @Test
    void onlyATokenWithLimitedUsesHearsOfItsLastRequests() {
        NodeReports awaited =
                new NodeReports(
                        SampleNodes.all().stream()
                                .map(n -> new NodeReport(n, new NodeReport.Said.Awaited()))
                                .toList());
        ClusterSnapshot limited =
                SampleCluster.full()
                        .withToken(
                                new Part.Known<>(
                                        new TokenFacts(
                                                "alex",
                                                List.of("p"),
                                                null,
                                                7,
                                                Namespace.ROOT,
                                                "",
                                                false),
                                        SampleCluster.READ));

        assertTrue(
                card(cards(limited, CORP_CI, awaited), "details-nodes").contains("last requests"));
        assertFalse(
                card(cards(SampleCluster.full(), CORP_CI, awaited), "details-nodes")
                        .contains("last requests"));
    }

    @Test
    void standbysThatRunNoPluginsAreNoTrouble() {
        List<NodeReport> reports = new ArrayList<>(all(SampleCluster.CORP_NEW).all());
        for (int i = 1; i < reports.size(); i++) {
            String why = "standbys of this server don’t run plugins";
            reports.set(i, new NodeReport(reports.get(i).node(), new NodeReport.Said.NoWord(why)));
        }
        assertEquals(
                """
                NODES
                bao-0: v0.9.2
                4 others: standbys of this server don’t run plugins
                - Refresh\
                """,
                card(
                        cards(SampleCluster.full(), CORP_CI, new NodeReports(reports)),
                        "details-nodes"));
    }

    /// One node is out of reach, so the reload is global, and the standbys can't go first.
    @Test
    void aMountThatIsDownEverywhereIsReloadedEverywhere() {
        assertEquals(
                """
                Why is it down?
                The server reports this error.
                out of order
                Remove what has made auth/corp-ci/ fail. The server log may say more. Check every node for the same cause.
                A write can crash bao-1, bao-2, bao-3 once the active node stores it, because auth/corp-ci/ is down there too. \
                Pause the clients that write to auth/corp-ci/, until it responds on all nodes.
                ! Reload this mount…\
                """,
                first(downEverywhere("auth/corp-ci/"), CORP_CI));
    }

    @Test
    void aMountThatIsDownTriesItsVersionAndMayReturnToOneThatAPastReloadSawWorking() {
        past.whole(PastRun.partial());
        ClusterSnapshot down = downEverywhere("auth/corp/");
        connect();
        snapshots.publish(down);
        opening.open(mount("auth/corp/"));

        assertEquals(
                """
                Why is it down?
                The server reports this error.
                out of order
                Remove what has made auth/corp/ fail. The server log may say more. Check every node for the same cause.
                A write can crash bao-1, bao-2, bao-3 once the active node stores it, because auth/corp/ is down there too. \
                Pause the clients that write to auth/corp/, until it responds on all nodes.
                ! Reload this mount…
                - Go back to v0.9.1…\
                """,
                said(model.cards().getFirst()));
    }

    @Test
    void aMountThatNeedsAReloadIsRecommendedOnlyWhileNothingIsDown() {
        String said =
                """
                Why is it still v0.9.1?
                A change takes effect only when the mount is reloaded. A reload of this mount would start v0.9.2 \
                (sha256 c3d41f0a…).
                """;
        DetailsTarget corp = mount("auth/corp/");
        assertEquals(said + "! Reload this mount…", first(SampleCluster.full(), corp));
        String wait =
                "Start corp-sso v0.9.2 on no other mount until a reload of auth/corp-ci/ has succeeded.\n";
        assertEquals(said + wait + "- Reload this mount…", first(TroubledCluster.snapshot(), corp));
    }

    @Test
    void aMountThatDiffersOnANodeIsReloadedThere() {
        assertEquals(
                """
                Why do its nodes differ?
                bao-1 runs v1.4.2, the active node v1.5.0.
                - Reload on bao-1…\
                """,
                first(TroubledCluster.snapshot(), mount("acme/")));
    }

    @Test
    void whatIsUnknownNamesTheMissingRight() {
        assertEquals(
                """
                Why is its state unknown?
                What a reload would start is unknown: the catalog can’t be read: the token lacks read on \
                sys/plugins/catalog. Ask for a policy with read on sys/plugins/catalog.\
                """,
                reasons(SampleCluster.denied(), mount("acme/"))
                        .lines()
                        .limit(2)
                        .collect(Collectors.joining("\n")));
    }

    @Test
    void aHealthyMountBeginsWithItsFacts() {
        assertEquals(
                """
                Build agents
                Plugin: corp-sso
                Version: v0.9.2
                sha256: %s
                Accessor: auth_corp-sso_bfe6
                Namespace: team-payments\
                """
                        .formatted(SampleCluster.CORP_NEW.sha256()),
                first(SampleCluster.full(), CORP_CI));
        assertTrue(
                reasons(SampleCluster.full(), CORP_CI)
                        .startsWith(
                                "Why this version?\nIt runs v0.9.2, as configured, so it needs no reload."));
    }

    @Test
    void seldomUsedSettingsAppearOnlyIfTheyAreSet() {
        Mount kv = Example.mount("secret/", "kv", "", Example.build("v2.7.2+builtin.bao"));

        assertEquals(
                """
                SETTINGS
                Options: version=1
                Default TTL: system default
                Max TTL: system default
                Replication: replicated
                Seal wrap: no\
                """,
                MountCards.settings(kv.with(SampleSettings.usual(Map.of()))).text());
        assertEquals(
                """
                SETTINGS
                Options: region=eu version=2
                Default TTL: 1 h 30 min
                Max TTL: 768 h
                Replication: local
                Seal wrap: yes
                Force no cache: yes
                External entropy access: yes\
                """,
                MountCards.settings(
                                kv.with(
                                        SampleSettings.tuned(
                                                Map.of("version", "2", "region", "eu"))))
                        .text());
        assertTrue(MountCards.settings(kv).empty(), "unknown settings aren't the defaults");
    }

    @Test
    void aVersionNamesItsFileIfTheTokenMayReadIt() {
        ClusterSnapshot full = SampleCluster.full();
        Catalog catalog = full.catalog().known().orElseThrow();
        Plugin newest = catalog.versions(PluginType.AUTH, "corp-sso").getFirst();
        List<Card> cards =
                cards(
                        full.withCatalog(
                                Example.known(
                                        catalog.with(Map.of(newest, "corp-sso-0.9.2"), Set.of()))),
                        CORP_SSO);

        assertTrue(card(cards, "details-version-0").contains("File: corp-sso-0.9.2"));
        assertFalse(card(cards, "details-version-1").contains("File"));
    }

    @Test
    void aMountOfAnotherNamespaceIsNotMistakenForOneHere() {
        assertEquals(
                """
                No longer exists
                There is no mount at auth/elsewhere/ in the namespace team-payments. It was removed or moved, or this \
                token can no longer see it.\
                """,
                first(SampleCluster.full(), mount("auth/elsewhere/")));
    }

    @Test
    void ofAPartOfTheServerNothingElseWasChecked() {
        assertEquals(
                """
                Why is it never reloaded?
                It is part of the server itself, which a reload doesn’t restart. It changes when the server is upgraded.\
                """,
                reasons(SampleCluster.full(), mount("sys/")));
    }

    @Test
    void anEngineNamesTheConnectionThatCannotOpenAgain() {
        assertEquals(
                """
                Why can’t a connection open again?
                oracle-db v0.10.0 isn’t in the catalog, so the connection oracle-main can’t open again. If it is open, it works until the next reload, unseal or failover.
                The catalog lacks oracle-db v0.10.0. Register it, or move db-ledger/ › oracle-main to another version. Then request credentials to be sure. Delete a connection only if nobody needs it.\
                """,
                first(SampleCluster.withUnregisteredConnection(), mount("db-ledger/")));
    }

    @Test
    void connectionsStandWithTheirEngineAndTheirPlugin() {
        assertEquals(
                """
                DATABASE CONNECTIONS
                Reloading this mount closes all its connections. Each one tries to reopen when it is next used.
                Reseat can’t see which binary a database connection runs, nor its version if it was opened without one. After you register a rebuild, reload its engine.
                archive: postgresql-database-plugin, set to no version
                oracle-main: oracle-db, set to v0.11.0\
                """,
                card(cards(SampleCluster.full(), mount("db-ledger/")), "details-connections"));
        DetailsTarget oracle = new DetailsTarget.OfPlugin(PluginType.DATABASE, "oracle-db");
        assertEquals(
                "DATABASE CONNECTIONS\n"
                        + Databases.unseenBuild(SampleCluster.full().traits())
                        + ".\ndb-ledger/ › oracle-main: oracle-db, set to v0.11.0",
                card(cards(SampleCluster.full(), oracle), "details-connections"));
    }

    @Test
    void aPluginCallsAConnectionRunningOnlyIfTheServerReportsItAndNoFailureStands() {
        MountPath engine = new MountPath("db-ledger/");
        List<DatabaseConnection> all =
                List.of(
                        new DatabaseConnection(engine, "broken", "oracle-db", "v0.11.0", "v0.11.0"),
                        new DatabaseConnection(engine, "closed", "oracle-db", "v0.11.0", ""),
                        new DatabaseConnection(engine, "good", "oracle-db", "v0.11.0", "v0.11.0"),
                        new DatabaseConnection(engine, "untold", "oracle-db", "v0.11.0", null));
        ClusterSnapshot snapshot =
                SampleCluster.full()
                        .withDatabases(Example.known(new Databases(all, List.of(), false)));
        FailedReload failure =
                new FailedReload(
                        new MountLocation(snapshot.namespace(), engine),
                        "broken",
                        "",
                        "oracle-db",
                        new FailedReload.At("bao-0", SampleCluster.ADDRESS, false),
                        new PluginBuild("v0.11.0", ""),
                        Set.of(),
                        FailedReload.Sign.NAMED,
                        SampleCluster.READ,
                        "Login refused.",
                        "Login refused.",
                        "run-1",
                        false,
                        0);
        List<Card> cards =
                new DetailsInput(
                                new DetailsTarget.OfPlugin(PluginType.DATABASE, "oracle-db"),
                                Assessment.of(snapshot)
                                        .with(FailedReloads.NONE.withNewer(List.of(failure))),
                                NodeReports.NONE,
                                Optional.empty(),
                                (_, _) -> List.of(),
                                SampleCluster.READ)
                        .content()
                        .cards(panel);

        assertEquals(
                List.of(
                        "Running it: db-ledger/ › good.",
                        "Failed with it: db-ledger/ › broken.",
                        "Set to use it: db-ledger/ › closed, db-ledger/ › untold."),
                card(cards, "details-version-0").lines().filter(l -> l.contains("›")).toList());
        assertEquals(
                List.of(
                        "db-ledger/ › broken: oracle-db, set to v0.11.0 · last reload failed",
                        "db-ledger/ › closed: oracle-db, set to v0.11.0",
                        "db-ledger/ › good: oracle-db, set to v0.11.0, runs v0.11.0",
                        "db-ledger/ › untold: oracle-db, set to v0.11.0"),
                card(cards, "details-connections")
                        .lines()
                        .filter(l -> l.startsWith("db-"))
                        .toList());
    }

    @Test
    void ofAPluginDownBeatsNeedsReloadAndEachVersionListsItsMounts() {
        assertEquals(
                "2 mounts need a reload\n! Reload 2 mounts…",
                first(SampleCluster.full(), CORP_SSO));
        List<Card> cards = cards(TroubledCluster.snapshot(), CORP_SSO);
        assertEquals("1 mount is down\n! Reload on bao-3…", said(cards.getFirst()));
        assertEquals(
                """
                v0.9.2
                sha256: %s
                auth/corp-ci/: down on bao-3\
                """
                        .formatted(SampleCluster.CORP_NEW.sha256()),
                card(cards, "details-version-0"));
        assertEquals(
                """
                v0.9.1
                sha256: %s
                auth/corp-partners/: needs reload
                auth/corp/: needs reload
                - Move 1 mount here…\
                """
                        .formatted(SampleCluster.CORP_OLD.sha256()),
                card(cards, "details-version-1"));
    }

    @Test
    void aNodeBeginsWithItsTrouble() {
        assertEquals(
                """
                Why is it unreachable?
                No answer from https://bao-4.eu.example.com:8200 within 10 s. Check that the server is up and that no \
                proxy or firewall drops the connection, then try again.
                - Hide this node\
                """,
                first(SampleCluster.full(), node(4)));
        assertEquals(
                """
                1 mount is down here
                auth/corp-ci/: down on bao-3
                ! Reload on bao-3…\
                """,
                first(TroubledCluster.snapshot(), node(3)));
        assertEquals("details-facts", cards(SampleCluster.full(), node(1)).getFirst().id());
    }

    @Test
    void aSealedNodeAndALateEchoAreSaidFirst() {
        assertEquals(
                "It is sealed and runs no plugins", first(with(SealStatus.SEALED, 0), node(2)));
        assertEquals(
                "Its last heartbeat came 38 s ago", first(with(SealStatus.UNSEALED, 38), node(2)));
    }

    /// The third node in another state.
    private static ClusterSnapshot with(SealStatus seal, int silentFor) {
        Node n = SampleNodes.node(2);
        return SampleCluster.withNode(
                2,
                new Node(
                        n.name(),
                        n.apiAddress(),
                        n.asked(),
                        n.role(),
                        seal,
                        n.version(),
                        SampleNodes.echo(silentFor),
                        null,
                        n.clusterAddress()));
    }

    private String odd(String plugin) {
        return cards(OddEntries.snapshot(), new DetailsTarget.OfPlugin(PluginType.SECRET, plugin))
                .stream()
                .map(DetailsCardsTest::said)
                .collect(Collectors.joining("\n"));
    }

    @Test
    void anEntryThatAnOldMountMayRunIsNotCalledUnused() {
        String said = odd("old-pki");
        assertTrue(said.contains("legacy/ may run it"), said);
        assertFalse(said.contains("No mount"), said);
    }

    @Test
    void noMoveIsOfferedThatWouldChangeNothing() {
        assertFalse(odd("kv").contains("- Move"), odd("kv"));
        assertFalse(odd("docs").contains("- Move"), odd("docs"));
    }
}
