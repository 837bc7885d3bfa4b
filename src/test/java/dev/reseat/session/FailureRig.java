package dev.reseat.session;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.FakeClock;
import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.MemoryTemporaryMounts;
import dev.reseat.fakes.Plans;
import dev.reseat.fakes.RecordedCalls;
import dev.reseat.history.SqliteJournal;
import dev.reseat.profile.ClusterIdentity;
import dev.reseat.reload.Pace;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadScope;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.Raft;
import dev.reseat.vault.traits.ServerTraits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A real journal, and a cluster of three nodes whose mounts a test sets. Each session is a new command.
final class FailureRig implements AutoCloseable {
    static final String CAUSE = "schema 2 needs a migration";

    final FakeClock clock = new FakeClock();
    final SqliteJournal journal;
    final FakeCluster cluster;
    private final ServerTraits traits;
    private final Map<String, Mount> mounts = new TreeMap<>();
    private List<Node> nodes = Example.threeNodes();
    private UnaryOperator<ExternalMounts.Row> rows = UnaryOperator.identity();
    private Catalog catalog = new Catalog(Plans.ROWS, List.of());
    private List<DatabaseConnection> connections = List.of();
    Optional<Part<Raft>> raft = Optional.empty();
    UnaryOperator<ClusterSnapshot> shown = UnaryOperator.identity();
    String clusterId = "cluster-a";
    NodeAddress address = Plans.CONNECTION.address();

    /// Begins with `billing/`, `crm/` and `payroll/`, which run [Plans#OLD] and are set to [Plans#NEW].
    FailureRig(Path folder, ServerTraits traits) throws JournalException {
        this.traits = traits;
        this.journal = SqliteJournal.open(folder.resolve("journal.db"), clock::now);
        this.cluster = new FakeCluster(snapshot()).probing(RecordedCalls.SERVES);
        Stream.of("billing/", "crm/", "payroll/").forEach(path -> runs(path, Plans.OLD));
    }

    void runs(String path, PluginBuild build) {
        put(Example.mount(path, "docs", Plans.NEW.version(), build));
    }

    void put(Mount mount) {
        mounts.put(mount.path().value(), mount);
        cluster.become(snapshot());
    }

    void remove(String path) {
        mounts.remove(path);
        cluster.become(snapshot());
    }

    void nodes(List<Node> now) {
        nodes = now;
        cluster.become(snapshot());
    }

    void databases(Catalog newCatalog, DatabaseConnection... now) {
        catalog = newCatalog;
        connections = List.of(now);
        cluster.become(snapshot());
    }

    /// Connects at an address to nodes that reach each other in a network, such as `10.0.1.`.
    void enter(NodeAddress at, String network) {
        address = at;
        nodes(
                nodes.stream()
                        .map(n ->
                                new Node(
                                        n.name(),
                                        n.apiAddress(),
                                        n.asked(),
                                        n.role(),
                                        n.seal(),
                                        n.version(),
                                        n.lastEcho(),
                                        null,
                                        network + nodes.indexOf(n) + ":8201"))
                        .toList());
    }

    /// Changes what each node reports about each mount.
    void rows(UnaryOperator<ExternalMounts.Row> change) {
        rows = change;
        cluster.become(snapshot());
    }

    ClusterSnapshot snapshot() {
        List<ExternalMounts.Row> all = new ArrayList<>();
        for (Node node : nodes) {
            for (Mount m : mounts.values()) {
                if (m.external() && (node.active() || traits.othersRunPlugins())) {
                    MountLocation at = new MountLocation(Namespace.ROOT, m.path());
                    all.add(
                            rows.apply(
                                    new ExternalMounts.Row(
                                            node.asked(),
                                            at,
                                            "docs",
                                            Objects.requireNonNull(m.running()))));
                }
            }
        }
        ClusterSnapshot usual = Example.snapshot(traits, List.copyOf(mounts.values()), Plans.ROWS);
        ClusterSnapshot whole =
                ClusterSnapshot.awaited(traits, usual.clusterName(), Namespace.ROOT, clock.now())
                        .withCatalog(Example.known(catalog))
                        .withSecrets(usual.secrets())
                        .withAuths(usual.auths())
                        .withToken(usual.token())
                        .withRights(usual.rights())
                        .withRaft(raft.orElse(usual.raft()))
                        .withDatabases(
                                new Part.Known<>(
                                        new Databases(connections, List.of(), false), clock.now()))
                        .withNodes(Example.known(nodes))
                        .withExternal(
                                new Part.Known<>(new ExternalMounts(all, List.of()), clock.now()));
        return shown.apply(whole);
    }

    Session session() {
        return session(() -> journal);
    }

    Session session(JournaledRuns.Opening opening) {
        return session(runs(opening));
    }

    Session session(Runs runs) {
        return Session.open(connection(), runs, clock::now, (_, _) -> Optional.empty());
    }

    Ledger recorded() throws JournalException {
        return runs(() -> journal).memory(connection().site());
    }

    private Runs runs(JournaledRuns.Opening opening) {
        return new JournaledRuns(opening, clock, Runnable::run, new MemoryTemporaryMounts());
    }

    private Connection connection() {
        return new Connection(
                cluster,
                "prod",
                Environment.STAGING,
                address,
                "",
                Set.of(),
                new ClusterIdentity(clusterId, ""),
                "");
    }

    ReloadChoice choice(Pace pace, String... paths) {
        return new ReloadChoice(
                new ReloadTarget.OfMounts(Stream.of(paths).map(MountPath::new).toList()),
                traits.offersGlobal() ? ReloadScope.GLOBAL : ReloadScope.LOCAL,
                pace);
    }

    ReloadPlan plan(String... paths) {
        return plan(choice(Pace.CAREFUL, paths));
    }

    ReloadPlan plan(ReloadChoice choice) {
        Session session = session();
        return session.draft(session.read(), choice);
    }

    /// Records a run, and lets a minute pass.
    ReloadRun record(ReloadPlan plan, Consumer<FakeRuns> play) throws JournalException {
        List<ReloadEvent> events = new ArrayList<>();
        FakeRuns runs = FakeRuns.willing().at(clock.now());
        runs.start(plan, p -> p.run().newest().ifPresent(events::add));
        play.accept(runs);
        try (Journal.RunLog log = journal.begin(plan)) {
            for (ReloadEvent event : events) {
                log.append(event, false);
            }
        }
        pass(Duration.ofMinutes(1));
        return runs.run();
    }

    void pass(Duration time) {
        clock.set(time);
        cluster.become(snapshot());
    }

    static Answer failed(String path) {
        return new Answer.Failed(500, CAUSE, List.of(new Answer.Item(path, CAUSE)));
    }

    /// Records that a mount starts the new build and responds, but can't initialize.
    ReloadRun failsToInitialize(String path) throws JournalException {
        ReloadRun run =
                record(
                        plan(path),
                        r -> r.sent(0).answered(0, failed(path)).seen(0, 0, Plans.NEW).closed());
        runs(path, Plans.NEW);
        return run;
    }

    /// Records a good reload on every node of a plan for one mount.
    void succeeds(ReloadPlan plan, PluginBuild build) throws JournalException {
        record(
                plan,
                r -> {
                    r.sent(0).done(0);
                    plan.steps().getFirst().nodes().forEach(n -> r.seen(0, n, build));
                    r.closed();
                });
    }

    List<String> standing() {
        return session().read().failures().standing().stream()
                .map(f -> f.mount().fullPath() + " on " + f.node().name())
                .toList();
    }

    @Override
    public void close() {
        journal.close();
    }
}
