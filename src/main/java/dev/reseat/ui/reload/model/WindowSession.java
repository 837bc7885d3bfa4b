package dev.reseat.ui.reload.model;

import dev.reseat.session.Connection;
import dev.reseat.session.Runs;
import dev.reseat.session.SavedTestReads;
import dev.reseat.session.Session;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.UiServices;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;

/// The session of a window's connection. It sees every snapshot that the window shows. FX thread only.
public final class WindowSession {
    private final ReadOnlyObjectProperty<Optional<Connection>> connection;
    private final CurrentSnapshot snapshots;
    private final Function<Connection, Session> first;

    /// The newest session, also after its connection has ended.
    private Optional<Session> last = Optional.empty();

    /// Create it before the models that use it, so that its listeners run first.
    public WindowSession(
            ReadOnlyObjectProperty<Optional<Connection>> connection,
            CurrentSnapshot snapshots,
            UiServices services,
            Runs runs) {
        this.connection = connection;
        this.snapshots = snapshots;
        this.first =
                on ->
                        Session.open(
                                on,
                                runs,
                                services.clock(),
                                new SavedTestReads(services.remembered())::of);
        connection.subscribe(this::follow);
        snapshots.shownProperty().subscribe(this::see);
    }

    private void follow(Optional<Connection> now) {
        if (now.isPresent()) {
            last =
                    Optional.of(
                            last.map(s -> s.next(now.get()))
                                    .orElseGet(() -> first.apply(now.get())));
            last.ifPresent(s -> snapshots.recallWith(s::failures));
            see();
        } else {
            last.ifPresent(Session::leave);
        }
    }

    private void see() {
        snapshots.shownProperty().get().ifPresent(now -> last.ifPresent(s -> s.see(now)));
    }

    /// Returns the session. Empty while the window isn't connected.
    public Optional<Session> get() {
        return last.filter(s -> connection.get().equals(Optional.of(s.connection())));
    }

    public ReadOnlyObjectProperty<Optional<Connection>> connectionProperty() {
        return connection;
    }

    public CurrentSnapshot snapshots() {
        return snapshots;
    }
}
