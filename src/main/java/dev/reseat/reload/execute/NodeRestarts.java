package dev.reseat.reload.execute;

import dev.reseat.vault.Cluster;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Finds out whether the node of a failure has restarted since. Asks each node once.
public final class NodeRestarts {
    private final Cluster cluster;
    private final List<Node> nodes;
    private final InstantSource clock;
    private final Map<String, Optional<Instant>> started = new ConcurrentHashMap<>();

    public NodeRestarts(Cluster cluster, List<Node> nodes, InstantSource clock) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.clock = clock;
    }

    /// Returns false also if the node doesn't tell. Blocks.
    public boolean since(FailedReload failure) {
        if (failure.reported()) {
            // Only later reports make up for it.
            return false;
        }
        return nodes.stream()
                .filter(n -> failure.node().is(n) && n.way() == Node.Way.OWN && n.trouble() == null)
                .findFirst()
                .flatMap(n -> started.computeIfAbsent(n.name(), _ -> start(n)))
                .filter(failure.at()::isBefore)
                .isPresent();
    }

    private Optional<Instant> start(Node node) {
        // Before the request, so that a slow answer doesn't make the start look later.
        Instant now = clock.instant();
        return cluster.readUptime(node.asked()).map(now::minus);
    }
}
