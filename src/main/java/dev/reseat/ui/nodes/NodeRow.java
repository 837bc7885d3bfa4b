package dev.reseat.ui.nodes;

import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.CommonAddress;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeBadge;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A row of the Nodes table.
///
/// @param echo age of its last echo to the active node
/// @param hasProblem true if the header counts it, with any kind of trouble
/// @param place its address without what all nodes have in common
record NodeRow(
        Node node,
        String echo,
        BadgeText seen,
        boolean hasProblem,
        Membership raft,
        String place,
        String shortName)
        implements Row {
    static NodeRow of(
            Node node, Assessment assessment, Instant now, CommonAddress common, NodeNames names) {
        NodeBadge.Shown shown = NodeBadge.shown(node, assessment);
        return new NodeRow(
                node,
                NodeBadge.heartbeat(node, assessment.snapshot(), now)
                        .orElse(Messages.text("mounts.nothing")),
                shown.badge(),
                shown.trouble() != NodeBadge.Trouble.NONE,
                Membership.of(node, assessment.snapshot().raft()),
                address(node, common.without(node.published().value())),
                names.shorten(node.name()));
    }

    /// The time of its last echo, by the active node's clock.
    @Nullable Instant lastEcho() {
        ServerTime last = node.lastEcho();
        return last == null ? null : last.stamp();
    }

    /// The API address, with the address used for requests if that differs.
    String address() {
        return address(node, node.published().value());
    }

    private static String address(Node node, String published) {
        return node.asked().equals(node.published())
                ? published
                : Messages.text("nodes.askedAt", published, node.asked().value());
    }

    @Override
    public Object identity() {
        return node.apiAddress();
    }

    @Override
    public DetailsTarget target() {
        return new DetailsTarget.OfNode(node.apiAddress());
    }
}
