package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.BoardConnection;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.MountIndex;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.snapshot.DatabaseConnection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The recently changed part of each element. Computed when the changes or the content change, then read while drawing.
public final class ChangedOnBoard {
    private final Set<Object> changed;
    private final Set<PluginName> plugins = new HashSet<>();
    private final SelectedParts mounts;
    private final SelectedParts engines;

    /// @param changed identities of changed items: a mount's path, a node's address, a connection's label, or a list that begins
    ///     with type and name for a catalog row or pin
    ChangedOnBoard(MountIndex all, Set<Object> changed) {
        this.changed = changed;
        Set<MountPath> paths = new HashSet<>();
        Set<MountPath> above = new HashSet<>();
        for (Object each : changed) {
            switch (each) {
                case MountPath path -> paths.add(path);
                case String label when label.contains(DatabaseConnection.BELOW) -> {
                    MountPath engine =
                            MountPath.secret(
                                    label.substring(0, label.indexOf(DatabaseConnection.BELOW)));
                    // a removed connection has no row, so highlight its engine
                    (has(all, engine, label) ? above : paths).add(engine);
                }
                case List<?> row
                        when row.size() > 1
                                && row.get(0) instanceof PluginType type
                                && row.get(1) instanceof String name ->
                        plugins.add(new PluginName(type, name));
                // nodes are looked up by their address, and others aren't on the board
                case Object _ -> {}
            }
        }
        this.mounts = new SelectedParts(all, paths);
        this.engines = new SelectedParts(all, above);
    }

    private static boolean has(MountIndex all, MountPath engine, String label) {
        return all.number(engine).stream()
                .mapToObj(all::mount)
                .flatMap(m -> m.connections().stream())
                .anyMatch(c -> c.connection().label().equals(label));
    }

    public int of(Element element) {
        return switch (element) {
            case Element.OfMount _ -> mounts.of(element);
            case Element.OfGroup _, Element.OfMore _ ->
                    mounts.of(element) + (element.open() ? 0 : engines.of(element));
            case Element.OfConnection c -> has(c.connection()) ? 1 : 0;
            case Element.OfRest r -> (int) r.rest().stream().filter(this::has).count();
            case Element.OfPlugin p -> plugins.contains(p.card().name()) ? 1 : 0;
            case Element.OfNode n -> changed.contains(n.card().address()) ? 1 : 0;
            case Element.OfUnread _, Element.Heading _ -> 0;
        };
    }

    private boolean has(BoardConnection connection) {
        return changed.contains(connection.connection().label());
    }
}
