package dev.reseat.practice.state;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/// State shared by all nodes: catalog, mount table, tokens, and the active node.
///
/// @param admitted the only token
/// @param reloads results of global reloads, by request and by an opaque id for each node that has finished
/// @param following standbys that follow a global reload
/// @param background runs them
public record ClusterState(
        ServerBehaviour behaviour,
        Catalog catalog,
        Namespaces namespaces,
        Pins pins,
        DatabaseEngine databases,
        AtomicReference<Token> admitted,
        List<Node> nodes,
        Map<String, Map<String, Outcome>> reloads,
        Queue<CompletableFuture<Void>> following,
        Executor background,
        Leadership leadership,
        String id,
        Instant begun) {
    /// Result of a global reload at one node.
    ///
    /// @param at when it ended there
    /// @param error the server's error text; empty on success
    public record Outcome(Instant at, String error) {}

    public ClusterState(
            ServerBehaviour behaviour, Inventory inventory, Token token, Executor background) {
        this(
                behaviour,
                new Catalog(behaviour.builtins(), inventory.catalog()),
                new Namespaces(inventory.mounts()),
                new Pins(),
                new DatabaseEngine(inventory.connections()),
                new AtomicReference<>(token),
                new ArrayList<>(),
                new ConcurrentHashMap<>(),
                new ConcurrentLinkedQueue<>(),
                background,
                new Leadership(),
                UUID.randomUUID().toString(),
                Instant.now());
    }

    public void add(String name, URI address, Inventory inventory) {
        nodes.add(new Node(this, name, address, inventory));
    }

    /// The version that the next start of a mount runs: the pinned one if there is a pin, otherwise the mount's own.
    String versionToStart(Mount mount) {
        return pins.of(mount).map(PluginId::version).orElse(mount.version());
    }

    /// The active node.
    ///
    /// @throws Refused if there is none, as from a node that can't forward a request
    public Node active() {
        return leading()
                .orElseThrow(() ->
                        new Refused(
                                500, "local node not active but active cluster node not found"));
    }

    public Optional<Node> leading() {
        return leadership.leader().map(nodes::get);
    }

    /// Makes the active node step down. It and its successor then restart all plugins with the configured versions.
    public void stepDown() {
        leading().ifPresent(node -> node.log().stepsDown());
        handOver(nodes.get((nodes.indexOf(active()) + 1) % nodes.size()), Leadership.ELECTION);
    }

    public void handOver(Node next, Duration election) {
        var former = active();
        leadership.passTo(nodes.indexOf(next), election);
        former.startAnew();
        next.startAnew();
    }

    public Token token() {
        return admitted.get();
    }

    public void admit(Token only) {
        admitted.set(only);
    }

    public Map<String, Outcome> outcomes(String reloadId) {
        return reloads.computeIfAbsent(reloadId, key -> new ConcurrentHashMap<>());
    }
}
