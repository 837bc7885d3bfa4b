package dev.reseat.fakes;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.RawJsonTopic;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Token;
import dev.reseat.vault.address.TokenHelper;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.LogLine;
import dev.reseat.vault.answer.LogStream;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.PlannedRequest;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.RaftPosition;
import dev.reseat.vault.answer.RawJson;
import dev.reseat.vault.answer.RunningReload;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.TestResult;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginProgram;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.NamespaceTree;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A cluster whose rarer requests fail the test. Fakes override those that they expect.
abstract class PartialCluster implements Cluster {
    private final Set<NodeAddress> unidentified = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean outdated = new AtomicBoolean();
    private final FakePacing pacing = new FakePacing();
    private volatile boolean agent;
    private volatile Supplier<Part<ServerTime>> lead =
            () -> Example.known(ServerTime.of(Instant.EPOCH, Example.START));
    private String name = "";
    private volatile boolean logs;
    private final Map<NodeAddress, LogStream.Listener> streams = new ConcurrentHashMap<>();
    private volatile Runnable opening = () -> {};
    private Set<NodeAddress> named = Set.of();
    private final Map<String, NodeAddress> routes = new ConcurrentHashMap<>();
    private volatile @Nullable Tunnel tunnel;
    private final AtomicInteger holds = new AtomicInteger();
    private final Set<NodeAddress> accepted = new HashSet<>();
    private final List<String> tested = new CopyOnWriteArrayList<>();
    private final List<String> unsaved = new CopyOnWriteArrayList<>();
    private volatile BiFunction<NodeAddress, TestRead, TestResult> tests =
            (_, _) -> {
                throw unexpected();
            };

    private @Nullable Supplier<Optional<VaultFailure>> revoking;
    private Runnable whileRunEnds = () -> {};
    private Consumer<Part<List<Node>>> nodesListener = _ -> {};

    private static AssertionError unexpected() {
        return new AssertionError("nothing here may ask for this");
    }

    /// Identifies the nodes without a request, and reads the rest as usual.
    @Override
    public Identified identify() {
        return new Identified() {
            @Override
            public boolean includes(NodeAddress node) {
                return !unidentified.contains(node);
            }

            @Override
            public Part<List<Node>> readNodes() {
                return PartialCluster.this.readNodes();
            }

            @Override
            public Part<TokenFacts> readToken() {
                return PartialCluster.this.readToken();
            }

            @Override
            public boolean outdated() {
                return outdated.getAndSet(false);
            }
        };
    }

    /// Goes on with another token, which outdates the current wave.
    public void replaceToken() {
        outdated.set(true);
    }

    /// Lets a node give no answer when the nodes are identified.
    public void unidentified(NodeAddress node) {
        unidentified.add(node);
    }

    @Override
    public List<Node> nodesAt(NodeAddress entered) {
        throw unexpected();
    }

    @Override
    public FakePacing pacing() {
        return pacing;
    }

    @Override
    public Optional<Hold> hold() {
        holds.incrementAndGet();
        return Optional.of(holds::decrementAndGet);
    }

    /// Counts the runs that keep the connection open.
    public int holds() {
        return holds.get();
    }

    /// Sets what happens while a caller waits for the end of a run.
    public void whileRunEnds(Runnable action) {
        whileRunEnds = action;
    }

    @Override
    public void awaitClosed() {
        whileRunEnds.run();
    }

    @Override
    public boolean holdsReload() {
        return false;
    }

    @Override
    public void awaitReloads() {}

    @Override
    public void clearCaches() {}

    @Override
    public void close() {}

    @Override
    public Namespace namespace() {
        return Namespace.ROOT;
    }

    @Override
    public Part<NamespaceTree> namespaces() {
        throw unexpected();
    }

    @Override
    public Probe probe(NodeAddress node, MountPath mount, Duration limit) {
        return probe(node, mount);
    }

    /// Tells no index by default.
    @Override
    public Part<RaftPosition> readRaftPosition(NodeAddress node) {
        return Example.known(Example.NO_RAFT);
    }

    /// Works on no reload by default.
    @Override
    public Part<List<RunningReload>> readRunningReloads(NodeAddress node) {
        return new Part.Known<>(List.of(), Instant.EPOCH);
    }

    /// Database engines have no connections by default.
    @Override
    public Part<List<String>> listConnections(NodeAddress node, MountPath engine) {
        return new Part.Known<>(List.of(), Instant.EPOCH);
    }

    @Override
    public Part<DatabaseConnection> readConnection(
            NodeAddress node, MountPath engine, String name) {
        throw unexpected();
    }

    /// Pins nothing by default.
    @Override
    public Part<Map<MountPath, String>> readPins(Map<MountPath, String> plugins) {
        return new Part.Known<>(Map.of(), Instant.EPOCH);
    }

    @Override
    public Cluster in(Namespace other) {
        throw unexpected();
    }

    @Override
    public void readAllNamespaces(Consumer<AllNamespaces> partly, BooleanSupplier cancelled) {
        throw unexpected();
    }

    /// Gives the cluster a name of its own.
    public void called(String own) {
        name = own;
    }

    @Override
    public String name() {
        return name;
    }

    /// The server has issued the token to Reseat.
    ///
    /// @param now runs when the token is revoked
    public void issued(Supplier<Optional<VaultFailure>> now) {
        revoking = now;
    }

    @Override
    public boolean ownsToken() {
        return revoking != null;
    }

    @Override
    public void shareToken(TokenHelper helper) throws IOException {
        helper.store(SampleCluster.ADDRESS, new Token("s.issued"));
        revoking = null;
    }

    @Override
    public Optional<VaultFailure> revokeToken() {
        if (revoking == null) {
            throw unexpected();
        }
        return revoking.get();
    }

    @Override
    public boolean readOnly() {
        return false;
    }

    @Override
    public NodeAddress entry() {
        throw unexpected();
    }

    /// Names these addresses from now on. Each waits for the user.
    public void name(NodeAddress... nodes) {
        named = Set.of(nodes);
    }

    @Override
    public Set<NodeAddress> named() {
        return named;
    }

    @Override
    public Set<NodeAddress> unaccepted() {
        Set<NodeAddress> open = new HashSet<>(named);
        open.removeAll(accepted);
        return open;
    }

    @Override
    public void accept(Set<NodeAddress> nodes) {
        accepted.addAll(nodes);
    }

    @Override
    public void onNodes(Consumer<Part<List<Node>>> listener) {
        nodesListener = listener;
    }

    /// Tells the listener what a request has found out.
    Part<List<Node>> told(Part<List<Node>> nodes) {
        nodesListener.accept(nodes);
        return nodes;
    }

    @Override
    public void forgetNode(NodeAddress node) {
        throw unexpected();
    }

    /// Sets how the active node answers about its lead. By default, it has always led.
    public void leads(Supplier<Part<ServerTime>> script) {
        lead = script;
    }

    @Override
    public Part<ServerTime> readLead(NodeAddress node) {
        return lead.get();
    }

    @Override
    public Optional<Duration> readUptime(NodeAddress node) {
        return Optional.empty();
    }

    @Override
    public Part<ServerTime> readStart(NodeAddress node) {
        throw unexpected();
    }

    @Override
    public void recallUnsaved(NodeAddress node, MountPath mount, String accessor, Instant then) {
        unsaved.add(mount + " at " + node);
    }

    @Override
    public void recallReload(MountLocation mount, Instant ended) {}

    @Override
    public boolean awaitsRestart(NodeAddress node, MountPath mount) {
        return false;
    }

    /// Lists the mounts that couldn't save in an earlier session.
    public List<String> unsaved() {
        return unsaved;
    }

    @Override
    public List<RawJson> rawJson(RawJsonTopic topic) {
        throw unexpected();
    }

    /// Sets the results of test reads.
    public void testing(BiFunction<NodeAddress, TestRead, TestResult> script) {
        tests = script;
    }

    /// Test reads so far, each as `address path`.
    public List<String> tested() {
        return List.copyOf(tested);
    }

    @Override
    public TestResult test(NodeAddress node, TestRead read) {
        tested.add(node + " " + read);
        return tests.apply(node, read);
    }

    @Override
    public Part<Catalog> readVersions(
            NodeAddress node, PluginType type, String plugin, String version) {
        throw unexpected();
    }

    @Override
    public Part<Catalog> readCatalog(NodeAddress node) {
        throw unexpected();
    }

    @Override
    public Part<PluginProgram> readProgram(
            NodeAddress node, PluginType type, String plugin, String version) {
        throw unexpected();
    }

    @Override
    public Answer send(NodeAddress node, PlannedRequest request) {
        throw unexpected();
    }

    @Override
    public void route(String node, @Nullable NodeAddress address) {
        if (address == null) {
            routes.remove(node);
        } else {
            routes.put(node, address);
        }
    }

    /// The addresses that nodes were given by hand.
    public Map<String, NodeAddress> routes() {
        return Map.copyOf(routes);
    }

    @Override
    public Optional<Tunnel> tunnel() {
        return Optional.ofNullable(tunnel);
    }

    public void putBehindAgent() {
        agent = true;
    }

    @Override
    public boolean behindAgent() {
        return agent;
    }

    public void through(Tunnel way) {
        tunnel = way;
    }

    @Override
    public void allowLogs(boolean allowed) {
        logs = allowed;
    }

    @Override
    public boolean logsAllowed() {
        return logs;
    }

    @Override
    public Part<LogStream> openLog(NodeAddress node, LogStream.Listener listener) {
        streams.put(node, listener);
        opening.run();
        return Example.known(
                new LogStream() {
                    @Override
                    public boolean open() {
                        return streams.containsKey(node);
                    }

                    @Override
                    public void close() {
                        streams.remove(node);
                    }
                });
    }

    /// Sends a line to the stream of a node, if that is open.
    public void log(String node, LogLine line) {
        Optional.ofNullable(streams.get(Example.address(node))).ifPresent(s -> s.line(line));
    }

    /// Lets the server finish the stream of a node, if that is open.
    public void finishLog(String node) {
        Optional.ofNullable(streams.get(Example.address(node)))
                .ifPresent(LogStream.Listener::finished);
    }

    public void whenLogOpens(Runnable then) {
        opening = then;
    }

    public int openLogs() {
        return streams.size();
    }
}
