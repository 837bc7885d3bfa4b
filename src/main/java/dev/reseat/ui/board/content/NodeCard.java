package dev.reseat.ui.board.content;

import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeBadge;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.SealStatus;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Node;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A node on the board at a point in time.
///
/// @param role role and seal status
/// @param briefRole the role alone
/// @param seen its state, with a reason if there is trouble
/// @param detail the last line of the card
/// @param runsPlugins true if it runs the mounts; on some servers only the active node does
/// @param hasFailedConnection true if it counts failed database connections in place of its health
/// @param problem true if it is sealed, doesn't answer or its heartbeat is late. F8 stops at such nodes
public record NodeCard(
        NodeAddress address,
        String name,
        String role,
        String briefRole,
        BadgeText seen,
        String detail,
        boolean runsPlugins,
        boolean hasFailedConnection,
        boolean problem) {
    public static List<NodeCard> of(Assessment assessment, Instant now) {
        return NodeNames.inOrder(assessment).stream().map(n -> of(n, assessment, now)).toList();
    }

    public static boolean anyProblem(Assessment assessment) {
        return assessment.snapshot().nodes().known().orElse(List.of()).stream()
                .anyMatch(NodeCard::hasProblem);
    }

    private static boolean hasProblem(Node node) {
        return NodeBadge.of(node).bad();
    }

    private static NodeCard of(Node node, Assessment assessment, Instant now) {
        NodeBadge.Shown shown = NodeBadge.shown(node, assessment);
        BadgeText seen = shown.badge();
        boolean hasFailedConnection = shown.trouble() == NodeBadge.Trouble.FAILED_CONNECTIONS;
        boolean runsPlugins =
                (node.active() || assessment.snapshot().traits().othersRunPlugins())
                        && !node.seal().closed();
        boolean problem = hasProblem(node);
        Optional<String> echo = NodeBadge.heartbeat(node, assessment.snapshot(), now);
        if (assessment.nodesOutdated() || (node.unrouted() && !seen.bad())) {
            return new NodeCard(
                    node.apiAddress(),
                    node.name(),
                    node.role().label(),
                    node.role().label(),
                    seen,
                    seen.word(),
                    runsPlugins,
                    hasFailedConnection,
                    problem);
        }
        if (node.failure().isPresent() && echo.isPresent()) {
            return new NodeCard(
                    node.apiAddress(),
                    node.name(),
                    Messages.text("board.pair", node.role().label(), seen.word()),
                    node.role().label(),
                    seen,
                    Messages.text("board.echo", echo.get()),
                    runsPlugins,
                    hasFailedConnection,
                    problem);
        }
        String role =
                node.seal() == SealStatus.UNKNOWN
                        ? node.role().label()
                        : Messages.text("board.pair", node.role().label(), node.seal().label());
        String detail =
                // trouble needs the whole line
                node.version().isEmpty() || shown.trouble() != NodeBadge.Trouble.NONE
                        ? seen.word()
                        : Messages.text("board.pair", seen.word(), node.version());
        return new NodeCard(
                node.apiAddress(),
                node.name(),
                role,
                node.role().label(),
                seen,
                detail,
                runsPlugins,
                hasFailedConnection,
                problem);
    }
}
