package dev.reseat.ui.table;

import dev.reseat.ui.text.Messages;
import dev.reseat.vault.plugins.Versions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.control.TableCell;
import org.jspecify.annotations.Nullable;

/// A column: its text and cells, its sort order and the values of its filter.
///
/// @param id short word, used in node ids and in filter queries
/// @param text what a cell shows, and what is copied as text
/// @param look its cells and its layout until the user changes it
/// @param key what rows are sorted by
/// @param field its name in JSON
/// @param value what JSON and CSV contain: a number, a time or another text; null for an empty cell
/// @param filterKey the values for its filter; null for a column without a filter
/// @param words the values that are the program's own words
/// @param whole the texts that widen the column; null if it keeps its width
public record Column<R>(
        String id,
        String title,
        Function<R, String> text,
        Look<R> look,
        Key<R, ?> key,
        String field,
        Function<R, @Nullable Object> value,
        @Nullable Key<R, String> filterKey,
        FixedWords words,
        @Nullable Function<R, String> whole) {
    /// The appearance of a column's cells.
    ///
    /// @param width in pixels at the default text size; the last column takes the remaining space
    /// @param csvTitle its title in CSV, which has the values of JSON
    /// @param inSight true if it is drawn further left rather than outside the table
    public record Look<R>(
            Supplier<TableCell<R, R>> cells,
            double width,
            boolean shown,
            String csvTitle,
            boolean inSight) {}

    /// A value of each row to compare by.
    ///
    /// @param order must be fast, because it runs n log n times; accepts nulls if `of` returns them
    public record Key<R, K extends @Nullable Object>(
            Function<R, K> of, Comparator<? super K> order) {
        Comparator<R> rows() {
            return (a, b) -> order.compare(of.apply(a), of.apply(b));
        }
    }

    /// Creates a column in the regular font that sorts by its text and exports its text.
    ///
    /// @param key of its title
    public static <R> Column<R> words(
            String id, String key, double width, Function<R, String> text) {
        return new Column<>(
                id,
                Messages.text(key),
                text,
                new Look<>(TableCells.words(text), width, true, Messages.text(key), false),
                new Key<>(text, Comparator.naturalOrder()),
                id,
                nothingWhereBlank(text),
                null,
                FixedWords.NONE,
                null);
    }

    /// Like [#words], but in the monospaced font for paths, versions and hashes.
    public static <R> Column<R> code(
            String id, String key, double width, Function<R, String> text) {
        return words(id, key, width, text).cells(TableCells.code(text));
    }

    /// Like [#code], but in a subtle color.
    public static <R> Column<R> quiet(
            String id, String key, double width, Function<R, String> text) {
        return words(id, key, width, text).cells(TableCells.quiet(text));
    }

    /// Creates a column that sorts and filters by version.
    public static <R> Column<R> version(
            String id, String key, double width, Function<R, String> text) {
        return code(id, key, width, text)
                .ordered(text, Versions.LOWEST_FIRST)
                .filtered(text, Versions.LOWEST_FIRST);
    }

    private static <R> Function<R, @Nullable Object> nothingWhereBlank(Function<R, String> text) {
        return row -> {
            String said = text.apply(row);
            return said.isBlank() ? null : said;
        };
    }

    private Column<R> look(Look<R> other) {
        return new Column<>(id, title, text, other, key, field, value, filterKey, words, whole);
    }

    /// Returns a copy with other cells.
    public Column<R> cells(Supplier<TableCell<R, R>> cells) {
        return look(new Look<>(cells, look.width, look.shown, look.csvTitle, look.inSight));
    }

    /// Returns a copy that is hidden until the user shows it.
    public Column<R> hidden() {
        return look(new Look<>(look.cells, look.width, false, look.csvTitle, look.inSight));
    }

    /// Returns a copy with another title in CSV, for a value that doesn't fit the shown title.
    public Column<R> inCsvAs(String csvTitle) {
        return look(new Look<>(look.cells, look.width, look.shown, csvTitle, look.inSight));
    }

    /// Returns a copy that sorts by another value than its text.
    public <K extends @Nullable Object> Column<R> ordered(
            Function<R, K> of, Comparator<? super K> order) {
        Key<R, K> by = new Key<>(of, order);
        return new Column<>(id, title, text, look, by, field, value, filterKey, words, whole);
    }

    /// Returns a copy with the server's name for it as the JSON name.
    public Column<R> field(String name) {
        return new Column<>(id, title, text, look, key, name, value, filterKey, words, whole);
    }

    /// Returns a copy that exports another value than its text: a number, a time or null.
    public Column<R> written(Function<R, @Nullable Object> as) {
        return new Column<>(id, title, text, look, key, field, as, filterKey, words, whole);
    }

    public Column<R> filtered() {
        return filtered(text, Comparator.naturalOrder());
    }

    /// Returns a copy with a filter.
    ///
    /// @param of the row's value in the filter; may be empty
    /// @param order of the values in the filter
    public Column<R> filtered(Function<R, String> of, Comparator<? super String> order) {
        Key<R, String> by = new Key<>(of, order);
        return new Column<>(id, title, text, look, key, field, value, by, words, whole);
    }

    /// Returns a copy whose filter has words of the program.
    public Column<R> worded(Map<String, List<String>> ids) {
        FixedWords fixed = new FixedWords(ids);
        return new Column<>(id, title, text, look, key, field, value, filterKey, fixed, whole);
    }

    /// Returns a copy that widens until its texts can be told apart.
    public Column<R> uncut() {
        return uncut(text);
    }

    /// Like [#uncut()], for cells that draw another text than the copied one.
    public Column<R> uncut(Function<R, String> drawn) {
        return new Column<>(id, title, text, look, key, field, value, filterKey, words, drawn);
    }

    /// Returns a copy that keeps its width, but is narrow while no row has a text. Otherwise the table keeps it in sight.
    public Column<R> inSightUnlessEmpty() {
        return look(new Look<>(look.cells, look.width, look.shown, look.csvTitle, true))
                .uncut(row -> text.apply(row).isEmpty() ? "" : "-");
    }

    public boolean hasFilter() {
        return filterKey != null;
    }
}
