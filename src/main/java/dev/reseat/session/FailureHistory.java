package dev.reseat.session;

import dev.reseat.profile.ClusterIdentity;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.Journal.Outline;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.FailedReload;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads the failed reloads of a cluster from the journal. Reads each ended run once at most, and a good one only if it can make up
/// for a failure. Thread-safe.
final class FailureHistory {
    private static final System.Logger LOG = System.getLogger(FailureHistory.class.getName());

    /// Older failures are forgotten.
    private static final Duration SEARCHED = Duration.ofDays(30);

    /// Limits the runs older than a day that are read because they may have failed.
    private static final int MOST_OLD = 50;

    /// Limits the runs that are read to find those which another one follows.
    private static final int MOST_BEFORE = 8;

    private final Map<RunId, ReloadResults> results = new HashMap<>();
    private final Map<Site, RecordedFailures> bySite = new HashMap<>();
    private List<Outline> outlines = List.of();
    private String revision = "";

    /// The runs that [#before] returned last.
    private Map<RunId, ReloadRun> lastBefore = Map.of();

    /// A cluster as a connection knows it.
    private record Site(ClusterIdentity identity, String address, String name) {
        /// Runs of earlier releases have no ID, and neither have practice clusters, which all have the same name.
        boolean had(Outline run) {
            Journal.Site then = run.site();
            if (identity.known() && !then.id().isEmpty()) {
                return identity.matches(new ClusterIdentity(then.id(), then.place()));
            }
            boolean named = !name.isEmpty() && !then.name().isEmpty();
            boolean copy =
                    !then.place().isEmpty()
                            && !identity.place().isEmpty()
                            && !then.place().equals(identity.place());
            return !copy
                    && (!named || name.equals(then.name()))
                    && (address.equals(then.address()) || (named && identity.known()));
        }
    }

    /// Blocks, but asks the journal only for its revision while that stays the same.
    ///
    /// @param going the runs that this process still carries out, whose results can change
    synchronized RecordedFailures of(Connection on, Journal journal, Set<RunId> going, Instant now)
            throws JournalException {
        Site site = new Site(on.identity(), on.address().value(), on.cluster().name());
        update(journal, going, now);
        RecordedFailures known = bySite.get(site);
        if (known == null) {
            known =
                    replay(
                            outlines.stream()
                                    .filter(r -> site.had(r) && !going.contains(r.run()))
                                    .toList(),
                            journal,
                            now);
            if (known.unread().isEmpty()) {
                bySite.put(site, known);
            }
        }
        return known;
    }

    private void update(Journal journal, Set<RunId> going, Instant now) throws JournalException {
        // A run changes the revision with each event.
        String newest = going.isEmpty() ? journal.revision() : going.toString();
        if (!newest.equals(revision)) {
            outlines = journal.sinceFirstFailure(now.minus(SEARCHED));
            bySite.clear();
            revision = newest;
        }
    }

    /// As [Runs#before]. Blocks.
    synchronized List<ReloadRun> before(
            Connection on, ReloadPlan plan, Journal journal, Set<RunId> going, Instant now)
            throws JournalException {
        Site site = new Site(on.identity(), on.address().value(), on.cluster().name());
        update(journal, going, now);
        Instant from = plan.origin().madeAt().minus(FailedReload.RECENT);
        boolean listed = outlines.stream().anyMatch(r -> r.run().equals(plan.id()));
        List<Outline> earlier =
                outlines.stream()
                        .takeWhile(r ->
                                listed
                                        ? !r.run().equals(plan.id())
                                        : r.begunAt().isBefore(plan.origin().madeAt()))
                        .filter(r -> site.had(r) && r.closed() && r.begunAt().isAfter(from))
                        .filter(r -> r.namespace().equals(plan.origin().namespace()))
                        .filter(r -> !r.mounts().isEmpty())
                        .toList();
        Map<RunId, ReloadRun> read = new LinkedHashMap<>();
        for (Outline run :
                earlier.stream()
                        .skip(Math.max(0, earlier.size() - MOST_BEFORE))
                        .dropWhile(r -> !r.mayHaveFailed())
                        .toList()) {
            ReloadRun known = lastBefore.get(run.run());
            (known == null ? journal.read(run.run()).map(Journal.Stored::run) : Optional.of(known))
                    .ifPresent(r -> read.put(run.run(), r));
        }
        lastBefore = read;
        return List.copyOf(read.values());
    }

    private RecordedFailures replay(List<Outline> runs, Journal journal, Instant now) {
        Instant recent = now.minus(FailedReload.RECENT);
        Set<RunId> suspects = possiblyFailed(runs, recent);
        FailureLedger ledger = new FailureLedger();
        String unread = "";
        for (Outline run : runs) {
            if (suspects.contains(run.run()) || (!run.mayHaveFailed() && mayMend(run, ledger))) {
                Optional<ReloadResults> read = read(run, journal);
                read.ifPresent(ledger::add);
                if (read.isEmpty() && run.mayHaveFailed() && run.begunAt().isAfter(recent)) {
                    unread =
                            "The reload %s can’t be read from the history, and may have failed."
                                    .formatted(run.run());
                }
            }
        }
        return ledger.failures(unread);
    }

    /// Selects the runs that may have failed. Of a job that fails alike again and again, the newest run says everything.
    private static Set<RunId> possiblyFailed(List<Outline> runs, Instant recent) {
        Set<List<Object>> kinds = new HashSet<>();
        Set<RunId> suspects = new HashSet<>();
        int old = 0;
        for (Outline run : runs.reversed()) {
            if (run.mayHaveFailed()
                    && (!run.closed() || kinds.add(List.of(run.mounts(), run.fingerprint())))
                    && (run.begunAt().isAfter(recent) || old++ < MOST_OLD)) {
                suspects.add(run.run());
            }
        }
        return suspects;
    }

    private static boolean mayMend(Outline run, FailureLedger ledger) {
        return run.mounts().entrySet().stream()
                .anyMatch(m ->
                        ledger.waitsFor(
                                new MountLocation(run.namespace(), m.getKey()), m.getValue()));
    }

    private Optional<ReloadResults> read(Outline run, Journal journal) {
        ReloadResults known = results.get(run.run());
        if (known != null) {
            return Optional.of(known);
        }
        try {
            Optional<ReloadResults> read =
                    journal.read(run.run()).map(stored -> ReloadResults.of(stored.run()));
            read.filter(_ -> run.closed()).ifPresent(r -> results.put(run.run(), r));
            return read;
        } catch (JournalException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "a run is left out", e);
            return Optional.empty();
        }
    }
}
