package dev.reseat.ui.runstate;

import dev.reseat.reload.state.ConnectionResults;
import dev.reseat.reload.state.ConnectionResults.AtNode;
import dev.reseat.reload.state.ReloadRun;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The database connections that a run has found down. They have no cells, so their engine and their node count them. Pure.
public record DownConnections(List<AtNode> all, Map<MountPath, List<AtNode>> byEngine) {
    public static DownConnections of(ReloadRun run) {
        List<AtNode> down =
                run.connectionChecks().isEmpty() ? List.of() : ConnectionResults.of(run).down();
        return new DownConnections(
                down, down.stream().collect(Collectors.groupingBy(DownConnections::engine)));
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
