package dev.reseat.servers;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Three or more `bao` or `vault` nodes on loopback with raft storage, each with its own folder, plugin directory and audit file. One key
/// unseals every node. From OpenBao 2.5 the standbys answer reads themselves and run their own plugin processes. Those of Vault forward
/// everything and run none.
///
/// Methods that change a node return when the change is visible from outside.
public final class RaftCluster implements AutoCloseable {
    /// A line for the listeners of OpenBao from 2.7. Standbys then forward each request that lacks `X-Vault-Inconsistent`.
    public static final String FORWARD_PLAIN_REQUESTS = "consistency_missing_header_forward = true";

    private static final int NODES = 3;
    private static final int TRIES = 3;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final ServerFolder folder;
    private final List<ServerNode> nodes;
    private final RaftSecrets secrets;

    private RaftCluster(ServerFolder folder, List<ServerNode> nodes, RaftSecrets secrets) {
        this.folder = folder;
        this.nodes = nodes;
        this.secrets = secrets;
    }

    /// Starts a cluster of the default version. `name` is its folder in `target/servers`, so two simultaneous clusters need
    /// two names.
    public static RaftCluster start(String name) {
        return start(name, BaoBinary.standard(), "");
    }

    /// Starts a cluster of this version. Adds the lines in `extra` to each node's configuration, such as
    /// `disable_standby_reads = true`.
    public static RaftCluster start(String name, ServerBinary binary, String extra) {
        return start(name, binary, extra, Layout.DIRECT);
    }

    /// Starts a cluster whose nodes all announce the address of one [LoadBalancer].
    public static RaftCluster balanced(String name, ServerBinary binary) {
        return start(name, binary, "", Layout.BALANCED);
    }

    /// Starts a cluster whose nodes announce the addresses of relays, which can damage answers, and delay raft on its way
    /// to the last node.
    public static RaftCluster relayed(String name, ServerBinary binary) {
        return relayed(name, binary, "", NODES);
    }

    /// Starts such a cluster of `size` nodes, with more lines in each node's configuration.
    public static RaftCluster relayed(String name, ServerBinary binary, String extra, int size) {
        return start(name, binary, extra, Layout.RELAYED, size);
    }

    /// Starts a cluster whose nodes announce relays that lead to listeners with TLS. Clients must trust [NodeCertificate].
    public static RaftCluster relayedWithTls(String name, ServerBinary binary) {
        return start(name, binary, "", Layout.RELAYED_TLS);
    }

    /// Starts a cluster whose nodes announce names of their own, which a [SiteNetwork] resolves. Each has its own certificate.
    public static RaftCluster named(String name, ServerBinary binary) {
        Unshare.require();
        return start(name, binary, "", Layout.NAMED);
    }

    /// The way by which clients reach the nodes. A test's own requests always go to a plain listener.
    enum Layout {
        DIRECT,
        RELAYED,
        RELAYED_TLS,
        /// Relays with TLS, announced under the names of a [SiteNetwork].
        NAMED,
        BALANCED,
        /// Pods with TLS that announce closed ports.
        PODS,
        /// Pods without TLS, behind relays, that announce closed ports.
        RELAYED_PODS,
        /// Machines with TLS that announce names which only a bastion knows.
        MACHINES;

        boolean relayed() {
            return this == RELAYED || this == RELAYED_TLS || this == NAMED || this == RELAYED_PODS;
        }

        boolean tls() {
            return this == RELAYED_TLS || this == NAMED || this == PODS || this == MACHINES;
        }

        /// Returns true if clients can't dial the nodes from this machine.
        boolean remote() {
            return this == PODS || this == RELAYED_PODS || this == MACHINES;
        }
    }

    static RaftCluster start(String name, ServerBinary binary, String extra, Layout layout) {
        return start(name, binary, extra, layout, NODES);
    }

    private static RaftCluster start(
            String name, ServerBinary binary, String extra, Layout layout, int size) {
        for (int tries = 1; ; tries++) {
            ServerFolder folder = ServerFolder.fresh(name);
            List<ServerNode> nodes = prepared(folder, binary, extra, layout, size);
            try {
                return started(folder, nodes);
            } catch (IllegalStateException | AssertionError failed) {
                boolean again = tries < TRIES && nodes.stream().anyMatch(ServerNode::portWasTaken);
                end(folder, nodes);
                if (!again) {
                    throw failed;
                }
            }
        }
    }

    private static List<ServerNode> prepared(
            ServerFolder folder, ServerBinary binary, String extra, Layout layout, int size) {
        List<Integer> ports = LoopbackPorts.free(2 * size);
        int shared = LoopbackPorts.one();
        return IntStream.range(0, size)
                .mapToObj(i -> prepared(folder, binary, extra, layout, ports, shared, i))
                .toList();
    }

    private static ServerNode prepared(
            ServerFolder folder,
            ServerBinary binary,
            String extra,
            Layout layout,
            List<Integer> ports,
            int balancerPort,
            int index) {
        String name = "node-" + (index + 1);
        String hostName = layout == Layout.NAMED ? name : "vault-" + index;
        int port = ports.get(2 * index);
        int entry = layout == Layout.DIRECT ? port : LoopbackPorts.one();
        URI announced =
                URI.create(
                        switch (layout) {
                            case DIRECT, RELAYED -> "http://127.0.0.1:" + entry;
                            case RELAYED_TLS -> "https://127.0.0.1:" + entry;
                            case NAMED -> SiteNetwork.addressOf(name);
                            case BALANCED -> "http://127.0.0.1:" + balancerPort;
                            case PODS -> "https://127.0.0.1:" + LoopbackPorts.one();
                            case RELAYED_PODS -> "http://127.0.0.1:" + LoopbackPorts.one();
                            case MACHINES ->
                                    "https://" + hostName + NodeCertificate.DOMAIN + ":" + entry;
                        });
        int tlsPort = layout.relayed() && layout.tls() ? LoopbackPorts.one() : entry;
        String listener =
                layout.tls()
                        ? NodeConfiguration.tlsListener(
                                layout == Layout.NAMED
                                        ? NodeCertificate.ownOf(name)
                                        : NodeCertificate.pair(),
                                tlsPort,
                                LoopbackPorts.one())
                        : "";
        // Raft reaches only the last node through its relay, so that a pause of this process costs
        // no quorum.
        int clusterPort = ports.get(2 * index + 1);
        int raftPort = layout.relayed() ? LoopbackPorts.one() : clusterPort;
        String configuration =
                NodeConfiguration.raft(
                        binary.product(),
                        folder.path().resolve(name),
                        index,
                        ports,
                        announced,
                        index == ports.size() / 2 - 1 ? raftPort : clusterPort,
                        listener + extra);
        if (layout.remote()) {
            // The charts leave this header off. The one with the raft ID stays, because the tests'
            // own requests need it.
            configuration = configuration.replace("enable_response_header_hostname = true\n", "");
        }
        return new ServerNode(
                binary,
                folder.node(name, configuration),
                port,
                List.of("-config=server.hcl"),
                layout.relayed()
                        ? new ServerNode.Relays(
                                new TcpRelay(entry, layout.tls() ? tlsPort : port),
                                new TcpRelay(raftPort, clusterPort),
                                announced)
                        : null,
                layout.remote() || layout == Layout.NAMED
                        ? new ServerNode.Host(hostName, announced, entry)
                        : null);
    }

    private static RaftCluster started(ServerFolder folder, List<ServerNode> nodes) {
        ServerNode first = nodes.getFirst();
        first.start();
        RaftSecrets secrets = RaftSecrets.ofNew(first);
        RaftCluster cluster = new RaftCluster(folder, nodes, secrets);
        cluster.unseal(first);
        cluster.active();
        cluster.setUp().audit(first.binary().product());
        // By default a node only gets its vote after being healthy for ten seconds.
        cluster.api(first)
                .post(
                        "sys/storage/raft/autopilot/configuration",
                        Map.of("server_stabilization_time", "200ms"))
                .ok();
        // The others join at their first attempt, which would fail before the first node leads.
        List<ServerNode> others = nodes.subList(1, nodes.size());
        others.forEach(ServerNode::start);
        others.parallelStream().forEach(cluster::unseal);
        Await.until("all nodes vote", LIMIT, () -> cluster.voters() == nodes.size());
        return cluster;
    }

    /// Number of nodes with a vote in the next election.
    private long voters() {
        return api().get("sys/storage/raft/configuration")
                .data()
                .path("config")
                .path("servers")
                .valueStream()
                .filter(server -> server.path("voter").asBoolean(false))
                .count();
    }

    /// What its nodes run.
    public Product product() {
        return nodes.getFirst().binary().product();
    }

    /// All nodes, running or not, in the order of their names.
    public List<ServerNode> nodes() {
        return nodes;
    }

    /// The node with this number, from 1.
    public ServerNode node(int number) {
        return nodes.get(number - 1);
    }

    public String rootToken() {
        return secrets.rootToken();
    }

    /// The node that reports itself as active. Waits for the end of an election.
    public ServerNode active() {
        return Await.value("one node is active", LIMIT, () -> activeNow(nodes));
    }

    /// The node that leads at this moment; null during an election. A node that stood still can go on calling itself active,
    /// so the one that took over last counts.
    public @Nullable ServerNode leading() {
        return activeNow(nodes);
    }

    public static Instant leadsSince(ServerNode node) {
        String since = node.api().get("sys/leader").body().path("active_time").asString("");
        return since.isEmpty() ? Instant.MIN : OffsetDateTime.parse(since).toInstant();
    }

    /// The running nodes except the active one.
    public List<ServerNode> standbys() {
        ServerNode active = active();
        return nodes.stream().filter(node -> node != active && node.running()).toList();
    }

    /// An API client of the active node with the root token.
    public ServerApi api() {
        return api(active());
    }

    /// An API client of `node` with the root token.
    public ServerApi api(ServerNode node) {
        return node.api().as(rootToken());
    }

    /// Setup steps at the active node with the root token.
    public ServerSetUp setUp() {
        return new ServerSetUp(api());
    }

    /// Puts a VPN with this round trip before the relays that clients use. Raft and the tests' own requests stay fast.
    public void delay(Duration roundTrip) {
        nodes.forEach(node -> node.relay().delay(roundTrip));
    }

    /// Installs plugins on all nodes, and adds them to the catalog.
    public void install(PluginFile... plugins) {
        for (PluginFile plugin : plugins) {
            nodes.forEach(node -> plugin.installInto(node.pluginDirectory()));
            setUp().register(plugin);
        }
    }

    /// Mounts a controllable plugin as [ServerSetUp#mount] does, and waits until each node runs it. If the mount is changed
    /// while a standby still starts it, the standby creates it twice and restarts its core (OpenBao 2.7.2).
    public void mount(String path, PluginFile plugin) {
        setUp().mount(path, plugin);
        String own = plugin.type().equals("auth") ? "auth/" + path : path;
        nodes.forEach(node -> new ServerSetUp(api(node)).info(own));
    }

    /// Removes the mounts of earlier tests. A standby that restarted its core while a program was missing has them down until the
    /// next restart, and the product counts all that is down.
    void clear() {
        for (String table : List.of("sys/mounts", "sys/auth")) {
            api().get(table).data().properties().stream()
                    .filter(m -> m.getValue().path("type").asString("").startsWith("lab-"))
                    .forEach(m -> api().delete(table + "/" + m.getKey()).ok());
        }
    }

    /// Creates a namespace and waits until each node serves it. That can restart a standby's core, which misses mounts that are
    /// created meanwhile (OpenBao 2.7.2).
    public void namespace(String name) {
        api().put("sys/namespaces/" + name, Map.of()).ok();
        for (ServerNode node : nodes) {
            Await.until(
                    node + " serves " + name,
                    () -> api(node).in(name).get("sys/auth").data().has("token/"));
        }
        settled();
    }

    /// The CLI for `node` with the root token.
    public ServerCli cli(ServerNode node) {
        return new ServerCli(node.binary(), node.address(), rootToken());
    }

    /// Stops `node` as an administrator would (SIGTERM).
    public void stop(ServerNode node) {
        node.stop();
    }

    /// Kills `node` as in a crash (SIGKILL). Its plugin processes continue.
    public void kill(ServerNode node) {
        node.kill();
    }

    /// Restarts `node` and unseals it.
    public void start(ServerNode node) {
        node.start();
        unseal(node);
    }

    /// Seals `node`. A standby before OpenBao 2.7 refuses that, so it is restarted instead, which also leaves it sealed.
    public void seal(ServerNode node) {
        if (api(node).put("sys/seal", Map.of()).status() / 100 != 2) {
            node.stop();
            node.start();
        }
        Await.until(node.name() + " is sealed", LIMIT, () -> node.api().health() == 503);
    }

    /// Unseals `node`. If another node is unsealed too, waits until this one serves: as active node, or as a standby that
    /// can read. Alone it can't become active, so only the seal status is awaited.
    public void unseal(ServerNode node) {
        secrets.unseal(node, LIMIT);
        if (nodes.stream().anyMatch(other -> other != node && unsealed(other))) {
            Await.until(
                    node + " serves; see " + node.log(),
                    LIMIT,
                    () -> unsealed(node) && api(node).get("sys/mounts").status() == 200);
        }
    }

    private static boolean unsealed(ServerNode node) {
        int health = node.api().health();
        return health == 200 || health == 429;
    }

    /// Makes the active node step down and returns its successor. If the handover fails, the same node can win the election.
    public ServerNode stepDown() {
        ServerNode before = active();
        List<ServerNode> others = nodes.stream().filter(node -> node != before).toList();
        for (int attempt = 0; attempt < 3; attempt++) {
            Instant led = leadsSince(before);
            api(before).put("sys/step-down", Map.of()).ok();
            ServerNode next =
                    Await.value(
                            "a node takes over from " + before.name(),
                            LIMIT,
                            () ->
                                    before.api().health() == 200 && leadsSince(before).isAfter(led)
                                            ? before
                                            : activeNow(others));
            if (next != before) {
                return next;
            }
        }
        throw new AssertionError(before.name() + " takes over again after each step-down");
    }

    /// Starts and unseals each node that needs it, and waits until they are a complete cluster.
    public void revive() {
        restart();
        settled();
    }

    /// Starts and unseals each node that needs it. Doesn't wait for them to serve, which takes a quorum.
    public void restart() {
        for (ServerNode node : nodes) {
            if (!node.running()) {
                node.start();
            }
            if (node.api().health() == 503) {
                secrets.unseal(node, LIMIT);
            }
        }
    }

    /// Waits until each node has applied what any had applied, or until one has crashed.
    public void awaitCatchUp() {
        long goal = nodes.stream().mapToLong(RaftCluster::applied).max().orElseThrow();
        Await.until(
                "all nodes catch up",
                LIMIT,
                () ->
                        nodes.stream().anyMatch(ServerNode::crashed)
                                || nodes.stream().allMatch(n -> applied(n) >= goal));
    }

    private static long applied(ServerNode node) {
        return node.api().get("sys/leader").body().path("raft_applied_index").asLong(0);
    }

    /// Returns true if most nodes run and are unsealed. A standby of Vault answers 474 until it has reached a new leader, but it votes.
    public boolean hasQuorum() {
        Set<Integer> voting = Set.of(200, 429, 474);
        return nodes.stream().filter(n -> n.running() && voting.contains(n.api().health())).count()
                > nodes.size() / 2;
    }

    /// Waits until the running nodes are a complete cluster again. Each then answers, on OpenBao for itself, and the active
    /// one has heard from all others. This takes some seconds after a change of leaders.
    public void settled() {
        List<ServerNode> running = nodes.stream().filter(ServerNode::running).toList();
        boolean forwards = product() == Product.VAULT;
        for (ServerNode node : running) {
            Await.until(
                    node + " answers",
                    LIMIT,
                    () -> {
                        Reply reply = api(node).get("sys/mounts");
                        return reply.status() == 200
                                && (forwards || node.name().equals(reply.node()));
                    });
        }
        Await.until(
                "the active node has heard of all others",
                LIMIT,
                () -> {
                    JsonNode rows = api().get("sys/ha-status").data().path("nodes");
                    return rows.size() == running.size()
                            && rows.valueStream().noneMatch(row -> stale(row, running));
                });
    }

    /// The row of a restarted node is still listed for a moment, and then missing until the node's first heartbeat.
    private static boolean stale(JsonNode row, List<ServerNode> running) {
        JsonNode echo = row.path("last_echo");
        return echo.isString()
                && running.stream()
                        .filter(n ->
                                n.announced()
                                        .toString()
                                        .equals(row.path("api_address").asString("")))
                        .anyMatch(n ->
                                n.startedAt()
                                        .isAfter(
                                                OffsetDateTime.parse(echo.asString()).toInstant()));
    }

    /// Stops all nodes and their plugins.
    @Override
    public void close() {
        end(folder, nodes);
    }

    private static void end(ServerFolder folder, List<ServerNode> nodes) {
        // Standbys first: an active node that stays alone would start an election that it can't
        // win.
        List<ServerNode> order = new ArrayList<>(nodes);
        order.sort((a, b) -> Integer.compare(b.api().health(), a.api().health()));
        try {
            order.forEach(ServerNode::stop);
        } finally {
            folder.endPlugins();
        }
    }

    private static @Nullable ServerNode activeNow(List<ServerNode> among) {
        List<ServerNode> active =
                among.stream()
                        .filter(ServerNode::running)
                        .filter(node -> node.api().health() == 200)
                        .toList();
        return active.size() < 2
                ? active.stream().findFirst().orElse(null)
                : Collections.max(active, Comparator.comparing(RaftCluster::leadsSince));
    }
}
