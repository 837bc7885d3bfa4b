package dev.reseat.fakes;

import dev.reseat.ui.table.TableData;

/// Sorts a table without a view, as a click on a column's header does.
public final class Sorted {
    private Sorted() {}

    public static void by(TableData<?> table, String column) {
        table.sortingProperty().set(table.sortingProperty().get().only(column));
    }
}
