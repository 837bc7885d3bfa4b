package dev.reseat.ui.table;

import dev.reseat.ui.text.Messages;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/// The checked values of the column filters. A filtered column shows only rows with one of its checked values.
///
/// @param words checked values by column id; columns without a filter are absent
public record ColumnFilters(Map<String, Set<String>> words) {
    public static final ColumnFilters NONE = new ColumnFilters(Map.of());

    public ColumnFilters {
        Map<String, Set<String>> kept = new LinkedHashMap<>();
        words.forEach((column, values) -> {
            if (!values.isEmpty()) {
                kept.put(column, java.util.Collections.unmodifiableSet(new TreeSet<>(values)));
            }
        });
        words = java.util.Collections.unmodifiableMap(kept);
    }

    /// Sets the checked values of a column. An empty set removes its filter.
    public ColumnFilters with(String column, Set<String> values) {
        Map<String, Set<String>> next = new LinkedHashMap<>(words);
        next.put(column, values);
        return new ColumnFilters(next);
    }

    /// The checked values of a column in alphabetical order.
    public Set<String> of(String column) {
        return words.getOrDefault(column, Set.of());
    }

    /// @param change receives the id of the column and a value
    ColumnFilters changed(BinaryOperator<String> change) {
        Map<String, Set<String>> next = new LinkedHashMap<>();
        words.forEach((column, values) ->
                next.put(
                        column,
                        values.stream()
                                .map(value -> change.apply(column, value))
                                .collect(Collectors.toSet())));
        return new ColumnFilters(next);
    }

    public boolean isEmpty() {
        return words.isEmpty();
    }

    public String text(String column) {
        return of(column).stream().map(ColumnFilters::said).collect(Collectors.joining(", "));
    }

    public static String said(String word) {
        return word.isBlank() ? Messages.text("table.filter.nothing") : word;
    }
}
