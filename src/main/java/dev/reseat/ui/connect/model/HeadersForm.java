package dev.reseat.ui.connect.model;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/// Headers that a proxy before the server wants. Their names are saved with the connection. Their values are secrets, which stay
/// in memory or in the system's keychain.
public final class HeadersForm {
    /// A row of the form; both parts may be empty.
    public record Row(StringProperty name, StringProperty value) {
        private String typedName() {
            return name.get().strip();
        }
    }

    private final ObservableList<Row> rows = FXCollections.observableArrayList();
    private final ReadOnlyStringWrapper names = new ReadOnlyStringWrapper("");

    HeadersForm() {
        show("");
    }

    /// Shows the names of a saved connection, separated by blanks. Keeps the typed value of a name that stays.
    void show(String saved) {
        Map<String, String> typed = values();
        rows.clear();
        Stream.of(saved.split(" ")).filter(n -> !n.isEmpty()).forEach(n -> add(n, typed));
        addRowIfFull();
    }

    private void add(String name, Map<String, String> typed) {
        Row row =
                new Row(
                        new SimpleStringProperty(name),
                        new SimpleStringProperty(typed.getOrDefault(name, "")));
        row.name().addListener((_, _, _) -> addRowIfFull());
        rows.add(row);
    }

    /// Offers one more row once the last one is used.
    private void addRowIfFull() {
        if (rows.isEmpty() || !rows.getLast().typedName().isEmpty()) {
            add("", Map.of());
        }
        names.set(
                rows.stream()
                        .map(Row::typedName)
                        .filter(n -> !n.isEmpty())
                        .collect(Collectors.joining(" ")));
    }

    /// Forgets the values, because they belong to one connection.
    void forget() {
        rows.forEach(row -> row.value().set(""));
    }

    /// Returns the value of each name; empty for those that the environment or the keychain has.
    Map<String, String> values() {
        Map<String, String> values = new HashMap<>();
        rows.stream()
                .filter(row -> !row.typedName().isEmpty())
                .forEach(row ->
                        values.merge(
                                row.typedName(), row.value().get(), (a, b) -> b.isBlank() ? a : b));
        return values;
    }

    public ObservableList<Row> rows() {
        return rows;
    }

    /// The names of all headers, separated by blanks.
    public ReadOnlyStringProperty namesProperty() {
        return names.getReadOnlyProperty();
    }
}
