package dev.reseat.real;

import dev.reseat.servers.RaftCluster;
import dev.reseat.servers.ServerNode;
import dev.reseat.servers.TcpRelay;
import dev.reseat.vault.address.ExtraHeaders;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.address.Route;
import dev.reseat.vault.address.ServerAddress;
import dev.reseat.vault.address.TlsSettings;
import dev.reseat.vault.snapshot.Node;
import java.util.ArrayList;
import java.util.List;

/// Ports that lead to single nodes and that no node publishes. Published addresses stay unaccepted, so only these are used.
final class Forwards implements AutoCloseable {
    private final RaftCluster cluster;
    private final List<TcpRelay> open = new ArrayList<>();

    Forwards(RaftCluster cluster) {
        this.cluster = cluster;
    }

    NodeAddress to(ServerNode node) {
        open.add(TcpRelay.to(node));
        return new NodeAddress(open.getLast().address().toString());
    }

    Operator signIn(NodeAddress first, NodeAddress... others) {
        Route route = new Route(List.of(others), null, ExtraHeaders.NONE);
        return Operator.at(
                new ServerAddress(first, Namespace.ROOT, new TlsSettings(null, null), false, route),
                cluster.rootToken());
    }

    /// Finds a node in Reseat's list.
    static Node listed(Operator operator, ServerNode node) {
        return Operator.known(operator.cluster().readNodes()).stream()
                .filter(n -> n.apiAddress().value().equals(node.announced().toString()))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        open.forEach(TcpRelay::close);
    }
}
