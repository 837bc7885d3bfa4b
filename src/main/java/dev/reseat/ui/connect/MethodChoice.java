package dev.reseat.ui.connect;

import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.connect.model.Form;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.jspecify.annotations.Nullable;

/// The list of ways to sign in: first those that the server names, then every method at its usual path.
final class MethodChoice {
    private static final List<AuthMount> USUAL =
            Arrays.stream(AuthMethod.values()).map(AuthMount::usual).toList();

    private final ConnectModel model;
    private final Form form;
    private final BooleanSupplier focused;
    private final ObjectProperty<List<AuthMount>> offered = new SimpleObjectProperty<>(USUAL);
    private final ObjectProperty<AuthMount> selected = new SimpleObjectProperty<>(USUAL.getFirst());

    /// The default until the user selects another method.
    private AuthMount preselected = USUAL.getFirst();

    private boolean changing;

    /// @param focused returns true while the user may be typing a secret
    MethodChoice(ConnectModel model, BooleanSupplier focused) {
        this.model = model;
        this.form = model.form();
        this.focused = focused;
        form.method().subscribe(this::show);
        form.mount().subscribe(this::show);
        selected.addListener((_, _, entry) -> take(entry));
        model.preview().authMountsProperty().subscribe(this::name);
    }

    static String label(AuthMount mount) {
        String place = mount.path().isEmpty() ? "" : " · " + mount.path();
        String about = mount.description().isEmpty() ? "" : " (" + mount.description() + ")";
        return mount.method().label() + place + about;
    }

    /// Returns the entry that matches the form.
    private AuthMount current() {
        AuthMethod method = form.method().get();
        return offered.get().stream()
                .filter(m -> m.method() == method && m.at(form.mount().get().strip()))
                .findFirst()
                .orElse(AuthMount.usual(method));
    }

    private void show() {
        if (!changing) {
            selected.set(current());
        }
    }

    private void take(@Nullable AuthMount entry) {
        if (!changing && entry != null && !entry.equals(current())) {
            changing = true;
            form.method().set(entry.method());
            // otherwise the typed path of this method stays
            if (!entry.equals(current())) {
                form.mount().set(entry.path());
            }
            changing = false;
            show();
        }
    }

    /// Lists the server's own auth mounts first, and preselects the first one. Never replaces the user's selection, or a
    /// field into which the user may be pasting a token.
    private void name(List<AuthMount> named) {
        boolean untouched =
                Objects.equals(current(), preselected)
                        && form.secret().get().isEmpty()
                        && form.user().get().isEmpty()
                        && form.offeredToken().isEmpty()
                        && model.saved().selectedProperty().get().isEmpty()
                        && !focused.getAsBoolean();
        List<AuthMount> all =
                named.isEmpty()
                        ? USUAL
                        : Stream.concat(named.stream(), USUAL.stream()).distinct().toList();
        if (!all.equals(offered.get())) {
            changing = true;
            offered.set(all);
            changing = false;
        }
        if (untouched) {
            preselected = named.isEmpty() ? USUAL.getFirst() : named.getFirst();
            take(preselected);
        }
        show();
    }

    ObservableValue<List<AuthMount>> offered() {
        return offered;
    }

    ObjectProperty<AuthMount> selected() {
        return selected;
    }
}
