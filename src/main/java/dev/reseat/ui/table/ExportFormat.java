package dev.reseat.ui.table;

import dev.reseat.text.CsvField;
import dev.reseat.text.HiddenCharacters;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Formats for copied and saved rows.
public enum ExportFormat {
    /// Tab-separated text as in the cells, for spreadsheets and terminals.
    TEXT("tsv", "table.form.text"),
    /// Comma-separated values, safe for spreadsheets.
    CSV("csv", "table.form.csv"),
    /// An array with one object per line.
    JSON("json", "table.form.json");

    private final String extension;
    private final String key;

    ExportFormat(String extension, String key) {
        this.extension = extension;
        this.key = key;
    }

    public String extension() {
        return extension;
    }

    /// The message key of its name.
    public String key() {
        return key;
    }

    <R> String write(List<Column<R>> columns, List<R> rows) {
        return switch (this) {
            case TEXT ->
                    lines(columns, rows, Column::title, (c, row) -> c.text().apply(row))
                            .map(ExportFormat::tabbed)
                            .collect(Collectors.joining());
            case CSV ->
                    lines(
                                    columns,
                                    rows,
                                    c -> c.look().csvTitle(),
                                    (c, row) -> Objects.toString(c.value().apply(row), ""))
                            .map(CsvField::line)
                            .collect(Collectors.joining());
            case JSON ->
                    rows.isEmpty()
                            ? "[]\n"
                            : rows.stream()
                                    .map(row -> object(columns, row))
                                    .collect(Collectors.joining(",\n  ", "[\n  ", "\n]\n"));
        };
    }

    /// Returns the titles, then the values of each row.
    private static <R> Stream<List<String>> lines(
            List<Column<R>> columns,
            List<R> rows,
            Function<Column<R>, String> title,
            BiFunction<Column<R>, R, String> value) {
        return Stream.concat(
                Stream.of(columns.stream().map(title).toList()),
                rows.stream().map(r -> columns.stream().map(c -> value.apply(c, r)).toList()));
    }

    /// Replaces tabs and line breaks in values by spaces.
    private static String tabbed(List<String> values) {
        return values.stream()
                .map(v -> CsvField.noFormula(v.replaceAll("[\\t\\r\\n]+", " ")))
                .collect(Collectors.joining("\t", "", "\n"));
    }

    private static <R> String object(List<Column<R>> columns, R row) {
        return columns.stream()
                .map(c -> HiddenCharacters.json(c.field()) + ": " + json(c.value().apply(row)))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String json(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Integer _, Long _, Boolean _ -> value.toString();
            default -> HiddenCharacters.json(value.toString());
        };
    }
}
