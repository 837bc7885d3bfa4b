package dev.reseat.session;

import dev.reseat.reload.execute.NodeRestarts;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.NodeAddress;
import dev.reseat.vault.answer.MountReading;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.FailedReloads;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/// Compares the memory of failures with one cluster as it is now. A failure ends if its mount runs another build, or if that
/// mount, its node or its connection is gone. It becomes a note after a day, after a restart, or if a mount that was down answers.
/// Thread-safe.
final class StandingFailures {
    /// Time after which one update asks no further node, because each question can wait for its limit.
    private static final Duration LONGEST = Duration.ofSeconds(10);

    private static final Probe NOT_PROBED = new Probe.CannotTell("not probed");

    private final Connection connection;
    private final Runs runs;
    private final InstantSource clock;
    private final Instant opened;
    private final FileStarts starts;
    private final EvidenceProbes probes;

    /// A change that was seen once holds, whatever the cluster shows later.
    private final Map<FailedReload, Change> changes = new HashMap<>();

    private final Set<FailedReload> asked = new HashSet<>();
    private Instant askedFor = Instant.MIN;
    private volatile FailedReloads known = FailedReloads.NONE;

    /// Each says more than the one before.
    private enum Change {
        NONE,
        FADED,
        ENDED
    }

    /// @param opened a time before anything was read from the cluster
    StandingFailures(Connection connection, Runs runs, InstantSource clock, Instant opened) {
        this.connection = connection;
        this.runs = runs;
        this.clock = clock;
        this.opened = opened;
        this.starts = new FileStarts(connection, runs);
        this.probes = new EvidenceProbes(connection.cluster());
    }

    /// Returns the result of the last update.
    FailedReloads known() {
        return known;
    }

    /// Reads the history, and compares it with a snapshot. Asks the nodes only about failures, and once for each reading. Blocks.
    synchronized void update(ClusterSnapshot snapshot) {
        Ledger memory;
        try {
            memory = runs.memory(connection.site(snapshot));
        } catch (JournalException e) {
            known =
                    new FailedReloads(
                            known.standing(),
                            known.old(),
                            known.past(),
                            known.unanswered(),
                            known.doubts(),
                            "Reseat can’t tell whether a reload has failed, because the history can’t be read. "
                                    + e.getMessage(),
                            known.unreadNote(),
                            List.of(),
                            known.writing(),
                            known.running());
            return;
        }
        new UnsavedRecall(memory, connection).recallAwaitingRestart();
        List<FailedReload> standing = new ArrayList<>();
        List<FailedReload> old = new ArrayList<>();
        List<FailedReload> past = new ArrayList<>(memory.past());
        List<FailedReload> unanswered = new ArrayList<>();
        List<FailedReload> doubts = new ArrayList<>();
        List<FailedReload> open = memory.open().stream().map(f -> f.seenIn(snapshot)).toList();
        if (!open.isEmpty()) {
            FailureEvidence shown = new FailureEvidence(snapshot);
            findChanges(open.stream().filter(shown::covers).toList(), shown, snapshot);
            for (FailedReload f : open) {
                if (f.ofConnection() && shown.below(f) && stands(f)) {
                    // No reading from here shows whether it has ended.
                    old.add(f);
                } else if (change(f) == Change.ENDED || !shown.covers(f)) {
                    past.add(f);
                } else if (f.unanswered()) {
                    unanswered.add(f);
                } else if (f.doubted()) {
                    (stands(f) ? doubts : past).add(f);
                } else {
                    (stands(f) ? standing : old).add(f);
                }
            }
        }
        past.sort(Comparator.comparing(FailedReload::at).reversed());
        known =
                new FailedReloads(
                        standing,
                        old,
                        past,
                        unanswered,
                        doubts,
                        memory.unreadSince(clock.instant().minus(FailedReload.RECENT)),
                        memory.unreadSince(Instant.MIN),
                        probes.complete(starts.of(snapshot), snapshot),
                        memory.writing(),
                        memory.running());
    }

    private Change change(FailedReload failure) {
        return changes.getOrDefault(failure, Change.NONE);
    }

    private boolean stands(FailedReload failure) {
        return change(failure) == Change.NONE
                && !failure.unanswered()
                && failure.recentAt(clock.instant());
    }

    private void note(FailedReload failure, Change seen) {
        changes.merge(failure, seen, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    private void findChanges(
            List<FailedReload> open, FailureEvidence shown, ClusterSnapshot snapshot) {
        boolean whole = snapshot.complete() && !(snapshot.everywhere() instanceof Part.Awaited<?>);
        boolean newReading = whole && !snapshot.begunAt().equals(askedFor);
        askedFor = whole ? snapshot.begunAt() : askedFor;
        NodeRestarts restarts =
                new NodeRestarts(
                        connection.cluster(), snapshot.nodes().known().orElse(List.of()), clock);
        Instant limit = clock.instant().plus(LONGEST);
        for (FailedReload f : open) {
            MountReading reading = shown.reading(f);
            if (f.node().removedFrom(snapshot)
                    || (f.ofConnection() && shown.connectionChanged(f))) {
                note(f, Change.ENDED);
            }
            Optional<Probe> probe = shown.probe(f);
            boolean down =
                    probe.orElse(null) instanceof Probe.Down
                            && !(reading instanceof MountReading.NoMount);
            if (change(f) == Change.ENDED || down) {
                continue;
            }
            Change seen = change(f, reading, probe.orElse(NOT_PROBED), snapshot);
            // Parts of a snapshot are cached, so they can be older than a failure of this session.
            if (f.at().isBefore(opened)) {
                note(f, seen);
            }
            if (whole && clock.instant().isBefore(limit) && change(f) != Change.ENDED) {
                boolean first = asked.add(f);
                boolean unsure =
                        seen.compareTo(change(f)) > 0
                                || (first && !shown.here(f))
                                || (stands(f)
                                        && f.sign() == FailedReload.Sign.DOWN
                                        && probe.isEmpty());
                if ((first || newReading) && unsure) {
                    note(f, ask(f, snapshot));
                }
                if ((first || newReading) && stands(f) && restarts.since(f)) {
                    note(f, Change.FADED);
                }
            }
        }
    }

    private Change ask(FailedReload failure, ClusterSnapshot snapshot) {
        Optional<NodeAddress> node = failure.node().in(snapshot).map(Node::asked);
        if (node.isEmpty()) {
            return Change.NONE;
        }
        Cluster there =
                failure.mount().namespace().equals(snapshot.namespace())
                        ? connection.cluster()
                        : connection.cluster().in(failure.mount().namespace());
        MountPath path = failure.mount().path();
        MountReading seen = there.readMount(node.get(), path);
        boolean probes =
                failure.sign() == FailedReload.Sign.DOWN
                        && !failure.endedBy(seen, snapshot.traits());
        return change(failure, seen, probes ? there.probe(node.get(), path) : NOT_PROBED, snapshot);
    }

    private static Change change(
            FailedReload failure, MountReading seen, Probe probe, ClusterSnapshot snapshot) {
        if (failure.endedBy(seen, snapshot.traits())) {
            return Change.ENDED;
        }
        return failure.fadedBy(seen, probe, snapshot.traits()) ? Change.FADED : Change.NONE;
    }
}
