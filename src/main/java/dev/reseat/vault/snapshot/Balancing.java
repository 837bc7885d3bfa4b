package dev.reseat.vault.snapshot;

import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.traits.ServerTraits;
import java.util.List;

/// Decides whose answer comes from a node's address. If standbys run plugins, an answer through a load balancer names no node. Pure.
public record Balancing(ServerTraits traits, Part<List<Node>> nodes) {
    public static final String CURE = "To check each node, connect through Kubernetes or SSH.";

    /// The reason why a node can't be checked until the user accepts its address, as a clause.
    public static final String NOT_ACCEPTED = "it may not get your token yet";

    public static final String ACCEPT = "To check each node, let Reseat send your token there.";

    public static Balancing of(ClusterSnapshot snapshot) {
        return new Balancing(snapshot.traits(), snapshot.nodes());
    }

    /// Names whichever node has answered at a load balancer.
    public static String nodeBehind(NodeAddress balancer) {
        return "a node behind " + balancer;
    }

    /// Returns true if another node may answer about its own plugins in place of this one.
    public boolean hides(Node node) {
        boolean alone = nodes instanceof Part.Known<List<Node>>(var all, _) && all.size() == 1;
        return node.way().mayBalance() && traits.othersRunPlugins() && !alone;
    }

    /// Returns true if the nodes have addresses of their own, which the user has yet to accept.
    public boolean awaitsAcceptance() {
        return nodes.known().orElse(List.of()).stream()
                .anyMatch(n ->
                        n.way() == Node.Way.UNACCEPTED
                                || n.trouble() instanceof VaultFailure.NotAccepted);
    }

    /// Says how each node gets to answer for itself, as a sentence.
    public String cure() {
        return awaitsAcceptance() ? ACCEPT : CURE;
    }

    /// Names who answers at a node's address.
    public String answering(Node node) {
        return hides(node) ? nodeBehind(node.asked()) : node.name();
    }
}
