package dev.reseat.fakes;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.servers.Await;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.RaftPosition;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.answer.RunningReload;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A cluster that follows a script. The script gets a node, a mount and the time since the mount's reload. Without a script
/// every node changes at once and serves. Records every call.
public final class ScriptedCluster extends PartialCluster {
    /// Readings of the nodes, by the time since a mount was reloaded there; null before it.
    public interface Reads {
        MountReading of(String node, String mount, @Nullable Duration since);
    }

    /// Results of probes.
    public interface Probes {
        Probe of(String node, String mount, @Nullable Duration since);
    }

    /// Catalog rows of the nodes.
    public interface Programs {
        Part<PluginProgram> of(String node, String version);
    }

    private final List<Duration> limits = new CopyOnWriteArrayList<>();
    private final ReloadPlan plan;
    private final FakeClock clock;
    private final List<String> calls = new ArrayList<>();
    private final List<PlannedRequest> sends = new ArrayList<>();
    private final Map<String, Instant> executed = new HashMap<>();
    private final Deque<Answer> answers = new ArrayDeque<>();
    private @Nullable CountDownLatch door;
    private @Nullable ClusterSnapshot lists;
    private final CountDownLatch arrived = new CountDownLatch(1);
    private Runnable beforeAnswer = () -> {};
    private volatile BiFunction<String, PlannedRequest, Optional<Answer>> intercepts =
            (_, _) -> Optional.empty();
    private Reads reads = (_, _, since) -> own(since == null ? Plans.OLD : Plans.NEW);
    private Part<Catalog> versions = Example.known(new Catalog(List.of(), List.of()));
    private Programs programs =
            (_, version) -> {
                throw new AssertionError("nobody has " + version);
            };
    private BiFunction<MountPath, String, DatabaseConnection> connections =
            DatabaseConnection::named;
    private final Map<String, VaultFailure> unreadableConnections = new HashMap<>();
    private final List<String> connectionsRead = new ArrayList<>();
    private Part<List<String>> connectionNames = Example.known(List.of());
    private AllNamespaces namespaces = AllNamespaces.AWAITED;
    private Probes probes = (_, _, _) -> RecordedCalls.SERVES;
    private Supplier<Part<List<Node>>> nodes = () -> Example.known(Example.threeNodes());
    private Function<String, Part<RaftPosition>> raft = _ -> Example.known(Example.NO_RAFT);
    private Duration start = Duration.ZERO;
    private boolean holdsEarlier;
    private ExternalMounts external = ExternalMounts.NONE;
    private Supplier<Part<Map<MountPath, String>>> pins = () -> Example.known(Map.of());
    private Supplier<Part<List<RunningReload>>> running = () -> Example.known(List.of());
    private Supplier<Part<TokenFacts>> token = () -> Example.known(Example.token());
    private Supplier<Part<ReloadStatus>> status = () -> Example.known(new ReloadStatus(List.of()));

    public ScriptedCluster(ReloadPlan plan, FakeClock clock) {
        this.plan = plan;
        this.clock = clock;
    }

    /// The node's own reading of a mount that asks for the new version.
    public static MountReading own(dev.reseat.vault.plugins.PluginBuild build) {
        return new MountReading.Own(build, Plans.NEW.version(), "");
    }

    public ScriptedCluster reads(Reads script) {
        reads = script;
        return this;
    }

    public ScriptedCluster probes(Probes script) {
        probes = script;
        return this;
    }

    /// Sets the answers of `sys/leader`, by the node's name.
    public ScriptedCluster raft(Function<String, Part<RaftPosition>> script) {
        raft = script;
        return this;
    }

    @Override
    public Part<RaftPosition> readRaftPosition(NodeAddress node) {
        return raft.apply(name(node));
    }

    /// Returns the time limits of the probes that had their own, in order.
    public List<Duration> limits() {
        return List.copyOf(limits);
    }

    /// Lets each probe after the first reload wait for a start that takes this long.
    public ScriptedCluster startsTake(Duration time) {
        start = time;
        return this;
    }

    @Override
    public Probe probe(NodeAddress node, MountPath mount, Duration limit) {
        limits.add(limit);
        return sends().isEmpty() || start.compareTo(limit) <= 0
                ? probe(node, mount)
                : new Probe.Down(0, "no answer within " + limit.toSeconds() + " s");
    }

    public ScriptedCluster programs(Programs script) {
        programs = script;
        return this;
    }

    /// Sets what the check before a change of the catalog reads.
    /// Keeps the request of an earlier run open.
    public ScriptedCluster holdingEarlierRequest() {
        holdsEarlier = true;
        return this;
    }

    public ScriptedCluster versions(Part<Catalog> read) {
        versions = read;
        return this;
    }

    public void connections(BiFunction<MountPath, String, DatabaseConnection> script) {
        connections = script;
    }

    /// Makes the readings of connections fail, by names such as `db/main`.
    public void unreadableConnections(Map<String, VaultFailure> failures) {
        unreadableConnections.putAll(failures);
    }

    /// Lists the readings of connections by those names.
    public List<String> connectionsRead() {
        return List.copyOf(connectionsRead);
    }

    /// Sets what each database engine lists.
    public ScriptedCluster connectionNames(Part<List<String>> listed) {
        connectionNames = listed;
        return this;
    }

    @Override
    public Part<List<String>> listConnections(NodeAddress node, MountPath engine) {
        return connectionNames;
    }

    public ScriptedCluster allNamespaces(AllNamespaces read) {
        namespaces = read;
        return this;
    }

    @Override
    public void readAllNamespaces(Consumer<AllNamespaces> partly, BooleanSupplier cancelled) {
        partly.accept(namespaces);
    }

    @Override
    public Part<DatabaseConnection> readConnection(
            NodeAddress node, MountPath engine, String name) {
        connectionsRead.add(engine + name);
        VaultFailure failure = unreadableConnections.get(engine + name);
        return failure == null
                ? Example.known(connections.apply(engine, name))
                : new Part.Unreadable<>(failure);
    }

    /// Sets the next answers in order. Later answers are successful.
    public ScriptedCluster answers(Answer... next) {
        answers.addAll(List.of(next));
        return this;
    }

    /// Answers some requests by their node's name, without taking one of the [#answers].
    public ScriptedCluster intercepts(BiFunction<String, PlannedRequest, Optional<Answer>> script) {
        intercepts = script;
        return this;
    }

    public ScriptedCluster nodes(Supplier<Part<List<Node>>> script) {
        nodes = script;
        return this;
    }

    /// Sets external mounts of the nodes that are outside the plan.
    public ScriptedCluster external(ExternalMounts besides) {
        external = besides;
        return this;
    }

    /// Sets the reloads that a node is working on.
    public ScriptedCluster running(Supplier<Part<List<RunningReload>>> script) {
        running = script;
        return this;
    }

    @Override
    public Part<List<RunningReload>> readRunningReloads(NodeAddress node) {
        return running.get();
    }

    /// Pins the plugins of these mounts.
    public ScriptedCluster pins(Map<MountPath, String> versions) {
        return pins(() -> versions);
    }

    public ScriptedCluster pins(Supplier<Map<MountPath, String>> versions) {
        pins = () -> Example.known(versions.get());
        return this;
    }

    /// Lets every reading of the pins fail.
    public ScriptedCluster pinsUnreadable(VaultFailure why) {
        pins = () -> new Part.Unreadable<>(why);
        return this;
    }

    @Override
    public Part<Map<MountPath, String>> readPins(Map<MountPath, String> plugins) {
        return pins.get();
    }

    /// Sets the result of a complete reading.
    public ScriptedCluster lists(ClusterSnapshot whole) {
        lists = whole;
        return this;
    }

    public ScriptedCluster token(Supplier<Part<TokenFacts>> script) {
        token = script;
        return this;
    }

    public ScriptedCluster status(Supplier<Part<ReloadStatus>> script) {
        status = script;
        return this;
    }

    /// Sets an action that runs when a reload has arrived, before it is answered.
    public ScriptedCluster whenReloadArrives(Runnable then) {
        beforeAnswer = then;
        return this;
    }

    /// Blocks each reload, and with it the time, until the latch is opened.
    public CountDownLatch holdReload() {
        door = new CountDownLatch(1);
        return door;
    }

    /// Waits until the first reload has arrived.
    public void awaitReload() {
        Await.until("a reload arrives", () -> arrived.getCount() == 0);
    }

    public synchronized List<PlannedRequest> sends() {
        return List.copyOf(sends);
    }

    public synchronized List<String> calls() {
        return List.copyOf(calls);
    }

    private synchronized void note(String call) {
        calls.add(call);
    }

    private static String name(NodeAddress address) {
        return address.value().replaceAll("^https://|\\.example\\.com:8200$", "");
    }

    private synchronized @Nullable Duration since(NodeAddress node, MountPath mount) {
        Instant at = executed.get(name(node) + mount);
        return at == null ? null : Duration.between(at, clock.now());
    }

    @Override
    public ExternalMounts readExternalMounts() {
        return external;
    }

    @Override
    public List<ExternalMounts.Row> knownDown(Instant by) {
        return external.rows().stream().filter(row -> !row.down().isEmpty()).toList();
    }

    @Override
    public MountReading readMount(NodeAddress node, MountPath mount) {
        note("read " + name(node) + " " + mount);
        return reads.of(name(node), mount.value(), since(node, mount));
    }

    @Override
    public Probe probe(NodeAddress node, MountPath mount) {
        note("probe " + name(node) + " " + mount);
        return probes.of(name(node), mount.value(), since(node, mount));
    }

    @Override
    public Part<Catalog> readVersions(
            NodeAddress node, PluginType type, String plugin, String version) {
        return versions;
    }

    @Override
    public Part<Catalog> readCatalog(NodeAddress node) {
        return versions;
    }

    @Override
    public Part<PluginProgram> readProgram(
            NodeAddress node, PluginType type, String plugin, String version) {
        note("program " + name(node) + " " + version);
        return programs.of(name(node), version);
    }

    @Override
    public Answer send(NodeAddress node, PlannedRequest request) {
        note("reload " + name(node));
        synchronized (this) {
            sends.add(request);
        }
        CountDownLatch closed = door;
        if (closed != null) {
            clock.hold();
            arrived.countDown();
            Await.until("the reload may end", () -> closed.getCount() == 0);
            clock.release();
        }
        arrived.countDown();
        beforeAnswer.run();
        Answer answer =
                intercepts
                        .apply(name(node), request)
                        .orElseGet(() -> answers.isEmpty() ? RecordedCalls.DONE : answers.poll());
        if (!(answer instanceof Answer.Refused)) {
            execute(node, request);
        }
        note("answered");
        return answer;
    }

    private synchronized void execute(NodeAddress asked, PlannedRequest request) {
        for (Step s : plan.steps()) {
            if (s.wire().equals(request) && s.asked().equals(asked)) {
                s.nodes().forEach(n -> s.mounts().forEach(m -> execute(n, m)));
            }
        }
    }

    private void execute(int node, int mount) {
        String at = name(plan.nodes().get(node).asked());
        executed.put(at + plan.mounts().get(mount).path(), clock.now());
    }

    @Override
    public Part<List<Node>> readNodes() {
        note("nodes");
        return nodes.get();
    }

    @Override
    public Part<ReloadStatus> readStatus(String reloadId) {
        note("status " + reloadId);
        return status.get();
    }

    @Override
    public Part<TokenFacts> readToken() {
        note("token");
        return token.get();
    }

    @Override
    public ServerTraits traits() {
        return plan.traits();
    }

    @Override
    public Namespace namespace() {
        return plan.origin().namespace();
    }

    @Override
    public void read(Consumer<ClusterSnapshot> partly) {
        note("lists");
        if (lists != null) {
            partly.accept(lists);
        }
    }

    @Override
    public void clearCaches() {
        note("forget");
    }

    @Override
    public boolean holdsReload() {
        return holdsEarlier;
    }

    @Override
    public void awaitReloads() {
        note("awaitReloads");
    }

    @Override
    public void close() {
        note("close");
    }
}
