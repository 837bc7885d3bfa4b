package dev.reseat.ui.window;

import dev.reseat.session.Connection;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Durations;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeBadge;
import dev.reseat.ui.text.NodeBadge.Trouble;
import dev.reseat.ui.text.NodeNames;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.ContextName;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.TokenFacts;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Texts of the header.
///
/// @param product product and version, with a reason if the version is not fully known
/// @param note the user's own text about the connection; may be empty
/// @param place context and namespace in Kubernetes, with their whole names as the tooltip; empty elsewhere
/// @param limits what is special about the connection, such as being read-only
/// @param lamps one per node, with its name and state as the tooltip
/// @param nodes the number of nodes, and of those with each kind of trouble
/// @param nodesShort only the number of nodes in trouble, if any
/// @param down how many mounts are down; empty if none is
/// @param replaced how many mounts may have a replaced file; empty if there are none, or if one is down
/// @param token remaining token lifetime; empty if unknown
record HeaderFacts(
        String name,
        String note,
        Optional<BadgeText> place,
        Environment environment,
        List<BadgeText> limits,
        String namespace,
        BadgeText product,
        List<BadgeText> lamps,
        String nodes,
        String nodesShort,
        String down,
        String replaced,
        Optional<BadgeText> token) {
    private static final Duration SOON = Duration.ofMinutes(10);

    /// @param refused true if the refresh state says already that the token has ended
    /// @param contexts those of the saved connections
    static HeaderFacts of(
            Connection connection,
            List<String> contexts,
            Assessment assessment,
            boolean refused,
            Instant now) {
        ClusterSnapshot snapshot = assessment.snapshot();
        List<Node> nodes = NodeNames.inOrder(assessment);
        List<BadgeText> lamps = nodes.stream().map(n -> lamp(n, assessment)).toList();
        List<Trouble> troubles =
                nodes.stream()
                        .map(n -> NodeBadge.shown(n, assessment).trouble())
                        .filter(trouble -> trouble != Trouble.NONE)
                        .toList();
        String count = nodes.isEmpty() ? "" : count(nodes.size(), troubles);
        return new HeaderFacts(
                connection.name(),
                connection.note(),
                connection.kubernetes().map(to -> place(to, contexts)),
                connection.environment(),
                limits(connection, nodes),
                snapshot.namespace().label(),
                product(snapshot.traits()),
                lamps,
                count,
                troubles.isEmpty() ? count : Messages.text("shell.nodes.trouble", troubles.size()),
                StatusFacts.down(assessment),
                replaced(assessment),
                snapshot.token().known().filter(_ -> !refused).map(t -> token(t, now)));
    }

    private static String replaced(Assessment assessment) {
        long count =
                assessment.mounts().stream()
                        .filter(a -> a.state() instanceof MountState.FileReplaced && !a.elsewhere())
                        .count();
        return count == 0 || assessment.downEverywhere() > 0
                ? ""
                : Messages.text("shell.replaced", count);
    }

    private static String count(int nodes, List<Trouble> troubles) {
        int unhealthy = Collections.frequency(troubles, Trouble.UNHEALTHY);
        int differ = Collections.frequency(troubles, Trouble.DIFFERS);
        int failed = troubles.size() - unhealthy - differ;
        return Messages.text("shell.nodes", nodes, unhealthy, failed, differ);
    }

    private static BadgeText place(Tunnel.Kubernetes to, List<String> contexts) {
        String context = ContextName.telling(to.context(), contexts);
        return new BadgeText(context + " / " + to.namespace(), Tone.NEUTRAL, to.label());
    }

    private static List<BadgeText> limits(Connection connection, List<Node> nodes) {
        List<BadgeText> limits = new ArrayList<>();
        if (connection.cluster().readOnly()) {
            limits.add(
                    new BadgeText(
                            Messages.text("shell.readOnly"),
                            Tone.NEUTRAL,
                            Messages.text("shell.readOnly.about")));
        }
        // kubectl encrypts the whole way into a pod
        boolean forwarded = connection.kubernetes().isPresent();
        if (!forwarded
                && (connection.address().unencrypted()
                        || nodes.stream()
                                .anyMatch(n -> n.asked().unencrypted() && !n.withheld()))) {
            limits.add(
                    new BadgeText(
                            Messages.text("shell.unencrypted"),
                            Tone.ATTENTION,
                            Messages.text("shell.unencrypted.about")));
        }
        return limits;
    }

    private static BadgeText lamp(Node node, Assessment assessment) {
        BadgeText seen = NodeBadge.of(node, assessment);
        return new BadgeText(
                seen.word(),
                seen.tone(),
                Messages.text("shell.lamp", node.name(), node.role().label(), seen.word()));
    }

    private static BadgeText product(ServerTraits traits) {
        return traits.known()
                ? new BadgeText(traits.label(), Tone.NEUTRAL, "")
                : new BadgeText(traits.label(), Tone.ATTENTION, Messages.text("shell.notKnown"));
    }

    private static BadgeText token(TokenFacts token, Instant now) {
        if (token.expiry().isEmpty()) {
            return new BadgeText(Messages.text("shell.token.never"), Tone.NEUTRAL, who(token));
        }
        Duration left = Duration.between(now, token.expiry().get());
        if (left.isNegative() || left.isZero()) {
            return new BadgeText(Messages.text("shell.token.over"), Tone.DANGER, who(token));
        }
        Tone tone = left.compareTo(SOON) < 0 ? Tone.ATTENTION : Tone.NEUTRAL;
        return new BadgeText(Messages.text("shell.token", Durations.span(left)), tone, who(token));
    }

    private static String who(TokenFacts token) {
        String limit =
                token.usesLeft() == 0
                        ? ""
                        : " " + Messages.text("shell.token.uses", token.usesLeft());
        return Messages.text(
                        "shell.token.who", token.displayName(), String.join(", ", token.policies()))
                + limit;
    }
}
