package dev.reseat.ui.window;

import dev.reseat.profile.SavedConnection;
import dev.reseat.session.Connection;
import dev.reseat.ui.refresh.LiveModel;
import dev.reseat.ui.refresh.LiveState;
import dev.reseat.ui.refresh.LiveText;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.SnapshotAge;
import dev.reseat.vault.snapshot.Assessment;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Texts of header and status line. Updates them when connection, snapshot, refresh state or time changes. FX thread only.
final class HeaderAndStatus {
    private final CurrentSnapshot snapshots;
    private final LiveModel live;
    private final Clock clock;
    private final ReadOnlyObjectProperty<Optional<Connection>> connection;
    private final List<SavedConnection> saved;
    private final ReadOnlyObjectWrapper<Optional<HeaderFacts>> header =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<StatusFacts> status =
            new ReadOnlyObjectWrapper<>(StatusFacts.NOTHING);
    private final ReadOnlyObjectWrapper<LiveText> words =
            new ReadOnlyObjectWrapper<>(LiveText.NOTHING);

    HeaderAndStatus(
            ReadOnlyObjectProperty<Optional<Connection>> connection,
            CurrentSnapshot snapshots,
            LiveModel live,
            List<SavedConnection> saved,
            Clock clock) {
        this.saved = saved;
        this.connection = connection;
        this.snapshots = snapshots;
        this.live = live;
        this.clock = clock;
        snapshots.shownProperty().addListener((_, _, _) -> showAll());
        snapshots.mounts().shownProperty().addListener((_, _, _) -> showAll());
        live.stateProperty().addListener((_, _, _) -> tick());
    }

    private void showAll() {
        status.set(
                shown().map(a -> StatusFacts.of(a, clock.getZone())).orElse(StatusFacts.NOTHING));
        tick();
    }

    /// Returns the mounts that table and board show, so that all count the same. Right after a switch to another namespace, these are
    /// still the earlier ones.
    private Optional<Assessment> shown() {
        Optional<Assessment> here = snapshots.shownProperty().get();
        return here.map(h ->
                snapshots
                        .mounts()
                        .shownProperty()
                        .get()
                        .filter(m -> m.snapshot().namespace().equals(h.snapshot().namespace()))
                        .orElse(h));
    }

    void tick() {
        Optional<Assessment> shown = shown();
        Optional<Connection> to = connection.get();
        LiveState state = live.stateProperty().get();
        List<String> contexts = saved.stream().map(s -> s.route().context()).toList();
        header.set(
                to.flatMap(c ->
                        shown.map(a ->
                                HeaderFacts.of(
                                        c, contexts, a, state.tokenRefused(), clock.instant()))));
        words.set(
                shown.filter(_ -> to.isPresent())
                        .map(a ->
                                LiveText.of(
                                        state,
                                        SnapshotAge.of(a.snapshot()).oldest(),
                                        clock.instant()))
                        .orElse(LiveText.NOTHING));
    }

    ReadOnlyObjectProperty<Optional<HeaderFacts>> headerProperty() {
        return header.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<StatusFacts> statusProperty() {
        return status.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<LiveText> liveProperty() {
        return words.getReadOnlyProperty();
    }
}
