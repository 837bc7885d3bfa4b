package dev.reseat.reload.memory;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.PlannedConnection;
import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.ReloadTarget.Connections;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.Step;
import dev.reseat.reload.memory.NextStep.Kind;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.reload.state.StepState;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.Catalog;
import dev.reseat.vault.plugins.Plugin;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import dev.reseat.vault.snapshot.Databases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A move of database connections that the user can plan after a run, to finish or to undo it. Pure.
///
/// @param without the connection at which the run has stopped, if this move leaves it out
public record NextConnectionMove(Kind kind, Connections target, Optional<Config> without)
        implements FollowUp {
    /// Creates the move of all connections of a plugin that follows no run.
    public static NextConnectionMove to(Plugin row, Assessment now) {
        ClusterSnapshot snapshot = now.snapshot();
        Optional<String> pin =
                snapshot.catalog()
                        .known()
                        .flatMap(c -> c.pin(row.type(), row.name()))
                        .map(Catalog.Pin::version);
        List<Config> connections =
                snapshot.databases().known().orElse(Databases.NONE).using(row.name()).stream()
                        .filter(c ->
                                !c.runs(pin).equals(row.build().version())
                                        || now.failedConnections().stream()
                                                .anyMatch(f -> f.tried(c, row.build())))
                        .map(c -> new Config(c.engine(), c.name()))
                        .toList();
        return new NextConnectionMove(
                Kind.MOVE,
                new Connections(row.name(), row.build().version(), connections),
                Optional.empty());
    }

    /// Returns the moves that make sense after a run.
    ///
    /// @param catalog as read since; without it there is no way back
    public static List<NextConnectionMove> after(ReloadRun run, Optional<Catalog> catalog) {
        List<NextConnectionMove> moves = new ArrayList<>();
        ReloadPlan plan = run.plan();
        if (!(plan.choice().target() instanceof Connections move)) {
            Set<Config> checked =
                    ConnectionResults.of(run).all().stream()
                            .map(ConnectionResults.AtNode::result)
                            .map(ConnectionResult::connection)
                            .collect(Collectors.toSet());
            catalog.ifPresent(c ->
                    goBack(
                            plan.connections().stream()
                                    .filter(p ->
                                            p.changes()
                                                    && !p.builtin()
                                                    && checked.contains(p.config()))
                                    .toList(),
                            c,
                            moves));
            return moves;
        }
        // Older plans didn't keep what the connections used.
        if (plan.connections().size() != move.connections().size()) {
            return moves;
        }
        Map<Config, PlannedConnection> changed = new LinkedHashMap<>();
        move.earlier().forEach(c -> changed.put(c.config(), c));
        List<Config> stoppedAt = new ArrayList<>();
        List<Config> rest = new ArrayList<>();
        for (Step step : plan.steps()) {
            if (step instanceof Step.MoveConnection s) {
                PlannedConnection c = plan.connections().get(s.connection());
                StepState state = run.steps().get(s.number());
                boolean kept =
                        state instanceof StepState.Ended(_, Answer.Failed _)
                                && c.pinned().isEmpty();
                if (state.touched() && !kept && c.changes()) {
                    changed.putIfAbsent(c.config(), c);
                }
                if (!(state instanceof StepState.Ended(_, Answer.Done _))) {
                    (state instanceof StepState.Pending ? rest : stoppedAt).add(c.config());
                }
            }
        }
        List<PlannedConnection> earlier = List.copyOf(changed.values());
        if (!stoppedAt.isEmpty()) {
            moves.add(
                    new NextConnectionMove(
                            Kind.RETRY,
                            new Connections(
                                    move.plugin(),
                                    move.version(),
                                    joined(stoppedAt, rest),
                                    move.leftOut(),
                                    earlier,
                                    move.back()),
                            Optional.empty()));
        }
        // Without a pin, a connection that can't open keeps its version. A lost answer gets one
        // retry.
        boolean pinned = plan.connections().stream().anyMatch(c -> !c.pinned().isEmpty());
        boolean skips =
                !pinned
                        && ConnectionResults.unanswered(run).stream()
                                .allMatch(PlannedConnection::failed);
        List<Config> skipped = skips ? stoppedAt : List.of();
        if (!rest.isEmpty()) {
            moves.add(
                    new NextConnectionMove(
                            Kind.CONTINUE,
                            new Connections(
                                    move.plugin(),
                                    move.version(),
                                    skips ? rest : joined(stoppedAt, rest),
                                    joined(move.leftOut(), skipped),
                                    earlier,
                                    move.back()),
                            skipped.stream().findFirst()));
        }
        if (!move.back() && catalog.isPresent()) {
            goBack(earlier, catalog.get(), moves);
            if (earlier.isEmpty()
                    && plan.steps().getFirst() instanceof Step.PinConnections
                    && run.steps().getFirst().touched()) {
                moves.add(back(move.plugin(), plan.connections().getFirst().pinned(), List.of()));
            } else if (earlier.isEmpty() && pinned && !stoppedAt.isEmpty()) {
                backToTheRest(plan.connections(), catalog.get()).ifPresent(moves::add);
            }
        }
        return moves;
    }

    /// An earlier run has moved the pin. The connections that haven't followed it still show the way back.
    private static Optional<NextConnectionMove> backToTheRest(
            List<PlannedConnection> all, Catalog catalog) {
        List<Config> moved =
                all.stream().filter(c -> !c.changes()).map(PlannedConnection::config).toList();
        return all.stream()
                .filter(PlannedConnection::changes)
                .flatMap(c -> c.wayBack(catalog).stream())
                .findFirst()
                .map(row -> back(row.name(), row.build().version(), moved));
    }

    private static void goBack(
            List<PlannedConnection> changed, Catalog catalog, List<NextConnectionMove> moves) {
        Map<Plugin, List<Config>> ways = new LinkedHashMap<>();
        changed.forEach(c ->
                c.wayBack(catalog)
                        .ifPresent(row ->
                                ways.computeIfAbsent(row, _ -> new ArrayList<>()).add(c.config())));
        ways.forEach((row, configs) -> moves.add(back(row.name(), row.build().version(), configs)));
    }

    private static NextConnectionMove back(
            String plugin, String version, List<Config> connections) {
        return new NextConnectionMove(
                Kind.GO_BACK,
                new Connections(plugin, version, connections, List.of(), List.of(), true),
                Optional.empty());
    }

    private static List<Config> joined(List<Config> first, List<Config> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
