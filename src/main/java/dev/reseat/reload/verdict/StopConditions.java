package dev.reseat.reload.verdict;

import dev.reseat.reload.Check;
import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ExpectedBuild;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadEvent;
import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.Stop;
import dev.reseat.reload.Stop.Code;
import dev.reseat.reload.state.Cell;
import dev.reseat.reload.state.CellState;
import dev.reseat.reload.state.Damage;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.TestRead;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.answer.Probe;
import java.util.Optional;
import java.util.function.Function;

/// Decides if the result of a step forbids the next one. Pure.
public final class StopConditions {
    private StopConditions() {}

    /// Returns why no step may follow this one. Empty only if the nodes have shown that it worked.
    public static Optional<Stop> after(ReloadRun run, int number) {
        return badSign(run, number)
                .or(() ->
                        stop(
                                Code.UNCONFIRMED,
                                first(run, number, place -> unconfirmed(run, place))))
                .or(() -> stop(Code.UNCONFIRMED, missingReports(run)))
                .or(() -> stop(Code.UNCONFIRMED, silent(run)))
                .or(() -> stop(Code.UNCONFIRMED, uncheckedConnection(run)));
    }

    /// Returns the first bad sign of a step. Empty if there is none.
    public static Optional<Stop> badSign(ReloadRun run, int number) {
        return stop(Code.MOUNT_FAILED, first(run, number, place -> inCell(run, place)))
                .or(() -> stop(Code.CONNECTION_DOWN, connectionDown(run)))
                .or(() -> stop(Code.ACTIVE_CHANGED, activeChanged(run)))
                .or(() -> stop(Code.BAD_ANSWER, reported(run)))
                .or(() ->
                        stop(Code.BAD_ANSWER, run.answer(number).flatMap(StopConditions::inAnswer)))
                .or(() -> stop(Code.OTHER_MOUNT_DOWN, otherMountDown(run).or(() -> earlier(run))));
    }

    private static Optional<Stop> stop(Code code, Optional<String> sign) {
        return sign.map(words -> new Stop(code, "Stopped early: " + words));
    }

    private static Optional<String> connectionDown(ReloadRun run) {
        DatabaseFaults faults = new DatabaseFaults(run);
        return run.connectionChecks().stream()
                .flatMap(check ->
                        check.results().stream()
                                .filter(r -> r.down() && !faults.explain(r, check.node())))
                .findFirst()
                .map(r -> r.connection() + " is down.");
    }

    private static Optional<String> silent(ReloadRun run) {
        return run.otherMounts().silent().stream()
                .findFirst()
                .map(node -> "other mounts no longer answer on " + node + ".");
    }

    /// The user has accepted the connections that the server doesn't test, and unread ones if the plan warned of them.
    private static Optional<String> uncheckedConnection(ReloadRun run) {
        DatabaseFaults faults = new DatabaseFaults(run);
        for (ReloadEvent.ConnectionsChecked check : run.connectionChecks()) {
            boolean accepted = run.plan().says(Check.Code.CONNECTIONS_UNREAD);
            for (ConnectionResult r : check.results()) {
                if (r.state() == ConnectionResult.State.UNKNOWN
                        && !(accepted && r.plugin().isEmpty())
                        && !faults.explain(r, check.node())) {
                    return Optional.of(r.connection() + " couldn’t be checked.");
                }
            }
            if (!accepted && !check.untold().isEmpty()) {
                return Optional.of(
                        "not all connections of " + check.engine() + " could be checked.");
            }
        }
        return Optional.empty();
    }

    private static Optional<String> reported(ReloadRun run) {
        return run.reportedErrors() > 0
                ? Optional.of("a node reported an error.")
                : Optional.empty();
    }

    private static Optional<String> missingReports(ReloadRun run) {
        return run.reports().unconfirmed()
                ? run.reports().fewest().map(r -> r.summary() + ".")
                : Optional.empty();
    }

    private static Optional<String> activeChanged(ReloadRun run) {
        return run.takenOver()
                .filter(_ -> run.activeChanged())
                .map(t ->
                        t.asked() == null
                                ? "Reseat finds no active node."
                                : t.node() + " has become the active node.");
    }

    /// A mount of an earlier step can go down later, for example when its node restarts its core.
    private static Optional<String> earlier(ReloadRun run) {
        return run.cells().counts().down() == 0
                ? Optional.empty()
                : Optional.of(
                        Damage.ofCellsAndSurvey(run).sentence(run.plan().origin().namespace())
                                + ".");
    }

    /// The user has accepted the nodes that can't be seen. The one that got the request is probed all the same.
    private static Optional<String> unconfirmed(ReloadRun run, CellRef place) {
        ReloadPlan plan = run.plan();
        boolean fine =
                plan.nodes().get(place.node()).unseen() == null
                        ? run.confirmed(place)
                                || revivedAsPredicted(run, place)
                                || leftToUser(run, place)
                        : place.node() != plan.askedNode(plan.steps().get(run.stepOf(place)))
                                || run.cells().at(place).probe() != null
                                || plan.goesThroughProbedStandby(
                                        plan.steps().get(run.stepOf(place)));
        return fine ? Optional.empty() : Optional.of("couldn’t be checked on");
    }

    /// A denied test read stops a series once at each node. *Continue* begins at the first node again, and could never pass it.
    /// A job that only repeats its command has read nothing, so it takes no new build past that node.
    private static boolean leftToUser(ReloadRun run, CellRef place) {
        ReloadPlan plan = run.plan();
        TestRead read = plan.mounts().get(place.mount()).testRead();
        return read != null
                && run.confirmedAsAllowed(place)
                && (!plan.choice().earlier().isEmpty()
                        || plan.mounts().stream().noneMatch(PlannedMount::changes))
                && plan.askedByHand(read, plan.nodes().get(place.node()));
    }

    /// Returns true if a dead mount answers again with the planned build. That it can't save yet says nothing against the rest,
    /// because the plan has warned of it.
    private static boolean revivedAsPredicted(ReloadRun run, CellRef place) {
        Cell cell = run.cells().at(place);
        return run.cannotSave(place)
                && cell.hadNoBackend()
                && cell.seen() != null
                && (cell.responds() || cell.probe() instanceof Probe.CannotSave)
                && !cell.runsAnotherThan(run.plan().mounts().get(place.mount()).expectation());
    }

    private static Optional<String> otherMountDown(ReloadRun run) {
        return run.otherMounts().down().stream()
                .findFirst()
                .map(d ->
                        "%s, which was not reloaded, is down on %s."
                                .formatted(
                                        d.mount().seenFrom(run.plan().origin().namespace()),
                                        d.node()));
    }

    /// @param signs says what a mount does on a node, without their names
    private static Optional<String> first(
            ReloadRun run, int number, Function<CellRef, Optional<String>> signs) {
        ReloadPlan plan = run.plan();
        for (int m : plan.steps().get(number).mounts()) {
            for (int n : plan.steps().get(number).nodes()) {
                Optional<String> sign = signs.apply(new CellRef(m, n));
                if (sign.isPresent()) {
                    return Optional.of(
                            plan.mounts().get(m).path()
                                    + " "
                                    + sign.get()
                                    + " "
                                    + run.nodes().get(n).name()
                                    + ".");
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> inCell(ReloadRun run, CellRef place) {
        Cell cell = run.cells().at(place);
        ExpectedBuild expected = run.plan().mounts().get(place.mount()).expectation();
        return switch (cell.state()) {
            case CellState.Down _ -> Optional.of("is down on");
            case CellState.Failed _ ->
                    revivedAsPredicted(run, place) ? Optional.empty() : Optional.of("failed on");
            // The catalog has changed since the plan was made.
            case CellState.Unverified _ when cell.changed() && cell.runsAnotherThan(expected) ->
                    Optional.of("now runs a different build than you reviewed on");
            case CellState.Unknown _ when run.behind(place) ->
                    Optional.of("didn’t change in time on");
            case CellState.Unverified _,
                    CellState.Waiting _,
                    CellState.Reloading _,
                    CellState.Verified _,
                    CellState.Unknown _ ->
                    Optional.empty();
        };
    }

    private static Optional<String> inAnswer(Answer answer) {
        return switch (answer) {
            case Answer.Done _ -> Optional.empty();
            case Answer.Failed _ -> Optional.of("the server reported a failure.");
            case Answer.Refused r ->
                    Optional.of(
                            r.held()
                                    ? "a request is held for approval."
                                    : "a request was refused.");
            case Answer.Lost _ -> Optional.of("the answer was lost.");
        };
    }
}
