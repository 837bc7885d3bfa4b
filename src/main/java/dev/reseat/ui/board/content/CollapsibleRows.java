package dev.reseat.ui.board.content;

import dev.reseat.ui.text.MountTrouble;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Optional;

/// Rows of the mounts column that may collapse into one: mounts, or unreadable namespaces.
public sealed interface CollapsibleRows permits BoardGroup, UnreadableGroup {
    /// The identity of the row into which the group collapses.
    record HeadKey(Object group) {}

    Object key();

    String name();

    /// The numbers of its rows in the column.
    Range range();

    /// Returns true if it has its own row and is initially collapsed.
    boolean folds();

    Element row(int place);

    default MountTrouble trouble() {
        return MountTrouble.NONE;
    }

    /// The common plugin of all its mounts, if there is one.
    default Optional<PluginName> plugin() {
        return Optional.empty();
    }

    /// Returns the paths of some of its mounts. Omits those that can't be selected.
    default List<MountPath> paths(Range rows) {
        return List.of();
    }

    default Object headKey() {
        return new HeadKey(key());
    }

    default int size() {
        return range().size();
    }
}
