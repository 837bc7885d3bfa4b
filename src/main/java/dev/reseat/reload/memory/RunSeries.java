package dev.reseat.reload.memory;

import dev.reseat.reload.Pace;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadChoice;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.RunId;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.PendingVersions;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.FailedReload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A run and the earlier ones that it repairs, continues or undoes. Their mounts connect them, so a repair belongs to its move
/// however the user has started it. Pure.
///
/// Example: a run reloads `docs/`, `files/` and `mail/` one by one, and stops because `docs/` goes down. The next run takes `docs/` back
/// to v1.0.0. Both have `docs/`, and the first needs attention, so they are one series. Going back gives up `files/`, which has the same
/// plugin. Only `mail/` is still pending. See `RestAfterGoingBackTest.onlyTheOtherPluginIsContinued`.
///
/// @param runs the oldest first; never empty
public record RunSeries(List<ReloadRun> runs) {
    public RunSeries {
        runs = List.copyOf(runs);
    }

    public static RunSeries of(ReloadRun alone) {
        return new RunSeries(List.of(alone));
    }

    /// Finds the series that ends with a run. Every run on its mounts counts since it began, because a repair, a way back and the
    /// run that continues may share no mount. One of them can also finish that series, and begin a later one.
    ///
    /// @param before earlier runs of the same cluster and namespace, the oldest first
    public static RunSeries of(List<ReloadRun> before, ReloadRun last) {
        RunSeries linked = lastSeriesOf(linkedByMounts(before, last));
        RunId first = linked.runs.getFirst().plan().id();
        Set<MountPath> mounts = linked.paths();
        Stream<ReloadRun> since =
                before.stream()
                        .dropWhile(r -> !r.plan().id().equals(first))
                        .filter(r ->
                                r.verdict().isPresent()
                                        && !Collections.disjoint(planned(r), mounts));
        return lastSeriesOf(Stream.concat(since, Stream.of(last)).toList());
    }

    private static RunSeries lastSeriesOf(List<ReloadRun> runs) {
        List<ReloadRun> series = new ArrayList<>();
        for (ReloadRun run : runs) {
            if (!series.isEmpty() && !new RunSeries(series).continuesWith(run)) {
                series.clear();
            }
            series.add(run);
        }
        return new RunSeries(series);
    }

    /// Links a run to the earlier ones whose mounts it has reloaded. A mount that it has only found down links nothing, because
    /// another series may have left it so. The search goes backward, so a linked run's mounts link only still earlier runs.
    private static List<ReloadRun> linkedByMounts(List<ReloadRun> before, ReloadRun last) {
        List<ReloadRun> linked = new ArrayList<>(List.of(last));
        Set<MountPath> mounts = planned(last);
        // A step-down names no mounts. It follows the run before it.
        boolean linksAnyRun = last.plan().stepsDown();
        for (ReloadRun run : before.reversed()) {
            if (run.verdict().isPresent()
                    && !run.plan().mounts().isEmpty()
                    && (linksAnyRun || !Collections.disjoint(plannedOrHarmed(run), mounts))) {
                linked.add(run);
                mounts.addAll(planned(run));
                linksAnyRun = false;
            }
        }
        return linked.reversed();
    }

    private static Set<MountPath> planned(ReloadRun run) {
        return run.plan().mounts().stream()
                .map(PlannedMount::path)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Set<MountPath> plannedOrHarmed(ReloadRun run) {
        Set<MountPath> paths = planned(run);
        List<MountLocation> harmed = new ArrayList<>(Damage.of(run).mounts());
        run.otherMounts().halfStarted().forEach(d -> harmed.add(d.mount()));
        for (MountLocation mount : harmed) {
            if (mount.namespace().equals(run.plan().origin().namespace())) {
                paths.add(mount.path());
            }
        }
        return paths;
    }

    /// A move to or from another version begins a new series. So does any run after one that has left nothing to do.
    private boolean continuesWith(ReloadRun next) {
        ReloadChoice choice = next.plan().choice();
        boolean otherMove =
                choice.changesVersions()
                        && !choice.goesBack()
                        && (current().stream().noneMatch(r -> setsTheSame(r, next))
                                || startsFromAnotherVersion(next));
        return !otherMove && !isSettled();
    }

    private boolean isSettled() {
        return !AttentionNeeded.after(last()) && last().finished() && !leftWork();
    }

    /// Returns true if somebody else has brought a moved mount to a third version. The way back then leads to that one.
    private boolean startsFromAnotherVersion(ReloadRun next) {
        Map<MountPath, Set<String>> own = new HashMap<>();
        for (PlannedMount then : WayBack.moved(this)) {
            own.put(
                    then.path(),
                    Stream.concat(then.ran().stream(), then.expected().stream())
                            .map(PluginBuild::version)
                            .collect(Collectors.toSet()));
        }
        return next.plan().mounts().stream()
                .filter(m -> own.containsKey(m.path()))
                .anyMatch(m ->
                        m.ran()
                                .filter(b ->
                                        !own.getOrDefault(m.path(), Set.of()).contains(b.version()))
                                .isPresent());
    }

    private boolean leftWork() {
        Ledger alone = Ledger.of(runs.toArray(ReloadRun[]::new));
        return alone.open().stream().anyMatch(f -> isHere(f.mount()) && !f.doubted())
                || lastRunWithPendingMounts().isPresent();
    }

    private static boolean setsTheSame(ReloadRun one, ReloadRun other) {
        ReloadChoice a = one.plan().choice();
        ReloadChoice b = other.plan().choice();
        return Objects.equals(a.version(), b.version()) && a.pinning() == b.pinning();
    }

    /// Returns the mounts that these runs have planned or harmed, and the engines of their database connections.
    public Set<MountPath> paths() {
        Set<MountPath> paths = new HashSet<>();
        for (ReloadRun run : runs) {
            paths.addAll(plannedOrHarmed(run));
            run.plan().connections().forEach(c -> paths.add(c.config().engine()));
        }
        return paths;
    }

    /// Returns the same without the unplanned mounts that have failed in another run.
    public Set<MountPath> paths(Assessment now) {
        Set<MountLocation> downAtEnd =
                runs.stream()
                        .flatMap(run -> Damage.ofCellsAndSurvey(run).mounts().stream())
                        .collect(Collectors.toSet());
        Stream<FailedReload> later =
                now.failures()
                        .open()
                        .filter(f ->
                                !caused(f) && !f.ofNeighbor() && !downAtEnd.contains(f.mount()));
        Set<MountPath> failedByOtherRuns =
                Stream.concat(failedBefore(now), later)
                        .filter(f -> isHere(f.mount()) && !f.ofConnection())
                        .map(f -> f.mount().path())
                        .collect(Collectors.toCollection(HashSet::new));
        runs.forEach(run -> failedByOtherRuns.removeAll(planned(run)));
        Set<MountPath> own = paths();
        own.removeAll(failedByOtherRuns);
        return own;
    }

    /// Returns the open failures that other runs had left before these began.
    public Stream<FailedReload> failedBefore(Assessment now) {
        Instant begun = runs.getFirst().plan().origin().madeAt();
        return now.failures().open().filter(f -> !caused(f) && !f.at().isAfter(begun));
    }

    /// Returns true if a later run has sent a change of the same mounts, or moved the same database plugin. The steps after
    /// this series could then undo it.
    public boolean overtakenBy(ReloadRun later) {
        if (later.steps().stream().noneMatch(StepState::touched)) {
            return false;
        }
        if (later.plan().choice().target() instanceof ReloadTarget.Connections move) {
            return last().plan().connections().stream()
                    .anyMatch(c -> c.plugin().equals(move.plugin()));
        }
        return later.plan().mounts().stream().map(PlannedMount::path).anyMatch(paths()::contains)
                && !(isGoodRestart(later) && isSettled());
    }

    /// Such a run has no way back of its own, so the move before it keeps that.
    private static boolean isGoodRestart(ReloadRun run) {
        ReloadPlan plan = run.plan();
        return !AttentionNeeded.after(run)
                && plan.steps().stream().noneMatch(Step.SetVersion.class::isInstance)
                && plan.mounts().stream()
                        .allMatch(m ->
                                m.ran()
                                        .map(PluginBuild::version)
                                        .equals(
                                                Optional.of(
                                                        ReloadPlan.starts(plan.choice(), m)
                                                                .version())));
    }

    public ReloadRun last() {
        return runs.getLast();
    }

    public List<ReloadRun> earlier() {
        return runs.subList(0, runs.size() - 1);
    }

    public boolean isLast(ReloadRun run) {
        return run.plan().id().equals(last().plan().id());
    }

    /// Returns true if it has a single run, which has done its whole plan well and harmed nothing.
    public boolean isOneGoodRun() {
        ReloadRun run = last();
        return earlier().isEmpty()
                && run.finished()
                && !AttentionNeeded.after(run)
                && Damage.of(run).none();
    }

    /// Returns true if the series can be why some mounts need attention. One of them may still have its failure. Otherwise the last
    /// run has to be recent, and one of them has to be as the series left it.
    public boolean explains(List<Assessed> mounts, Assessment now) {
        Set<MountLocation> failed = open(now).map(FailedReload::mount).collect(Collectors.toSet());
        List<Assessed> withOpenFailure =
                mounts.stream().filter(a -> failed.contains(a.location())).toList();
        if (withOpenFailure.stream().anyMatch(a -> a.down() || a.failed() || a.unknown())
                || !RestoredFiles.shownBy(withOpenFailure, now).isEmpty()) {
            return true;
        }
        Instant since = now.snapshot().begunAt().minus(FailedReload.RECENT);
        if (isOneGoodRun() || last().endedAt().filter(since::isBefore).isEmpty()) {
            return false;
        }
        Map<MountPath, Mount> byPath = new HashMap<>();
        mounts.forEach(a -> byPath.put(a.mount().path(), a.mount()));
        for (ReloadRun run : runs) {
            boolean sent = run.steps().stream().anyMatch(StepState::touched);
            for (PlannedMount then : run.plan().mounts()) {
                Mount current = byPath.get(then.path());
                if (sent && current != null && isAsLeft(run.plan(), then, current)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns false if somebody else has replaced a mount, or set it to a third version.
    public static boolean isAsLeft(ReloadPlan plan, PlannedMount then, Mount mount) {
        return mount.accessor().equals(then.accessor())
                && List.of(then.configuredVersion(), plan.startsAfter(then))
                        .contains(mount.configuredVersion());
    }

    /// Returns true if the user has given up the move.
    public boolean wentBack() {
        return runs.stream().anyMatch(r -> r.plan().choice().goesBack());
    }

    /// Returns true if the user has stopped the run that has left mounts to continue with. That run must need no attention.
    public boolean stoppedByUser() {
        return lastRunWithPendingMounts()
                .filter(run -> !AttentionNeeded.after(run))
                .flatMap(ReloadRun::stopped)
                .filter(stop -> stop.cause() == ReloadEvent.Cause.PERSON)
                .isPresent();
    }

    private Optional<ReloadRun> lastRunWithPendingMounts() {
        return runs.reversed().stream()
                .filter(r -> stillPending(r).stream().anyMatch(m -> !m.isEmpty()))
                .findFirst();
    }

    /// Names the nodes at which mounts are left to continue with. Empty if that is all nodes of their run, or none.
    public List<String> nodesLeft() {
        ReloadRun run = lastRunWithPendingMounts().orElse(null);
        if (run == null) {
            return List.of();
        }
        List<BitSet> pending = stillPending(run);
        List<String> left =
                IntStream.range(0, pending.size())
                        .filter(n -> !pending.get(n).isEmpty())
                        .mapToObj(n -> run.plan().nodes().get(n).name())
                        .toList();
        return left.size() == pending.size() ? List.of() : left;
    }

    /// Returns true if the user has rehearsed the move, or the way back once that is taken.
    public boolean rehearsed() {
        return current().stream()
                .flatMap(r -> r.plan().checks().stream())
                .anyMatch(c -> c.rehearsal() != null);
    }

    /// Returns the pace of the newest run that has left mounts to continue with. A reload by plugin has none.
    public Optional<Pace> pace() {
        return lastRunWithPendingMounts()
                .map(r -> r.plan().choice())
                .filter(c -> c.target() instanceof ReloadTarget.OfMounts)
                .map(ReloadChoice::pace);
    }

    /// Returns the runs since the user last went back, with that one.
    public List<ReloadRun> current() {
        int from = runs.size() - 1;
        while (from > 0 && !runs.get(from).plan().choice().goesBack()) {
            from--;
        }
        return runs.subList(from, runs.size());
    }

    /// Returns for each node the mounts that a run didn't get to, and no later one has taken over. Going back gives up
    /// the rest of that plugin, but not that of others.
    public List<BitSet> stillPending(ReloadRun run) {
        List<PlannedScope> later =
                after(run).filter(r -> setsTheSame(r, run)).map(PlannedScope::planned).toList();
        Set<String> pluginsGivenUp =
                after(run)
                        .filter(r -> r.plan().choice().goesBack())
                        .flatMap(r -> r.plan().mounts().stream())
                        .map(PlannedMount::plugin)
                        .collect(Collectors.toSet());
        List<BitSet> pending = new ArrayList<>();
        BitSet lost = neverArrived(run);
        ReloadPlan plan = run.plan();
        for (int n = 0; n < plan.nodes().size(); n++) {
            String node = plan.nodes().get(n).name();
            BitSet rest = notSentTo(run, n);
            rest.or(lost);
            rest.or(notPassedOnTo(run, n));
            for (int m = rest.nextSetBit(0); m >= 0; m = rest.nextSetBit(m + 1)) {
                PlannedMount mount = plan.mounts().get(m);
                if (pluginsGivenUp.contains(mount.plugin())
                        || later.stream().anyMatch(r -> r.takesOver(mount.path(), node, plan))) {
                    rest.clear(m);
                }
            }
            pending.add(rest);
        }
        return pending;
    }

    private static BitSet notSentTo(ReloadRun run, int node) {
        BitSet mounts = new BitSet();
        mounts.set(0, run.plan().mounts().size());
        mounts.andNot(run.mountsTouchedAt(node));
        return mounts;
    }

    /// The server doesn't pass a failed request on, so standbys need it after the repair.
    private BitSet notPassedOnTo(ReloadRun run, int node) {
        BitSet mounts = new BitSet();
        if (!isLast(run) && run.cells().countsOf(node).unknown() > 0) {
            for (int m = 0; m < run.plan().mounts().size(); m++) {
                mounts.set(m, run.behind(new CellRef(m, node)));
            }
        }
        return mounts;
    }

    /// Finds the mounts that are still only set to their version, by a check after a lost answer.
    private static BitSet neverArrived(ReloadRun run) {
        BitSet lost = new BitSet();
        if (run.checkedAgain().isPresent()
                && run.verdict().filter(v -> v.word() == Verdict.Word.UNKNOWN).isPresent()) {
            Set<MountPath> onlySet =
                    PendingVersions.of(run).entries().stream()
                            .filter(e -> e.pending() && e.by() != PendingVersions.By.SOMEBODY_ELSE)
                            .map(PendingVersions.Entry::mount)
                            .collect(Collectors.toSet());
            for (int m = 0; m < run.plan().mounts().size(); m++) {
                lost.set(m, onlySet.contains(run.plan().mounts().get(m).path()));
            }
        }
        return lost;
    }

    /// Returns the failures of these runs that the memory still holds. Adds the last run's own if the history can't be read.
    public Stream<FailedReload> open(Assessment now) {
        Stream<FailedReload> held = now.failures().open().filter(this::caused);
        if (now.failures().unread().isEmpty()) {
            return held;
        }
        return Stream.concat(held, ReloadResults.of(last()).failed().stream());
    }

    public boolean isHere(MountLocation mount) {
        return mount.namespace().equals(last().plan().origin().namespace());
    }

    /// Returns the mounts of other namespaces that the series has left down or doubted, and that a reload may repair.
    ///
    /// @param now tells which mounts of the earlier runs are still down
    public List<MountLocation> downElsewhere(Assessment now) {
        Set<MountLocation> down =
                now.snapshot().external().rows().stream()
                        .filter(r -> !r.down().isEmpty())
                        .map(ExternalMounts.Row::mount)
                        .collect(Collectors.toSet());
        Stream<MountLocation> damaged =
                Damage.of(last()).places().stream()
                        .filter(p -> !Probe.Down.tainted(p.words()))
                        .map(Damage.Place::mount);
        // A doubt waits for the repair of what has surely failed.
        boolean repaired = !AttentionNeeded.after(last());
        // The failures in namespaces that aren't below this one are listed as past.
        Stream<MountLocation> remembered =
                Stream.concat(open(now), now.failures().past().stream().filter(this::caused))
                        .filter(f ->
                                f.halfStarted()
                                        || (f.doubted() && repaired)
                                        || down.contains(f.mount()))
                        .map(FailedReload::mount);
        return Stream.concat(damaged, remembered).filter(m -> !isHere(m)).distinct().toList();
    }

    /// Returns the mounts that the runs after this one have reloaded.
    Set<MountPath> reloadedSince(ReloadRun run) {
        return after(run)
                .flatMap(r -> r.placedCells().filter(p -> r.touched(p.place())))
                .map(p -> p.mount().path())
                .collect(Collectors.toSet());
    }

    private Stream<ReloadRun> after(ReloadRun run) {
        return runs.stream().dropWhile(r -> !r.plan().id().equals(run.plan().id())).skip(1);
    }

    private record PlannedScope(Set<MountPath> mounts, ReloadPlan plan) {
        static PlannedScope planned(ReloadRun run) {
            return new PlannedScope(
                    run.plan().mounts().stream()
                            .map(PlannedMount::path)
                            .collect(Collectors.toSet()),
                    run.plan());
        }

        /// A plan that names no nodes takes over from another one of its scope, whichever node is active by then.
        boolean takesOver(MountPath mount, String node, ReloadPlan earlier) {
            boolean sameScopeWithoutNodes =
                    plan.choice().nodes().isEmpty()
                            && earlier.choice().nodes().isEmpty()
                            && plan.choice().scope() == earlier.choice().scope();
            return mounts.contains(mount)
                    && (sameScopeWithoutNodes
                            || plan.followsActive()
                            || plan.walksAllNodes()
                            || plan.nodes().stream().anyMatch(n -> n.name().equals(node)));
        }
    }

    /// Returns true if one of these runs has recorded a failure.
    public boolean caused(FailedReload failure) {
        return runs.stream().anyMatch(r -> r.plan().id().value().equals(failure.run()));
    }

    /// A later failure of a mount replaces the earlier one in the memory. The user may still follow the earlier run.
    public boolean causedOrLater(FailedReload failure) {
        return caused(failure) || last().endedAt().filter(failure.at()::isAfter).isPresent();
    }

    /// Returns the open failures of one of these runs, and those that have replaced them since the last one.
    public Stream<FailedReload> leftBy(ReloadRun run, Assessment now) {
        boolean bad = AttentionNeeded.after(run);
        return now.failures()
                .open()
                .filter(this::causedOrLater)
                .filter(f -> caused(f) ? f.run().equals(run.plan().id().value()) : bad);
    }
}
