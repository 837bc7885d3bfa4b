package dev.reseat.ui.runstate;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ConnectionResults.AtNode;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.MountPath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The reloaded database engines with a connection that isn't known to work. Pure.
///
/// @param reasons the first reason of each engine, by the name of the node
public record UnconfirmedEngines(Map<MountPath, Map<String, String>> reasons) {
    public static UnconfirmedEngines of(ReloadRun run) {
        UnconfirmedEngines found = new UnconfirmedEngines(new LinkedHashMap<>());
        if (run.plan().mounts().isEmpty()
                || (run.connectionChecks().isEmpty() && run.verdict().isEmpty())) {
            return found;
        }
        Set<Config> wereDown = wereDown(run);
        // A later check without an answer takes nothing from a good run.
        if (wereDown.isEmpty() && !ConnectionResults.atEnd(run).open()) {
            return found;
        }
        ConnectionResults now = ConnectionResults.of(run);
        for (AtNode at : now.atEachNode()) {
            ConnectionResult result = at.result();
            MountPath engine = result.connection().engine();
            if (result.open()) {
                found.add(engine, concerned(run, at), DownConnections.why(at));
            } else if (result.state() == ConnectionResult.State.STARTS
                    && wereDown.contains(result.connection())) {
                String why = Messages.text("run.connection.unconfirmed", result.connection());
                found.add(engine, concerned(run, at), why);
            }
        }
        for (MountPath engine : now.unreadEngines()) {
            found.add(engine, nodes(run), Messages.text("run.connections.unread", engine));
        }
        return found;
    }

    /// Finds the connections that any check has found down.
    private static Set<Config> wereDown(ReloadRun run) {
        return run.connectionChecks().stream()
                .flatMap(check -> check.results().stream())
                .filter(ConnectionResult::down)
                .map(ConnectionResult::connection)
                .collect(Collectors.toSet());
    }

    /// Names the node of a result, and the one that has taken over. If the run doesn't have the former, names all its nodes.
    private static List<String> concerned(ReloadRun run, AtNode result) {
        if (!nodes(run).contains(result.node())) {
            return nodes(run);
        }
        return run.takenOver()
                .map(next -> List.of(result.node(), next.node()))
                .orElse(List.of(result.node()));
    }

    private static List<String> nodes(ReloadRun run) {
        return run.nodes().stream().map(PlannedNode::name).toList();
    }

    private void add(MountPath engine, List<String> where, String why) {
        Map<String, String> byNode = reasons.computeIfAbsent(engine, _ -> new LinkedHashMap<>());
        where.forEach(node -> byNode.putIfAbsent(node, why));
    }

    /// Lists those that are unconfirmed at a node.
    List<MountPath> at(String node) {
        return reasons.keySet().stream().filter(e -> reasonsOf(e).containsKey(node)).toList();
    }

    /// Returns the first reason at a node.
    public Optional<String> why(String node) {
        return at(node).stream().findFirst().map(engine -> reasonsOf(engine).get(node));
    }

    /// Returns the badge of an engine. Empty unless it is unconfirmed.
    public Optional<BadgeText> ofEngine(MountPath engine) {
        return reasonsOf(engine).values().stream().findFirst().map(UnconfirmedEngines::badge);
    }

    /// Returns the same for one node.
    public Optional<BadgeText> ofEngine(MountPath engine, String node) {
        return Optional.ofNullable(reasonsOf(engine).get(node)).map(UnconfirmedEngines::badge);
    }

    private Map<String, String> reasonsOf(MountPath engine) {
        return reasons.getOrDefault(engine, Map.of());
    }

    private static BadgeText badge(String why) {
        return new BadgeText(CellStatus.UNCONFIRMED.word(), CellStatus.UNCONFIRMED.tone(), why);
    }
}
