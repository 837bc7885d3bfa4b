package dev.reseat.ui.state;

import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.text.Notice;
import dev.reseat.vault.address.NodeAddress;
import java.util.Optional;
import javafx.collections.FXCollections;
import javafx.collections.ObservableMap;

/// The program's windows. Each has its own connection. The application opens them. FX thread only.
public abstract class OpenWindows {
    private final ObservableMap<Object, OpenConnection> connections =
            FXCollections.observableHashMap();
    private final ObservableMap<Object, OpenConnection> shown =
            FXCollections.unmodifiableObservableMap(connections);
    private final BackgroundRuns background = new BackgroundRuns();

    /// Opens a window, and connects it if a connection is given.
    public abstract void open(Optional<SavedConnection> connection);

    /// Opens a window in which the copy of a cluster starts.
    public abstract void practiceOnCopy(PracticeStart copy);

    /// Tells the user something about a window that may be closed by now.
    public abstract void say(Notice notice);

    /// Reloads that no window shows any more.
    public BackgroundRuns background() {
        return background;
    }

    public void tell(Object window, Optional<OpenConnection> now) {
        now.ifPresentOrElse(c -> connections.put(window, c), () -> connections.remove(window));
    }

    public Optional<OpenConnection> using(SavedConnection saved) {
        return connections.values().stream().filter(c -> c.connection().is(saved)).findFirst();
    }

    public boolean reaches(NodeAddress address) {
        return connections.values().stream()
                .anyMatch(c -> c.connection().address().equals(address));
    }

    /// Shows the window that uses a saved connection.
    ///
    /// @return false if there is no such window
    public boolean show(SavedConnection saved) {
        Optional<OpenConnection> used = using(saved);
        used.ifPresent(c -> c.show().run());
        return used.isPresent();
    }

    public ObservableMap<Object, OpenConnection> connections() {
        return shown;
    }
}
