package dev.reseat.client.nodes;

import dev.reseat.client.http.PartReader;
import dev.reseat.client.http.ReadClient;
import dev.reseat.client.http.RequestFailedException;
import dev.reseat.client.http.ServerClock;
import dev.reseat.client.http.TrustedAddresses;
import dev.reseat.client.nodes.NodeList.Listed;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Balancing;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import dev.reseat.wave.Lanes;
import dev.reseat.wave.Wave;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the nodes of a cluster and checks each directly. If the node through which the cluster is read is gone, goes on
/// through another one. Thread-safe.
public final class NodesReader {
    private final ReadClient client;
    private final TrustedAddresses addresses;
    private final NodeList list;
    private final NodeHealth health;
    private final EchoAges echoes = new EchoAges();
    private final NodeRoutes routes;
    private final NodeIdentifier identifier;
    private final TokenAcceptance tokens;
    private final String clusterName;
    private volatile boolean listedOnce;
    private Part<List<Node>> newest = new Part.Awaited<>();
    private Consumer<Part<List<Node>>> listener = _ -> {};

    /// @param standbysForward true if no standby of this server version ever answers about a mount itself
    public NodesReader(
            ReadClient client,
            TrustedAddresses addresses,
            Namespace namespace,
            String clusterName,
            BooleanSupplier standbysForward) {
        this.clusterName = clusterName;
        this.client = client;
        this.addresses = addresses;
        this.identifier = new NodeIdentifier(client);
        this.tokens = new TokenAcceptance(client, addresses, namespace);
        this.list =
                new NodeList(
                        client,
                        addresses,
                        namespace,
                        new LeaderList(client, addresses, identifier, standbysForward));
        this.health = new NodeHealth(healthThrough(client), client.pace());
        this.routes =
                new NodeRoutes(client, addresses, health, identifier, tokens, standbysForward);
    }

    private NodeHealth.Source healthThrough(ReadClient through) {
        return at -> echoes.note(at, through.health(at));
    }

    public NodeHealth health() {
        return health;
    }

    /// Reads all nodes of the cluster, including those that are gone. If the token may not list them, returns a partial list
    /// with those that every client can see. Unreadable if no known node answers.
    public Part<List<Node>> part(InstantSource clock) {
        return part(clock, this::read);
    }

    /// Reads like [#part(InstantSource)], for a refresh that has just called [#checkOwnCluster()].
    ///
    /// @param beside receives the addresses of the listed standbys, and runs while the nodes are asked
    public Part<List<Node>> partAfterCheck(
            InstantSource clock, Consumer<List<NodeAddress>> beside) {
        NodeHealth.Source usual = healthThrough(client);
        NodeHealth.Source forProbes = healthThrough(client.onProbeConnections());
        // With TLS, one connection usually carries all probes. Opening it now spares each of them a
        // handshake.
        NodeHealth.Source source =
                at -> (at.equals(at.with("http")) ? usual : forProbes).health(at);
        return part(
                clock,
                () -> {
                    health.requireAnswering(addresses.entry());
                    try (HealthWave known = new HealthWave(health, source, lastAsked())) {
                        return read(known, beside);
                    }
                });
    }

    /// Asks the known nodes for their health, which tells their cluster. See [Cluster#identify()].
    public Identified identify() {
        Set<NodeAddress> asked = lastAsked();
        if (needsCheck(addresses.entry())) {
            asked.add(addresses.entry());
        }
        // Probes come next, and find these connections open.
        HealthWave known =
                new HealthWave(health, healthThrough(client.onProbeConnections()), asked);
        known.close();
        if (known.aged(addresses.entry())) {
            checkOwnCluster();
        }
        return new Identified(known);
    }

    /// The nodes' answers to [#identify()].
    public final class Identified {
        private final HealthWave known;

        private Identified(HealthWave known) {
            this.known = known;
        }

        public boolean includes(NodeAddress node) {
            return known.identified(node);
        }

        /// Reads like [NodesReader#part(InstantSource)], without asking those nodes again.
        public Part<List<Node>> part(InstantSource clock) {
            return NodesReader.this.part(
                    clock,
                    () -> {
                        health.requireAnswering(addresses.entry());
                        return read(known, _ -> {});
                    });
        }
    }

    /// The addresses of the last reading that may still be asked.
    private Set<NodeAddress> lastAsked() {
        return known().stream()
                .filter(n -> !n.withheld())
                .map(Node::asked)
                .filter(at -> addresses.objection(at).isEmpty() || addresses.isForeign(at))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Part<List<Node>> part(InstantSource clock, PartReader<Listed> reading) {
        try {
            Listed found = readOrGoElsewhere(reading);
            return tell(
                    found.denied() == null
                            ? new Part.Known<>(found.nodes(), clock.instant())
                            : new Part.Partial<>(found.nodes(), clock.instant(), found.denied()));
        } catch (RequestFailedException u) {
            return PartReader.unreadable(u);
        }
    }

    /// Returns true if an address led to one node and no other when the nodes were last read.
    public synchronized boolean leadsToOne(NodeAddress at) {
        List<Node> there =
                newest.known().orElse(List.of()).stream()
                        .filter(n -> n.asked().equals(at))
                        .toList();
        return there.size() == 1 && there.getFirst().way() == Node.Way.OWN;
    }

    /// Counts the nodes that are known to take turns at an address. Assumes three if the token can't list them.
    public int takingTurnsAt(NodeAddress at) {
        return identifier.balances(at) ? Math.max(3, known().size()) : 1;
    }

    /// Returns true if the last reading has found one node at an address, which answers there for itself.
    public boolean hasOwnAddress(NodeAddress at) {
        List<Node> there = known().stream().filter(n -> n.asked().equals(at)).toList();
        return there.size() == 1 && there.getFirst().way() == Node.Way.OWN;
    }

    boolean isBalancer(NodeAddress at) {
        return identifier.takesTurns(at);
    }

    boolean activeAcceptsToken(NodeAddress at) {
        return tokens.refusal(at, true).isEmpty();
    }

    /// Returns the nodes of which one answers at an entered address, as they were last read.
    public List<Node> at(NodeAddress entered) {
        return routes.nodesAt(entered, known());
    }

    private synchronized List<Node> known() {
        return newest.known().orElse(List.of());
    }

    public synchronized void onRead(Consumer<Part<List<Node>>> other) {
        listener = other;
    }

    private synchronized Part<List<Node>> tell(Part<List<Node>> now) {
        newest = now;
        listener.accept(now);
        return now;
    }

    /// Notes whether a node answered another request, without asking it again. Its role may have changed if it didn't.
    ///
    /// @param gone why it didn't answer; null if it did
    public synchronized void heard(NodeAddress node, VaultFailure.@Nullable Unreachable gone) {
        Part<List<Node>> now =
                newest.map(all ->
                        all.stream()
                                .map(n -> n.asked().equals(node) ? after(n, gone) : n)
                                .toList());
        if (!now.equals(newest)) {
            tell(now);
        }
    }

    private static Node after(Node n, VaultFailure.@Nullable Unreachable gone) {
        Node unknown = n.answered(n.asked(), NodeRole.UNKNOWN, SealStatus.UNKNOWN, n.version());
        if (gone != null) {
            return n.trouble() == null ? unknown.failed(gone) : n;
        }
        return n.trouble() instanceof VaultFailure.Unreachable ? unknown : n;
    }

    /// Stops showing a node that is gone. It returns if the cluster lists it again.
    public void forget(NodeAddress node) {
        list.forget(node);
    }

    private Listed readOrGoElsewhere(PartReader<Listed> reading) throws RequestFailedException {
        try {
            return reading.read();
        } catch (RequestFailedException u) {
            Optional<NodeAddress> other = isGone(u.why()) ? elsewhere() : Optional.empty();
            if (other.isEmpty()) {
                if (listedOnce && u.why() instanceof VaultFailure.Sealed) {
                    return sealed();
                }
                throw u;
            }
            addresses.enter(other.get());
            return read();
        }
    }

    /// Asks the known nodes for their health. A sealed server lists none, but says of itself that it is sealed.
    private Listed sealed() {
        List<Node> known = new ArrayList<>(list.remembered());
        if (client.pods().isEmpty()
                && known.stream().noneMatch(n -> n.apiAddress().equals(addresses.typed()))) {
            known.addFirst(NodeList.unnamed(addresses.typed(), NodeRole.UNKNOWN));
        }
        return new Listed(new Lanes().map(known, Node::apiAddress, routes::ask), null);
    }

    /// Returns true if another node of the cluster may still answer.
    public static boolean isGone(VaultFailure why) {
        return why instanceof VaultFailure.Unreachable
                || why instanceof VaultFailure.TimedOut
                || why instanceof VaultFailure.Sealed;
    }

    /// Finds another node that answers, preferably the active one. The cluster has named each, or the user has entered it.
    private Optional<NodeAddress> elsewhere() {
        List<Node> others = new ArrayList<>(tokens.anyRefuses() ? List.of() : list.remembered());
        others.addFirst(NodeList.unnamed(addresses.typed(), NodeRole.UNKNOWN));
        addresses.others().stream()
                .filter(this::isOfThisCluster)
                .forEach(a -> others.add(NodeList.unnamed(a, NodeRole.UNKNOWN)));
        others.removeIf(
                n -> addresses.given(n.name()).orElse(n.apiAddress()).equals(addresses.entry()));
        return new Lanes()
                .map(others, Node::apiAddress, routes::ask).stream()
                        .filter(n -> n.trouble() == null && n.seal() == SealStatus.UNSEALED)
                        .min(Comparator.comparing(n -> !n.active()))
                        .map(Node::asked);
    }

    /// Returns false if a mistyped address leads to another cluster, or if nothing answers there.
    private boolean isOfThisCluster(NodeAddress entered) {
        try {
            String name = health.of(entered).path("cluster_name").asString("");
            return !name.isEmpty() && name.equals(clusterName);
        } catch (RequestFailedException u) {
            return false;
        }
    }

    private Listed read() throws RequestFailedException {
        health.requireAnswering(addresses.entry());
        try (HealthWave known = new HealthWave(health, healthThrough(client), lastAsked())) {
            checkOwnCluster();
            return read(known, _ -> {});
        }
    }

    private Listed read(HealthWave known, Consumer<List<NodeAddress>> beside)
            throws RequestFailedException {
        Listed listed = list.read();
        long listedAt = System.nanoTime();
        if (!leaders(listed.nodes()).equals(leaders(known()))) {
            // The lead may have moved after the nodes have told their roles.
            known.discard();
        }
        List<NodeAddress> standbys =
                listed.nodes().stream().filter(this::isUsualStandby).map(Node::asked).toList();
        try (Wave wave = new Wave()) {
            var reached = wave.start(() -> routes.reach(listed.nodes(), known::take));
            wave.run(() -> beside.accept(standbys));
            List<Node> nodes = oneActive(echoes.measure(listed.nodes(), reached.get(), listedAt));
            listedOnce = true;
            return new Listed(withoutLeader(nodes), listed.denied());
        }
    }

    private static List<NodeAddress> leaders(List<Node> nodes) {
        return nodes.stream().filter(Node::active).map(Node::apiAddress).toList();
    }

    /// Returns true for a standby that is asked at its listed address, and had no trouble there.
    private boolean isUsualStandby(Node listed) {
        return listed.role() == NodeRole.STANDBY
                && listed.trouble() == null
                && addresses.given(listed.name()).isEmpty()
                && addresses.objection(listed.asked()).isEmpty()
                && known().stream()
                        .filter(n -> n.apiAddress().equals(listed.apiAddress()))
                        .allMatch(n ->
                                n.asked().equals(listed.asked())
                                        && n.trouble() == null
                                        && !n.seal().closed());
    }

    /// Adds the standby that answers at a load balancer while no node is active. It tells a lost quorum from a lost route.
    private List<Node> withoutLeader(List<Node> nodes) throws RequestFailedException {
        NodeAddress entry = addresses.entry();
        if (!identifier.balances(entry)
                || nodes.stream().anyMatch(n -> n.active() || n.trouble() == null)) {
            return nodes;
        }
        List<Node> all = new ArrayList<>(nodes);
        Node standby = routes.ask(NodeList.unnamed(entry, NodeRole.UNKNOWN));
        if (!standby.active() && client.leaderItself(entry).isEmpty()) {
            all.add(standby.named(Balancing.nodeBehind(entry)).routed(entry, Node.Way.BALANCED));
        }
        return all;
    }

    /// Treats all but one active node as standbys. A node that was stopped for a while can go on calling itself active (Vault
    /// 2.0), so the one that took over last counts.
    private List<Node> oneActive(List<Node> all) {
        List<Node> active = all.stream().filter(n -> n.active() && n.trouble() == null).toList();
        if (active.size() < 2) {
            return all;
        }
        Node last = Collections.min(active, Comparator.comparing(n -> activeFor(n.asked())));
        return all.stream()
                .map(n ->
                        active.contains(n) && !n.equals(last)
                                ? n.answered(n.asked(), NodeRole.STANDBY, n.seal(), n.version())
                                : n)
                .toList();
    }

    /// A node that doesn't tell counts as the one that has been active longest.
    private Duration activeFor(NodeAddress node) {
        return client.activeSince(node)
                .flatMap(since -> ServerClock.activeFor(client, node, since))
                .orElse(ChronoUnit.FOREVER.getDuration());
    }

    /// Checks a local address before the token goes there, because a forward can have been restarted to another cluster.
    public void checkOwnCluster() {
        NodeAddress entry = addresses.entry();
        if (needsCheck(entry)) {
            health.checkBriefly(entry);
        }
    }

    private boolean needsCheck(NodeAddress entry) {
        return entry.local() || addresses.isForeign(entry);
    }

    /// Reads the nodes unless that was done, so that their routes are known.
    public void findRoutes() {
        if (!listedOnce) {
            try {
                read();
            } catch (RequestFailedException _) {
                // The refresh reads them too, and tells why that fails.
            }
        }
    }
}
