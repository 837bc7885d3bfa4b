package dev.reseat.ui.nodes;

import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.CommonAddress;
import dev.reseat.ui.text.Durations;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeBadge;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import java.time.Instant;

/// A row of the Nodes table.
///
/// @param echo age of its last echo to the active node
/// @param place its address without what all nodes have in common
record NodeRow(
        Node node, String echo, BadgeText seen, Membership raft, String place, String shortName)
        implements Row {
    static NodeRow of(
            Node node, Assessment assessment, Instant now, CommonAddress common, NodeNames names) {
        return new NodeRow(
                node,
                echo(node, now),
                NodeBadge.of(node, assessment),
                Membership.of(node, assessment.snapshot().raft()),
                address(node, common.without(node.published().value())),
                names.shorten(node.name()));
    }

    private static String echo(Node node, Instant now) {
        Instant last = node.lastEcho();
        return last == null ? Messages.text("mounts.nothing") : Durations.text(last, now);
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
