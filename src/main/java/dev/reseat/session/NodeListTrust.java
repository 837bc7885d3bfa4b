package dev.reseat.session;

import dev.reseat.reload.RunningNodes;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.ServerTime;
import dev.reseat.vault.answer.VaultFailure;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides whether a list of nodes may be taken as whole. For some seconds after a failover, the new active node lists only some of
/// its standbys, and the others look stopped. So a list that raft doesn't confirm counts only once that node has served for a while.
/// So does a list with a standby that gives no answer of its own, because it may give one a moment later. Thread-safe.
final class NodeListTrust {

    /// Three heartbeats. OpenBao 2.7.2 has taken up to 4.4 s.
    static final Duration SETTLED = Duration.ofSeconds(15);

    /// A node stamps its lead before it starts its plugins, and standbys can report only afterwards. So the stamp shows that it has
    /// served for long enough only once it is this old.
    static final Duration LONG_LEAD = Duration.ofMinutes(2);

    private final Cluster cluster;
    private final InstantSource clock;
    private volatile @Nullable Lead lead;

    /// The lead of one node.
    ///
    /// @param stamp its beginning by that node's clock; null if the node doesn't tell
    /// @param trustedFrom by this computer's clock
    /// @param longestWait the time from its first answer until then
    /// @param list when the list was read for which the node was asked
    private record Lead(
            String node,
            @Nullable Instant stamp,
            Instant trustedFrom,
            Duration longestWait,
            Instant list) {}

    NodeListTrust(Cluster cluster, InstantSource clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    /// Finds the active node, if a node seems stopped, if nodes can take turns here and raft doesn't confirm their list, or if a
    /// standby gives no answer of its own.
    private static Optional<Node> unconfirmed(ClusterSnapshot now) {
        if (!(now.nodes() instanceof Part.Known<List<Node>>(var nodes, _))) {
            return Optional.empty();
        }
        // Reseat's list also has the nodes that it remembers, and one without a route looks
        // stopped.
        boolean seemsStopped =
                !now.unlisted().isEmpty()
                        || nodes.stream().anyMatch(n -> n.absent() && !n.seal().closed());
        boolean mayLackNodes = now.traits().offersNodeByNode() && now.raft().known().isEmpty();
        if (!seemsStopped && !mayLackNodes && !new RunningNodes(now).anyStandbyWithoutOwnAnswer()) {
            return Optional.empty();
        }
        return now.active().filter(n -> n.failure().isEmpty() && n.way() == Node.Way.OWN);
    }

    /// Asks the active node how long it has led, once for each list that needs it. Blocks.
    synchronized void learn(ClusterSnapshot now) {
        Node active = unconfirmed(now).orElse(null);
        Lead before = lead;
        if (active == null || (before != null && before.list().equals(listed(now)))) {
            return;
        }
        Part<ServerTime> answer = cluster.readLead(active.asked());
        Optional<ServerTime> told = answer.known();
        Instant stamp = told.map(ServerTime::stamp).orElse(null);
        Duration wait = waitAfter(told.map(ServerTime::age).orElse(Duration.ZERO), now);
        Instant from = clock.instant().plus(wait);
        if (answer instanceof Part.Unreadable<ServerTime>(VaultFailure.NotOffered _)) {
            from = Instant.MIN;
        }
        boolean same =
                before != null
                        && before.node().equals(active.name())
                        && (stamp == null || stamp.equals(before.stamp()));
        if (before != null && same && before.trustedFrom().isBefore(from)) {
            from = before.trustedFrom();
            wait = before.longestWait();
        }
        lead = new Lead(active.name(), stamp, from, wait, listed(now));
    }

    /// Standbys retry less often the longer a takeover lasts. After one of 52 s, none was listed 15 s later (OpenBao 2.7.2). So a node that
    /// lists no standby gets a wait that grows with its age. Negative after a long lead.
    private static Duration waitAfter(Duration age, ClusterSnapshot now) {
        boolean alone = now.nodes().known().orElseThrow().size() == 1;
        Duration retry = alone ? age.multipliedBy(3).dividedBy(4) : Duration.ZERO;
        return Collections.min(
                List.of(Collections.max(List.of(SETTLED, retry)), LONG_LEAD.minus(age)));
    }

    private static Instant listed(ClusterSnapshot now) {
        return now.nodes().whenRead().orElseThrow();
    }

    private Optional<Lead> tooYoung(ClusterSnapshot now) {
        Lead known = lead;
        if (known == null
                || unconfirmed(now).filter(n -> n.name().equals(known.node())).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(known).filter(l -> listed(now).isBefore(l.trustedFrom()));
    }

    /// Says why a list isn't trusted, as sentences. Empty if it is, as far as [#learn] has found out. Asks nobody.
    Optional<String> doubt(ClusterSnapshot now) {
        return tooYoung(now)
                .map(l ->
                        "%s %s just become active, so %s. Reseat waits up to %d s, and reads the nodes again."
                                .formatted(
                                        l.node(),
                                        l.stamp() == null ? "may have" : "has",
                                        new RunningNodes(now).anyStandbyWithoutOwnAnswer()
                                                ? "its standbys may not be ready"
                                                : "its list may lack standbys that run",
                                        Math.max(1, l.longestWait().toSeconds())));
    }

    /// Returns the time until a new list would be trusted.
    Duration remaining(ClusterSnapshot now) {
        return tooYoung(now)
                .map(l ->
                        Collections.min(
                                List.of(
                                        Duration.between(clock.instant(), l.trustedFrom()),
                                        l.longestWait())))
                .filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }
}
