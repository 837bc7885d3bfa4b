package dev.reseat.reload.state;

import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Step;
import dev.reseat.vault.PluginErrorGuide;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.answer.Probe;
import dev.reseat.vault.plugins.PluginBuild;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Applies one event to a run.
final class RunFold {
    private final ReloadRun run;
    private final ReloadPlan plan;

    RunFold(ReloadRun run) {
        this.run = run;
        this.plan = run.plan();
    }

    ReloadRun after(ReloadEvent event) {
        return switch (event) {
            case ReloadEvent.Intended e -> step(e.step(), new StepState.Out(), e);
            case ReloadEvent.Sent e -> step(e.step(), new StepState.Out(), e);
            case ReloadEvent.Answered e ->
                    step(e.step(), new StepState.Ended(e.at(), e.answer()), e);
            case ReloadEvent.Read e -> {
                Cell old = run.cells().at(e.place());
                yield cell(
                        e.place(), begun(e.place()) ? old.withSeen(e.build()) : before(old, e), e);
            }
            case ReloadEvent.NotRead e ->
                    cell(e.place(), run.cells().at(e.place()).withTrouble(e), e);
            case ReloadEvent.Probed e ->
                    begun(e.place())
                            ? new RunFold(cell(e.place(), probed(e), e))
                                    .withoutSharedErrors(e.place().mount())
                            : cell(e.place(), before(run.cells().at(e.place()), e.probe()), e);
            case ReloadEvent.Tested e -> {
                Cell old = run.cells().at(e.place());
                TestComparison tests =
                        begun(e.place())
                                ? old.tests().with(old.tests().before(), e.result())
                                : old.tests().with(e.result(), null);
                yield cell(e.place(), old.withTests(tests), e);
            }
            case ReloadEvent.GivenUp e -> {
                Cell old = run.cells().at(e.place());
                if (old.state().settled() || !begun(e.place())) {
                    yield run.unchangedBy(e);
                }
                yield run.with(
                        run.cells().with(e.place(), old.as(givenUp(e.place(), old, e.why())).by(e)),
                        run.steps(),
                        e);
            }
            case ReloadEvent.Logged e -> new RunFold(logged(e)).withoutSharedErrors(e.mount());
            case ReloadEvent.RaftChecked e -> raftChecked(e);
            case ReloadEvent.Surveyed _,
                    ReloadEvent.LogMissed _,
                    ReloadEvent.Reported _,
                    ReloadEvent.CheckedAgain _,
                    ReloadEvent.Outage _,
                    ReloadEvent.Requested _,
                    ReloadEvent.Listed _,
                    ReloadEvent.Requesting _,
                    ReloadEvent.ConnectionsChecked _,
                    ReloadEvent.Inspected _,
                    ReloadEvent.Tried _ ->
                    run.unchangedBy(event);
            case ReloadEvent.TakenOver e ->
                    plan.followsActive() ? anotherIsActive(e) : run.unchangedBy(e);
            case ReloadEvent.Stopped e ->
                    (e.cause() == ReloadEvent.Cause.CRASH ? loseOpenRequests(e) : run)
                            .unchangedBy(e);
            case ReloadEvent.Closed e -> run.with(ended(e), run.steps(), e);
        };
    }

    /// Judges the cells of a step again that depend on its reports.
    ReloadRun reported(StepReports reports, ReloadEvent event) {
        Step step = plan.steps().get(reports.poll().step());
        StepState how = run.steps().get(step.number());
        Judge judge = new Judge(run);
        Cells.CellChange judgeAgain =
                (m, n, cell) ->
                        plan.nodes().get(n).unseen() != null || reports.errorOf(n).isPresent()
                                ? cell.to(judge.of(m, n, cell, step, how), event)
                                : cell;
        return run.withCells(run.cells().withAll(step.mounts(), judgeAgain));
    }

    /// After the verdict, somebody may have repaired a mount that was down.
    private Cell probed(ReloadEvent.Probed event) {
        Cell old = run.cells().at(event.place());
        Cell now = old.withProbe(event.probe());
        return now.responds()
                        && run.verdict().isEmpty()
                        && new Judge(run).awaitsCoreRestart(old, asked(event.place()))
                ? now.withLog(now.log().withCoreRestart())
                : now;
    }

    private boolean asked(CellRef place) {
        return place.node() == plan.askedNode(plan.steps().get(run.stepOf(place)));
    }

    /// Adds a line to the cells that it concerns. Only the restart of a core changes a state by itself; other lines add
    /// words to a bad one.
    private ReloadRun logged(ReloadEvent.Logged line) {
        Step step = plan.steps().get(line.step());
        StepState how = run.steps().get(line.step());
        if (!how.touched() || run.activeChanged()) {
            return run.unchangedBy(line);
        }
        boolean aboutNode =
                line.says() == ReloadEvent.Says.CORE_RESTART
                        || (line.mount() < 0 && PluginErrorGuide.oldSdk(line.text()));
        List<Integer> mounts =
                aboutNode
                        ? step.mounts()
                        : step.mounts().contains(line.mount()) ? List.of(line.mount()) : List.of();
        Judge judge = new Judge(run);
        Cells.CellChange addLine =
                (m, n, cell) -> {
                    if (n != line.node()) {
                        return cell;
                    }
                    Cell told = cell.withLog(cell.log().after(line));
                    CellState state = judge.of(m, n, told, step, how);
                    if (!cell.state().bad() && judge.coreRestarted(told)) {
                        return told.to(state, line);
                    }
                    return cell.state().bad() && state.bad() ? told.as(state) : told;
                };
        return run.with(run.cells().withAll(mounts, addLine), run.steps(), line);
    }

    /// Clears the errors of a mount that are no cause, because a node on which it works has logged them too. Lines and probes come
    /// in any order, so this follows each.
    private ReloadRun withoutSharedErrors(int mount) {
        if (mount < 0 || run.logs().events().isEmpty() || !run.rules().ignoresSharedErrors()) {
            return run;
        }
        Set<String> harmless =
                run.cells().row(mount).cells().stream()
                        .filter(cell -> cell.responds() && !cell.state().bad())
                        .flatMap(cell -> cell.log().errors().stream())
                        .collect(Collectors.toSet());
        Judge judge = new Judge(run);
        Cells.CellChange blame =
                (m, n, cell) -> {
                    CellLog log = cell.log().without(harmless);
                    if (log.equals(cell.log())) {
                        return cell;
                    }
                    int step = run.stepOf(new CellRef(m, n));
                    Cell told = cell.withLog(log);
                    CellState state =
                            judge.of(m, n, told, plan.steps().get(step), run.steps().get(step));
                    return cell.state().bad() && state.bad() ? told.as(state) : told;
                };
        return run.withCells(run.cells().withAll(List.of(mount), blame));
    }

    /// Drops what a standby showed before it had the reload. A restart that it logged by then was somebody else's.
    private ReloadRun raftChecked(ReloadEvent.RaftChecked event) {
        Cells.CellChange change =
                (_, n, cell) -> {
                    if (n != event.node()) {
                        return cell;
                    }
                    return event.reached()
                            ? cell.beforeReceipt()
                            : cell.withLog(cell.log().withoutRestart());
                };
        Cells cells = run.cells().withAll(plan.steps().get(event.step()).mounts(), change);
        return run.with(cells, run.steps(), event);
    }

    /// Drops what the former active node showed, because the new one has started every mount by itself.
    private ReloadRun anotherIsActive(ReloadEvent.TakenOver event) {
        CellState now = stateAfter(event);
        Cells.CellChange forget =
                (m, n, cell) ->
                        run.touched(new CellRef(m, n)) ? cell.forgotten().as(now).by(event) : cell;
        Cells forgotten = run.cells().withAll(plan.allMounts(), forget);
        return run.with(forgotten, run.steps(), event);
    }

    private CellState stateAfter(ReloadEvent.TakenOver event) {
        if (event.asked() == null) {
            return new CellState.Unknown(CellState.NO_ACTIVE_NODE);
        }
        if (run.verdict().isPresent()) {
            return new CellState.Unknown("not checked on " + event.node());
        }
        return new CellState.Reloading();
    }

    /// If a version is set first, standbys can start it before the reload: OpenBao 2.7.1 does, and 2.7.2 where
    /// a failure has just restarted its core. So the first reading and the first probe count. So does the first
    /// reading of a rebuild that spreads.
    private Cell before(Cell old, ReloadEvent.Read read) {
        PluginBuild first = old.before();
        boolean early =
                plan.choice().version() != null
                        || (run.rules().seesEarlyRebuild()
                                && RestartProbes.rebuildsEarly(plan, read.place()));
        return old.withBefore(first != null && early ? first : read.build());
    }

    private Cell before(Cell old, Probe probe) {
        Probe first = old.probeBefore();
        return old.withProbeBefore(
                first == null || plan.choice().version() == null ? probe : first);
    }

    /// After a crash, treats a request that was in flight as a lost answer.
    private ReloadRun loseOpenRequests(ReloadEvent event) {
        ReloadRun next = run;
        for (Step s : plan.steps()) {
            if (run.steps().get(s.number()) instanceof StepState.Out) {
                next =
                        new RunFold(next)
                                .step(
                                        s.number(),
                                        new StepState.Ended(event.at(), StepState.CUT_OFF),
                                        event);
            }
        }
        return next;
    }

    /// Marks cells that were still reloading as unknown, because nothing is read after the verdict.
    private Cells ended(ReloadEvent.Closed event) {
        CellState unknown = new CellState.Unknown("not checked, because the reload stopped early");
        return run.cells()
                .withAll(
                        plan.allMounts(),
                        (_, _, cell) ->
                                cell.state() instanceof CellState.Reloading
                                        ? cell.to(unknown, event)
                                        : cell);
    }

    private CellState givenUp(CellRef place, Cell cell, String why) {
        int number = run.stepOf(place);
        return new Judge(run)
                .givenUp(place, cell, plan.steps().get(number), run.steps().get(number), why);
    }

    private boolean begun(CellRef place) {
        return !(run.steps().get(run.stepOf(place)) instanceof StepState.Pending);
    }

    private ReloadRun step(int number, StepState state, ReloadEvent event) {
        StepState[] next = run.steps().toArray(StepState[]::new);
        next[number] = state;
        Step step = plan.steps().get(number);
        Judge judge = new Judge(run);
        Cells.CellChange judgeAgain =
                (m, n, cell) -> {
                    if (run.stepOf(new CellRef(m, n)) != number) {
                        return cell;
                    }
                    Cell old = state instanceof StepState.Ended ? cell.answered() : cell;
                    return old.to(judge.of(m, n, old, step, state), event);
                };
        Cells judged = run.cells().withAll(step.mounts(), judgeAgain);
        return run.with(judged, Collections.unmodifiableList(Arrays.asList(next)), event);
    }

    private ReloadRun cell(CellRef place, Cell updated, ReloadEvent event) {
        TestRead read = plan.mounts().get(place.mount()).testRead();
        Cell changed =
                read != null && plan.needsAgain(read, plan.nodes().get(place.node()))
                        ? updated.withTests(updated.tests().afterLoss(plan.deniedByReload(read)))
                        : updated;
        int number = run.stepOf(place);
        Step step = plan.steps().get(number);
        CellState given = changed.state();
        CellState state =
                new Judge(run)
                        .of(place.mount(), place.node(), changed, step, run.steps().get(number));
        boolean reading =
                event instanceof ReloadEvent.Read
                        && plan.nodes().get(place.node()).unseen() == null;
        if (given.settled() && state instanceof CellState.Reloading) {
            // A decided cell never reopens. Only a new reading can change its state.
            state = reading ? givenUp(place, changed, "by a later reading") : given;
        }
        Cell judged = reading ? changed.as(state).by(event) : changed.to(state, event);
        return run.with(run.cells().with(place, judged), run.steps(), event);
    }
}
