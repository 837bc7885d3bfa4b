package dev.reseat.session;

import dev.reseat.reload.execute.NodeRestarts;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides which failures of the history still stand on one connection. A failure stands until something has changed: a later reload
/// of the mount at that node succeeds, it runs another build, it has another accessor, it was down and answers, or the node is seen
/// to have restarted. Thread-safe.
final class StandingFailures {
    /// Time after which one update asks no further node, because each question can wait for its limit.
    private static final Duration LONGEST = Duration.ofSeconds(10);

    private final Connection connection;
    private final Runs runs;
    private final InstantSource clock;
    private final Instant opened;

    /// An end that was seen once holds, whatever the cluster shows later.
    private final Set<FailedReload> ended = new HashSet<>();

    private final Set<FailedReload> asked = new HashSet<>();
    private Instant askedFor = Instant.MIN;
    private volatile FailedReloads known = FailedReloads.NONE;

    /// @param opened a time before anything was read from the cluster
    StandingFailures(Connection connection, Runs runs, InstantSource clock, Instant opened) {
        this.connection = connection;
        this.runs = runs;
        this.clock = clock;
        this.opened = opened;
    }

    /// Returns the result of the last update.
    FailedReloads known() {
        return known;
    }

    /// Reads the history, and compares it with a snapshot. Asks the nodes only about failures, and once for each reading. Blocks.
    synchronized void update(ClusterSnapshot snapshot) {
        RecordedFailures recorded;
        try {
            recorded = runs.failures(connection);
        } catch (JournalException e) {
            known =
                    new FailedReloads(
                            known.standing(),
                            known.old(),
                            known.past(),
                            known.unanswered(),
                            "Reseat can’t tell whether a reload has failed, because the history can’t be read. "
                                    + e.getMessage());
            return;
        }
        List<FailedReload> standing = new ArrayList<>();
        List<FailedReload> old = new ArrayList<>();
        List<FailedReload> past = new ArrayList<>(recorded.replaced());
        if (!recorded.open().isEmpty()) {
            FailureEvidence shown = new FailureEvidence(snapshot);
            findEnds(recorded.open().stream().filter(shown::covers).toList(), shown, snapshot);
            for (FailedReload f : recorded.open()) {
                (ended.contains(f) || !shown.covers(f) ? past : recent(f) ? standing : old).add(f);
            }
        }
        past.sort(Comparator.comparing(FailedReload::at).reversed());
        known =
                new FailedReloads(
                        standing, old, past, unanswered(recorded, snapshot), recorded.unread());
    }

    private List<FailedReload> unanswered(RecordedFailures recorded, ClusterSnapshot snapshot) {
        List<FailedReload> lost =
                recorded.replaced().stream()
                        .filter(f -> f.sign() == FailedReload.Sign.UNANSWERED && recent(f))
                        .toList();
        return lost.isEmpty()
                ? lost
                : lost.stream().filter(new FailureEvidence(snapshot)::runsTried).toList();
    }

    private boolean recent(FailedReload failure) {
        return failure.at().plus(FailedReload.RECENT).isAfter(clock.instant());
    }

    private void findEnds(
            List<FailedReload> open, FailureEvidence shown, ClusterSnapshot snapshot) {
        boolean whole = snapshot.complete() && !(snapshot.everywhere() instanceof Part.Awaited<?>);
        boolean newReading = whole && !snapshot.begunAt().equals(askedFor);
        askedFor = whole ? snapshot.begunAt() : askedFor;
        NodeRestarts restarts =
                new NodeRestarts(
                        connection.cluster(), snapshot.nodes().known().orElse(List.of()), clock);
        Instant limit = clock.instant().plus(LONGEST);
        for (FailedReload f : open) {
            if (ended.contains(f)) {
                continue;
            }
            boolean looksEnded = shown.ends(f);
            // Parts of a snapshot are cached, so they can be older than a failure of this session.
            if (looksEnded && f.at().isBefore(opened)) {
                ended.add(f);
            } else if (whole && !shown.down(f) && clock.instant().isBefore(limit)) {
                boolean first = asked.add(f);
                boolean due = first || (newReading && (looksEnded || recent(f)));
                boolean unlisted = first && !f.mount().namespace().equals(snapshot.namespace());
                if (due
                        && (((looksEnded || unlisted || shown.needsProbe(f))
                                        && endsNow(f, shown, snapshot))
                                || restarts.since(f))) {
                    ended.add(f);
                }
            }
        }
    }

    private boolean endsNow(FailedReload failure, FailureEvidence shown, ClusterSnapshot snapshot) {
        Optional<Node> node = failure.node().in(snapshot);
        if (node.isEmpty()) {
            return shown.nodeRemoved(failure);
        }
        Cluster there =
                failure.mount().namespace().equals(snapshot.namespace())
                        ? connection.cluster()
                        : connection.cluster().in(failure.mount().namespace());
        return failure.endedBy(
                        there.readMount(node.get().asked(), failure.mount().path()),
                        snapshot.traits())
                || (failure.sign() == FailedReload.Sign.DOWN
                        && failure.endedBy(
                                there.probe(node.get().asked(), failure.mount().path())));
    }
}
