package dev.reseat.ui.state;

import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.DownMount;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.Verdict;
import dev.reseat.reload.memory.RunFailures;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.Progress;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.UnnamedFailure;
import dev.reseat.reload.verdict.PlainSuccess;
import dev.reseat.reload.verdict.ReloadResults;
import dev.reseat.ui.runstate.CellBadge;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.runstate.DownConnections;
import dev.reseat.ui.runstate.EngineStates;
import dev.reseat.ui.runstate.NodeFact;
import dev.reseat.ui.runstate.StatusCounts;
import dev.reseat.ui.runstate.VerdictBadge;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.plugins.MountLocation;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.FailedReload;
import dev.reseat.vault.snapshot.MountState;
import dev.reseat.vault.snapshot.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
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
/// @param mounts the state of each mount in the plan. An engine has failed if one of its connections is down.
/// @param damage all mounts that are down, in the plan or not
/// @param nodes the state of each node about which the run knows something
/// @param worse true if a later check has found trouble that the verdict doesn't know. Screens then show the check instead.
/// @param plain the kind of a green end without proof; empty for any other state
public record RunView(
        Progress progress,
        EventLog events,
        PlanPlaces places,
        List<CellStatus> mounts,
        Damage damage,
        EngineStates engines,
        List<NodeFact> nodes,
        boolean worse,
        Optional<PlainSuccess> plain) {
    public RunView(Progress progress, EventLog events, PlanPlaces places) {
        this(
                progress,
                events,
                places.in(progress.run()),
                Damage.of(progress.run()),
                EngineStates.of(progress.run()));
    }

    private RunView(
            Progress progress,
            EventLog events,
            PlanPlaces places,
            Damage damage,
            EngineStates engines) {
        this(
                progress,
                events,
                places,
                IntStream.range(0, progress.run().plan().mounts().size())
                        .mapToObj(m -> status(progress.run(), m, engines))
                        .toList(),
                damage,
                engines,
                NodeFact.of(progress.run(), damage, places.mounts(), true),
                isWorse(progress.run()),
                PlainSuccess.of(progress.run()));
    }

    private static CellStatus status(ReloadRun run, int mount, EngineStates engines) {
        return engines.of(run, mount)
                .map(EngineStates.State::status)
                .orElseGet(() -> StatusCounts.ofMount(run, mount).together());
    }

    /// Returns the state that a mount has from its database connections. Empty if its own state holds.
    public Optional<EngineStates.State> byConnections(int mount) {
        return engines.of(run(), mount);
    }

    /// Returns the same for one node.
    public Optional<EngineStates.State> byConnections(int mount, int node) {
        return engines.of(run(), mount, node);
    }

    public DownConnections connections() {
        return engines.down();
    }

    /// Returns the badge of a mount at a node. The cells are the record of the run, so they lose their green once the present is worse.
    public BadgeText cell(int mount, int node) {
        BadgeText cell = CellBadge.of(run(), mount, node);
        boolean outdated = worse && CellStatus.of(run(), mount, node).done();
        return byConnections(mount, node)
                .map(EngineStates.State::badge)
                .orElse(outdated ? new BadgeText(cell.word(), Tone.NEUTRAL, cell.why()) : cell);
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
                || !connections().all().isEmpty()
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
        Set<DownMount.Key> before = keys(Damage.ofCellsAndSurvey(run));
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
        return Collections.unmodifiableSet(found);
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

    /// Adds what the run knows better than an assessment, which is older until everything is read again after the verdict.
    Assessment addTo(Assessment read) {
        if (run().endedAt().filter(end -> after(read.snapshot(), end)).isPresent()) {
            return read;
        }
        Map<MountLocation, MountState> states = new HashMap<>();
        inOrder().forEach(m -> states.put(run().plan().locate(m), new MountState.InOrder()));
        damage.places().stream()
                .collect(Collectors.groupingBy(Damage.Place::mount))
                .forEach((mount, down) -> states.put(mount, down(down)));
        Assessment newer = read.with(states);
        if (connections().all().isEmpty()) {
            return newer;
        }
        List<FailedReload> broken =
                connections().all().stream()
                        .map(c -> ReloadResults.ofConnection(run(), c.result(), c.node()))
                        .toList();
        return newer.with(newer.failures().withNewer(broken));
    }

    /// Lists the mounts that have shown that they work as planned.
    private Stream<PlannedMount> inOrder() {
        Set<MountPath> doubted = doubtedEngines();
        return IntStream.range(0, mounts.size())
                .filter(m -> mounts.get(m).green() && confirmed(m))
                .mapToObj(run().plan().mounts()::get)
                .filter(m -> !doubted.contains(m.path()));
    }

    private boolean confirmed(int mount) {
        return IntStream.range(0, run().nodes().size())
                .allMatch(node -> run().confirmed(new ReloadEvent.CellRef(mount, node)));
    }

    /// Finds the engines with a connection that has failed before, and hasn't connected in this run.
    private Set<MountPath> doubtedEngines() {
        Set<Config> failed = new HashSet<>();
        run().plan().connections().stream()
                .filter(PlannedConnection::failed)
                .forEach(c -> failed.add(c.config()));
        if (!failed.isEmpty()) {
            ConnectionResults.of(run()).all().stream()
                    .filter(c -> c.result().opened())
                    .forEach(c -> failed.remove(c.result().connection()));
        }
        return failed.stream().map(Config::engine).collect(Collectors.toSet());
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

    /// Returns the inputs of [#addTo(Assessment)]. They change far less often than a large run has events.
    List<Object> states() {
        long done = mounts.stream().filter(CellStatus::done).count();
        return List.of(places, done, run().connectionChecks().size(), damage, over());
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
