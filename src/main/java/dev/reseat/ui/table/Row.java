package dev.reseat.ui.table;

import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.OtherNamespace;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import java.util.Optional;

/// A table row. Its values are computed in the background.
public interface Row {
    /// Identifies the row across snapshots.
    Object identity();

    /// Identifies the row's item among the recent changes.
    default Object changedAs() {
        return identity();
    }

    /// The item whose details it opens.
    DetailsTarget target();

    /// The namespace to which it leads instead, if that is another one.
    default Optional<OtherNamespace> elsewhere() {
        return Optional.empty();
    }

    /// The mounts that its check box selects.
    default List<MountPath> selects() {
        return List.of();
    }

    /// Explains why its check box selects none.
    default String refusal() {
        return "";
    }
}
