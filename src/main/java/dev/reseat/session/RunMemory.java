package dev.reseat.session;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.Journal.Outline;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.memory.Ledger;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.FailedReload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Searches the journal for what has gone wrong on a cluster, however long ago. Of runs that are alike it reads only the newest,
/// and a good one only if that can make up for something. Thread-safe. All methods block.
final class RunMemory {
    private static final System.Logger LOG = System.getLogger(RunMemory.class.getName());

    private final Map<RunId, ReloadRun> ended = new HashMap<>();
    private final Map<Site, Ledger> ledgers = new HashMap<>();
    private List<Outline> outlines = List.of();
    private String revision = "";

    /// Asks the journal only for its revision while that stays the same.
    ///
    /// @param going the runs that this process still carries out, whose results can change
    synchronized Ledger of(Site site, Journal journal, Set<RunId> going) throws JournalException {
        update(journal, going);
        Ledger ledger = ledgers.get(site);
        if (ledger != null) {
            return ledger;
        }
        ledger = new Ledger();
        boolean whole = true;
        for (Outline run : newestOfEachKind(outlines, site)) {
            if (!going.contains(run.run()) && (!run.good() || ledger.waitsFor(run))) {
                Optional<ReloadRun> read = read(run, journal);
                read.ifPresent(ledger::add);
                if (read.isEmpty() && !run.good()) {
                    ledger.addUnreadable(run);
                }
                whole &= read.isPresent();
            }
        }
        if (whole) {
            ledgers.put(site, ledger);
        }
        return ledger;
    }

    /// As [Runs#before].
    synchronized List<ReloadRun> before(ReloadPlan plan, Journal journal, Set<RunId> going)
            throws JournalException {
        update(journal, going);
        Instant made = plan.origin().madeAt();
        boolean listed = outlines.stream().anyMatch(r -> r.run().equals(plan.id()));
        List<Outline> earlier =
                outlines.stream()
                        .takeWhile(r ->
                                listed ? !r.run().equals(plan.id()) : r.begunAt().isBefore(made))
                        .filter(r ->
                                r.closed() && r.begunAt().plus(FailedReload.RECENT).isAfter(made))
                        .filter(r -> r.namespace().equals(plan.origin().namespace()))
                        .filter(r -> !r.mounts().isEmpty())
                        .toList();
        List<ReloadRun> read = new ArrayList<>();
        for (Outline run : newestOfEachKind(earlier, plan.origin().site())) {
            if (!run.good() || !read.isEmpty()) {
                read(run, journal).ifPresent(read::add);
            }
        }
        return List.copyOf(read);
    }

    /// As [Runs#overtaking].
    synchronized Optional<ReloadRun> overtaking(RunSeries series, Journal journal, Set<RunId> going)
            throws JournalException {
        update(journal, going);
        ReloadPlan plan = series.last().plan();
        Set<MountPath> paths = series.paths();
        boolean listed = outlines.stream().anyMatch(r -> r.run().equals(plan.id()));
        List<Outline> later =
                outlines.reversed().stream()
                        .takeWhile(r ->
                                listed
                                        ? !r.run().equals(plan.id())
                                        : r.begunAt().isAfter(plan.origin().madeAt()))
                        .filter(r -> r.namespace().equals(plan.origin().namespace()))
                        .toList()
                        .reversed();
        return newestOfEachKind(later, plan.origin().site()).reversed().stream()
                .filter(r ->
                        r.mounts().isEmpty() || !Collections.disjoint(paths, r.mounts().keySet()))
                .flatMap(r -> read(r, journal).stream())
                .filter(series::overtakenBy)
                .findFirst();
    }

    private void update(Journal journal, Set<RunId> going) throws JournalException {
        // A run changes the revision with each event.
        String newest = going.isEmpty() ? journal.revision() : going.toString();
        if (!newest.equals(revision)) {
            outlines = journal.sinceFirstTrouble();
            ledgers.clear();
            ended.values().removeIf(run -> run.reports().open());
            revision = newest;
        }
    }

    private static List<Outline> newestOfEachKind(List<Outline> runs, Site site) {
        Set<Integer> kinds = new HashSet<>();
        return runs.reversed().stream()
                .filter(r -> kinds.add(r.kind()) && r.site().isSameCluster(site))
                .toList()
                .reversed();
    }

    private Optional<ReloadRun> read(Outline outline, Journal journal) {
        ReloadRun known = ended.get(outline.run());
        if (known != null) {
            return Optional.of(known);
        }
        try {
            Optional<ReloadRun> run = journal.read(outline.run()).map(Journal.Stored::run);
            if (outline.closed() && run.isPresent()) {
                ended.put(outline.run(), run.get());
            }
            return run;
        } catch (JournalException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "a run is left out", e);
            return Optional.empty();
        }
    }
}
