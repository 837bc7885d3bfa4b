package dev.reseat.reload.adviser;

import dev.reseat.reload.RunId;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.text.Plurals;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.MountState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Advises on mounts without a run in hand. Finds the series that has left a mount so, or that is unfinished. So `status` and the
/// details name the same step as that run's page. Takes as long as the plans do.
public final class ClusterAdvice {
    /// Limits the groups of mounts that get advice, because each costs plans.
    private static final int GROUPS = 20;

    private final Assessment now;
    private final PastRuns past;
    private final Function<Boolean, StepPlanner> planner;

    /// @param planner gets true if something is broken, so that the nodes are worth a question
    public ClusterAdvice(Assessment now, PastRuns past, Function<Boolean, StepPlanner> planner) {
        this.now = now;
        this.past = past;
        this.planner = planner;
    }

    /// Returns the advice for all mounts of the namespace, and then for the nodes.
    ///
    /// @param nodesDown the nodes that are sealed or stopped
    public List<MountAdvice> all(List<String> nodesDown) {
        List<MountAdvice> all = new ArrayList<>(about(allMounts()));
        // A node that a plugin has stopped comes before all mounts.
        all.sort(Comparator.comparing(advice -> advice.stopped().isEmpty()));
        List<String> stopped = new ArrayList<>(nodesDown);
        all.forEach(advice -> stopped.removeAll(advice.stopped()));
        if (!stopped.isEmpty()) {
            String text = ManualSteps.start(stopped).text();
            if (now.snapshot().traits().newBuildCanCrashStandby()) {
                text += " " + Outage.wayOut(List.of());
            }
            NextSteps start =
                    NextSteps.byHand(
                            List.of(
                                    new ManualStep(ManualStep.Kind.RESTART_SERVER, text)
                                            .on(stopped)));
            all.add(new MountAdvice(List.of(), Optional.empty(), List.of(), start, stopped));
        }
        return all;
    }

    /// Returns the advice for each series, and then for the other mounts with the same plugin and trouble.
    public List<MountAdvice> about(List<MountPath> mounts) {
        Map<MountPath, Assessed> left = new LinkedHashMap<>();
        Adviser.needingAttention(now, mounts).forEach(a -> left.put(a.mount().path(), a));
        Set<MountPath> asked = Set.copyOf(mounts);
        List<MountAdvice> found = new ArrayList<>();
        int skipped = 0;
        for (RunSeries series : series(asked, left.keySet())) {
            Set<MountPath> paths = series.paths(now);
            if (series.last().verdict().isEmpty()) {
                // A reload is at work on them.
                left.keySet().removeAll(paths);
                continue;
            }
            List<Assessed> troubled = Adviser.needingAttention(now, paths);
            boolean unfinished =
                    !Collections.disjoint(paths, asked) && unfinished(series).isPresent();
            boolean explains =
                    !Collections.disjoint(paths, left.keySet()) && series.explains(troubled, now);
            if (!(unfinished || explains) || !past.mayFollow(series.last())) {
                continue;
            }
            if (found.size() >= GROUPS) {
                skipped++;
                left.keySet().removeAll(paths);
                continue;
            }
            MountAdvice advice = advise(troubled, Optional.of(series));
            if (advice.leadsOn() || (unfinished && troubled.isEmpty())) {
                found.add(advice);

                left.keySet().removeAll(paths);
            }
        }
        for (List<Assessed> group : alike(left.values())) {
            if (found.stream()
                    .anyMatch(advice -> moved(advice).contains(group.getFirst().mount().path()))) {
                continue;
            }
            if (found.size() >= GROUPS) {
                skipped++;
            } else {
                Optional.of(adviseOn(group)).filter(MountAdvice::leadsOn).ifPresent(found::add);
            }
        }
        Set<MountPath> finishing =
                Situation.mountsOf(
                        found.stream()
                                .flatMap(advice ->
                                        advice.steps().of(NextStep.Kind.FINISH_REPAIR).stream())
                                .map(NextSteps.Offer::step)
                                .toList());
        List<Assessed> repaired =
                RepairRules.unfinished(now, past, asked).values().stream()
                        .flatMap(List::stream)
                        .distinct()
                        .filter(path -> !finishing.contains(path))
                        .flatMap(path -> now.mount(path).stream())
                        .toList();
        if (!repaired.isEmpty()) {
            found.add(advise(repaired, Optional.empty()));
        }
        mounts.stream()
                .flatMap(path -> now.mount(path).stream())
                .forEach(a ->
                        whyToDisable(a)
                                .ifPresent(text -> found.add(byHand(a.mount().path(), text))));
        if (skipped > 0) {
            String note =
                    "Steps for %s of mounts follow once these are done."
                            .formatted(Plurals.of(skipped, "more group"));
            found.add(
                    new MountAdvice(
                            List.of(),
                            Optional.empty(),
                            List.of(),
                            NextSteps.saying(note),
                            List.of()));
        }
        return List.copyOf(found);
    }

    /// No plan can hold a system mount, and no plugin can replace it. A temporary mount serves nobody.
    private Optional<String> whyToDisable(Assessed a) {
        MountPath mount = a.mount().path();
        if (a.mount().singleton() && a.down()) {
            return Optional.of(
                    "Disable %s, because this server can’t run it. That deletes its data, so take a backup if you may return to the former server."
                            .formatted(mount));
        }
        if (!mount.temporary() || !a.needsAttention()) {
            return Optional.empty();
        }
        String text =
                "Disable %s, which a rehearsal has left, and remove any plugin of that name from the catalog."
                        .formatted(mount);
        boolean downOnStandby =
                now.snapshot().traits().newBuildCanCrashStandby()
                        && now.snapshot().nodes().known().orElse(List.of()).stream()
                                .anyMatch(node -> !node.active() && a.downAt(node));
        return Optional.of(
                downOnStandby
                        ? "First restore the plugin’s file on each standby where the mount is down, and restart that node. Otherwise the next step crashes it. "
                                + text
                        : text);
    }

    private static MountAdvice byHand(MountPath mount, String text) {
        return new MountAdvice(
                List.of(mount),
                Optional.empty(),
                List.of(),
                NextSteps.byHand(List.of(new ManualStep(ManualStep.Kind.REMOVE_OBSTACLE, text))),
                List.of());
    }

    /// Returns the mounts that the recommended step moves, which need no advice of their own.
    private static Set<MountPath> moved(MountAdvice advice) {
        return Situation.mountsOf(
                advice
                        .steps()
                        .recommended()
                        .map(NextSteps.Offer::step)
                        .filter(step -> step.kind() == NextStep.Kind.MOVE)
                        .stream()
                        .toList());
    }

    /// Lists the moves of this namespace that are unfinished. Plans nothing.
    public List<UnfinishedMove> unfinished() {
        return series(Set.copyOf(allMounts()), Set.of()).stream()
                .filter(series ->
                        series.last().verdict().isPresent() && past.mayFollow(series.last()))
                .flatMap(series -> unfinished(series).stream())
                .toList();
    }

    private Optional<UnfinishedMove> unfinished(RunSeries series) {
        return UnfinishedMove.of(Situation.of(now, List.of(), Optional.of(series), past));
    }

    /// Finds the recent series that may have harmed troubled mounts, or left some of the asked ones half-way. The newest comes first.
    private List<RunSeries> series(Set<MountPath> asked, Set<MountPath> troubled) {
        List<RunSeries> found = new ArrayList<>();
        Set<RunId> seen = new HashSet<>();
        for (ReloadRun run : past.recent()) {
            Set<MountPath> paths = RunSeries.of(run).paths();
            if (!seen.contains(run.plan().id())
                    && !Collections.disjoint(paths, run.finished() ? troubled : asked)) {
                RunSeries own = past.series(run);
                RunSeries series = past.overtaking(own).map(past::series).orElse(own);
                if (!seen.contains(series.last().plan().id())) {
                    found.add(series);
                }
                series.runs().forEach(r -> seen.add(r.plan().id()));
            }
        }
        return found;
    }

    private List<MountPath> allMounts() {
        return now.snapshot().mounts().stream().map(Mount::path).toList();
    }

    /// Groups mounts by plugin and trouble. Those that are only due come last.
    private static Collection<List<Assessed>> alike(Collection<Assessed> mounts) {
        return mounts.stream()
                .sorted(Comparator.comparing(Assessed::due))
                .collect(
                        Collectors.groupingBy(
                                ClusterAdvice::kindOfTrouble,
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values();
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

    /// Mounts that share a process may only be able to move together. So if some have no step, all that are alike get one.
    private MountAdvice adviseOn(List<Assessed> group) {
        MountAdvice alone = advise(group, Optional.empty());
        if (alone.steps().recommended().isPresent()) {
            return alone;
        }
        List<Object> kind = kindOfTrouble(group.getFirst());
        List<Assessed> alike =
                Adviser.needingAttention(now, allMounts()).stream()
                        .filter(a -> kindOfTrouble(a).equals(kind))
                        .toList();
        return alike.size() > group.size() ? advise(alike, Optional.empty()) : alone;
    }

    private MountAdvice advise(List<Assessed> mounts, Optional<RunSeries> series) {
        boolean broken =
                series.isPresent()
                        || !mounts.stream()
                                .allMatch(a -> a.state() instanceof MountState.NeedsReload);
        return Adviser.advise(now, mounts, series, past, planner.apply(broken));
    }
}
