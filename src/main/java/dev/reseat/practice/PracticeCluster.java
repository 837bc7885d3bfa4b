package dev.reseat.practice;

import dev.reseat.practice.http.Handler;
import dev.reseat.practice.http.Loopback;
import dev.reseat.practice.routes.RequestFilter;
import dev.reseat.practice.state.ClusterState;
import dev.reseat.practice.state.Fault;
import dev.reseat.practice.state.Inventory;
import dev.reseat.practice.state.Node;
import dev.reseat.practice.state.PluginFile;
import dev.reseat.practice.state.Token;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/// Five servers on 127.0.0.1 that answer like Vault or OpenBao. They start within a fraction of a second.
///
/// Clients read and change everything over HTTP. Changes last until the cluster is closed; start another one to reset them.
public final class PracticeCluster implements AutoCloseable {
    private final ClusterState state;
    private final List<Loopback> servers = new ArrayList<>();
    private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();

    private PracticeCluster(SimulatedServer simulated, Inventory inventory) {
        var root = Token.root("practice-root-" + UUID.randomUUID());
        state = new ClusterState(simulated.behaviour(), inventory, root, background);
        for (var name : inventory.nodes()) {
            var server = new Loopback("practice-" + name + "-");
            servers.add(server);
            state.add(name, server.address(), inventory);
        }
    }

    /// Starts a cluster.
    ///
    /// @throws java.io.UncheckedIOException if the system has no free ports
    public static PracticeCluster start(SimulatedServer simulated, BadDay badDay) {
        return start(simulated, badDay, EverydayInventory.of(simulated.behaviour()));
    }

    /// Starts a cluster with the names, versions and mounts of another one.
    ///
    /// @param faults by the names of their nodes
    /// @param planned sha256 of programs that count as new although a mount runs them
    /// @throws java.io.UncheckedIOException if the system has no free ports
    public static PracticeCluster start(
            SimulatedServer simulated,
            ClusterCopy copy,
            Map<String, Fault> faults,
            Set<String> planned) {
        var cluster =
                new PracticeCluster(
                        simulated, CopiedInventory.of(copy, simulated.behaviour(), faults));
        CopiedInventory.pins(copy).forEach(cluster.state.pins()::set);
        cluster.state
                .nodes()
                .forEach(node -> {
                    var fault = faults.get(node.name());
                    if (fault != null) {
                        fault.applyTo(node);
                    }
                    if (fault == Fault.LACKS_NEW_FILES) {
                        node.loseFiles(planned::contains);
                    }
                });
        cluster.serve(UnaryOperator.identity());
        return cluster;
    }

    /// Copies a new program to all nodes, except those that lack one already.
    public void copyProgram(String command, String sha256) {
        var registered = state.catalog().rows().stream().filter(row -> !row.builtin()).toList();
        state.nodes().stream()
                .filter(n ->
                        registered.stream().allMatch(row -> n.files().containsKey(row.command())))
                .toList()
                .forEach(n -> n.files().put(command, PluginFile.working(sha256)));
    }

    /// Copies the programs of all versions in the catalog to a node that lacks them, as an administrator does on a real server.
    public void copyPrograms(String node) {
        state.nodes().stream()
                .filter(n -> n.name().equals(node))
                .forEach(this::copyMissingPrograms);
    }

    private void copyMissingPrograms(Node node) {
        for (var row : state.catalog().rows()) {
            if (!row.builtin()) {
                node.files().putIfAbsent(row.command(), PluginFile.working(row.sha256()));
            }
        }
    }

    static PracticeCluster start(SimulatedServer simulated, BadDay badDay, Inventory inventory) {
        return start(simulated, badDay, inventory, UnaryOperator.identity());
    }

    /// @param network wraps the handler of each node
    static PracticeCluster start(
            SimulatedServer simulated,
            BadDay badDay,
            Inventory inventory,
            UnaryOperator<Handler> network) {
        var cluster = new PracticeCluster(simulated, inventory);
        badDay.applyTo(cluster.state);
        cluster.serve(network);
        return cluster;
    }

    private void serve(UnaryOperator<Handler> network) {
        for (int i = 0; i < servers.size(); i++) {
            servers.get(i).serve(network.apply(new RequestFilter(state.nodes().get(i))));
        }
    }

    public URI activeAddress() {
        return state.leading().orElse(state.nodes().getFirst()).address();
    }

    /// Addresses of all nodes. The first one is active at the start.
    public List<URI> addresses() {
        return state.nodes().stream().map(Node::address).toList();
    }

    /// A root token, created for this cluster only.
    public String token() {
        return state.token().id();
    }

    ClusterState state() {
        return state;
    }

    boolean ended() {
        return background.isTerminated() && servers.stream().allMatch(Loopback::ended);
    }

    /// Closes every connection, ends every thread and frees every port. Returns when that is done.
    @Override
    public void close() {
        background.shutdownNow();
        servers.parallelStream().forEach(Loopback::close);
        try {
            background.awaitTermination(2, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
