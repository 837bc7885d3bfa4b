package dev.reseat.ui.state;

import dev.reseat.reload.RunId;
import dev.reseat.session.DetachedRun;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

/// Reloads whose window was closed or disconnected. Every window shows them until somebody has read their end. FX thread only.
public final class BackgroundRuns {
    private final ReadOnlyObjectWrapper<List<DetachedRun>> all =
            new ReadOnlyObjectWrapper<>(List.of());

    private final ReadOnlyStringWrapper unreadable = new ReadOnlyStringWrapper("");

    public void show(DetachedRun now) {
        change(now.run().plan().id(), List.of(now));
    }

    public void remove(RunId run) {
        change(run, List.of());
    }

    private void change(RunId run, List<DetachedRun> now) {
        List<DetachedRun> changed = new ArrayList<>(all.get());
        changed.removeIf(g -> g.run().plan().id().equals(run));
        changed.addAll(now);
        all.set(List.copyOf(changed));
    }

    /// Sets why the end of some runs can't be read; empty once the user knows.
    public void showUnreadable(String why) {
        unreadable.set(why);
    }

    public ReadOnlyStringProperty unreadableProperty() {
        return unreadable.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<List<DetachedRun>> allProperty() {
        return all.getReadOnlyProperty();
    }
}
