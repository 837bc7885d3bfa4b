package dev.reseat.app;

import static java.util.Map.entry;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.app.copy.CopyFile;
import dev.reseat.app.files.PreferencesFile;
import dev.reseat.app.files.SeenClusters;
import dev.reseat.app.files.TemporaryMountsFile;
import dev.reseat.app.system.SystemClock;
import dev.reseat.cli.CommandUser;
import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.StoredFacts;
import dev.reseat.history.RunReports;
import dev.reseat.history.SqliteJournal;
import dev.reseat.profile.ClusterIdentity;
import dev.reseat.profile.ClusterMemory;
import dev.reseat.profile.Directories;
import dev.reseat.profile.SavedConnection;
import dev.reseat.reload.Check;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.reload.rehearsal.TemporaryMount;
import dev.reseat.reload.shell.CopyScript;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.session.Connection;
import dev.reseat.session.JournaledRuns;
import dev.reseat.session.Session;
import dev.reseat.ui.mounts.MountsModel;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.state.UiServices;
import dev.reseat.ui.table.ColumnLayout;
import dev.reseat.ui.table.Sorting;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.table.View;
import dev.reseat.ui.table.Views;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.vault.traits.Product;
import dev.reseat.vault.traits.ServerTraits;
import dev.reseat.vault.traits.ServerVersion;
import dev.reseat.vault.traits.TraitsTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Opens files that earlier versions have written, each in a folder named after its commit. Every later version must do so.
/// The last runs in the journals were in flight when their process was killed. A folder `read` has what the release itself
/// read from its files. Later releases write settings, looks and connections like `22f7d8b2`, so only its folder has all fields.
class StoredByReleasesTest {
    private static final ClusterIdentity CLUSTER = new ClusterIdentity("7f3a", "");
    private static final String CONTEXT = "arn:aws:eks:eu-central-1:000000000000:cluster/eu";
    private static final String KILLED = "5cb57c82";
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Threads threads = new Threads(Runnable::run, Runnable::run);
    private final List<String> troubles = new ArrayList<>();

    @TempDir private Path folder;

    private Directories written(String commit) {
        Path from = Path.of("src/test/resources/stored", commit);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, folder.resolve(from.relativize(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Directories(folder, folder, folder);
    }

    @AfterEach
    void nothingWasSetAside() throws IOException {
        assertEquals(List.of(), troubles);
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(), files.filter(f -> f.toString().contains(".broken")).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"e5cf25c", "5b9cc176", "22f7d8b2"})
    void settingsAreAsTheyWere(String commit) {
        PreferencesFile file =
                new PreferencesFile(written(commit).settingsFile(), Runnable::run, troubles::add);
        assertEquals(new Settings("DARK", 120, 1400, 900), Settings.of(file.all()));
    }

    private PreferencesFile looks() {
        return new PreferencesFile(folder.resolve("looks.json"), Runnable::run, troubles::add);
    }

    private TableModel<?> table(Preferences looks) {
        UiServices services = FakeServices.of(threads, Clock.systemUTC(), looks, (_, _, _) -> "");
        return new MountsModel(new CurrentSnapshot(threads), services).table();
    }

    private Views views(Preferences looks) {
        return table(looks).views();
    }

    @Test
    void columnsKeepWidthAndVisibility() {
        var _ = written("22f7d8b2");
        List<ColumnLayout> columns = table(looks()).columns().columnsProperty().get();
        assertTrue(
                columns.containsAll(
                        List.of(
                                new ColumnLayout("path", 310, true),
                                new ColumnLayout("next", 96, false))),
                columns::toString);
    }

    @Test
    void aTableKeepsItsSorting() {
        var _ = written("1128d804");
        assertEquals(
                List.of(new Sorting.By("plugin", true)),
                table(looks()).data().sortingProperty().get().by());
    }

    /// The first release said *in order*, the second *as configured*.
    @ParameterizedTest
    @ValueSource(strings = {"e5cf25c", "5b9cc176", "72581530", "22f7d8b2"})
    void savedViewsFilterByTheWordsOfToday(String commit) {
        var _ = written(commit);
        List<View> views = views(looks()).savedProperty().get();
        assertEquals(List.of("Quiet ones; all", "Prüfen"), views.stream().map(View::name).toList());
        assertEquals(
                Map.of(
                        "state",
                        Set.of("as configured", "not in catalog", "unknown"),
                        "plugin",
                        Set.of("kv")),
                views.getFirst().columnFilters().words());
        assertEquals("corp -plugin:kv", views.getLast().typed());
    }

    @Test
    void aSavedViewIsStoredByIdsAtOnce() {
        var _ = written("5b9cc176");
        Views views = views(looks());
        views.rename(views.savedProperty().get().getFirst(), "Quiet");
        String stored = looks().read("mounts views").orElseThrow();
        assertTrue(stored.contains("state,inOrder,noCatalogRow,unknown;plugin,kv"), stored);
        assertEquals(views.savedProperty().get(), views(looks()).savedProperty().get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"5b9cc176", "72581530"})
    void acceptedAddressesAndTestReadsStay(String commit) {
        var _ = written(commit);
        PreferencesFile looks = looks();
        assertEquals(
                Optional.of("https://bao-1.example.com:8200\nhttps://bao-2.example.com:8200"),
                looks.read("accepted nodes http://127.0.0.1:43105"));
        assertEquals(
                Optional.of("auth/corp/config"),
                looks.read("test read http://127.0.0.1:43105  auth/corp/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5b9cc176", "72581530"})
    void connectionsAreAsTheyWere(String commit) {
        List<SavedConnection> all = connections(commit);
        SavedConnection production = all.getFirst();
        assertEquals("EU production", production.name());
        assertTrue(production.readOnly());
        assertEquals("team-a", production.namespace());
        assertEquals("/etc/ssl/eu.pem", production.tls().ca());
        assertEquals(AuthMethod.USERPASS, production.method());
        assertEquals("https://vault-2.example.com:8200", production.extras().addresses());
        assertEquals("Prüfstand", all.get(1).name());
        assertEquals(Environment.DEVELOPMENT, all.get(1).environment());
    }

    private List<SavedConnection> connections(String commit) {
        return SavedConnections.open(written(commit).connectionsFile(), threads, List.of()).all();
    }

    @ParameterizedTest
    @CsvSource({
        "6648a36d, 127.0.86.11, 4beb4476-7763-0664-b5d9-05249ed92204 2c645d72-dfd9-4f86-a56a-3be2f94478a2",
        "fb8749e4, 127.0.87.20, e3515db3-3901-82f3-dbf2-538274813181 461747ee-136a-a62c-e731-71371d3d91d7 15da08fa-9c2e-8542-2a09-1da8366d2d0c",
        "bfa94c71, 127.0.85.11, 045216ba-c723-1dd0-2286-729bded24e69 c4078903-527b-4872-6579-347ddba5e597",
        "a0cb0bdc, 127.1.81.11, 5752744a-1ec6-641f-fa14-e837ea2b461b e572608b-0b7b-d920-d9fd-4f842de69ee5",
        "d8f52bcc, 127.0.54.11, 7ab1463a-d427-aca4-a1e2-78b888ab6ac4 a93933b4-8681-5f12-1a32-e3890a6fe676 68d5fda8-6417-0463-bc38-105ca3e84718",
        "4bb2a9c4, 127.0.60.11, d01a18fc-2870-c020-76e7-595aab1fc4cd a1cbabab-260e-b47d-4a66-1f2b1be0679e",
        "1128d804, 127.0.61.11, 84217395-494e-263c-8e45-cd798eac2ce1 216d71c2-3808-ea1a-82d2-4a9fdfc9aa68",
        "c6c36397, 127.0.62.11, f98bcb82-39e5-24ff-932b-dca74a7863fd",
        "944cb17b, 127.0.63.11, c84db042-f1a4-7b38-bf77-f743fac60828",
        "9167b4d8, 127.0.52.11, 6a0c20fb-81e3-170f-0fb2-ddde2e38aa9f",
        "73dd1e07, 127.0.72.11, a7ac1d9f-199c-629a-77c9-93676423b815",
        "c6ac3dab, 127.0.16.11, d85f1732-1383-a09f-eae2-59d7d1e72fba",
        "cfdb94ac, 127.0.54.11, 6b7044a7-366c-4b9b-b606-a3d543eee0c8",
        "b2a93c1c, 127.0.54.11, a7f98e76-e18e-f800-198d-e49480842eb6"
    })
    void connectionsOfRealServersKeepTheirClusterIds(String commit, String last, String ids) {
        assertEquals(
                Stream.of(ids.split(" ", -1)).map(id -> new ClusterIdentity(id, "")).toList(),
                connections(commit).stream().map(SavedConnection::cluster).toList());
        assertEquals(Optional.of(last), looks().read("last connection"));
    }

    @Test
    void everyFieldOfAConnectionStays() {
        assertEquals(
                Map.ofEntries(
                        entry("name", "Gateway"),
                        entry("address", "https://gateway.example.com/vault"),
                        entry("namespace", "team-b"),
                        entry("ca", "C:\\ProgramData\\vault\\ca.pem"),
                        entry("clientCertificate", "/etc/ssl/ada.pem"),
                        entry("clientKey", "/etc/ssl/ada.key"),
                        entry("serverName", "vault.internal"),
                        entry("pinned", "ab".repeat(32)),
                        entry("environment", "staging"),
                        entry("method", "ldap"),
                        entry("mount", "corp-ldap"),
                        entry("user", "ada"),
                        entry("readOnly", "false"),
                        entry("keepSecret", "true"),
                        entry("otherAddresses", "https://vault-2.example.com:8200"),
                        entry("proxy", "http://proxy.example.com:3128"),
                        entry("note", "Ask first."),
                        entry("signInNamespace", "admin"),
                        entry("headers", "X-Team: ops")),
                connections("72581530").getLast().texts());
    }

    @Test
    void connectionsKeepTheirRoutesAndClusters() {
        List<SavedConnection> all = connections("22f7d8b2");
        assertEquals(
                JSON.readTree(folder.resolve("read/connections.json")),
                JSON.valueToTree(all.stream().map(SavedConnection::texts).toList()));
        assertEquals(
                List.of(
                        Optional.of(new Tunnel.Kubernetes(CONTEXT, "secrets", "bao-0")),
                        Optional.of(new Tunnel.Ssh("ada@bastion.example.com")),
                        Optional.empty()),
                all.stream().map(c -> c.route().tunnel()).toList());
    }

    @Test
    void eachClusterKeepsItsNodeAddressesLogSwitchAndTestReads() {
        List<ClusterMemory> all =
                connections("22f7d8b2").stream()
                        .map(c ->
                                ClusterMemory.met(
                                        looks(), c.cluster(), new NodeAddress(c.address())))
                        .toList();
        assertEquals(
                List.of(
                        Map.of(),
                        Map.of("vault-4", new NodeAddress("https://192.0.2.14:8200")),
                        Map.of(
                                "bao 1",
                                new NodeAddress("https://192.0.2.11:8200"),
                                "bao-2",
                                new NodeAddress("https://[2001:db8::12]:8200"))),
                all.stream().map(ClusterMemory::given).toList());
        assertEquals(
                List.of(
                        Set.of(),
                        Set.of(new NodeAddress("https://vault-3.internal.example.com:8200")),
                        Set.of()),
                all.stream().map(ClusterMemory::accepted).toList());
        assertEquals(List.of(true, false, false), all.stream().map(ClusterMemory::logs).toList());
        assertEquals(
                Optional.of("auth/corp/config"),
                all.getFirst()
                        .testRead(new Namespace("team-a"), MountPath.auth("corp"))
                        .map(TestRead::path));
    }

    @Test
    void aClusterInKubernetesIsRememberedWithWhatWasDown() {
        ClusterSnapshot then =
                new SeenClusters(written("22f7d8b2").seenClusters(), Runnable::run)
                        .before(
                                new ClusterIdentity("7f3a", CONTEXT + "/secrets"),
                                ClusterSnapshot.awaited(
                                        SampleCluster.TRAITS,
                                        "practice",
                                        Namespace.ROOT,
                                        SampleCluster.READ))
                        .orElseThrow();
        assertEquals(Instant.parse("2026-12-26T17:54:46.702240792Z"), then.begunAt());
        assertEquals(34, then.mounts().size());
        assertEquals(28, then.catalog().known().orElseThrow().plugins().size());
        assertEquals(3, Assessment.of(then).down());
    }

    @Test
    void aClusterIsRememberedWithMountsAndCatalog() {
        ClusterSnapshot now =
                ClusterSnapshot.awaited(
                        SampleCluster.TRAITS, "practice", Namespace.ROOT, SampleCluster.READ);
        ClusterSnapshot then =
                new SeenClusters(written("72581530").seenClusters(), Runnable::run)
                        .before(CLUSTER, now)
                        .orElseThrow();
        assertEquals(Instant.parse("2026-12-25T20:35:45.244380601Z"), then.begunAt());
        assertEquals(34, then.mounts().size());
        assertEquals(29, then.catalog().known().orElseThrow().plugins().size());
        assertEquals(
                "v0.9.1",
                Assessment.of(then)
                        .mount(MountPath.auth("corp-partners"))
                        .map(a -> a.mount().running())
                        .orElseThrow()
                        .version());
    }

    @Test
    void aCopyOfAClusterLosesNothing() throws IOException {
        Path file = written("72581530").state().resolve("copy.json");
        assertEquals(JSON.readTree(file), JSON.readTree(CopyFile.read(file).file(true)));
    }

    /// `verdicts.txt` has what the release itself read: a registration, a move, and reloads on good and bad days.
    @Test
    void verdictsAndResultsReadAsTheyDid() throws Exception {
        Path file = written("72581530").journalFile();
        List<String> read = new ArrayList<>();
        try (Journal journal = SqliteJournal.open(file, Clock.systemUTC())) {
            for (Journal.Summary row : journal.recent(100).reversed()) {
                Journal.Stored stored = journal.read(row.run()).orElseThrow();
                for (ReportFormat format : ReportFormat.values()) {
                    assertFalse(new RunReports().render(stored, format).isBlank());
                }
                ReloadRun run = stored.run();
                if (run.verdict().isPresent()) {
                    Verdict verdict = run.verdict().get();
                    assertEquals(row.verdict(), verdict.word().label());
                    assertEquals(row.sentence(), verdict.sentence());
                    read.add(
                            String.join(
                                    " | ",
                                    row.what(),
                                    row.verdict(),
                                    row.sentence(),
                                    results(run)));
                }
            }
        }
        assertEquals(Files.readAllLines(folder.resolve("verdicts.txt")), read);
    }

    private static String results(ReloadRun run) {
        return run.placedCells()
                .collect(groupingBy(c -> c.cell().state().word(), TreeMap::new, counting()))
                .toString();
    }

    /// The runs of `22f7d8b2` have read logs: one that verifies a restart, one that explains a failure in Kubernetes. Those of
    /// `edd6dc3c` met real servers: rehearsals, good moves, failures with a second run, and a standby that lagged. Those of
    /// `6648a36d` add global reloads that fail on a standby, a load balancer, and a mock of Vault Enterprise. Those of
    /// `fb8749e4` go node by node, count the mock's reports, name shared processes, and have a standby that crashes. Those of
    /// `bfa94c71` restart the user's own sign-in, move mounts in one request, and strand a neighbor. Those of `a0cb0bdc`
    /// share a file with a rival, repair mounts that are down on all nodes, and say what they couldn't check. Those of `d8f52bcc`
    /// name the runs that they continue, go global for a silent standby, join a process, and give database connections a rival.
    /// Those of `4bb2a9c4` have denied, forwarded and excused test reads, and the checks `AWAITS_RESTART` and `ABANDONED_VERSION`.
    /// Those of `1128d804` ask standbys before a rehearsal, go back to a restored file, and repeat the note about a restart.
    /// Those of `c6c36397` have commands with `test -x`, and none was killed.
    /// Those of `944cb17b` have a connection's failed move without a cure, and a failure in Kubernetes. None was killed.
    /// Those of `9167b4d8` have copy loops, a connection's failed move, and an engine's reload that takes one down. None was killed.
    /// Those of `73dd1e07` have an engine's reload without a reset, a move that stops at a database, and a refused registration.
    /// Those of `c6ac3dab` have a restart with a ticket, a registration, and two moves whose choice is stored as `move`.
    /// Those of `cfdb94ac` have a good and a failed trial, which it stored as rehearsals, and two moves that skip theirs.
    /// Those of `b2a93c1c` have an engine's reload, two moves with their trials, and a move that overrides a failed one.
    /// Those of `a03e86bb` are from OpenBao 2.7.1: two plain reloads, a good move, and an untried one that fails on a standby.
    /// Those of `e925666e` too: a reload node by node, and two moves with their trials. The second fails on a follower.
    /// Each release has itself ended all killed runs but the last.
    @ParameterizedTest
    @CsvSource({
        "22f7d8b2, 7, " + KILLED,
        "edd6dc3c, 14, a409ead7",
        "6648a36d, 15, 761a1250",
        "fb8749e4, 21, 17085d24",
        "bfa94c71, 11, b7254e5d",
        "a0cb0bdc, 22, 77f17155",
        "d8f52bcc, 19, 8a8bcefd",
        "4bb2a9c4, 18, a1cab92f",
        "1128d804, 11, 423202b3",
        "c6c36397, 5, none",
        "944cb17b, 5, none",
        "9167b4d8, 5, none",
        "73dd1e07, 4, none",
        "c6ac3dab, 4, none",
        "cfdb94ac, 6, none",
        "b2a93c1c, 7, none",
        "a03e86bb, 4, none",
        "e925666e, 5, none"
    })
    void runsReadAsTheyDid(String commit, int count, String killed) throws IOException {
        CommandUser user = new CommandUser(written(commit).state());
        JsonNode history = JSON.readTree(folder.resolve("read/history.json"));
        for (JsonNode row : history.path("runs")) {
            if (row.path("run").asString().startsWith(killed)) {
                // It ends now, and gets its name in today's words.
                ((ObjectNode) row).remove("what");
            }
        }
        StoredFacts.assertKept(history, user.json("history").ends(0).json(), Set.of(), "history");
        List<String> runs = Files.readAllLines(folder.resolve("read/runs.jsonl"));
        assertEquals(count, runs.size());
        for (String line : runs) {
            JsonNode then = JSON.readTree(line);
            String id = then.at("/plan/id").asString();
            // The killed run ends now, by the rules of today.
            Set<String> changed =
                    id.startsWith(killed) ? Set.of("at", "time", "rules", "topic") : Set.of();
            StoredFacts.assertRunKept(then, user.json("history " + id).ends(0).json(), changed);
        }
    }

    /// The new version denied the read on the active node. Before that move, one standby forwarded it, and the other failed it.
    @Test
    void standbysStayExcusedFromAReadThatAReloadHasBroken() throws Exception {
        ReloadPlan repair = plan("4bb2a9c4", "a1cb61a5");
        TestRead read = new TestRead("billing/info");

        assertTrue(repair.deniedByReload(read));
        assertEquals(
                List.of(true, false, false),
                repair.nodes().stream().map(n -> repair.needsAgain(read, n)).toList());
    }

    /// The token lacked the right, so the series had stopped at each of the first two nodes.
    @Test
    void aReadThatTheTokenWasDeniedStaysLeftToTheUser() throws Exception {
        ReloadPlan last = plan("4bb2a9c4", "cde2cb1e");
        TestRead read = new TestRead("crm/info");

        assertFalse(last.deniedByReload(read));
        assertEquals(
                List.of(true, true, false),
                last.nodes().stream().map(n -> last.askedByHand(read, n)).toList());
    }

    /// The step-down has one loop for the mounts' plugin, and one for both versions of the connections' plugin.
    @Test
    void storedCopyLoopsStillMerge() throws Exception {
        List<String> loops =
                plan("9167b4d8", "c00f3b84").checks().stream()
                        .map(Check::command)
                        .filter(CopyScript::copies)
                        .toList();

        String merged = CopyScript.joined(loops);

        assertEquals(2, loops.size());
        assertEquals(
                List.of("SSH_HOST_OF_node-2 SSH_HOST_OF_node-3"), linesAfter("set -- ", merged));
        assertEquals(3, linesAfter("copy_file ", merged).size());
        assertEquals(
                linesAfter("copy_file ", String.join("\n", loops)),
                linesAfter("copy_file ", merged));
    }

    private static List<String> linesAfter(String start, String script) {
        return script.lines()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .toList();
    }

    private ReloadPlan plan(String commit, String run) throws Exception {
        try (Journal journal =
                SqliteJournal.open(written(commit).journalFile(), Clock.systemUTC())) {
            Journal.Summary row =
                    journal.recent(100).stream()
                            .filter(r -> r.run().value().startsWith(run))
                            .findFirst()
                            .orElseThrow();
            return journal.read(row.run()).orElseThrow().run().plan();
        }
    }

    /// `edd6dc3c`: On OpenBao, `billing/` couldn't initialize twice, and `zones/` is down on a standby. On Vault, `payroll/` couldn't
    /// initialize twice and still responds, while a second run has cured `zones/`. Both clusters have all these paths, and a `node-1`.
    ///
    /// `6648a36d`: On OpenBao, each standby has a mount that is down. On Vault, two mounts and a neighbor couldn't initialize.
    ///
    /// `fb8749e4`: On OpenBao, `crm/` is down on a standby, only that node's log tells of `payroll/`, and `news/` has crashed the other
    /// standby. On Vault, a mount and its neighbor couldn't initialize twice. On the mock, a report has an error and names no node.
    ///
    /// `bfa94c71`: On OpenBao, `billing/` is down on a standby. On Vault, it couldn't initialize, and `news/` has lost its version.
    ///
    /// `a0cb0bdc`: On Vault, `payroll/` couldn't initialize.
    ///
    /// `d8f52bcc`: On OpenBao, `crm/` and its neighbor are down on a standby. On Vault, `payroll/` couldn't initialize.
    ///
    /// `4bb2a9c4`: On OpenBao, `billing/` is down on a standby. On Vault with file storage, `payroll/` couldn't initialize.
    ///
    /// `1128d804`: On OpenBao, standbys have only stopped rehearsals. On Vault, `payroll/` could neither save nor initialize, while a way
    /// back has cured `records/` and `zones/`.
    ///
    /// `c6c36397`: On Vault, `payroll/` couldn't initialize after a step-down.
    ///
    /// `944cb17b`: On Vault, `billing/` couldn't initialize.
    ///
    /// `9167b4d8`: On Vault, `billing/` couldn't initialize, and a connection of `reports/` is down. One of `orders/` has kept its version.
    ///
    /// `73dd1e07`: On Vault, `billing/` couldn't initialize.
    ///
    /// `c6ac3dab`, `cfdb94ac` and `b2a93c1c`: On OpenBao, `crm/` is down on a standby.
    @ParameterizedTest
    @CsvSource({
        "edd6dc3c, openbao, 6",
        "edd6dc3c, vault, 1",
        "6648a36d, openbao, 3",
        "6648a36d, vault, 3",
        "fb8749e4, openbao, 3",
        "fb8749e4, vault, 2",
        "fb8749e4, enterprise, 1",
        "bfa94c71, openbao, 1",
        "bfa94c71, vault, 3",
        "a0cb0bdc, vault, 1",
        "d8f52bcc, openbao, 2",
        "d8f52bcc, vault, 1",
        "4bb2a9c4, openbao, 1",
        "4bb2a9c4, vault, 1",
        "1128d804, openbao, 0",
        "1128d804, vault, 1",
        "c6c36397, vault, 1",
        "944cb17b, vault, 1",
        "9167b4d8, vault, 2",
        "73dd1e07, vault, 1",
        "c6ac3dab, openbao, 1",
        "cfdb94ac, openbao, 1",
        "b2a93c1c, openbao, 1"
    })
    void failuresThatStoodStillStand(String commit, String server, int count) throws IOException {
        JsonNode status = status(commit, server);
        List<StoodFailure> then = StoodFailure.listedIn(status);
        assertEquals(count, then.size());

        List<FailedReload> now = failures(status, Duration.ZERO).standing();

        assertEquals(Set.copyOf(then), StoodFailure.of(now, commit));
    }

    @ParameterizedTest
    @CsvSource({
        "edd6dc3c, openbao",
        "edd6dc3c, vault",
        "6648a36d, openbao",
        "6648a36d, vault",
        "fb8749e4, openbao",
        "fb8749e4, vault",
        "fb8749e4, enterprise",
        "bfa94c71, openbao",
        "bfa94c71, vault",
        "a0cb0bdc, vault",
        "d8f52bcc, openbao",
        "d8f52bcc, vault",
        "4bb2a9c4, openbao",
        "4bb2a9c4, vault",
        "1128d804, vault",
        "c6c36397, vault",
        "944cb17b, vault",
        "9167b4d8, vault",
        "73dd1e07, vault",
        "c6ac3dab, openbao",
        "cfdb94ac, openbao",
        "b2a93c1c, openbao"
    })
    void failuresThatStoodAreNotesAfterALateUpgrade(String commit, String server)
            throws IOException {
        JsonNode status = status(commit, server);

        FailedReloads now = failures(status, Duration.ofDays(365));

        assertEquals(List.of(), now.standing());
        // In `4bb2a9c4`, the reloads after this run were denied their test read, so they haven't
        // ended its failure.
        List<FailedReload> notes =
                now.old().stream().filter(f -> !f.run().startsWith("0aff9b88")).toList();
        assertEquals(Set.copyOf(StoodFailure.listedIn(status)), StoodFailure.of(notes, commit));
    }

    /// The active node had answered, and the standby still reloaded.
    @Test
    void aRunKilledBetweenNodesLeavesOnlyTheStandbyUnanswered() throws IOException {
        JsonNode status = status("fb8749e4", "openbao");
        new CommandUser(folder).json("history").ends(0);

        List<FailedReload> unanswered = failures(status, Duration.ZERO).unanswered();

        assertEquals(
                List.of("zones/ on node-2"),
                unanswered.stream()
                        .map(f -> f.mount().path().value() + " on " + f.node().name())
                        .toList());
    }

    /// `payroll/` was down on a standby when the window last looked. The killed run then took `zones/` down.
    @Test
    void aRunKilledAtItsFirstNodeStandsBesideAnEarlierFailure() throws IOException {
        JsonNode status = status("a0cb0bdc", "openbao");
        new CommandUser(folder).json("history").ends(0);

        FailedReloads now = failures(status, Duration.ZERO, 1);

        assertEquals(
                Set.copyOf(StoodFailure.listedIn(status)),
                StoodFailure.of(now.standing(), "a0cb0bdc"));
        assertEquals(
                List.of("zones/ on node-1"),
                now.unanswered().stream()
                        .map(f -> f.mount().path().value() + " on " + f.node().name())
                        .toList());
    }

    private JsonNode status(String commit, String server) {
        return JSON.readTree(written(commit).state().resolve("read/status-" + server + ".json"));
    }

    /// An entry of `failedReloads`.
    private record StoodFailure(
            String path, String node, String version, Instant time, String run, String why) {
        static List<StoodFailure> listedIn(JsonNode status) {
            return status.path("failedReloads")
                    .valueStream()
                    .map(f ->
                            new StoodFailure(
                                    f.path("path").asString(),
                                    f.path("node").asString(),
                                    f.path("version").asString(),
                                    Instant.parse(f.path("time").asString()),
                                    f.path("run").asString(),
                                    f.path("why").asString()))
                    .toList();
        }

        /// Leaves out neighbors for the release that didn't remember them.
        static Set<StoodFailure> of(List<FailedReload> failures, String commit) {
            return failures.stream()
                    .filter(f -> !(f.ofNeighbor() && commit.equals("edd6dc3c")))
                    .map(f ->
                            new StoodFailure(
                                    f.mount().path().value(),
                                    f.node().name(),
                                    f.tried().version(),
                                    f.at(),
                                    f.run(),
                                    f.words()))
                    .collect(toSet());
        }
    }

    private FailedReloads failures(JsonNode status, Duration later) throws IOException {
        return failures(status, later, status.at("/counts/down").asInt());
    }

    /// Opens a session on a cluster that is as the release last saw it: the nodes of its `status`, and the mounts in `seen`.
    ///
    /// @param later the time since then
    /// @param down how many mounts are down in `seen`
    private FailedReloads failures(JsonNode status, Duration later, int down) throws IOException {
        String address = status.at("/connection/address").asString();
        JsonNode origin =
                Files.readAllLines(folder.resolve("read/runs.jsonl")).stream()
                        .map(line -> JSON.readTree(line).at("/plan/origin"))
                        .filter(o -> o.path("address").asString().equals(address))
                        .findFirst()
                        .orElseThrow();
        ClusterIdentity identity = new ClusterIdentity(origin.path("clusterId").asString(), "");
        ServerTraits traits =
                TraitsTable.of(
                        Product.valueOf(origin.at("/traits/product").asString()),
                        ServerVersion.of(origin.at("/traits/version/text").asString()));
        // Only raft knows a stopped node, so it has no address.
        List<Node> nodes =
                status.path("nodes")
                        .valueStream()
                        .filter(n -> !n.path("address").asString().isEmpty())
                        .map(StoredByReleasesTest::node)
                        .toList();
        ClusterSnapshot seen =
                new SeenClusters(folder.resolve("seen"), Runnable::run)
                        .before(
                                identity,
                                ClusterSnapshot.awaited(
                                                traits, "", Namespace.ROOT, SampleCluster.READ)
                                        .withNodes(Example.known(nodes)))
                        .orElseThrow();
        assertEquals(down, Assessment.of(seen).down());
        // At another address and without a name, only the ID can lead to the runs.
        Connection connection =
                new Connection(
                        new FakeCluster(seen),
                        "upgraded",
                        Environment.STAGING,
                        SampleCluster.ADDRESS,
                        "",
                        Set.of(),
                        identity,
                        "");
        InstantSource clock = InstantSource.fixed(seen.begunAt().plus(later));
        try (JournaledRuns runs = runs(folder.resolve("journal.db"))) {
            FailedReloads failures =
                    Session.open(connection, runs, clock, (_, _) -> Optional.empty())
                            .failures(seen);
            assertEquals("", failures.unreadNote());
            return failures;
        }
    }

    /// Gives the node the cluster address that it had. The runs of `edd6dc3c` lack it.
    private static Node node(JsonNode listed) {
        String name = listed.path("name").asString();
        NodeAddress address = new NodeAddress(listed.path("address").asString());
        URI api = URI.create(address.value());
        return new Node(
                name,
                address,
                address,
                NodeRole.valueOf(listed.path("role").asString()),
                SealStatus.UNSEALED,
                listed.path("version").asString(),
                null,
                null,
                api.getHost() + ":" + (api.getPort() + 1));
    }

    /// It was killed while a slow node still reloaded the first of two mounts. Its lock file is still there.
    @Test
    void aRunKilledWhileReadingLogsIsReportedOnce() {
        CommandUser user = new CommandUser(written("22f7d8b2").state());
        CommandUser.Result first = user.json("history").ends(0);
        assertTrue(first.text("/interrupted/0/run").startsWith(KILLED), first::toString);
        assertEquals(
                List.of("auth/corp-partners/", "auth/corp/"),
                first.texts("/interrupted/0/leftSet"));
        assertTrue(user.json("history").ends(0).json().path("interrupted").isEmpty());
    }

    @Test
    void theHistoryNamesThePodsOfARunInKubernetes() {
        JsonNode runs = new CommandUser(written("22f7d8b2").state()).json("history").json();
        assertEquals(List.of(CONTEXT), runs.findValuesAsString("context"));
    }

    /// One was following a reload on Vault Enterprise, the other waited for its first answer.
    @Test
    void severalKilledRunsAreFoundOnce() {
        Path journal = written("72581530").journalFile();
        try (JournaledRuns next = runs(journal)) {
            assertEquals(
                    Set.of(Verdict.Word.DISPATCHED, Verdict.Word.UNKNOWN),
                    next.leftBehind(Assertions::fail).stream()
                            .map(run -> run.verdict().orElseThrow().word())
                            .collect(toSet()));
        }
        try (JournaledRuns later = runs(journal)) {
            assertEquals(List.of(), later.leftBehind(Assertions::fail));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "4d26a57f, v0.9.1, v0.9.2, 127.0.0.1",
        "5b9cc176, v0.9.1, v0.9.2, 127.0.0.1",
        "edd6dc3c, v1.1.0, v1.1.0, 127.0.86.11"
    })
    void whatARehearsalLeftBehindIsKnown(String commit, String first, String tried, String host) {
        Directories folders = written(commit);
        TemporaryMount left =
                new TemporaryMountsFile(folders.temporaryMountsFile(), troubles::add)
                        .all()
                        .getFirst();
        assertEquals(first, left.first());
        assertEquals(tried, left.tried());
        assertTrue(left.address().value().startsWith("http://" + host + ":"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"e5cf25c", "5b9cc176"})
    void aKilledRunIsFoundOnceAndNothingMoreIsSent(String commit) {
        Path journal = written(commit).journalFile();
        try (JournaledRuns next = runs(journal)) {
            ReloadRun run = next.leftBehind(Assertions::fail).getFirst();
            assertEquals(Verdict.Word.UNKNOWN, run.verdict().orElseThrow().word());
            assertEquals("auth/corp-partners/", run.plan().mounts().getFirst().path().value());
            assertTrue(run.steps().stream().skip(1).allMatch(StepState.Pending.class::isInstance));
        }
        try (JournaledRuns later = runs(journal)) {
            assertEquals(List.of(), later.leftBehind(Assertions::fail));
        }
    }

    private static JournaledRuns runs(Path journal) {
        return new JournaledRuns(
                () -> SqliteJournal.open(journal, Clock.systemUTC()),
                new SystemClock(),
                Runnable::run,
                new MemoryTemporaryMounts());
    }
}
