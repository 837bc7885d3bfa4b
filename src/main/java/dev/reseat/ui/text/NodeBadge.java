package dev.reseat.ui.text;

import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeMounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Word, color and reason for the state of a node, shared by all screens. Judges the node as of its last read, so a pause in
/// refreshing doesn't count against it.
public final class NodeBadge {
    /// Standbys send an echo, their heartbeat, every few seconds. A longer silence may mean trouble.
    private static final Duration STALE = Duration.ofSeconds(15);

    private static final int NAMED = 10;

    private NodeBadge() {}

    /// Returns the badge for the most serious problem: the node's own, then mounts that are down there, differ or are unknown.
    public static BadgeText of(Node node, Assessment assessment) {
        if (assessment.nodesOutdated()) {
            return new BadgeText(
                    Messages.text("mounts.state.unknown"),
                    Tone.NEUTRAL,
                    Messages.text("node.outdated.why"));
        }
        BadgeText own = of(node);
        NodeMounts mounts = assessment.at(node);
        if (own.tone() == Tone.NEUTRAL && assessment.snapshot().absent(node)) {
            return new BadgeText(
                    Messages.text("node.dropped"),
                    Tone.ATTENTION,
                    Messages.text("node.dropped.why"));
        }
        if (own.tone() != Tone.SUCCESS) {
            return own;
        }
        return about(mounts.down(), "node.down", "node.down.why", Tone.DANGER)
                .or(() ->
                        about(
                                mounts.different(),
                                "node.differs",
                                "node.differs.why",
                                Tone.ATTENTION))
                .or(() ->
                        about(
                                mounts.unanswered(),
                                "node.unknown",
                                "node.unknown.why",
                                Tone.NEUTRAL))
                .orElse(own);
    }

    private static Optional<BadgeText> about(
            List<String> mounts, String word, String why, Tone tone) {
        return mounts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new BadgeText(
                                Messages.text(word, mounts.size()),
                                tone,
                                Messages.text(why, some(mounts))));
    }

    /// Names the first mounts and counts the rest.
    private static String some(List<String> mounts) {
        String first = mounts.stream().limit(NAMED).collect(Collectors.joining(", "));
        int more = mounts.size() - NAMED;
        return more <= 0 ? first : Messages.text("node.more", first, more);
    }

    /// Returns the badge for the most serious problem of the node itself: sealed, then not reached, then a late echo.
    public static BadgeText of(Node node) {
        if (node.seal().closed()) {
            return new BadgeText(node.seal().label(), Tone.DANGER, "");
        }
        ServerTime echo = node.lastEcho();
        boolean recentEcho = echo != null && echo.age().compareTo(STALE) <= 0;
        if (lacksRoute(node) && (recentEcho || node.active())) {
            return new BadgeText(
                    Messages.text("node.noRoute"),
                    Tone.NEUTRAL,
                    Messages.text("node.noRoute.why", node.failure().orElseThrow().what()));
        }
        if (node.failure().isPresent()) {
            VaultFailure why = node.failure().get();
            String reason = why.what() + " " + why.advice();
            boolean unchecked =
                    node.withheld() || (why.certificateRejected() && (recentEcho || node.active()));
            return unchecked
                    ? new BadgeText(Messages.text("node.notRead"), Tone.NEUTRAL, reason)
                    : new BadgeText(Messages.text("node.notReached"), Tone.ATTENTION, reason);
        }
        if (echo != null && !recentEcho) {
            return new BadgeText(
                    Messages.text("node.lateEcho"), Tone.ATTENTION, Durations.ago(echo.age()));
        }
        return node.way() == Node.Way.PASSED_ON
                ? new BadgeText(
                        Messages.text("node.answers"),
                        Tone.SUCCESS,
                        Messages.text("node.passedOn", node.asked()))
                : new BadgeText(Messages.text("node.answers"), Tone.SUCCESS, "");
    }

    /// Formats the age of a node's last heartbeat. Empty if it has none.
    public static Optional<String> heartbeat(Node node, ClusterSnapshot snapshot, Instant now) {
        Instant readAt = snapshot.nodes().whenRead().orElse(now);
        return Optional.ofNullable(node.lastEcho())
                .map(echo -> Durations.text(echo.local(readAt), now));
    }

    private static boolean lacksRoute(Node node) {
        return node.unrouted()
                && (node.trouble() instanceof VaultFailure.Unreachable
                        || node.trouble() instanceof VaultFailure.TimedOut
                        || node.trouble() instanceof VaultFailure.AddressShared);
    }

    /// Shortens a node's badge for a table, where a badge can't take a second line.
    public static BadgeText brief(Node node, BadgeText badge) {
        return lacksRoute(node) && !badge.bad()
                ? new BadgeText(Messages.text("node.noRoute.brief"), badge.tone(), badge.why())
                : badge;
    }

    /// Returns the nodes that serve, as far as the cluster tells, but have no route from here.
    public static List<Node> withoutRoute(ClusterSnapshot snapshot) {
        return snapshot.nodes().known().orElse(List.of()).stream()
                .filter(n -> lacksRoute(n) && !of(n).bad())
                .toList();
    }
}
