package dev.reseat.ui.connect.model;

import dev.reseat.profile.ConnectionName;
import dev.reseat.profile.KeychainSecrets;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.state.OpenWindows;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.state.SavedConnections;
import dev.reseat.ui.state.UiServices;
import dev.reseat.vault.address.NodeAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.ListChangeListener;
import javafx.collections.WeakListChangeListener;

/// Shows saved connections in the form, and saves what the user types there. FX thread only.
public final class ConnectionEditor {
    private static final String LAST = "last connection";

    private final Form form;
    private final SavedConnections saved;
    private final OpenWindows windows;
    private final Preferences remembered;
    private final KeychainModel secrets;
    private final ReadOnlyObjectWrapper<Optional<SavedConnection>> selected =
            new ReadOnlyObjectWrapper<>(Optional.empty());

    /// Unsaved edits of connections.
    private final Map<SavedConnection, SavedConnection> drafts = new HashMap<>();

    private final BooleanBinding changed;

    // Saved connections outlive the window, so only the window holds its listeners strongly.
    private final ListChangeListener<SavedConnection> others = this::follow;
    private final StringProperty unsaved = new SimpleStringProperty();

    /// @param trouble receives a sentence about a secret that can't be kept or deleted
    ConnectionEditor(Form form, UiServices services, Consumer<String> trouble) {
        this.form = form;
        this.saved = services.connections();
        this.windows = services.windows();
        this.remembered = services.remembered();
        this.secrets = new KeychainModel(services, trouble);
        this.changed =
                Bindings.createBooleanBinding(
                        () -> selected.get().filter(s -> !s.equals(form.typed())).isPresent(),
                        form.parts());
        selected.addListener((_, _, _) -> changed.invalidate());
        saved.all().addListener(new WeakListChangeListener<>(others));
        // After signing in, nobody sees the Connect screen.
        unsaved.bind(saved.troubleProperty());
        unsaved.addListener((_, _, why) -> services.notifications().show(why));
    }

    /// Begins with the server from the user's environment, else with the connection used last, else with the first one, else with
    /// an empty form. Leaves out what another window uses.
    void start() {
        form.takeOffer();
        SavedConnection offered = form.typed();
        if (offered.address().isEmpty() || windows.reaches(new NodeAddress(offered.address()))) {
            lastUsed(_ -> true).ifPresentOrElse(this::select, this::create);
        } else {
            // A saved connection may be protected, which the environment can't tell.
            lastUsed(s -> matchesOffer(s, offered)).ifPresent(this::select);
        }
    }

    private static boolean matchesOffer(SavedConnection saved, SavedConnection offered) {
        return saved.sharesEntry(offered)
                && (offered.namespace().isEmpty() || saved.namespace().equals(offered.namespace()));
    }

    private Optional<SavedConnection> lastUsed(Predicate<SavedConnection> wanted) {
        String last = remembered.read(LAST).orElse("");
        return saved.all().stream()
                .filter(s -> windows.using(s).isEmpty())
                .filter(wanted)
                .min(Comparator.comparing(s -> !s.name().equals(last)));
    }

    /// Shows a saved connection with its unsaved edits. Selecting the shown connection again discards them.
    void select(SavedConnection connection) {
        if (selected.get().filter(connection::equals).isPresent()) {
            drafts.remove(connection);
        } else {
            keepDraft();
        }
        selected.set(Optional.of(connection));
        form.show(drafts.getOrDefault(connection, connection));
    }

    void forgetDraft(SavedConnection connection) {
        drafts.remove(connection);
        if (selected.get().filter(connection::equals).isPresent()) {
            selected.set(Optional.empty());
        }
    }

    private void keepDraft() {
        selected.get().ifPresent(s -> drafts.put(s, form.typed()));
    }

    /// Empties the form for a new connection.
    public void create() {
        keepDraft();
        selected.set(Optional.empty());
        form.clear();
    }

    public void save() {
        SavedConnection typed = form.typed();
        Optional<SavedConnection> before = selected.get();
        show(before.map(s -> saved.replace(s, typed)).orElseGet(() -> saved.add(typed)));
        before.ifPresent(secrets::forget);
    }

    /// Starts keeping the secret in the system's keychain if there is one, or stops and deletes it.
    public void keepSecret(boolean wanted) {
        SavedConnection typed = form.typed();
        if (wanted) {
            secrets.check(() -> {
                if (form.typed().equals(typed)) {
                    markKept(true);
                }
            });
        } else {
            markKept(false);
            secrets.forget(typed);
        }
    }

    /// Sets `keepSecret` in the form, and in the saved connection if that uses the same secret.
    private void markKept(boolean kept) {
        String entry = KeychainSecrets.entry(form.typed());
        form.keepSecret().set(kept);
        // Another window may have changed or deleted the connection.
        selected.get()
                .filter(s -> KeychainSecrets.entry(s).equals(entry))
                .filter(saved.all()::contains)
                .ifPresent(s -> saved.replace(s, s.keepingSecret(kept)));
    }

    /// Follows every change of a saved connection, also by other windows.
    private void follow(ListChangeListener.Change<? extends SavedConnection> change) {
        while (change.next()) {
            if (change.wasReplaced() && change.getAddedSize() == 1) {
                replace(change.getRemoved().getFirst(), change.getAddedSubList().getFirst());
            }
            selected.get()
                    .filter(change.getRemoved()::contains)
                    .filter(s -> !saved.all().contains(s))
                    .ifPresent(_ -> selected.set(Optional.empty()));
        }
    }

    /// Shows what has changed, for example a new protection, but keeps what the user has typed.
    private void replace(SavedConnection before, SavedConnection now) {
        SavedConnection draft = drafts.remove(before);
        if (draft != null) {
            drafts.put(now, now.withChanges(before, draft));
        }
        if (selected.get().filter(before::equals).isPresent()) {
            selected.set(Optional.of(now));
            SavedConnection typed = form.typed();
            SavedConnection merged = now.withChanges(before, typed);
            if (!merged.equals(typed)) {
                form.update(merged);
            }
            if (!KeychainSecrets.entry(merged).equals(KeychainSecrets.entry(typed))) {
                form.secret().set("");
            }
        }
    }

    private void show(SavedConnection stored) {
        selected.set(Optional.of(stored));
        form.name().set(stored.name());
    }

    /// Saves what was used, unless another server was typed into a saved connection.
    ///
    /// @param before the saved connection that the form showed; empty for a new one
    /// @return the name to show
    String remember(Optional<SavedConnection> before, SavedConnection used) {
        if (before.isEmpty()) {
            // A new file would replace the unreadable one, and lose its protections.
            return saved.unmarked().isEmpty() ? remember(used) : used.name();
        }
        SavedConnection stored = before.get();
        boolean rerouted =
                stored.route().direct()
                        && !used.route().direct()
                        && stored.cluster().matches(used.cluster());
        boolean other = !stored.sharesHost(used) && !rerouted;
        if (other && used.route().kubernetes() && used.name().equals(stored.name())) {
            // The old name refers to another context or cluster.
            return ConnectionName.suggested(
                    new NodeAddress(used.address()),
                    used.route(),
                    saved.all(),
                    form.contexts().get());
        }
        if (other || stored.equals(used) || !saved.all().contains(stored)) {
            return used.name();
        }
        String name = saved.replace(stored, used).name();
        secrets.forgetAfterSignIn(stored);
        return name;
    }

    /// Saves a connection that was used for the first time, or merges it into a similar one. Shows the result unless the
    /// form has changed meanwhile.
    ///
    /// @return its name
    private String remember(SavedConnection used) {
        boolean shown = selected.get().isEmpty() && form.typed().equals(used);
        SavedConnection stored =
                saved.all().stream()
                        .filter(used::isLike)
                        .findFirst()
                        .map(similar -> merge(similar, used))
                        .orElseGet(() -> saved.add(used));
        if (shown) {
            show(stored);
        }
        return stored.name();
    }

    private SavedConnection merge(SavedConnection similar, SavedConnection used) {
        boolean keepSecret = similar.keepSecret() || used.keepSecret();
        SavedConnection merged = similar.keepingSecret(keepSecret).knowing(used.cluster());
        return merged.equals(similar) ? similar : saved.replace(similar, merged);
    }

    /// Begins with this connection at the next start.
    void used(String name) {
        remembered.keep(LAST, name);
    }

    public void duplicate(SavedConnection original) {
        select(saved.add(original));
    }

    public void delete(SavedConnection connection) {
        saved.delete(connection);
        secrets.forget(connection);
    }

    public void undelete() {
        saved.undelete().ifPresent(this::select);
    }

    KeychainModel secrets() {
        return secrets;
    }

    public SavedConnections all() {
        return saved;
    }

    /// The saved connection that the form shows; empty for a new one.
    public ReadOnlyObjectProperty<Optional<SavedConnection>> selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    /// True if the form differs from the saved connection.
    public BooleanBinding changedProperty() {
        return changed;
    }
}
