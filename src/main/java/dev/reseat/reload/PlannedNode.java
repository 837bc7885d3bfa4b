package dev.reseat.reload;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.snapshot.Balancing;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeRole;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A node that the reload should reach, and a column of the run's cells.
///
/// @param asked the address at which Reseat reads it
/// @param role its role when the plan was made
/// @param unseen why no reading can count as the node's own; null if it answers for itself
/// @param needsRestart true if somebody has to restart it, because no request brings it the changed version
/// @param sharing the number of nodes at its address, if that is why it is unseen; 0 otherwise
/// @param standsFor the name of the active node, if a load balancer hides who answers in its place; empty otherwise
public record PlannedNode(
        String name,
        NodeAddress asked,
        NodeRole role,
        @Nullable String unseen,
        boolean needsRestart,
        int sharing,
        String standsFor) {
    public PlannedNode(String name, NodeAddress asked, NodeRole role, @Nullable String unseen) {
        this(name, asked, role, unseen, false, 0, "");
    }

    /// Returns a node that answers for itself.
    public static PlannedNode of(Node node) {
        return new PlannedNode(node.name(), node.asked(), node.role(), null);
    }

    /// Returns the active node, or the first one if none is known to be.
    public static PlannedNode activeOf(List<PlannedNode> nodes) {
        return nodes.stream()
                .filter(n -> n.role() == NodeRole.ACTIVE)
                .findFirst()
                .orElse(nodes.getFirst());
    }

    /// Returns true for the same node, also if another address leads to it by now. One address can lead to different nodes in turn.
    public boolean is(Node node) {
        boolean ownAddress = node.way() == Node.Way.OWN || node.way() == Node.Way.NONE;
        return name.equals(node.name())
                || listedName().equals(node.name())
                || (name.equals(asked.value()) && asked.equals(node.asked()) && ownAddress);
    }

    /// Returns true if its answers come from any node behind a load balancer.
    public boolean balanced() {
        return !standsFor.isEmpty();
    }

    /// Returns the name under which the cluster lists it.
    public String listedName() {
        return balanced() ? standsFor : name;
    }

    /// Returns a copy that blames no node for its answers.
    public PlannedNode behindBalancer() {
        return new PlannedNode(
                Balancing.nodeBehind(asked), asked, role, unseen, needsRestart, sharing, name);
    }

    /// Returns true for a standby of which only the address is known.
    public boolean unnamedStandby() {
        return role == NodeRole.STANDBY && name.equals(asked.value());
    }

    /// Names who gets a request that is sent to this node.
    public String receiver() {
        return sharing > 0 ? "one of " + sharing + " nodes" : name;
    }

    /// Returns the node that has become active. Empty if there was none in time.
    public static Optional<PlannedNode> active(ReloadEvent.TakenOver event) {
        return Optional.ofNullable(event.asked())
                .map(asked -> new PlannedNode(event.node(), asked, NodeRole.ACTIVE, null));
    }

    /// Returns the reason why its cells can never be read. Empty if they can.
    public Optional<String> whyUnreadable() {
        return Optional.ofNullable(unseen);
    }

    /// Returns a copy that gets no request, because only a restart helps.
    public PlannedNode restarted() {
        return new PlannedNode(
                name,
                asked,
                role,
                "it takes on a changed version only when it restarts",
                true,
                0,
                "");
    }

    /// Returns a copy whose readings don't count, because this many nodes are at its address.
    public PlannedNode sharedBy(int nodes) {
        String why = nodes + " nodes share its address, so any of them may respond";
        return new PlannedNode(name, asked, role, why, false, nodes, "");
    }
}
