package dev.reseat.ui.state;

import dev.reseat.profile.SavedConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.InvalidationListener;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/// The user's saved connections, in the user's order. Stores each change. FX thread only.
public final class SavedConnections implements AutoCloseable {
    private final ObservableList<SavedConnection> all;
    private final ObservableList<SavedConnection> shown;
    private final LatestOnlyWorker<List<SavedConnection>> store;
    private final ReadOnlyStringProperty trouble;
    private final ReadOnlyObjectWrapper<Optional<Deleted>> deleted =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    public record Deleted(SavedConnection connection, int place) {}

    /// @param store writes all connections, in the background
    /// @param trouble why connections could not be read or written, as a sentence; empty if they could
    public SavedConnections(
            List<SavedConnection> stored,
            Executor background,
            Consumer<List<SavedConnection>> store,
            ReadOnlyStringProperty trouble) {
        this.all = FXCollections.observableArrayList(stored);
        this.shown = FXCollections.unmodifiableObservableList(all);
        this.store = new LatestOnlyWorker<>(background, store);
        this.trouble = trouble;
        all.addListener((InvalidationListener) _ -> this.store.ask(List.copyOf(all)));
    }

    public ObservableList<SavedConnection> all() {
        return shown;
    }

    /// Why connections are missing, or will be after a restart, as a sentence. Empty if none are.
    public ReadOnlyStringProperty troubleProperty() {
        return trouble;
    }

    public Optional<SavedConnection> named(String name) {
        return all.stream().filter(s -> s.name().equals(name)).findFirst();
    }

    /// Adds a connection at the end. Changes its name if another connection has it.
    public SavedConnection add(SavedConnection made) {
        return insert(all.size(), made);
    }

    /// Adds those that aren't there yet, and changes none. Of two with the same name and address, a read-only one counts.
    ///
    /// @return how many it has added
    public int addMissing(List<SavedConnection> others) {
        Set<Object> known = new HashSet<>();
        all.forEach(s -> known.addAll(marks(s)));
        Set<String> names = names(all);
        List<SavedConnection> missing = new ArrayList<>();
        Map<Object, SavedConnection> strictest = new LinkedHashMap<>();
        others.forEach(
                other -> strictest.merge(place(other), other, (a, b) -> a.readOnly() ? a : b));
        for (SavedConnection other : strictest.values()) {
            if (Collections.disjoint(known, marks(other))) {
                SavedConnection unique = other.named(unique(other.name(), names));
                missing.add(unique);
                names.add(unique.name());
                known.addAll(marks(unique));
            }
        }
        all.addAll(missing);
        return missing.size();
    }

    /// Two connections have one of these in common if they are alike, or if one is a changed version of the other.
    private static List<Object> marks(SavedConnection connection) {
        return List.of(connection.likeness(), place(connection));
    }

    private static Object place(SavedConnection connection) {
        return Map.entry(connection.name(), connection.address());
    }

    /// Replaces a connection. Changes the new name if another connection has it.
    public SavedConnection replace(SavedConnection before, SavedConnection now) {
        int place = all.indexOf(before);
        if (place < 0) {
            return add(now);
        }
        List<SavedConnection> others = new ArrayList<>(all);
        others.remove(place);
        SavedConnection unique = now.named(unique(now.name(), names(others)));
        all.set(place, unique);
        return unique;
    }

    private SavedConnection insert(int place, SavedConnection made) {
        SavedConnection unique = made.named(unique(made.name(), names(all)));
        all.add(place, unique);
        return unique;
    }

    private static Set<String> names(List<SavedConnection> connections) {
        return connections.stream()
                .map(SavedConnection::name)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static String unique(String name, Set<String> taken) {
        String free = name;
        for (int i = 2; taken.contains(free); i++) {
            free = name + " " + i;
        }
        return free;
    }

    /// Deletes a connection. If it comes back, its secret has to be entered again.
    public void delete(SavedConnection gone) {
        int place = all.indexOf(gone);
        if (place >= 0) {
            all.remove(place);
            deleted.set(Optional.of(new Deleted(gone.keepingSecret(false), place)));
        }
    }

    public Optional<SavedConnection> undelete() {
        Optional<SavedConnection> back =
                deleted.get().map(d -> insert(Math.min(d.place(), all.size()), d.connection()));
        deleted.set(Optional.empty());
        return back;
    }

    public ReadOnlyObjectProperty<Optional<Deleted>> deletedProperty() {
        return deleted.getReadOnlyProperty();
    }

    /// Moves a connection up or down by some places.
    public void move(SavedConnection moved, int by) {
        int from = all.indexOf(moved);
        int to = Math.clamp(from + by, 0, all.size() - 1);
        if (from >= 0 && to != from) {
            List<SavedConnection> order = new ArrayList<>(all);
            order.remove(from);
            order.add(to, moved);
            // One change, because a removal would look like a deletion.
            all.setAll(order);
        }
    }

    /// Stores what the background hasn't stored yet.
    @Override
    public void close() {
        store.finish();
    }
}
