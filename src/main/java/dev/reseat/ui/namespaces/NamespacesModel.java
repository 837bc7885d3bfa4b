package dev.reseat.ui.namespaces;

import dev.reseat.session.Connection;
import dev.reseat.ui.state.OtherNamespace;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.Cluster;
import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.NamespaceTree;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/// Lists namespaces and switches between them. During a reload, a switch waits until the reload ends.
public final class NamespacesModel {
    private final ReadOnlyObjectProperty<Optional<Connection>> connection;
    private final Threads threads;
    private final BooleanSupplier reloading;
    private final Consumer<OtherNamespace> go;
    private final StringProperty filter = new SimpleStringProperty("");
    private final ReadOnlyObjectWrapper<Part<NamespaceTree>> tree =
            new ReadOnlyObjectWrapper<>(new Part.Awaited<>());
    private final ReadOnlyObjectWrapper<List<NamespaceRow>> rows =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<OtherNamespace>> waiting =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    /// @param reloading true while a reload may be running
    /// @param go switches to another namespace with the same sign-in; called on the FX thread
    public NamespacesModel(
            ReadOnlyObjectProperty<Optional<Connection>> connection,
            Threads threads,
            BooleanSupplier reloading,
            Consumer<OtherNamespace> go) {
        this.connection = connection;
        this.threads = threads;
        this.reloading = reloading;
        this.go = go;
        tree.addListener((_, _, _) -> rows.set(lines()));
        filter.addListener((_, _, _) -> rows.set(lines()));
        connection.addListener((_, _, now) -> {
            if (now.isEmpty()) {
                waiting.set(Optional.empty());
                tree.set(new Part.Awaited<>());
            }
            rows.set(lines());
        });
    }

    public boolean offered() {
        return connection.get().filter(c -> c.cluster().traits().namespaces()).isPresent();
    }

    /// Reads the namespaces again: from the root if the token allows it, otherwise from the current one.
    public void refresh() {
        filter.set("");
        Optional<Cluster> cluster = connection.get().map(Connection::cluster);
        if (cluster.isEmpty() || !offered()) {
            return;
        }
        Cluster here = cluster.get();
        threads.ask(() -> fromTheTop(here), read -> show(here, read));
    }

    /// Ignores a late answer of an earlier connection.
    private void show(Cluster from, Part<NamespaceTree> read) {
        if (connection.get().filter(c -> c.cluster().equals(from)).isPresent()) {
            tree.set(read);
        }
    }

    private static Part<NamespaceTree> fromTheTop(Cluster here) {
        Part<NamespaceTree> all = here.in(Namespace.ROOT).namespaces();
        boolean some =
                all.known().filter(t -> !t.below().isEmpty() || t.closed().isEmpty()).isPresent();
        return some || here.namespace().root() ? all : here.namespaces();
    }

    public void go(Namespace namespace) {
        go(new OtherNamespace(namespace, Optional.empty()));
    }

    /// Switches to a namespace. During a reload, waits until it ends.
    public void go(OtherNamespace going) {
        if (reloading.getAsBoolean() && !isHere(going.namespace())) {
            waiting.set(Optional.of(going));
        } else {
            waiting.set(Optional.empty());
            go.accept(going);
        }
    }

    private boolean isHere(Namespace namespace) {
        return connection.get().filter(c -> c.cluster().namespace().equals(namespace)).isPresent();
    }

    /// Performs a waiting switch once no reload is running.
    public void released() {
        if (!reloading.getAsBoolean()) {
            waiting.get().ifPresent(this::go);
        }
    }

    public void stay() {
        waiting.set(Optional.empty());
    }

    /// The switch that waits for the end of a reload; empty if none.
    public ReadOnlyObjectProperty<Optional<OtherNamespace>> waitingProperty() {
        return waiting.getReadOnlyProperty();
    }

    StringProperty filterProperty() {
        return filter;
    }

    ReadOnlyObjectProperty<List<NamespaceRow>> rowsProperty() {
        return rows.getReadOnlyProperty();
    }

    private List<NamespaceRow> lines() {
        Optional<Namespace> current = connection.get().map(c -> c.cluster().namespace());
        if (current.isEmpty()) {
            return List.of();
        }
        NamespaceTree known =
                tree.get()
                        .known()
                        .orElse(new NamespaceTree(current.get(), List.of(), List.of(), false));
        return NamespaceLines.of(known, current.get(), filter.get());
    }

    /// A message if the list is incomplete; otherwise empty.
    ObservableValue<String> noteProperty() {
        return tree.map(NamespacesModel::note);
    }

    private static String note(Part<NamespaceTree> tree) {
        return switch (tree) {
            case Part.Awaited<NamespaceTree> _ -> Messages.text("namespaces.looking");
            case Part.Unreadable<NamespaceTree> u ->
                    Messages.text("namespaces.unreadable", u.why().brief());
            case Part.Known<NamespaceTree> k -> note(k.value());
            case Part.Partial<NamespaceTree> p -> note(p.value());
        };
    }

    private static String note(NamespaceTree tree) {
        if (tree.cut()) {
            return Messages.text("namespaces.cut", tree.below().size());
        }
        return tree.closed().isEmpty()
                ? ""
                : Messages.text("namespaces.someClosed", tree.closed().size());
    }

    /// All known namespaces, for the search.
    public ObservableValue<List<Namespace>> allProperty() {
        return tree.map(t -> t.known().stream().flatMap(NamespacesModel::all).toList());
    }

    private static Stream<Namespace> all(NamespaceTree tree) {
        return Stream.concat(
                Stream.of(tree.top()), tree.below().stream().map(NamespaceTree.Child::namespace));
    }
}
