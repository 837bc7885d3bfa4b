package dev.reseat.ui.connect;

import dev.reseat.profile.KnownClusters;
import dev.reseat.profile.SavedConnection;
import dev.reseat.profile.SavedRoute;
import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.kit.EnvironmentBadge;
import dev.reseat.ui.kit.PairPane;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.state.OpenConnection;
import dev.reseat.ui.state.OpenWindows;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.Tunnel;
import dev.reseat.vault.signin.Environment;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.MapChangeListener;
import javafx.collections.WeakMapChangeListener;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// The saved connections as cards, in the user's order.
final class ConnectionCards extends VBox {
    private static final PseudoClass USED = PseudoClass.getPseudoClass("used");

    /// Connections with a shortcut of their own.
    private static final int KEYS = 9;

    private final ConnectModel model;
    private final SavedConnections saved;
    private final OpenWindows windows;
    private final StringProperty filter = new SimpleStringProperty("");
    private final ReadOnlyIntegerWrapper count = new ReadOnlyIntegerWrapper();

    // Connections outlive the window, so only the window holds its listeners strongly.
    private final InvalidationListener changed = _ -> show();
    private final MapChangeListener<Object, OpenConnection> used = _ -> showStates();

    /// One line on each card, for a connection that another window uses.
    private final Map<SavedConnection, Label> states = new HashMap<>();

    private final Map<SavedConnection, EnvironmentBadge> badges = new HashMap<>();

    ConnectionCards(ConnectModel model) {
        this.model = model;
        this.saved = model.saved().all();
        this.windows = model.services().windows();
        setId("connect-saved");
        setSpacing(8);
        saved.all().addListener(new WeakInvalidationListener(changed));
        saved.deletedProperty().addListener(new WeakInvalidationListener(changed));
        windows.connections().addListener(new WeakMapChangeListener<>(used));
        filter.addListener((_, _, _) -> show());
        model.saved().selectedProperty().addListener((_, _, _) -> highlightSelected());
        show();
    }

    private void show() {
        states.clear();
        badges.clear();
        List<SavedConnection> found = found();
        List<SavedConnection> first = saved.all().stream().limit(KEYS).toList();
        getChildren().setAll(found.stream().map(c -> card(c, first.indexOf(c) + 1)).toList());
        if (found.isEmpty() && !filter.get().isEmpty()) {
            getChildren().add(PanelWidgets.muted(Messages.text("connect.search.none")));
        }
        saved.deletedProperty()
                .get()
                .ifPresent(d -> getChildren().add(Math.min(d.place(), found.size()), undo(d)));
        Visibility.show(this, !getChildren().isEmpty());
        highlightSelected();
        showStates();
        count.set(saved.all().size());
    }

    /// The number of saved connections, whatever the filter shows.
    ReadOnlyIntegerProperty countProperty() {
        return count.getReadOnlyProperty();
    }

    /// Says on each card how its cluster is doing, if a window is connected to it.
    private void showStates() {
        badges.forEach((connection, badge) -> badge.show(environment(connection)));
        states.forEach((connection, label) -> {
            Optional<BadgeText> state = windows.using(connection).map(OpenConnection::state);
            label.setText(state.map(BadgeText::word).orElse(""));
            label.setGraphic(state.map(s -> PanelWidgets.dot(s.tone())).orElse(null));
            Visibility.show(label, state.isPresent());
        });
    }

    private Environment environment(SavedConnection connection) {
        return KnownClusters.opensAs(connection, model.services().remembered());
    }

    List<SavedConnection> found() {
        List<String> words = List.of(filter.get().strip().toLowerCase(Locale.ROOT).split("\\s+"));
        return saved.all().stream()
                .filter(c -> words.stream().allMatch(searchKey(c)::contains))
                .toList();
    }

    private String searchKey(SavedConnection c) {
        return String.join(
                        "\n",
                        c.name(),
                        c.address(),
                        c.extras().addresses(),
                        way(c.route()),
                        c.namespace(),
                        environment(c).label(),
                        c.extras().note())
                .toLowerCase(Locale.ROOT);
    }

    /// Shows only the connections that contain these words; empty for all.
    StringProperty filterProperty() {
        return filter;
    }

    void focus(SavedConnection connection) {
        getChildren().stream()
                .filter(card -> connection.equals(card.getUserData()))
                .forEach(Node::requestFocus);
    }

    private void highlightSelected() {
        Optional<SavedConnection> selected = model.saved().selectedProperty().get();
        for (Node card : getChildren()) {
            card.pseudoClassStateChanged(
                    USED, selected.filter(s -> s.equals(card.getUserData())).isPresent());
        }
    }

    /// @param number the key that connects to it with Ctrl; 0 for none
    private Button card(SavedConnection connection, int number) {
        EnvironmentBadge badge = new EnvironmentBadge();
        badges.put(connection, badge);
        Label name = PanelWidgets.words(connection.name(), "strong");
        Label state = PanelWidgets.words("");
        states.put(connection, state);
        String note = connection.extras().note();
        Label about = PanelWidgets.words(note, "note", "muted");
        Visibility.show(about, !note.isEmpty());
        SavedRoute route = connection.route();
        Node place = SourceCard.code(connection.address());
        Visibility.show(place, !route.kubernetes());
        Node way = SourceCard.code(way(route));
        Visibility.show(way, !route.direct());
        Button card = new SourceCard(new PairPane(name, badge), place, way, about, state);
        card.setUserData(connection);
        String description =
                Stream.of(
                                connection.name(),
                                route.kubernetes() ? "" : connection.address(),
                                way(route),
                                note)
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining(", "));
        card.accessibleTextProperty()
                .bind(state.textProperty().map(words -> withState(description, words)));
        String key = number > 0 ? Messages.text("connect.saved.key", number) : "";
        PanelWidgets.explain(card, key);
        card.setOnAction(_ -> open(connection));
        // A menu takes as long to create as the rest of the card.
        card.setOnContextMenuRequested(e -> {
            new ContextMenu(items(connection).toArray(MenuItem[]::new))
                    .show(card, e.getScreenX(), e.getScreenY());
            e.consume();
        });
        card.setOnKeyPressed(e -> pressed(e, connection));
        return card;
    }

    private static String withState(String description, String state) {
        return state.isEmpty() ? description : description + ", " + state;
    }

    /// Describes a tunnel in a few words. Empty for a direct connection.
    static String way(SavedRoute route) {
        return switch (route.tunnel().orElse(null)) {
            case Tunnel.Kubernetes to ->
                    Messages.text(
                            "connect.saved.kubernetes", to.context(), to.namespace(), to.pod());
            case Tunnel.Ssh to -> Messages.text("connect.saved.ssh", to.bastion());
            case null -> route.through();
        };
    }

    /// Shows the window that uses the connection, or fills the form with it.
    void open(SavedConnection connection) {
        if (!windows.show(connection)) {
            model.select(connection);
        }
    }

    private void pressed(KeyEvent e, SavedConnection connection) {
        int by = e.getCode() == KeyCode.UP ? -1 : e.getCode() == KeyCode.DOWN ? 1 : 0;
        if (e.getCode() == KeyCode.DELETE) {
            model.saved().delete(connection);
        } else if (e.isAltDown() && by != 0) {
            saved.move(connection, by);
            focus(connection);
        } else {
            return;
        }
        e.consume();
    }

    private List<MenuItem> items(SavedConnection connection) {
        return List.of(
                item("connect.saved.window", () -> windows.open(Optional.of(connection))),
                item("connect.saved.duplicate", () -> model.saved().duplicate(connection)),
                item("connect.saved.up", () -> saved.move(connection, -1)),
                item("connect.saved.down", () -> saved.move(connection, 1)),
                item("connect.saved.delete", () -> model.saved().delete(connection)));
    }

    private static MenuItem item(String title, Runnable action) {
        return PanelWidgets.menuItem(title.replace('.', '-'), Messages.text(title), action);
    }

    private Node undo(SavedConnections.Deleted deleted) {
        HBox line =
                new HBox(
                        8,
                        PanelWidgets.muted(
                                Messages.text(
                                        "connect.saved.deleted", deleted.connection().name())),
                        PanelWidgets.link(
                                "connect-saved-undo",
                                Messages.text("connect.saved.undo"),
                                model.saved()::undelete));
        line.setAlignment(javafx.geometry.Pos.BASELINE_LEFT);
        return line;
    }
}
