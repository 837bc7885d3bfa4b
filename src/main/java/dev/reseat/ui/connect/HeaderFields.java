package dev.reseat.ui.connect;

import dev.reseat.ui.connect.model.ConnectModel;
import dev.reseat.ui.connect.model.HeadersForm;
import dev.reseat.ui.text.Messages;
import java.util.HashMap;
import java.util.Map;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.layout.VBox;

/// The fields for extra headers: a name and a hidden value in each row.
public final class HeaderFields extends VBox {
    private final ConnectModel model;
    private final Map<HeadersForm.Row, Node> rows = new HashMap<>();

    public HeaderFields(ConnectModel model) {
        this.model = model;
        setSpacing(8);
        HeadersForm headers = model.form().extras().headers();
        headers.rows().addListener((ListChangeListener<HeadersForm.Row>) _ -> show(headers));
        show(headers);
    }

    private void show(HeadersForm headers) {
        rows.keySet().retainAll(headers.rows());
        getChildren()
                .setAll(
                        headers.rows().stream()
                                .map(row -> rows.computeIfAbsent(row, this::row))
                                .toList());
    }

    private Node row(HeadersForm.Row row) {
        PasswordField value = FieldRow.secret(model, "connect-header-value", row.value());
        TextField name = FieldRow.code(model, "connect-header-name", row.name());
        name.setTextFormatter(new TextFormatter<>(change -> split(change, row, value)));
        return new FieldRow(
                FieldRow.field(Messages.text("connect.headers.name"), name),
                FieldRow.field(Messages.text("connect.headers.value"), value));
    }

    /// Moves what follows a colon into the hidden field, because headers are copied as `Name: value`.
    private static TextFormatter.Change split(
            TextFormatter.Change change, HeadersForm.Row row, PasswordField value) {
        String typed = change.getControlNewText();
        int colon = typed.indexOf(':');
        if (colon < 0) {
            return change;
        }
        String rest = typed.substring(colon + 1).strip();
        if (!rest.isEmpty()) {
            row.value().set(rest);
        }
        String name = typed.substring(0, colon).strip();
        change.setRange(0, change.getControlText().length());
        change.setText(name);
        change.selectRange(name.length(), name.length());
        value.requestFocus();
        return change;
    }
}
