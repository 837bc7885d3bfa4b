package dev.reseat.ui.text;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.DatabaseConnection;
import dev.reseat.vault.snapshot.Databases;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.snapshot.NodeMounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Word, color and reason for the state of a node, shared by all screens. Judges the node as of its last read, so a pause in
/// refreshing doesn't count against it.
public final class NodeBadge {
    /// Standbys send an echo, their heartbeat, every few seconds. A longer silence may mean trouble.
    private static final Duration STALE = Duration.ofSeconds(15);

    private static final int NAMED = 10;

    private NodeBadge() {}

    /// The kinds of trouble at a node, the most serious first.
    public enum Trouble {
        /// It is sealed, silent or late, or mounts are down there.
        UNHEALTHY,
        /// Mounts respond there, but their reload or test read has failed.
        FAILED_MOUNTS,
        FAILED_CONNECTIONS,
        /// It runs another build than the active node, for example until its own reload.
        DIFFERS,
        /// Nothing is known to be wrong.
        NONE
    }

    /// A node's badge, with the kind of trouble that it names.
    public record Shown(Trouble trouble, BadgeText badge) {}

    public static BadgeText of(Node node, Assessment assessment) {
        return shown(node, assessment).badge();
    }

    /// Finds the most serious problem: the node's own, then what is down there, has failed, differs or is unknown.
    public static Shown shown(Node node, Assessment assessment) {
        if (assessment.nodesOutdated()) {
            return new Shown(
                    Trouble.NONE,
                    new BadgeText(
                            Messages.text("mounts.state.unknown"),
                            Tone.NEUTRAL,
                            Messages.text("node.outdated.why")));
        }
        BadgeText own = of(node);
        if (own.tone() == Tone.NEUTRAL && assessment.snapshot().absent(node)) {
            own =
                    new BadgeText(
                            Messages.text("node.dropped"),
                            Tone.ATTENTION,
                            Messages.text("node.dropped.why"));
        }
        Shown itself = new Shown(own.bad() ? Trouble.UNHEALTHY : Trouble.NONE, own);
        if (own.tone() != Tone.SUCCESS) {
            return itself;
        }
        NodeMounts mounts = assessment.at(node);
        List<FailedReload> failed = failuresAt(node, assessment);
        Namespace here = assessment.snapshot().namespace();
        List<String> failedMounts = subjects(failed.stream().filter(f -> !f.ofConnection()), here);
        List<String> connections =
                Stream.concat(
                                subjects(failed.stream().filter(FailedReload::ofConnection), here)
                                        .stream(),
                                cannotStartAt(node, assessment.snapshot()))
                        .distinct()
                        .toList();
        return Stream.of(
                        about(
                                Trouble.UNHEALTHY,
                                mounts.down(),
                                "node.down",
                                "node.down.why",
                                Tone.DANGER),
                        about(
                                Trouble.FAILED_MOUNTS,
                                failedMounts,
                                "node.failed",
                                "node.failed.why",
                                Tone.DANGER_OUTLINE),
                        MountBadge.ofConnections(connections)
                                .map(badge -> new Shown(Trouble.FAILED_CONNECTIONS, badge)),
                        about(
                                Trouble.DIFFERS,
                                mounts.different(),
                                "node.differs",
                                "node.differs.why",
                                Tone.ATTENTION),
                        about(
                                Trouble.NONE,
                                mounts.unanswered(),
                                "node.unknown",
                                "node.unknown.why",
                                Tone.NEUTRAL))
                .flatMap(Optional::stream)
                .findFirst()
                .orElse(itself);
    }

    /// Lists the certain failures that stand at a node. A standby opens no connection, and on some servers runs no mount.
    private static List<FailedReload> failuresAt(Node node, Assessment assessment) {
        boolean standbysRun = assessment.snapshot().traits().othersRunPlugins();
        return assessment.failures().standing().stream()
                .filter(f -> f.node().is(node) && (f.ofConnection() || !f.suspected()))
                .filter(f -> node.active() || (standbysRun && !f.ofConnection()))
                .toList();
    }

    private static Stream<String> cannotStartAt(Node node, ClusterSnapshot snapshot) {
        if (!node.active()) {
            return Stream.empty();
        }
        return snapshot
                .databases()
                .known()
                .orElse(Databases.NONE)
                .cannotStart(snapshot.traits())
                .stream()
                .map(DatabaseConnection::label);
    }

    private static List<String> subjects(Stream<FailedReload> failures, Namespace here) {
        return failures.map(f -> f.subject(here)).distinct().toList();
    }

    private static Optional<Shown> about(
            Trouble trouble, List<String> mounts, String word, String why, Tone tone) {
        if (mounts.isEmpty()) {
            return Optional.empty();
        }
        BadgeText badge =
                new BadgeText(
                        Messages.text(word, mounts.size()), tone, Messages.text(why, some(mounts)));
        return Optional.of(new Shown(trouble, badge));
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
