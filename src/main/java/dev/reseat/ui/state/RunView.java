package dev.reseat.ui.state;

import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.advice.RunFailures;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnnamedFailure;
import dev.reseat.reload.verdict.PlainSuccess;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.CellStatus;
import dev.reseat.ui.text.NodeFact;
import dev.reseat.ui.text.StatusCounts;
import dev.reseat.ui.text.VerdictBadge;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A run as all screens show it. Made in the background, because that takes linear time. Panel and board then show the same
/// value in the same turn of the FX thread.
///
/// @param places where the plan has each mount and node
/// @param mounts the state of each mount in the plan
/// @param damage all mounts that are down, in the plan or not
/// @param unconfirmed see [NodeFact#unconfirmed]
/// @param worse true if a later check has found trouble that the verdict doesn't know. Screens then show the check instead.
/// @param plain the kind of a green end without proof; empty for any other state
public record RunView(
        Progress progress,
        EventLog events,
        PlanPlaces places,
        List<CellStatus> mounts,
        Damage damage,
        List<String> unconfirmed,
        boolean worse,
        Optional<PlainSuccess> plain) {
    public RunView(Progress progress, EventLog events, PlanPlaces places) {
        this(
                progress,
                events,
                places.in(progress.run()),
                IntStream.range(0, progress.run().plan().mounts().size())
                        .mapToObj(m -> StatusCounts.ofMount(progress.run(), m).together())
                        .toList(),
                Damage.of(progress.run()),
                NodeFact.unconfirmed(progress.run()),
                isWorse(progress.run()),
                PlainSuccess.of(progress.run()));
    }

    /// Returns true if the run has ended as [PlainSuccess#RELOADED].
    public boolean reloaded() {
        return plain.equals(Optional.of(PlainSuccess.RELOADED));
    }

    /// Returns the badge of its verdict, also if it has none.
    public BadgeText badge() {
        return VerdictBadge.of(run(), plain);
    }

    /// Returns true if something is down or may have failed, by the run and its latest check. Only a whole check ends a doubt.
    public boolean harmed() {
        ReloadRun run = run();
        Optional<ReloadEvent.CheckedAgain> check = run.checkedAgain();
        boolean reported =
                over() && (run.reportedErrors() > 0 || !UnnamedFailure.all(run).isEmpty());
        boolean failed = run.cells().counts().failed() + run.cells().counts().down() > 0;
        return !damage.none()
                || worse
                || run.outage().isPresent()
                || !ConnectionResults.of(run).down().isEmpty()
                || check.map(c -> !c.impaired().isEmpty() || (!c.allWell() && (reported || failed)))
                        .orElse(reported);
    }

    /// Says how the mounts of an ended run are now, without a period.
    public String headline() {
        return VerdictBadge.now(run(), damage, plain);
    }

    private static boolean isWorse(ReloadRun run) {
        if (run.checkedAgain().isEmpty()) {
            return false;
        }
        ReloadEvent.CheckedAgain check = run.checkedAgain().get();
        Set<DownMount.Key> before = keys(Damage.atEnd(run));
        return !check.down().stream().map(DownMount::key).allMatch(before::contains)
                || (!check.impaired().isEmpty() && run.verdict().filter(Verdict::good).isPresent());
    }

    private static Set<DownMount.Key> keys(Damage damage) {
        return damage.places().stream()
                .map(p -> new DownMount.Key(p.mount(), p.node()))
                .collect(Collectors.toSet());
    }

    /// Returns true if a later check has reached everything, so that all mounts respond that aren't down.
    public boolean othersRespond() {
        return run().checkedAgain()
                .filter(c -> c.untold().isEmpty() && c.impaired().isEmpty())
                .isPresent();
    }

    /// Finds the run's mounts that have gone down since its end. After a good end, also those that can't save, without a node.
    /// Adds those whose standby may have crashed since.
    /// Ignores an older snapshot, and nodes that a check wouldn't ask.
    public Set<DownMount.Key> downSince(Assessment now) {
        if (run().endedAt().filter(end -> after(now.snapshot(), end)).isEmpty()) {
            return Set.of();
        }
        ReloadPlan plan = run().plan();
        Set<String> unasked =
                now.snapshot().nodes().known().orElse(List.of()).stream()
                        .filter(node ->
                                !node.active()
                                        && !plan.reachesAll()
                                        && run().nodes().stream().noneMatch(n -> n.is(node)))
                        .map(Node::name)
                        .collect(Collectors.toSet());
        Set<DownMount.Key> found = new HashSet<>();
        for (PlannedMount mount : plan.mounts()) {
            MountState state = now.mount(mount.path()).map(Assessment.Assessed::state).orElse(null);
            if (state instanceof MountState.Down down) {
                down.nodes().stream()
                        .filter(node -> !unasked.contains(node))
                        .forEach(node -> found.add(new DownMount.Key(plan.locate(mount), node)));
            } else if (state instanceof MountState.CannotSave
                    && run().verdict().filter(Verdict::good).isPresent()) {
                found.add(new DownMount.Key(plan.locate(mount), ""));
            }
        }
        found.removeAll(keys(damage));
        List<String> gone = new RunFailures(run(), damage).goneSince(now.snapshot());
        keys(damage).stream().filter(key -> gone.contains(key.node())).forEach(found::add);
        return found;
    }

    /// Creates the view of a run that was read from disk.
    public static RunView of(Progress progress, List<ReloadEvent> events) {
        EventLog log = EventLog.EMPTY;
        for (ReloadEvent e : events) {
            log = log.plus(e);
        }
        return new RunView(progress, log, PlanPlaces.of(progress.run().plan()));
    }

    public ReloadRun run() {
        return progress.run();
    }

    public boolean isSameRun(RunView other) {
        return run().plan().id().equals(other.run().plan().id());
    }

    /// When the first event happened; null if there is none yet.
    public @Nullable Instant since() {
        return events.begunAt();
    }

    /// Returns what the run knows better than a snapshot, which is older until everything is read again after the verdict.
    Map<MountLocation, MountState> newerThan(ClusterSnapshot snapshot) {
        Map<MountLocation, MountState> states = new HashMap<>();
        if (run().endedAt().filter(end -> after(snapshot, end)).isEmpty()) {
            Namespace here = run().plan().origin().namespace();
            places.mounts()
                    .forEach((path, m) -> {
                        if (mounts.get(m).done()) {
                            states.put(new MountLocation(here, path), new MountState.InOrder());
                        }
                    });
            damage.places().stream()
                    .collect(Collectors.groupingBy(Damage.Place::mount))
                    .forEach((mount, down) -> states.put(mount, down(down)));
        }
        return states;
    }

    private static boolean after(ClusterSnapshot s, Instant end) {
        return Stream.of(s.secrets(), s.auths(), s.everywhere())
                .flatMap(p -> p.whenRead().stream())
                .allMatch(end::isBefore);
    }

    private static MountState down(List<Damage.Place> places) {
        List<String> nodes = places.stream().map(Damage.Place::node).distinct().toList();
        return MountState.Down.of(
                nodes, false, String.join(", ", nodes), places.getFirst().words());
    }

    /// Returns the inputs of [#newerThan(ClusterSnapshot)]. They change far less often than a large run has events.
    List<Object> states() {
        return List.of(places, mounts.stream().filter(CellStatus::done).count(), damage, over());
    }

    public boolean over() {
        return run().verdict().isPresent();
    }

    /// Returns how long the run has taken, up to its verdict.
    public Duration elapsed(Instant now) {
        Instant since = since();
        if (since == null) {
            return Duration.ZERO;
        }
        Instant end = run().endedAt().orElse(now);
        return Duration.between(since, end.isBefore(since) ? since : end);
    }
}
