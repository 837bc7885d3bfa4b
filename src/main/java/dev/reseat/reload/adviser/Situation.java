package dev.reseat.reload.adviser;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.FailedReplacement;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.memory.NextStep;
import dev.reseat.reload.memory.RestoredFiles;
import dev.reseat.reload.memory.RunSeries;
import dev.reseat.reload.memory.WayBack;
import dev.reseat.reload.plan.PluginChange;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.RefusedScope;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.Balancing;
import dev.reseat.vault.snapshot.ExternalMounts;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.NextStart;
import dev.reseat.vault.snapshot.Node;
import dev.reseat.vault.traits.ServerTraits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The facts that advice is about, each computed once. They come from a run that has just been watched or checked, and otherwise
/// from a reading of the cluster.
final class Situation {

    private final Assessment now;
    private final List<Assessed> mounts;
    private final Optional<RunSeries> series;
    private final Optional<ReloadRun> watched;
    private final PastRuns past;
    private final List<FailedReload> open;
    private final Damage damage;
    private final ConnectionResults connections;
    private final List<PlannedMount> moved;
    private final List<FailedReplacement> replacements;
    private final List<Assessed> restored;
    private final FailedAttempts attempts;
    private final Optional<Outage> outage;

    private Situation(
            Assessment now,
            List<Assessed> mounts,
            Optional<RunSeries> series,
            boolean watched,
            PastRuns past) {
        this.now = now;
        this.mounts = mounts;
        this.series = series;
        this.watched = series.map(RunSeries::last).filter(_ -> watched);
        this.past = past;
        this.open = series.map(s -> s.open(now)).orElseGet(this::openOfMounts).toList();
        this.damage = this.watched.map(this::damageSince).orElseGet(this::damageNow);
        this.connections =
                lastRun()
                        .filter(_ -> hasConnections())
                        .map(ConnectionResults::of)
                        .orElse(ConnectionResults.NONE);
        this.moved = series.map(WayBack::moved).orElse(List.of());
        this.replacements = series.map(s -> FailedReplacement.of(s, now)).orElse(List.of());
        this.restored = moved.isEmpty() ? List.of() : findRestored();
        this.attempts =
                new FailedAttempts(
                        series.map(s ->
                                        s.failedBefore(now)
                                                .filter(f -> f.recentAt(now.snapshot().begunAt()))
                                                .toList())
                                .orElse(List.of()),
                        runs());
        this.outage = Outage.of(this);
    }

    /// Describes the end of a run. The states of its mounts count if they were read since, and the series has had trouble.
    static Situation after(RunSeries series, Assessment now, PastRuns past) {
        ReloadRun run = series.last();
        Optional<Instant> read = now.snapshot().everywhere().whenRead();
        boolean current =
                read.filter(at -> run.endedAt().filter(at::isAfter).isPresent()).isPresent();
        List<Assessed> mounts =
                current && !series.isOneGoodRun()
                        ? Adviser.needingAttention(now, series.paths(now))
                        : List.of();
        return new Situation(now, mounts, Optional.of(series), true, past);
    }

    /// Describes mounts by a reading, with the series that has left them so, if there is one.
    static Situation of(
            Assessment now, List<Assessed> mounts, Optional<RunSeries> series, PastRuns past) {
        return new Situation(now, mounts, series, false, past);
    }

    private Stream<FailedReload> openOfMounts() {
        Set<MountLocation> own =
                mounts.stream().map(Assessed::location).collect(Collectors.toSet());
        return now.failures().open().filter(f -> own.contains(f.mount()));
    }

    /// Adds to a run's findings what a later reading shows, because a run probes only what it may have harmed.
    private Damage damageSince(ReloadRun run) {
        Damage own = Damage.of(run);
        Instant newest = run.newest().map(ReloadEvent::at).orElse(Instant.MAX);
        if (now.snapshot().everywhere().whenRead().filter(at -> !at.isBefore(newest)).isEmpty()) {
            return own;
        }
        Set<List<Object>> known = new HashSet<>();
        return new Damage(
                Stream.concat(own.places().stream(), damageNow().places().stream())
                        .filter(p -> known.add(List.of(p.mount(), p.node())))
                        .toList());
    }

    private Damage damageNow() {
        Set<MountLocation> own =
                mounts.stream()
                        .filter(Assessed::down)
                        .map(Assessed::location)
                        .collect(Collectors.toSet());
        Balancing balancing = Balancing.of(now.snapshot());
        List<ReloadEvent.DownMount> down = new ArrayList<>();
        for (ExternalMounts.Row row : now.snapshot().external().rows()) {
            if (!row.down().isEmpty() && own.contains(row.mount())) {
                String node =
                        nodes().stream()
                                .filter(n -> n.asked().equals(row.node()))
                                .map(balancing::answering)
                                .findFirst()
                                .orElse(row.node().value());
                down.add(new ReloadEvent.DownMount(row.mount(), node, row.down()));
            }
        }
        if (series.isPresent()) {
            return Damage.of(run(), down);
        }
        return new Damage(
                down.stream()
                        .map(d ->
                                new Damage.Place(
                                        d.mount(), d.node(), Damage.Part.NOT_PLANNED, d.words()))
                        .toList());
    }

    /// Returns true if the last run's results of database connections still hold.
    boolean hasConnections() {
        return watched.isPresent() || open.stream().anyMatch(FailedReload::ofConnection);
    }

    Assessment now() {
        return now;
    }

    /// The mounts whose state needs attention.
    List<Assessed> mounts() {
        return mounts;
    }

    boolean hasSeries() {
        return series.isPresent();
    }

    /// Only for rules that need a series.
    RunSeries series() {
        return series.orElseThrow();
    }

    /// Only for rules that need a series.
    ReloadRun run() {
        return series().last();
    }

    List<ReloadRun> runs() {
        return series.map(RunSeries::runs).orElse(List.of());
    }

    Optional<ReloadRun> lastRun() {
        return series.map(RunSeries::last);
    }

    /// The last run, if its own observations are the newest ones.
    Optional<ReloadRun> watched() {
        return watched;
    }

    PastRuns past() {
        return past;
    }

    Namespace here() {
        return lastRun()
                .map(run -> run.plan().origin().namespace())
                .orElse(now.snapshot().namespace());
    }

    ServerTraits traits() {
        return lastRun().map(run -> run.plan().traits()).orElse(now.snapshot().traits());
    }

    List<Node> nodes() {
        return now.snapshot().nodes().known().orElse(List.of());
    }

    Damage damage() {
        return damage;
    }

    ConnectionResults connections() {
        return connections;
    }

    /// The mounts that the series has set or changed, as they were before it.
    List<PlannedMount> moved() {
        return moved;
    }

    /// Finds the move that a step undoes, if that needs the file which a failed build has replaced.
    Optional<FailedReplacement> undoneBy(FollowUp step) {
        if (!(step instanceof NextStep back) || back.kind() != NextStep.Kind.GO_BACK) {
            return Optional.empty();
        }
        return replacements.stream()
                .filter(move -> move.left().build().version().equals(back.version()))
                .filter(move -> back.mounts().stream().anyMatch(move.mounts()::contains))
                .findFirst();
    }

    FailedAttempts attempts() {
        return attempts;
    }

    Optional<Outage> outage() {
        return outage;
    }

    /// Returns the manual step that comes before all others, because Reseat can't read the mounts or find the active node.
    Optional<ManualStep> unread() {
        return new ManualSteps(this).unread();
    }

    /// Returns true if the user has checked the last run again. A new command doesn't know of an earlier check.
    boolean checkedAgain() {
        return lastRun().flatMap(ReloadRun::checkedAgain).isPresent();
    }

    /// Returns true if no reload of this version is worth another attempt. A series that has moved mounts tells that by its verdict.
    boolean versionWorksNowhere() {
        if (!moved.isEmpty()) {
            return failedEverywhere();
        }
        return !mounts.isEmpty()
                && mounts.stream().allMatch(a -> StateRules.hasLostItsVersion(a, this));
    }

    /// Lists the mounts that a move has taken down on the active node, and that work there again because the old file is restored.
    List<Assessed> restored() {
        return restored;
    }

    /// Returns true if a step reloads one of those mounts.
    boolean reachesRestored(FollowUp step) {
        Set<MountPath> reached = mountsOf(List.of(step));
        return restored.stream().anyMatch(a -> reached.contains(a.mount().path()));
    }

    /// A check can have seen them respond, while the newest reading still shows them down.
    private List<Assessed> findRestored() {
        List<Assessed> read = RestoredFiles.shownBy(mounts, now);
        boolean respond =
                damage.none()
                        && watched.flatMap(ReloadRun::checkedAgain)
                                .filter(ReloadEvent.CheckedAgain::allWell)
                                .isPresent();
        if (!read.isEmpty() || !respond) {
            return read;
        }
        Set<MountPath> onlySet =
                run().inspected().stream()
                        .flatMap(check -> check.settings().stream())
                        .filter(s ->
                                s.running() != null && !s.running().version().equals(s.version()))
                        .map(s -> run().plan().mounts().get(s.mount()).path())
                        .collect(Collectors.toSet());
        return mounts.stream()
                .filter(a -> onlySet.contains(a.mount().path()))
                .filter(a -> now.snapshot().active().filter(a::downAt).isPresent())
                .filter(a ->
                        a.next() instanceof NextStart.Row(Plugin set, _)
                                && now.files().displaces(set, a))
                .toList();
    }

    /// The failures and lost answers that no success has followed.
    List<FailedReload> open() {
        return open;
    }

    Stream<FailedReload> openHere() {
        return open.stream().filter(f -> f.mount().namespace().equals(here()));
    }

    /// Returns true if a note or a lost answer of the memory belongs to this situation.
    boolean counts(FailedReload failure) {
        return series.map(s -> s.caused(failure))
                .orElse(failure.recentAt(now.snapshot().begunAt()));
    }

    /// Returns false if the last run has ended well.
    boolean troubled() {
        return lastRun().map(AttentionNeeded::after).orElse(true);
    }

    boolean wentBack() {
        return series.filter(RunSeries::wentBack).isPresent();
    }

    boolean reportsUnconfirmed() {
        return lastRun().filter(run -> run.reports().unconfirmed()).isPresent();
    }

    /// Returns true if only answers are lost. That has no cause which the user could remove.
    boolean onlyUnanswered() {
        return !open.isEmpty() && open.stream().allMatch(FailedReload::unanswered);
    }

    /// Returns true if the new version works nowhere. At chosen nodes it may work elsewhere, and a step-down tries none.
    boolean failedEverywhere() {
        if (series.isEmpty()
                || (watched.isEmpty()
                        && (open.isEmpty()
                                || mounts.stream().noneMatch(a -> a.down() || a.failed())))) {
            return false;
        }
        ReloadRun run = run();
        return run.verdict().orElseThrow().word() == Verdict.Word.FAILED
                && !run.plan().mounts().isEmpty()
                && !run.plan().atChosenNodes()
                && run.checkedAgain()
                        .filter(c -> c.down().isEmpty() && c.impaired().isEmpty())
                        .isEmpty();
    }

    /// Finds the catalog rows of the builds that a plan starts.
    Stream<Plugin> started(ReloadPlan plan) {
        Optional<Catalog> catalog = now.snapshot().catalog().known();
        return PluginChange.startedBy(plan).stream()
                .flatMap(c ->
                        catalog
                                .flatMap(all -> all.row(c.type(), c.plugin(), c.to().version()))
                                .stream());
    }

    static boolean reloads(ReloadPlan plan, MountLocation mount) {
        return plan.mounts().stream().map(plan::locate).anyMatch(mount::equals);
    }

    /// Lists the mounts of this namespace that are down at some places, if a reload may repair them.
    List<MountPath> down(Predicate<Damage.Place> where) {
        return damage.places().stream()
                .filter(where)
                .filter(p -> !Probe.Down.tainted(p.words()))
                .map(Damage.Place::mount)
                .filter(m -> m.namespace().equals(here()))
                .map(MountLocation::path)
                .filter(path -> !path.temporary())
                .distinct()
                .toList();
    }

    /// Finds the node that is active by the cluster's own list. Empty if the run has seen a newer change.
    Optional<PlannedNode> active() {
        Optional<Instant> read = now.snapshot().nodes().whenRead();
        if (watched.flatMap(ReloadRun::takenOver)
                .filter(t -> read.filter(t.at()::isBefore).isEmpty())
                .isPresent()) {
            return Optional.empty();
        }
        return nodes().stream().filter(Node::active).map(PlannedNode::of).findFirst();
    }

    /// Returns true if a policy has refused a run of the series for its scope, and would refuse each step like it.
    boolean scopeRefused() {
        return runs().stream().anyMatch(run -> RefusedScope.needsGlobal(run, now));
    }

    /// Tells steps what their move has done so far, and which scope the server takes.
    List<FollowUp> following(List<NextStep> steps) {
        Set<MountPath> down = Set.copyOf(down(_ -> true));
        boolean global = scopeRefused();
        return steps.stream()
                .map(this::withOneBuildForEachFile)
                .map(s -> global ? s.global() : s)
                .<FollowUp>map(s -> s.following(moved, down))
                .toList();
    }

    /// No file starts two builds. So a reload leaves out the mounts whose build is the less likely one, and they are moved later.
    private NextStep withOneBuildForEachFile(NextStep step) {
        if (step.version() != null) {
            return step;
        }
        Map<MountPath, NextStart> next = new HashMap<>();
        step.mounts().forEach(path -> now.mount(path).ifPresent(a -> next.put(path, a.next())));
        Set<NextStart> builds = new HashSet<>(next.values());
        Set<NextStart> losing = new HashSet<>();
        for (NextStart build : builds) {
            if (build instanceof NextStart.Row(Plugin row, _)
                    && now.files().rivals(row).stream()
                            .filter(rival -> builds.contains(new NextStart.Row(rival, false)))
                            .anyMatch(rival -> isLikelier(rival, row))) {
                losing.add(build);
            }
        }
        return step.of(
                step.mounts().stream().filter(path -> !losing.contains(next.get(path))).toList());
    }

    /// A wrong sum speaks for no other build, so it decides nothing here.
    private boolean isLikelier(Plugin one, Plugin other) {
        return now.files().hasRun(one) || (!now.files().hasRun(other) && one.isHigherThan(other));
    }

    /// Returns the mounts that some steps name.
    static Set<MountPath> mountsOf(List<? extends FollowUp> steps) {
        Set<MountPath> mounts = new HashSet<>();
        for (FollowUp step : steps) {
            if (step instanceof NextStep reload) {
                mounts.addAll(reload.mounts());
            }
        }
        return mounts;
    }
}
