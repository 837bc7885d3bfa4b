package dev.reseat.ui.text;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.PlannedNode;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ConnectionResults.AtNode;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.MountPath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The database engines of an ended run with a connection that isn't known to work. A green verdict has none. Pure.
///
/// @param reasons the first reason of each engine, by the name of the node
public record UnconfirmedEngines(Map<MountPath, Map<String, String>> reasons) {
    public static UnconfirmedEngines of(ReloadRun run) {
        UnconfirmedEngines found = new UnconfirmedEngines(new LinkedHashMap<>());
        if (run.verdict().isEmpty()) {
            return found;
        }
        ConnectionResults atEnd = ConnectionResults.atEnd(run);
        Set<Config> wereDown =
                atEnd.down().stream().map(c -> c.result().connection()).collect(Collectors.toSet());
        if (wereDown.isEmpty() && !atEnd.open()) {
            return found;
        }
        List<String> nodes = run.nodes().stream().map(PlannedNode::name).toList();
        ConnectionResults now = ConnectionResults.of(run);
        for (AtNode at : now.atEachNode()) {
            ConnectionResult result = at.result();
            MountPath engine = result.connection().engine();
            // A result from before a failover counts for the node that has taken over.
            List<String> where = nodes.contains(at.node()) ? List.of(at.node()) : nodes;
            if (result.open()) {
                found.add(engine, where, DownConnections.why(at));
            } else if (result.state() == ConnectionResult.State.STARTS
                    && wereDown.contains(result.connection())) {
                found.add(
                        engine,
                        where,
                        Messages.text("run.connection.unconfirmed", result.connection()));
            }
        }
        for (MountPath engine : now.unreadEngines()) {
            found.add(engine, nodes, Messages.text("run.connections.unread", engine));
        }
        return found;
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
