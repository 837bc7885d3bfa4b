package dev.reseat.fakes;

import dev.reseat.session.Connection;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.RawJsonTopic;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.RawJson;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.NamespaceTree;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A cluster that returns given snapshots in order at each reading. It doesn't support reloads.
public final class FakeCluster extends PartialCluster {
    private volatile ReloadStatus reports = ReloadStatus.EMPTY;
    private List<ClusterSnapshot> snapshots;
    private int readings;
    private int forgotten;
    private int timedReadings;
    private int nodeReadings;
    private final List<Namespace> entered = new ArrayList<>();
    private @Nullable AllNamespaces all;
    private volatile PluginProgram program = Example.program("plugin", List.of(), "");
    private boolean closed;
    private boolean readOnly;
    private volatile Probe probe = new Probe.CannotTell("a fake has no mounts");
    private final Map<NodeAddress, Duration> uptimes = new ConcurrentHashMap<>();
    private NodeAddress entry = SampleCluster.ADDRESS;
    private volatile Function<RawJsonTopic, List<RawJson>> rawJson =
            _ -> List.of(new RawJson("GET /v1/sys/fake", new Part.Awaited<>(), List.of()));
    private volatile Function<NodeAddress, Part<ServerTime>> starts = RecordedCalls::noTelemetry;
    private volatile BiFunction<NodeAddress, MountPath, MountReading> words = this::asInTheTable;
    private final List<String> asked = new CopyOnWriteArrayList<>();

    /// @param snapshots the results of a reading, in order; the last one is complete
    public FakeCluster(ClusterSnapshot... snapshots) {
        this.snapshots = List.of(snapshots);
    }

    /// Replaces the snapshots.
    public void become(ClusterSnapshot... now) {
        snapshots = List.of(now);
    }

    /// Number of readings of the nodes alone.
    public int nodeReadings() {
        return nodeReadings;
    }

    public int readings() {
        return readings;
    }

    public boolean closed() {
        return closed;
    }

    /// Gives every catalog entry this program.
    public FakeCluster program(PluginProgram now) {
        program = now;
        return this;
    }

    @Override
    public Part<PluginProgram> readProgram(
            NodeAddress node, PluginType type, String plugin, String version) {
        return Example.known(program);
    }

    /// Makes the connection read-only.
    public FakeCluster readOnly(boolean now) {
        readOnly = now;
        return this;
    }

    /// A connection to it at the address of the sample.
    public Connection connection(Environment environment) {
        return Example.connection(this, "prod-eu", environment, SampleCluster.ADDRESS);
    }

    @Override
    public boolean readOnly() {
        return readOnly;
    }

    @Override
    public ServerTraits traits() {
        return snapshots.getLast().traits();
    }

    @Override
    public Namespace namespace() {
        return snapshots.getLast().namespace();
    }

    /// Has these namespaces from now on, and these mounts in them.
    public FakeCluster spread(AllNamespaces given) {
        all = given;
        return this;
    }

    /// The namespaces that were entered, in order.
    public List<Namespace> entered() {
        return entered;
    }

    @Override
    public Part<NamespaceTree> namespaces() {
        AllNamespaces whole = all;
        return whole == null
                ? new Part.Known<>(
                        new NamespaceTree(namespace(), List.of(), List.of(), false), Instant.EPOCH)
                : whole.tree();
    }

    @Override
    public Cluster in(Namespace other) {
        entered.add(other);
        ClusterSnapshot[] there =
                snapshots.stream().map(s -> at(other, s)).toArray(ClusterSnapshot[]::new);
        FakeCluster cluster = new FakeCluster(there);
        cluster.all = all;
        return cluster;
    }

    private static ClusterSnapshot at(Namespace other, ClusterSnapshot s) {
        return ClusterSnapshot.awaited(s.traits(), s.clusterName(), other, s.begunAt())
                .withCatalog(s.catalog())
                .withSecrets(s.secrets())
                .withAuths(s.auths())
                .withNodes(s.nodes())
                .withToken(s.token())
                .withRights(s.rights())
                .withRaft(s.raft())
                .withDatabases(s.databases());
    }

    @Override
    public void readAllNamespaces(Consumer<AllNamespaces> partly, BooleanSupplier cancelled) {
        AllNamespaces whole = all;
        if (whole == null) {
            partly.accept(
                    new AllNamespaces(
                            namespaces(),
                            List.of(
                                    new AllNamespaces.NamespaceMounts(
                                            namespace(),
                                            snapshots.getLast().secrets(),
                                            snapshots.getLast().auths())),
                            true));
            return;
        }
        new ReplayedNamespaces(whole).play(partly, cancelled);
    }

    @Override
    public void read(Consumer<ClusterSnapshot> partly) {
        readings++;
        snapshots.forEach(partly);
    }

    @Override
    public void readOnTimer(Consumer<ClusterSnapshot> partly) {
        timedReadings++;
        read(partly);
    }

    /// Counts the readings that would read database connections.
    public int untimedReadings() {
        return readings - timedReadings;
    }

    @Override
    public void clearCaches() {
        forgotten++;
    }

    public int forgotten() {
        return forgotten;
    }

    @Override
    public Part<List<Node>> readNodes() {
        nodeReadings++;
        return told(snapshots.getLast().nodes());
    }

    /// Sets the nodes' start times. By default they answer like servers without telemetry.
    public FakeCluster starting(Function<NodeAddress, Part<ServerTime>> given) {
        starts = given;
        return this;
    }

    @Override
    public Part<ServerTime> readStart(NodeAddress node) {
        return starts.apply(node);
    }

    @Override
    public List<RawJson> rawJson(RawJsonTopic topic) {
        return rawJson.apply(topic);
    }

    /// Sets the node that the cluster is read through.
    public void enter(NodeAddress node) {
        entry = node;
    }

    @Override
    public NodeAddress entry() {
        return entry;
    }

    @Override
    public ExternalMounts readExternalMounts() {
        return ExternalMounts.NONE;
    }

    @Override
    public MountReading readMount(NodeAddress node, MountPath mount) {
        asked.add(node + " " + mount);
        return words.apply(node, mount);
    }

    /// A reachable node shows the same as the mount table.
    private MountReading asInTheTable(NodeAddress address, MountPath mount) {
        ClusterSnapshot last = snapshots.getLast();
        Optional<VaultFailure> trouble =
                last.nodes().known().stream()
                        .flatMap(List::stream)
                        .filter(n -> n.asked().equals(address))
                        .flatMap(n -> n.failure().stream())
                        .findFirst();
        if (trouble.isPresent()) {
            return new MountReading.NotReadable(trouble.get());
        }
        return last.mounts().stream()
                .filter(m -> m.path().equals(mount))
                .findFirst()
                .map(m -> {
                    PluginBuild running = m.running();
                    return running == null
                            ? new MountReading.NotTold()
                            : (MountReading)
                                    new MountReading.Own(running, m.configuredVersion(), "");
                })
                .orElseGet(MountReading.NoMount::new);
    }

    /// Sets the server's own JSON.
    public FakeCluster rawJson(Function<RawJsonTopic, List<RawJson>> given) {
        rawJson = given;
        return this;
    }

    /// Sets the nodes' own readings.
    public FakeCluster saying(BiFunction<NodeAddress, MountPath, MountReading> given) {
        words = given;
        return this;
    }

    /// Requests about mounts so far, each as `address path`.
    public List<String> asked() {
        return List.copyOf(asked);
    }

    /// Sets the result of every probe.
    public FakeCluster probing(Probe result) {
        probe = result;
        return this;
    }

    @Override
    public Probe probe(NodeAddress node, MountPath mount) {
        return probe;
    }

    /// Sets how long ago a node has started its plugins.
    public FakeCluster upFor(String node, Duration time) {
        uptimes.put(Example.address(node), time);
        return this;
    }

    @Override
    public Optional<Duration> readUptime(NodeAddress node) {
        return Optional.ofNullable(uptimes.get(node));
    }

    @Override
    public Part<ReloadStatus> readStatus(String reloadId) {
        return Example.known(reports);
    }

    /// Sets the reports on every global reload.
    public void reporting(ReloadStatus.Report... all) {
        reports = new ReloadStatus(List.of(all));
    }

    @Override
    public Part<TokenFacts> readToken() {
        return snapshots.getLast().token();
    }

    @Override
    public void close() {
        closed = true;
    }
}
