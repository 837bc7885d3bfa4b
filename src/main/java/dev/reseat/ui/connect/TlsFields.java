package dev.reseat.ui.connect;

import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.connect.model.TlsForm;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.desktop.FileQuestion;
import dev.reseat.ui.text.Messages;
import dev.reseat.vault.signin.AuthMethod;
import java.util.List;
import javafx.beans.property.StringProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The fields for certificates.
final class TlsFields extends VBox {
    private final ConnectModel model;

    TlsFields(ConnectModel model) {
        this.model = model;
        setSpacing(FieldRow.GAP);
        TlsForm tls = model.form().tls();
        Node pinned = pinned(tls.pinned());
        Node ca = file(model, "connect-ca", "connect.ca", tls.ca(), "connect.ca.system");
        Node trust = new FieldRow(ca, serverName(tls.serverName()));
        model.form()
                .method()
                .subscribe(method -> {
                    getChildren().setAll(pinned, trust);
                    if (method != AuthMethod.CERT) {
                        getChildren().add(clientCertificate(model));
                    }
                });
    }

    private Node serverName(StringProperty value) {
        TextField name = FieldRow.code(model, "connect-server-name", value);
        name.setPromptText(Messages.text("connect.serverName.address"));
        return FieldRow.field(Messages.text("connect.serverName"), name);
    }

    /// The fingerprint of the only certificate that the user trusts, and a button that removes it.
    private static Node pinned(StringProperty value) {
        Label fingerprint = PanelWidgets.words("", "code");
        fingerprint.setId("connect-pinned");
        fingerprint.textProperty().bind(value);
        HBox.setHgrow(fingerprint, Priority.ALWAYS);
        Button remove =
                PanelWidgets.button(
                        "connect-pinned-remove",
                        Messages.text("connect.pinned.remove"),
                        () -> value.set(""));
        remove.setMinWidth(Region.USE_PREF_SIZE);
        HBox line = new HBox(8, fingerprint, PanelWidgets.space(), remove);
        line.setAlignment(Pos.CENTER_LEFT);
        Node row = FieldRow.field(Messages.text("connect.pinned"), line);
        value.subscribe(now -> Visibility.show(row, !now.isEmpty()));
        return row;
    }

    /// Creates the fields for a client certificate. They are with the method that signs in by it, or else here.
    static Node clientCertificate(ConnectModel model) {
        TlsForm tls = model.form().tls();
        Node certificate =
                file(
                        model,
                        "connect-client-certificate",
                        "connect.clientCertificate",
                        tls.certificate(),
                        "connect.clientCertificate.none");
        Node key =
                file(
                        model,
                        "connect-client-key",
                        "connect.clientKey",
                        tls.key(),
                        "connect.clientKey.same");
        Node secret = FieldRow.secret(model, "connect-client-passphrase", tls.passphrase());
        Node passphrase = FieldRow.field(Messages.text("connect.passphrase"), secret);
        tls.locked()
                .subscribe(locked -> {
                    Visibility.show(key, !locked);
                    Visibility.show(passphrase, locked);
                });
        return new FieldRow(certificate, key, passphrase);
    }

    /// Creates a field for the path of a file, with a button that selects one.
    private static Node file(
            ConnectModel model, String id, String label, StringProperty value, String prompt) {
        TextField file = FieldRow.code(model, id, value);
        file.setPromptText(Messages.text(prompt));
        file.setMinWidth(0);
        String name = Messages.text(label);
        Button choose = new Button(Messages.text("connect.choose"));
        choose.setId(id + "-choose");
        choose.setOnAction(_ ->
                FileQuestion.ask(
                        choose,
                        new FileQuestion.Asked(name, "", List.of()),
                        answer -> TlsForm.select(value, answer.file())));
        choose.setMinWidth(Region.USE_PREF_SIZE);
        HBox.setHgrow(file, Priority.ALWAYS);
        VBox field = FieldRow.field(name, new HBox(8, file, choose));
        field.getStyleClass().add("wide-field");
        return field;
    }
}
