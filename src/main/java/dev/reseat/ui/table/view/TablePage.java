package dev.reseat.ui.table.view;

import dev.reseat.ui.kit.EmptyState;
import dev.reseat.ui.kit.FilterField;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.Page;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Segmented;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.table.Column;
import dev.reseat.ui.table.Facet;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.table.RowCheckboxes;
import dev.reseat.ui.table.TableData;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.MountFilter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.MenuButton;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A screen with a table. Above the table are title, counts, filter, facets and menus. Active filters are below it.
public final class TablePage<R extends Row> extends VBox implements Page {
    private final TableModel<R> model;
    private final TableData<R> data;
    private final RowTable<R> table;
    private final FilterField filter;
    private final EmptyState placeholder;

    /// @param selection the selected mounts; empty if the rows have none
    public TablePage(
            String title,
            Icon icon,
            TableModel<R> model,
            Optional<Selection> selection,
            DetailsHistory details,
            CurrentSnapshot snapshots) {
        this.model = model;
        this.data = model.data();
        this.table = new RowTable<>(model, selection.map(RowCheckboxes::new), details, snapshots);
        this.filter =
                new FilterField(model.name() + "-filter", data.filterProperty(), this::focusTable);
        this.placeholder = new EmptyState(icon);
        getStyleClass().add("page");
        table.setPlaceholder(placeholder);
        table.setAccessibleText(title);
        VBox.setVgrow(table, Priority.ALWAYS);
        PanelWidgets.explain(filter, Messages.text("table.filter.tip", columnNames()));
        TableTools tools = new TableTools(filter, new ViewsMenu(model), columns(), facets());
        getChildren()
                .setAll(
                        PanelWidgets.heading(title, tools),
                        table,
                        new FilterChips(model, table::openFilter));
        model.emptyTextProperty().subscribe(_ -> showPlaceholder());
        data.answers().addListener(_ -> showPlaceholder());
    }

    private String columnNames() {
        return data.columns().stream().map(Column::id).collect(Collectors.joining(", "));
    }

    private Segmented facets() {
        List<Facet<R>> facets = data.facets();
        Segmented segmented =
                new Segmented(
                        model.name() + "-facet",
                        facets.stream().map(Facet::id).toList(),
                        data.facetProperty());
        data.countsProperty().addListener((_, _, counts) -> label(segmented, counts));
        label(segmented, data.countsProperty().get());
        return segmented;
    }

    private void label(Segmented segmented, List<Integer> counts) {
        List<Facet<R>> facets = data.facets();
        segmented.label(
                IntStream.range(0, facets.size())
                        .mapToObj(i ->
                                MountFilter.title(
                                        facets.get(i).title(),
                                        counts,
                                        i,
                                        data.count(facets.get(i).doubt())))
                        .toList());
        for (int i = 0; i < facets.size(); i++) {
            boolean active = data.facetProperty().get() == i;
            segmented.offer(i, facets.get(i).offered(counts.get(i), active));
        }
    }

    private MenuButton columns() {
        MenuButton menu = new MenuButton(Messages.text("table.columns"));
        menu.setId(model.name() + "-columns");
        menu.setMinWidth(Region.USE_PREF_SIZE);
        ColumnMenus menus = new ColumnMenus(model, table::openFilter);
        menu.setOnShowing(_ -> {
            menu.getItems().setAll(menus.shown());
            menu.getItems().add(new SeparatorMenuItem());
            menu.getItems().addAll(menus.byColumn(menu));
            menu.getItems().addAll(new SeparatorMenuItem(), menus.reset());
        });
        // a menu button without items never opens
        menu.getItems().add(new CheckMenuItem());
        return menu;
    }

    private void showPlaceholder() {
        boolean filtered = !data.all().isEmpty();
        placeholder.show(
                filtered ? NoMatchesMessage.title(data) : model.emptyTextProperty().getValue(),
                filtered ? NoMatchesMessage.by(data) : "");
    }

    @Override
    public void focusFilter() {
        filter.requestFocus();
        filter.selectAll();
    }

    private void focusTable() {
        table.requestFocus();
        if (table.getSelectionModel().isEmpty() && !data.rows().isEmpty()) {
            table.getSelectionModel().select(0);
        }
    }

    @Override
    public Region node() {
        return this;
    }

    @Override
    public void focusContent() {
        focusTable();
    }

    @Override
    public void moveCursorTo(DetailsTarget item) {
        table.moveCursorTo(item);
    }
}
