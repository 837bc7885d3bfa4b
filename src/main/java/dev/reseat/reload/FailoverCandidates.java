package dev.reseat.reload;

import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.util.List;

/// Finds out if another node can take over, which is the remedy for a mount that can't save. Pure.
public record FailoverCandidates(ClusterSnapshot snapshot) {
    public boolean any() {
        return !all().isEmpty();
    }

    /// Lists the nodes that can take over.
    public List<Node> all() {
        return snapshot.nodes().known().orElse(List.of()).stream()
                .filter(n ->
                        !n.active()
                                && !n.seal().closed()
                                && (n.failure().isEmpty() || (n.unrouted() && !n.absent()))
                                && !cannotLead(n))
                .toList();
    }

    /// Returns true if the server is known to have no other node, not even one that is away.
    public boolean alone() {
        return snapshot.nodes() instanceof Part.Known<List<Node>> listed
                && listed.value().size() == 1
                && snapshot.unlisted().isEmpty();
    }

    /// Names the remedy for a mount that can't save, as a clause that begins with a verb.
    public String cure() {
        return alone()
                ? "restart the server"
                : any()
                        ? "step down the active node (sys/step-down)"
                        : "make sure that a standby is ready, and step down the active node (sys/step-down)";
    }

    /// A raft member leads only if it votes.
    private boolean cannotLead(Node node) {
        return snapshot.raft()
                .known()
                .flatMap(r -> r.server(node))
                .filter(server -> !server.voter())
                .isPresent();
    }
}
