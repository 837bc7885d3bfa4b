package dev.reseat.ui.table;

import dev.reseat.ui.state.FxValue;
import dev.reseat.ui.state.Preferences;
import dev.reseat.ui.state.UiServices;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;

/// A table's rows, columns and saved views, with the texts around them.
///
/// Column layout and sorting persist across sessions. Filters persist only in saved views, so that yesterday's filter hides
/// nothing today. FX thread only; needs no toolkit.
public final class TableModel<R extends Row> {
    private final String name;
    private final TableData<R> data;
    private final Preferences preferences;
    private final ColumnLayouts columns;
    private final Views views;
    private final TableExport<R> export;
    private final FxValue<String> emptyText;

    /// @param name short word, prefix of all node ids and of the stored preferences
    /// @param facets at least one; the first is selected
    public TableModel(
            String name,
            List<Column<R>> columns,
            List<Facet<R>> facets,
            List<View> builtIn,
            UiServices services) {
        this.name = name;
        this.data = new TableData<>(columns, facets, services.threads());
        this.columns = new ColumnLayouts(List.copyOf(columns));
        this.emptyText = new FxValue<>("", services.threads().fx());
        this.preferences = services.remembered();
        this.views =
                new Views(
                        name + " views",
                        builtIn,
                        columns.stream().collect(Collectors.toMap(Column::id, Column::words)),
                        preferences);
        this.export = new TableExport<>(name, services);
        preferences.read(lastKey()).map(ViewCodec::read).orElse(List.of()).stream()
                .findFirst()
                .ifPresent(this::arrange);
        this.columns.columnsProperty().addListener((_, _, _) -> keepLast());
        data.sortingProperty().addListener((_, _, _) -> keepLast());
    }

    /// Replaces the content. Callable on any thread.
    public void show(List<R> rows, String insteadOfRows) {
        data.show(rows);
        emptyText.publish(insteadOfRows);
    }

    public ObservableValue<String> emptyTextProperty() {
        return emptyText.property();
    }

    private String lastKey() {
        return name + " table";
    }

    private void arrange(View view) {
        columns.want(view.columns());
        data.sortingProperty().set(known(view.sorting()));
    }

    private Sorting known(Sorting sorting) {
        List<String> ids = data.columns().stream().map(Column::id).toList();
        return new Sorting(sorting.by().stream().filter(b -> ids.contains(b.column())).toList());
    }

    private void keepLast() {
        List<ColumnLayout> layouts =
                columns.changed() ? columns.columnsProperty().get() : List.of();
        Sorting sorting = data.sortingProperty().get();
        preferences.keep(
                lastKey(),
                ViewCodec.write(
                        List.of(new View("", "", "", ColumnFilters.NONE, sorting, layouts))));
    }

    public void reset() {
        columns.want(List.of());
        data.sortingProperty().set(Sorting.AS_GIVEN);
    }

    private View now(String viewName) {
        return new View(
                viewName,
                data.filterProperty().get().strip(),
                data.facets().get(data.facetProperty().get()).id(),
                data.columnFiltersProperty().get(),
                data.sortingProperty().get(),
                columns.columnsProperty().get());
    }

    public void choose(View view) {
        data.filterProperty().set(view.typed());
        data.showFacet(view.facet());
        Map<String, Set<String>> columnFilters = new LinkedHashMap<>(view.columnFilters().words());
        columnFilters.keySet().retainAll(data.columns().stream().map(Column::id).toList());
        data.columnFiltersProperty().set(new ColumnFilters(columnFilters));
        if (!view.columns().isEmpty()) {
            arrange(view);
        }
    }

    private int facet(String id) {
        return Math.max(0, data.facets().stream().map(Facet::id).toList().indexOf(id));
    }

    public boolean matches(View view) {
        View now = now(view.name());
        return now.typed().equals(view.typed())
                && now.columnFilters().equals(view.columnFilters())
                && facet(now.facet()) == facet(view.facet())
                && (view.columns().isEmpty()
                        || (now.columns().equals(view.columns())
                                && now.sorting().equals(view.sorting())));
    }

    /// Saves the current view, replacing one with the same name. An empty name saves nothing.
    public void save(String viewName) {
        views.save(now(viewName.strip()));
    }

    public String name() {
        return name;
    }

    public TableData<R> data() {
        return data;
    }

    public ColumnLayouts columns() {
        return columns;
    }

    public Views views() {
        return views;
    }

    public TableExport<R> export() {
        return export;
    }
}
