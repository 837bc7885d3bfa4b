package dev.reseat.ui.state;

import dev.reseat.profile.ConnectionMerge;
import dev.reseat.profile.ConnectionsFile;
import dev.reseat.profile.SavedConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.beans.InvalidationListener;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/// The user's saved connections, in the user's order. Stores each change. FX thread only.
public final class SavedConnections implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SavedConnections.class.getName());

    private final ObservableList<SavedConnection> all;
    private final ObservableList<SavedConnection> shown;
    private final LatestOnlyWorker<List<SavedConnection>> store;
    private final ReadOnlyStringProperty trouble;
    private String unmarked = "";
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

    /// Reads the user's connections, and writes each change. Shows the user what went wrong with either.
    ///
    /// @param earlier what went wrong with other files, as sentences
    public static SavedConnections open(Path path, Threads threads, List<String> earlier) {
        List<String> unread = new ArrayList<>(earlier);
        ConnectionsFile file = ConnectionsFile.read(path, unread::add);
        unread.forEach(sentence -> LOG.log(System.Logger.Level.WARNING, sentence));
        String trouble = String.join("\n", unread);
        StringProperty shown = new SimpleStringProperty(trouble);
        Consumer<List<SavedConnection>> store =
                all -> {
                    String unsaved = file.write(all);
                    threads.fx().execute(() -> shown.set(unsaved.isEmpty() ? trouble : unsaved));
                };
        SavedConnections saved =
                new SavedConnections(file.connections(), threads.background(), store, shown);
        saved.unmarked = file.unmarked();
        return saved;
    }

    /// See [ConnectionsFile#unmarked()].
    public String unmarked() {
        return unmarked;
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

    /// Adds those that aren't there yet, and changes none.
    ///
    /// @return how many it has added
    public int addMissing(List<SavedConnection> others) {
        List<SavedConnection> missing = ConnectionMerge.missing(all, others);
        all.addAll(missing);
        return missing.size();
    }

    /// Replaces a connection. Changes the new name if another connection has it.
    public SavedConnection replace(SavedConnection before, SavedConnection now) {
        int place = all.indexOf(before);
        if (place < 0) {
            return add(now);
        }
        List<SavedConnection> others = new ArrayList<>(all);
        others.remove(place);
        SavedConnection unique = ConnectionMerge.uniquelyNamed(now, others);
        all.set(place, unique);
        return unique;
    }

    private SavedConnection insert(int place, SavedConnection made) {
        SavedConnection unique = ConnectionMerge.uniquelyNamed(made, all);
        all.add(place, unique);
        return unique;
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
