package dev.reseat.ui.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A parsed filter text such as `corp plugin:kv -state:"needs reload"`.
///
/// - Spaces separate words, and a row must contain all of them.
/// - Quotes keep spaces.
/// - `column:word` searches only that column, and a minus before it excludes matches.
///
/// A prefix that isn't a column name is ordinary text, so that paths and addresses work as typed.
final class FilterQuery<R> {
    private static final Pattern PART = Pattern.compile("(?:[^\\s\"]|\"[^\"]*\"?)+");

    private final List<String> words = new ArrayList<>();
    private final List<Clause<R>> clauses = new ArrayList<>();

    private record Clause<R>(Column<R> column, String text, boolean wanted) {
        boolean holds(R row) {
            return said(row).toLowerCase(Locale.ROOT).contains(text) == wanted;
        }

        /// Includes the filter's value, because that can have text for an empty cell.
        private String said(R row) {
            Column.Key<R, String> filterKey = column.filterKey();
            String shown = column.text().apply(row);
            return filterKey == null ? shown : filterKey.of().apply(row) + "\n" + shown;
        }
    }

    FilterQuery(String typed, List<Column<R>> columns) {
        PART.matcher(typed.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .forEach(part -> take(part, columns));
    }

    private void take(String part, List<Column<R>> columns) {
        boolean without = part.startsWith("-");
        int colon = part.indexOf(':');
        String name = colon < 0 ? "" : part.substring(without ? 1 : 0, colon);
        Optional<Column<R>> column = columns.stream().filter(c -> goesBy(c, name)).findFirst();
        String text = bare(column.isPresent() ? part.substring(colon + 1) : part);
        if (text.isEmpty()) {
            // the user is still typing: a column name without a value, or an open quote
            return;
        }
        if (column.isPresent()) {
            // A saved view can have the word of an earlier version.
            String word = column.get().words().shown(text).toLowerCase(Locale.ROOT);
            clauses.add(new Clause<>(column.get(), word, !without));
        } else {
            words.add(text);
        }
    }

    private static boolean goesBy(Column<?> column, String name) {
        return column.id().equalsIgnoreCase(name)
                || column.title().toLowerCase(Locale.ROOT).replace(" ", "").equals(name);
    }

    private static String bare(String text) {
        return text.replace("\"", "");
    }

    /// @param cells what all cells of the row say, in lower case
    boolean holds(String cells, R row) {
        return words.stream().allMatch(cells::contains)
                && clauses.stream().allMatch(c -> c.holds(row));
    }
}
