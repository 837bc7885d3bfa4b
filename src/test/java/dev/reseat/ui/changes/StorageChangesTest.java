package dev.reseat.ui.changes;

import static dev.reseat.ui.changes.ChangedSample.known;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SampleNodes;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.FailedRequest;
import dev.reseat.vault.answer.RequiredRight;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.Raft;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Changes among catalog entries, database connections and raft members, and what is none.
class StorageChangesTest {
    private static final MountPath LEDGER = MountPath.secret("db-ledger");
    private static final Databases SAMPLE = SampleCluster.full().databases().known().orElseThrow();
    private static final Raft RAFT = SampleCluster.full().raft().known().orElseThrow();

    private static List<Change> changes(ClusterSnapshot before, ClusterSnapshot now) {
        return SnapshotComparison.of(Assessment.of(before), Assessment.of(now));
    }

    private static List<String> lines(ClusterSnapshot before, ClusterSnapshot now) {
        return changes(before, now).stream()
                .map(c -> c.subject().label() + ": " + ChangeLine.what(c))
                .toList();
    }

    private static List<String> lines(Databases now) {
        return lines(SampleCluster.full(), SampleCluster.full().withDatabases(known(now)));
    }

    private static List<String> lines(Raft now) {
        return lines(SampleCluster.full(), SampleCluster.full().withRaft(known(now)));
    }

    private static DatabaseConnection connection(
            String name, String plugin, String version, @Nullable String running) {
        return new DatabaseConnection(LEDGER, name, plugin, version, running);
    }

    private static Databases databases(DatabaseConnection... all) {
        return new Databases(List.of(all), List.of(), false);
    }

    @Test
    void aFailureThatTheHistoryRemembersIsNoChange() {
        ReloadPlan plan = Plans.changing(Example.VAULT_1_20, ReloadScope.LOCAL, Pace.TOGETHER, 1);
        FakeRuns runs = FakeRuns.willing();
        runs.start(plan, _ -> {});
        runs.sent(0).answered(0, RecordedCalls.failed("docs-0/")).seen(0, 0, Plans.NEW).closed();
        Mount mount = Example.mount("docs-0/", "docs", Plans.NEW.version(), Plans.NEW);
        Assessment read =
                Assessment.of(Example.snapshot(Example.VAULT_1_20, List.of(mount), Plans.ROWS));
        Assessment remembered =
                read.with(
                        new FailedReloads(
                                Ledger.of(runs.run()).open(),
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(),
                                "",
                                ""));

        assertEquals(1, remembered.failed());
        assertEquals(List.of(), SnapshotComparison.of(read, remembered));
    }

    /// Neither version nor checksum tell.
    @Test
    void aVersionThatWasRegisteredAgainWithOtherArgumentsIsListed() {
        Catalog catalog = SampleCluster.full().catalog().known().orElseThrow();
        Plugin row = catalog.plugins().getFirst();
        ClusterSnapshot now =
                SampleCluster.full().withCatalog(known(catalog.with(Map.of(), Set.of(row))));

        assertEquals(
                List.of(
                        Subject.of(row).label()
                                + ": registered again with other arguments, which its mounts use after a reload"),
                lines(SampleCluster.full(), now));
        assertEquals(List.of(), lines(now, now));
    }

    @Test
    void aConnectionThatAsksForAnotherVersionOrPluginIsListedWithBoth() {
        assertEquals(
                List.of(
                        "db-ledger/: not in catalog, was as configured",
                        "db-ledger/ › archive: uses mysql-database-plugin, was postgresql-database-plugin",
                        "db-ledger/ › oracle-main: set to v0.12.0, was v0.11.0"),
                lines(
                        databases(
                                connection("archive", "mysql-database-plugin", "", null),
                                connection("oracle-main", "oracle-db", "v0.12.0", null))));
    }

    @Test
    void whatAConnectionRunsIsComparedWhereTheServerTellsItBothTimes() {
        Databases v1 = databases(connection("oracle-main", "oracle-db", "", "v0.11.0"));
        Databases v2 = databases(connection("oracle-main", "oracle-db", "", "v0.12.0"));
        Databases untold = databases(connection("oracle-main", "oracle-db", "", null));
        ClusterSnapshot before = SampleCluster.full().withDatabases(known(v1));
        assertEquals(
                List.of("db-ledger/ › oracle-main: runs v0.12.0, was v0.11.0"),
                lines(before, before.withDatabases(known(v2))));
        assertEquals(List.of(), lines(before, before.withDatabases(known(untold))));
    }

    @Test
    void connectionsThatComeAndGoLeadToTheirEngine() {
        Databases other =
                databases(
                        SAMPLE.connections().getFirst(),
                        connection("reports", "oracle-db", "v0.11.0", null));
        assertEquals(
                List.of(
                        "db-ledger/ › reports: connection added (oracle-db)",
                        "db-ledger/ › oracle-main: connection removed (oracle-db)"),
                lines(other));
        Change first =
                changes(SampleCluster.full(), SampleCluster.full().withDatabases(known(other)))
                        .getFirst();
        assertEquals(new DetailsTarget.OfMount(LEDGER), first.subject().opened());
        assertEquals("db-ledger/ › reports", first.subject().identity());
        assertEquals(
                "Changed at 14:03:11: reports connection added (oracle-db).",
                ChangeLine.sentence(first, ChangeLog.NONE, ZoneOffset.UTC));
    }

    @Test
    void anEngineThatDoesNotShowAllProvesNothingAboutWhichConnectionsThereAre() {
        VaultFailure denied =
                new VaultFailure.Denied(
                        new FailedRequest(
                                "GET", new NodeAddress("https://bao-0:8200"), "sys/mounts"),
                        new RequiredRight("list", "db-ledger/config"));
        Databases closed =
                new Databases(List.of(), List.of(new Databases.Closed(LEDGER, denied)), false);
        assertEquals(List.of(), lines(closed));
        assertEquals(List.of(), lines(new Databases(List.of(), List.of(), true)));
        assertEquals(2, lines(databases()).size());
    }

    @Test
    void aConnectionOfWhichOnlyTheNameCouldBeReadHasNotChanged() {
        assertEquals(
                List.of(),
                lines(
                        new Databases(
                                SAMPLE.connections().stream()
                                        .map(c -> DatabaseConnection.named(c.engine(), c.name()))
                                        .toList(),
                                List.of(),
                                false)));
    }

    @Test
    void anEngineThatIsGoneIsOneChangeWithoutThoseOfItsConnections() {
        List<Mount> without =
                SampleCluster.full().secrets().known().orElseThrow().stream()
                        .filter(m -> !m.path().equals(LEDGER))
                        .toList();
        assertEquals(
                List.of("db-ledger/: unmounted (database)"),
                lines(
                        SampleCluster.full(),
                        SampleCluster.full()
                                .withSecrets(known(without))
                                .withDatabases(known(Databases.NONE))));
    }

    private static Raft with(List<Raft.Server> servers) {
        return new Raft(servers, RAFT.pulses());
    }

    @Test
    void membersThatJoinLeaveOrGainAVoteAreListed() {
        List<Raft.Server> servers = new ArrayList<>(RAFT.servers());
        servers.set(3, new Raft.Server("bao-3", servers.get(3).address(), false, false));
        servers.removeLast();
        servers.add(new Raft.Server("bao-9", "bao-9.eu.example.com:8201", false, false));
        assertEquals(
                List.of("bao-3: non-voter, was voter", "bao-9: joined raft", "bao-4: left raft"),
                lines(with(servers)));
        Change gone =
                changes(SampleCluster.full(), SampleCluster.full().withRaft(known(with(servers))))
                        .getLast();
        NodeAddress four = SampleNodes.all().getLast().apiAddress();
        assertEquals(new DetailsTarget.OfNode(four), gone.subject().opened());
        assertEquals(four, gone.subject().identity());
    }

    @Test
    void whoLeadsAndHowFarTheOthersLagIsNoChangeOfTheStorage() {
        List<Raft.Server> servers = new ArrayList<>();
        RAFT.servers()
                .forEach(s ->
                        servers.add(
                                new Raft.Server(
                                        s.id(), s.address(), s.id().equals("bao-1"), s.voter())));
        Map<String, Raft.Pulse> pulses = new HashMap<>();
        RAFT.pulses()
                .known()
                .orElseThrow()
                .forEach((id, p) ->
                        pulses.put(
                                id,
                                new Raft.Pulse(p.healthy(), p.lastContact(), p.lastIndex() + 7)));
        assertEquals(List.of(), lines(new Raft(servers, known(pulses))));
    }

    @Test
    void aMemberThatIsHealthyAgainIsListedUnlessItsNodeTellsIt() {
        Map<String, Raft.Pulse> pulses = new HashMap<>(RAFT.pulses().known().orElseThrow());
        pulses.put("bao-4", new Raft.Pulse(true, null, 88_412));
        Raft healed = new Raft(RAFT.servers(), known(pulses));
        assertEquals(List.of("bao-4: healthy in raft, was not healthy in raft"), lines(healed));
        assertEquals(
                List.of("bao-4: joined"),
                lines(SampleCluster.fourNodes(), SampleCluster.full().withRaft(known(healed))));
    }
}
