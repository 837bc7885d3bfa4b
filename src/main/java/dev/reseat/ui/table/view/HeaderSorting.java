package dev.reseat.ui.table.view;

import dev.reseat.ui.table.Sorting;
import dev.reseat.ui.table.TableColumns;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableColumn.SortType;
import javafx.scene.control.TableView;

/// Synchronizes the headers of a table with the sorting of its model. A click on a header sorts by that column alone, and a click
/// with Shift adds it. `TableData` sorts the rows.
final class HeaderSorting<R> {
    private final TableView<R> table;
    private final ObjectProperty<Sorting> sorting;
    private boolean applying;

    HeaderSorting(TableView<R> table, ObjectProperty<Sorting> sorting) {
        this.table = table;
        this.sorting = sorting;
        // A new policy runs at once. The empty headers must not replace the stored sorting.
        applying = true;
        table.setSortPolicy(_ -> {
            if (!applying) {
                sorting.set(clicked());
            }
            return true;
        });
        applying = false;
        sorting.addListener((_, _, _) -> apply());
    }

    private Sorting clicked() {
        return new Sorting(
                table.getSortOrder().stream()
                        .map(c ->
                                new Sorting.By(
                                        String.valueOf(TableColumns.id(c)),
                                        c.getSortType() == SortType.DESCENDING))
                        .toList());
    }

    /// Shows the sorting in the headers. Call this when columns were added.
    void apply() {
        if (clicked().equals(sorting.get())) {
            return;
        }
        applying = true;
        List<TableColumn<R, ?>> order = new ArrayList<>();
        for (Sorting.By by : sorting.get().by()) {
            for (TableColumn<R, ?> column : table.getColumns()) {
                if (by.column().equals(TableColumns.id(column))) {
                    column.setSortType(by.descending() ? SortType.DESCENDING : SortType.ASCENDING);
                    order.add(column);
                }
            }
        }
        table.getSortOrder().setAll(order);
        applying = false;
    }
}
