package dev.reseat.session;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.RunId;
import dev.reseat.reload.advice.Ledger;
import dev.reseat.reload.advice.NextStep;
import dev.reseat.reload.advice.RunSeries;
import dev.reseat.reload.advice.WayBack;
import dev.reseat.reload.adviser.Adviser;
import dev.reseat.reload.adviser.MountAdvice;
import dev.reseat.reload.adviser.PastRuns;
import dev.reseat.reload.adviser.StepPlanner;
import dev.reseat.reload.journal.JournalException;
import dev.reseat.reload.journal.TouchedItem;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.address.Site;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.FailedReload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Asks the [Adviser] about mounts without a run in hand. Finds the series that has left a mount so, which makes `status` and the
/// details name the same step as that run's page. Use it once. Blocks.
final class ClusterAdvice implements PastRuns {

    /// Limits the groups of mounts that get advice, because each costs plans.
    private static final int GROUPS = 20;

    /// Limits the runs that are searched for the builds of a mount.
    private static final int RUNS = 5;

    private final Session session;
    private final Runs runs;
    private final Assessment now;
    private final Ledger memory;
    private final Predicate<ReloadPlan> mayFollow;
    private final Function<Boolean, StepPlanner> planner;
    private final Map<MountPath, Assessed> left = new LinkedHashMap<>();
    private final List<MountAdvice> found = new ArrayList<>();

    /// @param planner gets true if something is broken, so that the nodes are worth a question
    ClusterAdvice(
            Session session,
            Runs runs,
            Assessment now,
            Predicate<ReloadPlan> mayFollow,
            Function<Boolean, StepPlanner> planner) {
        this.session = session;
        this.runs = runs;
        this.now = now;
        this.mayFollow = mayFollow;
        this.planner = planner;
        this.memory = memory(runs, session.connection().site(now.snapshot()));
    }

    private static Ledger memory(Runs runs, Site site) {
        try {
            return runs.memory(site);
        } catch (JournalException _) {
            // The reading has reported that.
            return Ledger.of();
        }
    }

    /// Returns the advice for each series, and then for the other mounts with the same plugin and trouble.
    List<MountAdvice> about(List<Assessed> mounts) {
        mounts.forEach(a -> left.put(a.mount().path(), a));
        Set<RunId> seen = new HashSet<>();
        for (ReloadRun run : recent()) {
            if (found.size() < GROUPS
                    && !seen.contains(run.plan().id())
                    && !Collections.disjoint(RunSeries.of(run).paths(), left.keySet())) {
                RunSeries own = session.series(run);
                RunSeries series = session.overtaking(own).map(session::series).orElse(own);
                boolean fresh = !seen.contains(series.last().plan().id());
                series.runs().forEach(r -> seen.add(r.plan().id()));
                if (fresh && !Collections.disjoint(series.paths(), left.keySet())) {
                    addSeries(series);
                }
            }
        }
        Map<List<Object>, List<Assessed>> alike = new LinkedHashMap<>();
        left.values().stream()
                .sorted(Comparator.comparing(Assessed::due))
                .forEach(a ->
                        alike.computeIfAbsent(kindOfTrouble(a), _ -> new ArrayList<>()).add(a));
        alike.values().stream().limit(GROUPS).map(this::adviseOn).forEach(this::add);
        return List.copyOf(found);
    }

    private static List<Object> kindOfTrouble(Assessed a) {
        return List.of(
                a.mount().path().type(),
                a.mount().plugin(),
                a.next().label(),
                a.state().getClass(),
                a.missedBy(),
                a.tainted());
    }

    /// Lists the runs of this namespace that are recent or have an open failure, the newest first.
    @Override
    public List<ReloadRun> recent() {
        Set<String> failed =
                now.failures().open().map(FailedReload::run).collect(Collectors.toSet());
        Instant since = now.snapshot().begunAt().minus(FailedReload.RECENT);
        return memory.runs().reversed().stream()
                .filter(run -> run.plan().origin().namespace().equals(now.snapshot().namespace()))
                .filter(run ->
                        failed.contains(run.plan().id().value())
                                || run.endedAt().filter(since::isBefore).isPresent())
                .toList();
    }

    private void addSeries(RunSeries series) {
        Set<MountPath> paths = series.paths();
        if (series.last().verdict().isEmpty()) {
            // A reload is at work on them.
            left.keySet().removeAll(paths);
            return;
        }
        List<Assessed> mounts = Adviser.needingAttention(now, paths);
        if (!series.explains(mounts, now) || !mayFollow.test(series.last().plan())) {
            return;
        }
        MountAdvice advice = advise(mounts, Optional.of(series));
        boolean endsHere = advice.steps().recommended().isEmpty();
        if (!(endsHere && onlyStateLeadsBack(series, mounts)) && add(advice)) {
            left.keySet().removeAll(paths);
        }
    }

    /// Reloads that have moved nothing have no way back of their own, but the mounts may have run another version earlier.
    private boolean onlyStateLeadsBack(RunSeries series, List<Assessed> mounts) {
        return WayBack.moved(series).isEmpty()
                && advise(mounts, Optional.empty())
                        .steps()
                        .recommended()
                        .filter(step -> step.kind() == NextStep.Kind.GO_BACK)
                        .isPresent();
    }

    /// Mounts that share a process may only be able to move together, so those that are alike are the second attempt.
    private MountAdvice adviseOn(List<Assessed> group) {
        MountAdvice alone = advise(group, Optional.empty());
        if (alone.steps().recommended().isPresent()) {
            return alone;
        }
        List<Object> kind = kindOfTrouble(group.getFirst());
        List<MountPath> all = now.snapshot().mounts().stream().map(Mount::path).toList();
        List<Assessed> alike =
                Adviser.needingAttention(now, all).stream()
                        .filter(a -> kindOfTrouble(a).equals(kind))
                        .toList();
        return alike.size() > group.size() ? advise(alike, Optional.empty()) : alone;
    }

    private MountAdvice advise(List<Assessed> mounts, Optional<RunSeries> series) {
        boolean broken = series.isPresent() || !mounts.stream().allMatch(Assessed::due);
        return Adviser.advise(now, mounts, series, this, planner.apply(broken));
    }

    /// Returns false if there is nothing to advise.
    private boolean add(MountAdvice advice) {
        return advice.leadsOn() && found.add(advice);
    }

    @Override
    public List<PluginBuild> ranWell(MountPath mount) {
        Optional<RunHistory> history = runs.history();
        if (history.isEmpty()) {
            return List.of();
        }
        Connection on = session.connection();
        TouchedItem item =
                TouchedItem.mount(on.address().value(), now.snapshot().namespace(), mount)
                        .in(on.where().context());
        try {
            return history.get()
                    .runs(history.get().touching(item, on.site(), RUNS))
                    .flatMap(run -> run.ranWell(mount).stream())
                    .distinct()
                    .toList();
        } catch (JournalException _) {
            // The reading has reported that.
            return List.of();
        }
    }

    @Override
    public List<String> leftSet(List<Assessed> due) {
        return memory.leftSet(due, now.snapshot());
    }
}
