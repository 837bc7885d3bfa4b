package dev.reseat.ui.reload.model;

import dev.reseat.reload.RunId;
import dev.reseat.ui.state.RunView;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/// The past run that the user has opened from the history.
public interface OpenedRun {
    /// A past run as the user sees it now.
    ///
    /// @param checked true if its mounts were checked again since it was opened
    record Shown(RunView view, boolean checked) {}

    /// Empty while no past run is open.
    ObservableValue<Optional<Shown>> openedProperty();

    /// Adds what a later check found.
    void show(RunView later);

    void open(RunId run);

    void list();

    /// Returns to the window's own run.
    void now();
}
