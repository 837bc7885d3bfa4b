package dev.reseat.ui.table.view;

import dev.reseat.ui.table.ColumnFilters;
import dev.reseat.ui.table.Facet;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.table.TableData;
import dev.reseat.ui.text.Messages;
import java.util.ArrayList;
import java.util.List;

/// Explains which filters hide all rows, and how to clear them.
final class NoMatchesMessage {
    private NoMatchesMessage() {}

    /// Returns what is true if only the facet hides the rows, as `Nothing needs a reload`.
    static String title(TableData<?> data) {
        Facet<?> facet = data.facets().get(data.facetProperty().get());
        return data.filtered() || data.count(facet.doubt()) > 0
                ? Messages.text("table.noMatch")
                : facet.nothing();
    }

    static <R extends Row> String by(TableData<R> data) {
        List<String> parts = new ArrayList<>();
        String typed = data.filterProperty().get().strip();
        if (!typed.isEmpty()) {
            parts.add(Messages.text("table.hidden.typed", typed));
        }
        ColumnFilters filters = data.columnFiltersProperty().get();
        for (String column : filters.words().keySet()) {
            String title = data.column(column).title();
            parts.add(Messages.text("table.chip", title, filters.text(column)));
        }
        int facet = data.facetProperty().get();
        if (facet > 0) {
            parts.add(Messages.text("table.hidden.facet", data.facets().get(facet).title()));
        }
        return Messages.text("table.hidden", data.counted(data.all()), String.join("; ", parts))
                + " "
                + Messages.text(data.filtered() ? "table.hidden.escape" : "table.hidden.all");
    }
}
