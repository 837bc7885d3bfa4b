package dev.reseat.ui.table;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Content, filters and order of a table. Immutable, so that it can be evaluated in the background.
///
/// @param facet index of the selected facet
/// @param asked id of the column whose filter is open; empty for none
record TableQuery<R extends Row>(
        Content<R> content,
        String typed,
        int facet,
        ColumnFilters columnFilters,
        Sorting sorting,
        String asked) {
    /// The rows, and what depends only on them.
    ///
    /// @param texts what the cells of each row say, in lower case
    /// @param letters by the id of each column that makes room for its texts
    record Content<R>(List<R> rows, List<String> texts, Map<String, DistinctLetters> letters) {
        static <R> Content<R> of(List<R> rows, List<Column<R>> columns) {
            return new Content<>(
                    rows,
                    rows.stream().map(r -> text(r, columns)).toList(),
                    columns.stream()
                            .filter(c -> c.whole() != null)
                            .collect(Collectors.toMap(Column::id, c -> letters(rows, c))));
        }

        /// Joins the cells by slashes, so that a path is found together with its namespace, which is the column before it.
        private static <R> String text(R row, List<Column<R>> columns) {
            return columns.stream()
                    .map(c -> c.text().apply(row))
                    .collect(Collectors.joining("/"))
                    .toLowerCase(Locale.ROOT);
        }

        private static <R> DistinctLetters letters(List<R> rows, Column<R> column) {
            if (rows.isEmpty() && column.look().inSight()) {
                return DistinctLetters.NONE;
            }
            return DistinctLetters.of(
                    rows.stream().map(Objects.requireNonNull(column.whole())).toList());
        }
    }

    /// @param counts number of rows per facet, regardless of the filters
    record Answer<R>(
            List<R> rows,
            List<Integer> counts,
            List<FilterOption> offered,
            Map<String, DistinctLetters> letters) {}

    TableQuery<R> about(Content<R> other) {
        return new TableQuery<>(other, typed, facet, columnFilters, sorting, asked);
    }

    List<R> all() {
        return content.rows();
    }

    Answer<R> answer(List<Column<R>> columns, List<Facet<R>> facets) {
        Predicate<R> held = facets.get(facet).holds();
        FilterQuery<R> needle = new FilterQuery<>(typed, columns);
        List<R> all = all();
        List<R> found =
                IntStream.range(0, all.size())
                        .filter(i -> held.test(all.get(i)))
                        .filter(i -> needle.holds(content.texts().get(i), all.get(i)))
                        .mapToObj(all::get)
                        .toList();
        return new Answer<>(
                found.stream()
                        .filter(allowed(columnFilters, columns))
                        .sorted(order(columns))
                        .toList(),
                facets.stream()
                        .map(f -> (int) all.stream().filter(f.holds().and(f.counts())).count())
                        .toList(),
                column(asked, columns)
                        .map(Column::filterKey)
                        .map(filterKey -> offered(filterKey, found, columns))
                        .orElse(List.of()),
                content.letters());
    }

    private static <R> Optional<Column<R>> column(String id, List<Column<R>> columns) {
        return columns.stream().filter(c -> c.id().equals(id)).findFirst();
    }

    private static <R> Predicate<R> allowed(ColumnFilters columnFilters, List<Column<R>> columns) {
        Predicate<R> allowed = _ -> true;
        for (Column<R> column : columns) {
            Set<String> words = columnFilters.of(column.id());
            Column.Key<R, String> filterKey = column.filterKey();
            if (filterKey != null && !words.isEmpty()) {
                allowed = allowed.and(r -> words.contains(filterKey.of().apply(r)));
            }
        }
        return allowed;
    }

    /// Equal rows keep their given order.
    private Comparator<R> order(List<Column<R>> columns) {
        Comparator<R> order = (_, _) -> 0;
        for (Sorting.By by : sorting.by()) {
            Optional<Comparator<R>> next = column(by.column(), columns).map(c -> c.key().rows());
            if (next.isPresent()) {
                order = order.thenComparing(by.descending() ? next.get().reversed() : next.get());
            }
        }
        return order;
    }

    private List<FilterOption> offered(
            Column.Key<R, String> filterKey, List<R> found, List<Column<R>> columns) {
        Map<String, Integer> counts = new HashMap<>();
        all().forEach(r -> counts.put(filterKey.of().apply(r), 0));
        found.stream()
                .filter(allowed(columnFilters.with(asked, Set.of()), columns))
                .forEach(r -> counts.merge(filterKey.of().apply(r), 1, Integer::sum));
        Set<String> words = columnFilters.of(asked);
        // keep a checked value that no row has any more, so that the user can uncheck it
        Stream<String> gone = words.stream().filter(w -> !counts.containsKey(w));
        return Stream.concat(counts.keySet().stream().sorted(filterKey.order()), gone)
                .map(w -> new FilterOption(w, counts.getOrDefault(w, 0), words.contains(w)))
                .toList();
    }
}
