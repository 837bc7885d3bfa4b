package dev.reseat.ui.connect;

import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.connect.model.Form;
import dev.reseat.ui.connect.model.LoginFields;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.address.TokenHelper;
import dev.reseat.vault.signin.AuthMethod;
import dev.reseat.vault.signin.AuthMount;
import java.util.List;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The auth method and its fields.
final class SignInFields extends VBox {
    private final ConnectModel model;
    private final ChoiceBox<AuthMount> methods =
            PanelWidgets.choice("connect-method", List.of(), MethodChoice::label);
    private final Node method = FieldRow.field(Messages.text("connect.method"), methods);
    private final TextField mount;
    private final TextField user;
    private final PasswordField secret;

    SignInFields(ConnectModel model, FieldErrors errors) {
        this.model = model;
        setSpacing(FieldRow.GAP);
        Form form = model.form();
        MethodChoice choice = new MethodChoice(model, this::used);
        choice.offered().subscribe(this::offer);
        methods.valueProperty().bindBidirectional(choice.selected());
        methods.valueProperty().subscribe(this::fit);
        mount = FieldRow.code(model, "connect-mount", form.mount());
        user = FieldRow.code(model, "connect-user", form.user());
        secret = FieldRow.secret(model, "connect-secret", form.secret());
        errors.check(user, form::missingName);
        errors.check(secret, form::missingSecret);
        form.method().subscribe(this::show);
        form.address().subscribe(_ -> promptSecret());
        form.keepSecret().subscribe(_ -> promptSecret());
        form.offerProperty().subscribe(_ -> promptSecret());
        // The next input replaces a refused secret.
        model.busyProperty().addListener((_, _, _) -> secret.selectAll());
    }

    /// Widens the choice for the selected method, because two methods may differ only in their paths.
    private void fit(@Nullable AuthMount selected) {
        int length = selected == null ? 0 : MethodChoice.label(selected).length();
        // as wide as the other fields if the text is short
        method.setStyle("-fx-min-width: " + Math.max(10.5, 4 + length * 0.6) + "em");
    }

    /// Returns true while the user may be typing here, or about to click something below.
    private boolean used() {
        return isFocusWithin() || (getParent() != null && getParent().isHover());
    }

    /// Drops the menu before its entries change, because the toolkit would build all of it again for each new entry.
    private void offer(List<AuthMount> mounts) {
        methods.hide();
        methods.setSkin(null);
        methods.setItems(FXCollections.observableList(mounts));
    }

    /// Says where the secret comes from if none is entered.
    private void promptSecret() {
        Form form = model.form();
        secret.setPromptText(
                form.typed().keepsLogin()
                        ? Messages.text("connect.keep.prompt")
                        : form.offeredToken()
                                .filter(_ -> form.method().get() == AuthMethod.TOKEN)
                                .map(t -> Messages.text("connect.token.from", t.from()))
                                .orElse(""));
    }

    private void show(AuthMethod selected) {
        promptSecret();
        LoginFields asked = LoginFields.of(selected);
        FieldRow row = new FieldRow(method);
        List<Node> fields = row.getChildren();
        getChildren().setAll(row);
        if (selected.mounted()) {
            mount.setPromptText(selected.id());
            fields.add(FieldRow.field(Messages.text("connect.mount"), mount));
        }
        if (asked.name().isPresent() && asked.secret().isPresent()) {
            FieldRow second = new FieldRow();
            getChildren().add(second);
            fields = second.getChildren();
        }
        List<Node> last = fields;
        asked.name().ifPresent(n -> last.add(FieldRow.field(n, user)));
        asked.secret()
                .ifPresent(s -> {
                    VBox field = FieldRow.field(s, secret);
                    if (!selected.mounted()) {
                        field.getStyleClass().add("wide-field");
                    }
                    last.add(field);
                });
        if (selected == AuthMethod.CERT) {
            getChildren().add(TlsFields.clientCertificate(model));
        }
        TokenHelper helper = model.form().offer().helper();
        if (selected == AuthMethod.TOKEN && helper != null) {
            getChildren()
                    .add(
                            PanelWidgets.link(
                                    "connect-helper",
                                    Messages.text("connect.helper", helper.command()),
                                    () -> model.askHelper(helper)));
        }
    }

    /// Moves the focus to the first field that waits for a value.
    void focusFirst() {
        boolean secretAsked = secret.getScene() != null;
        boolean nameAsked = user.getScene() != null;
        (secretAsked && !(nameAsked && user.getText().isBlank()) ? secret : user).requestFocus();
    }
}
