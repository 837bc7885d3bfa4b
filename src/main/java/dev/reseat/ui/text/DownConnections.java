package dev.reseat.ui.text;

import dev.reseat.reload.ConnectionResult;
import dev.reseat.reload.ReloadTarget.Connections.Config;
import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ConnectionResults.AtNode;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The database connections that a run has found down. They have no cells, so their engine and their node count them. Pure.
///
/// @param unconfirmed those that were down at the verdict, if a later check shows neither that they are down nor that they connect
public record DownConnections(
        List<AtNode> all, Map<MountPath, List<AtNode>> byEngine, List<AtNode> unconfirmed) {
    public static DownConnections of(ReloadRun run) {
        if (run.connectionChecks().isEmpty()) {
            return new DownConnections(List.of(), Map.of(), List.of());
        }
        ConnectionResults now = ConnectionResults.of(run);
        Set<Config> known =
                now.all().stream()
                        .map(AtNode::result)
                        .filter(r -> r.down() || r.state() == ConnectionResult.State.CONNECTS)
                        .map(ConnectionResult::connection)
                        .collect(Collectors.toSet());
        return new DownConnections(
                now.down(),
                now.down().stream().collect(Collectors.groupingBy(DownConnections::engine)),
                ConnectionResults.atEnd(run).down().stream()
                        .filter(c -> !known.contains(c.result().connection()))
                        .toList());
    }

    static MountPath engine(AtNode connection) {
        return connection.result().connection().engine();
    }

    public List<AtNode> at(String node) {
        return all.stream().filter(c -> c.node().equals(node)).toList();
    }

    /// Counts those of an engine, as `2 down`. Empty if it has none.
    public Optional<BadgeText> ofEngine(MountPath engine) {
        return counted(below(engine, _ -> true));
    }

    /// Counts those of an engine at one node.
    public Optional<BadgeText> ofEngine(MountPath engine, String node) {
        return counted(below(engine, c -> c.node().equals(node)));
    }

    /// Returns the badge of an engine with an unconfirmed connection at one of these nodes.
    public Optional<BadgeText> doubt(MountPath engine, Predicate<String> nodes) {
        return unconfirmed.stream()
                .filter(c -> engine(c).equals(engine) && nodes.test(c.node()))
                .findFirst()
                .map(c ->
                        new BadgeText(
                                CellStatus.UNCONFIRMED.word(),
                                CellStatus.UNCONFIRMED.tone(),
                                Messages.text(
                                        "run.connection.unconfirmed", c.result().connection())));
    }

    /// Returns the badge of a connection. Empty unless it is down.
    public Optional<BadgeText> ofConnection(MountPath engine, String name) {
        return below(engine, c -> c.result().connection().name().equals(name)).stream()
                .findFirst()
                .map(c ->
                        new BadgeText(
                                CellStatus.DOWN.word(),
                                CellStatus.DOWN.tone(),
                                Messages.text("board.stage.why", c.node(), c.result().reason())));
    }

    private List<AtNode> below(MountPath engine, Predicate<AtNode> wanted) {
        return byEngine.getOrDefault(engine, List.of()).stream().filter(wanted).toList();
    }

    private static Optional<BadgeText> counted(List<AtNode> down) {
        if (down.isEmpty()) {
            return Optional.empty();
        }
        String word = Messages.text("run.down", down.size());
        return Optional.of(new BadgeText(word, CellStatus.DOWN.tone(), why(down.getFirst())));
    }

    /// Names a connection with the server's words.
    public static String why(AtNode down) {
        return Messages.text("board.stage.why", down.result().connection(), down.result().reason());
    }
}
