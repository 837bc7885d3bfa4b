package dev.reseat.reload.state;

import dev.reseat.reload.Check;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.reload.Verdict;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.answer.ReloadStatus;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginBuild;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// State of a run, computed from a plan and its events. Pure: the same events give the same run in the window, in a report
/// and after a crash.
public final class ReloadRun {
    private static final Duration LONGEST_PROBE = Duration.ofSeconds(45);

    private final ReloadPlan plan;
    private final RulesVersion rules;
    private final int[][] stepOf;
    private final List<StepState> steps;
    private final Cells cells;
    private final LatestEvents latest;
    private final StepFacts facts;
    private final List<PlannedNode> nodes;

    /// The state at the verdict; null unless events have followed it.
    private final @Nullable ReloadRun atVerdict;

    private ReloadRun(
            ReloadPlan plan,
            RulesVersion rules,
            int[][] stepOf,
            List<StepState> steps,
            Cells cells,
            LatestEvents latest,
            StepFacts facts,
            @Nullable ReloadRun atVerdict) {
        this.atVerdict = atVerdict;
        this.facts = facts;
        this.plan = plan;
        this.rules = rules;
        this.stepOf = stepOf;
        this.steps = steps;
        this.cells = cells;
        this.latest = latest;
        this.nodes = nodes(Long.MAX_VALUE);
    }

    public static ReloadRun of(ReloadPlan plan) {
        return of(plan, RulesVersion.CURRENT);
    }

    private static ReloadRun of(ReloadPlan plan, RulesVersion rules) {
        int[][] stepOf = new int[plan.nodes().size()][plan.mounts().size()];
        for (Step s : plan.steps()) {
            s.nodes().forEach(n -> s.mounts().forEach(m -> stepOf[n][m] = s.number()));
        }
        List<StepState> pending = Collections.nCopies(plan.steps().size(), new StepState.Pending());
        return new ReloadRun(
                plan,
                rules,
                stepOf,
                pending,
                Cells.of(plan),
                LatestEvents.none(plan),
                StepFacts.NONE,
                null);
    }

    /// Folds recorded events. An ended run is judged by the rules of its verdict, so that it reads as it did.
    public static ReloadRun of(ReloadPlan plan, List<ReloadEvent> events) {
        RulesVersion rules =
                events.reversed().stream()
                        .filter(ReloadEvent.Closed.class::isInstance)
                        .map(e -> new RulesVersion(((ReloadEvent.Closed) e).rules()))
                        .findFirst()
                        .orElse(RulesVersion.CURRENT);
        ReloadRun run = of(plan, rules);
        for (ReloadEvent e : events) {
            run = run.after(e);
        }
        return run;
    }

    public ReloadRun after(ReloadEvent event) {
        Optional<StepReports> reported = reports().changedBy(event, this);
        StepFacts now = reported.map(facts::with).orElse(facts).after(event, this);
        ReloadRun ended =
                verdict().isEmpty() || event instanceof ReloadEvent.Closed ? null : atVerdict();
        ReloadRun next =
                new RunFold(new ReloadRun(plan, rules, stepOf, steps, cells, latest, now, ended))
                        .after(event);
        return reported.map(r -> new RunFold(next).reported(r, event)).orElse(next);
    }

    ReloadRun with(Cells newCells, List<StepState> newSteps, ReloadEvent event) {
        boolean sent =
                event instanceof ReloadEvent.Surveyed
                        && steps.stream().anyMatch(s -> !(s instanceof StepState.Pending));
        return new ReloadRun(
                plan,
                rules,
                stepOf,
                newSteps,
                newCells,
                latest.after(event, sent),
                facts,
                atVerdict);
    }

    ReloadRun withCells(Cells newCells) {
        return new ReloadRun(plan, rules, stepOf, steps, newCells, latest, facts, atVerdict);
    }

    ReloadRun unchangedBy(ReloadEvent event) {
        return with(cells, steps, event);
    }

    public ReloadPlan plan() {
        return plan;
    }

    public RulesVersion rules() {
        return rules;
    }

    public StepFacts facts() {
        return facts;
    }

    /// Time limit of a probe. A mount whose shared process was ended starts with its next request, and hanging up cancels that.
    public Duration probeLimit() {
        return Collections.min(List.of(Cluster.PROBE_LIMIT.plus(facts.slowest()), LONGEST_PROBE));
    }

    public Cells cells() {
        return cells;
    }

    /// The nodes that the cells are about, in the plan's order. If standbys run
    /// no plugins, this is the active node, whichever it is.
    public List<PlannedNode> nodes() {
        return nodes;
    }

    /// Returns [#nodes()], and then the standbys that follow them without cells.
    public List<PlannedNode> reached() {
        return Stream.concat(nodes.stream(), plan.followers().stream()).toList();
    }

    /// Returns true if it has sent a change at which standbys restart all their plugins.
    public boolean restartedStandbys() {
        return plan.spreadsToStandbys() && steps.stream().anyMatch(StepState::touched);
    }

    /// A cell with its mount and node.
    public record Placed(CellRef place, PlannedMount mount, PlannedNode node, Cell cell) {

        /// Returns the build that its error is about. A mount that restarts by itself tries the one that it shows.
        public Optional<PluginBuild> tried() {
            PluginBuild seen = cell.seen();
            boolean restarted =
                    cell.state() instanceof CellState.Down
                            && seen != null
                            && !seen.builtin()
                            && !seen.withoutSum();
            return restarted ? Optional.ofNullable(seen) : mount.expected();
        }
    }

    /// All cells, mount by mount.
    public Stream<Placed> placedCells() {
        return IntStream.range(0, plan.mounts().size())
                .boxed()
                .flatMap(m -> IntStream.range(0, nodes.size()).mapToObj(n -> placed(m, n)));
    }

    private Placed placed(int mount, int node) {
        return new Placed(
                new CellRef(mount, node),
                plan.mounts().get(mount),
                nodes.get(node),
                cells.at(mount, node));
    }

    /// The nodes that the cells were about when an event happened.
    List<PlannedNode> nodes(long event) {
        return plan.followsActive()
                ? latest.takenOver().stream()
                        .filter(t -> t.number() < event)
                        .flatMap(t -> PlannedNode.active(t).stream())
                        .reduce((_, newer) -> newer)
                        .map(List::of)
                        .orElse(plan.nodes())
                : plan.nodes();
    }

    /// Returns true if another node has become active since the run began, and started the mounts by itself. Then no answer
    /// of the former one says anything about them.
    public boolean activeChanged() {
        return plan.followsActive() && !latest.takenOver().isEmpty();
    }

    /// State of each step, by its number.
    public List<StepState> steps() {
        return steps;
    }

    /// Returns the newest step that was sent, or the first. A later one may never follow, so it isn't announced.
    public int currentStep() {
        int newest = 0;
        while (newest + 1 < steps.size() && !(steps.get(newest + 1) instanceof StepState.Pending)) {
            newest++;
        }
        return newest;
    }

    /// Number of the step that reloads a mount at a node.
    public int stepOf(CellRef place) {
        return stepOf[place.node()][place.mount()];
    }

    /// Returns true if a request may have affected a mount at a node.
    public boolean touched(CellRef place) {
        return steps.get(stepOf(place)).touched();
    }

    /// Returns true if a request may have affected a mount at any node.
    public boolean touched(int mount) {
        return IntStream.range(0, stepOf.length).anyMatch(n -> touched(new CellRef(mount, n)));
    }

    public OtherMounts otherMounts() {
        return latest.otherMounts();
    }

    /// Status of a cluster-wide reload, if the server has it.
    public Optional<ReloadStatus> status() {
        return Optional.ofNullable(latest.status());
    }

    public RunReporting reports() {
        return new RunReporting(plan, facts.reports());
    }

    public long reportedErrors() {
        if (!facts.reports().isEmpty()) {
            return facts.reports().values().stream().mapToLong(r -> r.status().errors()).sum();
        }
        return status().map(ReloadStatus::errors).orElse(0L);
    }

    /// Returns the event after which no further step is sent. Empty unless the run was stopped.
    public Optional<ReloadEvent.Stopped> stopped() {
        return Optional.ofNullable(latest.stopped());
    }

    /// The newest change of the active node. Empty if none is known.
    public Optional<ReloadEvent.TakenOver> takenOver() {
        return latest.takenOver().reversed().stream().findFirst();
    }

    /// The newest check after the verdict. Empty if there was none.
    public Optional<ReloadEvent.CheckedAgain> checkedAgain() {
        return Optional.ofNullable(latest.checkedAgain());
    }

    /// The newest reading of the catalog entry that the plan changes. Empty if there is none.
    public Optional<ReloadEvent.Listed> listed() {
        return Optional.ofNullable(latest.listed());
    }

    /// The newest reading of what the mounts are set to. Empty if there is none.
    public Optional<ReloadEvent.Inspected> inspected() {
        return Optional.ofNullable(latest.inspected());
    }

    /// The nodes that have stopped, by the newest check. Empty if none has, or if they are back.
    public Optional<ReloadEvent.Outage> outage() {
        return Optional.ofNullable(latest.outage()).filter(o -> !o.over());
    }

    public boolean hasStopped(String node) {
        return outage().filter(o -> o.stopped().contains(node)).isPresent();
    }

    /// Each check of database connections, oldest first. See [ConnectionResults].
    public List<ReloadEvent.ConnectionsChecked> connectionChecks() {
        return latest.connections();
    }

    public NodeLogs logs() {
        return new NodeLogs(plan, latest.logs());
    }

    /// The checks of the plan that still hold. A new active node has already started what was left for later.
    public List<Check> lasting() {
        return takenOver().filter(t -> t.asked() != null).isEmpty()
                ? plan.lasting()
                : ChecksAfterFailover.of(this);
    }

    /// Returns true if every request of the plan was sent, and none was refused.
    public boolean finished() {
        return steps.stream().allMatch(StepState::touched);
    }

    /// The verdict, once the run has ended.
    public Optional<Verdict> verdict() {
        return Optional.ofNullable(latest.closed()).map(ReloadEvent.Closed::verdict);
    }

    /// Returns the run as it was at its verdict, because later checks change its cells.
    public ReloadRun atVerdict() {
        return atVerdict == null ? this : atVerdict;
    }

    /// Returns the time of the verdict. Later checks don't change that.
    public Optional<Instant> endedAt() {
        return Optional.ofNullable(latest.closed()).map(ReloadEvent::at);
    }

    /// Number of the newest event; 0 for none.
    public long last() {
        return newest().map(ReloadEvent::number).orElse(0L);
    }

    public Optional<ReloadEvent> newest() {
        return Optional.ofNullable(latest.newest());
    }

    /// Returns true if a node has shown that a mount works as planned since its reload, as far as this token and server can
    /// tell. Every next step and every green verdict rests on this.
    public boolean confirmed(CellRef place) {
        return confirmedAsAllowed(place) && !cells.at(place).tests().lacksRight();
    }

    /// Like [#confirmed], but without a lost test read that this token may not try. Another reload would show no more.
    public boolean confirmedAsAllowed(CellRef place) {
        Cell cell = cells.at(place);
        if (nodes.get(place.node()).unseen() != null) {
            // Only its report gives such a node this state.
            return cell.state() instanceof CellState.Unverified;
        }
        if (cell.tests().unanswered() && !cell.tests().lacksRight()) {
            return false;
        }
        return switch (cell.state()) {
            case CellState.Verified _, CellState.Unverified _ ->
                    cell.responds()
                            && !cell.runsAnotherThan(
                                    plan.mounts().get(place.mount()).expectation());
            case CellState.Unknown _ ->
                    (cell.respondsUnread() && !lags(place))
                            || (cell.alwaysForwarded() && !atAskedNode(place));
            case CellState.Waiting _, CellState.Reloading _, CellState.Failed _, CellState.Down _ ->
                    false;
        };
    }

    private boolean atAskedNode(CellRef place) {
        return place.node() == plan.askedNode(plan.steps().get(stepOf(place)));
    }

    /// Returns true if a node still ran another build than expected at its time limit. It may only be slow.
    public boolean behind(CellRef place) {
        Cell cell = cells.at(place);
        return cell.state() instanceof CellState.Unknown
                && cell.trouble().isEmpty()
                && !lags(place)
                && cell.runsAnotherThan(plan.mounts().get(place.mount()).expectation());
    }

    /// Returns true if a standby hasn't shown that it has received the reload of a mount.
    public boolean lags(CellRef place) {
        return facts.lags(stepOf(place), place.node(), cells.at(place));
    }

    /// Returns true if a mount answers again, but its server can't write for it until another node is active.
    public boolean cannotSave(CellRef place) {
        Cell cell = cells.at(place);
        return cell.state() instanceof CellState.Failed && new Judge(this).cannotSave(cell);
    }

    /// Returns true if a mount can't save, and the server's answer has no other error about it.
    public boolean onlyCannotSave(CellRef place) {
        if (!cannotSave(place)) {
            return false;
        }
        int step = stepOf(place);
        boolean answered =
                !activeChanged() && place.node() == plan.askedNode(plan.steps().get(step));
        if (answered && answer(step).orElse(null) instanceof Answer.Failed failed) {
            return facts.failures(step)
                    .about(plan.mounts().get(place.mount()), failed)
                    .map(PluginErrorGuide::storageReadOnly)
                    .orElse(true);
        }
        return true;
    }

    /// Returns true if a mount had no backend, and nothing shows that it still has none after the request.
    public boolean mayHaveRevived(CellRef place) {
        Cell cell = cells.at(place);
        boolean stillNone = cell.probe() instanceof Probe.Down down && down.noBackend();
        return cell.hadNoBackend()
                && touched(place)
                && (!stillNone || steps.get(stepOf(place)).unanswered());
    }

    /// Returns true if a mount was reloaded, but its test read no longer works.
    public boolean failsTest(CellRef place) {
        Cell cell = cells.at(place);
        return cell.tests()
                .failure(plan.mounts().get(place.mount()))
                .filter(cell.state()::equals)
                .isPresent();
    }

    public Optional<Answer> answer(int step) {
        return steps.get(step) instanceof StepState.Ended e
                ? Optional.of(e.answer())
                : Optional.empty();
    }

    /// Returns the error with which a former active node has answered, if it may be about this mount. No later reading refutes it.
    public Optional<StepFacts.FormerError> errorBeforeFailover(CellRef place) {
        int step = stepOf(place);
        PlannedMount mount = plan.mounts().get(place.mount());
        return activeChanged()
                ? answer(step).flatMap(answer -> facts.formerError(plan, step, mount, answer))
                : Optional.empty();
    }

    /// Returns true if a cell may look well although its reload has failed, because the answer is lost or came from a former
    /// active node.
    public boolean mayHideFailure(CellRef place) {
        return steps.get(stepOf(place)).unanswered() || errorBeforeFailover(place).isPresent();
    }

    /// Returns true if an answer may be missing: it was lost, or the run hasn't reached its final check.
    boolean missesAnswer() {
        return latest.unanswered() > 0
                || inspected().isEmpty()
                || steps.stream().anyMatch(StepState::unanswered);
    }

    /// Number of mounts whose step was never sent, or was refused, at every node.
    public int mountsNotTouched() {
        return plan.mounts().size() - mountsTouched(plan.steps()).cardinality();
    }

    /// Mounts whose version or pin a step has set.
    ///
    /// @param by selects the steps that count
    public BitSet mountsSet(Predicate<StepState> by) {
        BitSet set = new BitSet();
        for (Step s : plan.steps()) {
            if (s instanceof Step.SetVersion v && by.test(steps.get(s.number()))) {
                set.set(v.mount());
                for (int m = 0; v.pin() && m < plan.mounts().size(); m++) {
                    if (plan.mounts().get(m).sharesPin(plan.mounts().get(v.mount()))) {
                        set.set(m);
                    }
                }
            }
        }

        return set;
    }

    /// Mounts that a request may have affected at a node.
    public BitSet mountsTouchedAt(int node) {
        return mountsTouched(plan.steps().stream().filter(s -> s.nodes().contains(node)).toList());
    }

    private BitSet mountsTouched(List<Step> of) {
        BitSet mounts = new BitSet();
        of.stream()
                .filter(s -> steps.get(s.number()).touched())
                .forEach(s -> s.mounts().forEach(mounts::set));
        return mounts;
    }

    /// Returns the builds with which a mount worked before or after this run, the newest first.
    public List<PluginBuild> ranWell(MountPath path) {
        List<PluginBuild> builds = new ArrayList<>();
        for (int m = 0; m < plan.mounts().size(); m++) {
            PlannedMount mount = plan.mounts().get(m);
            if (mount.path().equals(path)) {
                for (int n = 0; n < nodes().size(); n++) {
                    if (cells.at(m, n).state() instanceof CellState.Verified(PluginBuild now)) {
                        builds.add(now);
                    }
                }
                PluginBuild before = mount.before();
                if (before != null && !plan.traits().failed(before)) {
                    builds.add(before);
                }
            }
        }
        return builds.stream().distinct().toList();
    }
}
