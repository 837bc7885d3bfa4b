package dev.reseat.ui.table.view;

import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.table.Column;
import dev.reseat.ui.table.ColumnLayout;
import dev.reseat.ui.table.ColumnLayouts;
import dev.reseat.ui.table.Sorting;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.text.Messages;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/// Menus for working with columns. The Columns button and the headers use them.
final class ColumnMenus {
    private final TableModel<?> model;
    private final BiConsumer<String, Node> filter;

    /// @param filter opens the filter of a column below a node
    ColumnMenus(TableModel<?> model, BiConsumer<String, Node> filter) {
        this.model = model;
        this.filter = filter;
    }

    List<MenuItem> shown() {
        return model.columns().columnsProperty().get().stream()
                .filter(layout -> model.columns().offers(layout.id()))
                .map(this::shown)
                .toList();
    }

    private MenuItem shown(ColumnLayout layout) {
        CheckMenuItem item = new CheckMenuItem(model.data().column(layout.id()).title());
        item.setId(model.name() + "-column-" + layout.id() + "-shown");
        item.setSelected(layout.shown());
        item.setOnAction(_ -> model.columns().show(layout.id(), item.isSelected()));
        return item;
    }

    /// Menus that sort, filter and move, with one item per column. Filters open below a node.
    List<MenuItem> byColumn(Node at) {
        List<Column<?>> all =
                model.data().columns().stream()
                        .filter(c -> model.columns().offers(c.id()))
                        .<Column<?>>map(c -> c)
                        .toList();
        List<Column<?>> filtered = all.stream().filter(Column::hasFilter).toList();
        return List.of(
                menu("sort", "table.sort", all, c -> sort(c, false)),
                menu("sort-also", "table.sort.also", all, c -> sort(c, true)),
                menu("filter-menu", "table.filter.menu", filtered, c -> filter.accept(c, at)),
                menu("left", "table.left.move", all, c -> model.columns().move(c, -1)),
                menu("right", "table.right.move", all, c -> model.columns().move(c, 1)));
    }

    private Menu menu(String id, String key, List<Column<?>> columns, Consumer<String> action) {
        Menu menu = new Menu(Messages.text(key));
        menu.setId(model.name() + "-" + id);
        for (Column<?> c : columns) {
            String name = model.name() + "-" + id + "-by-" + c.id();
            menu.getItems()
                    .add(PanelWidgets.menuItem(name, c.title(), () -> action.accept(c.id())));
        }
        return menu;
    }

    private void sort(String column, boolean also) {
        Sorting now = model.data().sortingProperty().get();
        model.data().sortingProperty().set(also ? now.also(column) : now.only(column));
    }

    MenuItem reset() {
        return item("reset", "table.reset", model::reset);
    }

    ContextMenu ofColumn(Column<?> column, Runnable openFilter) {
        String id = column.id();
        ColumnLayouts columns = model.columns();
        MenuItem filterItem = item("filter-column-" + id, "table.filter.open", openFilter);
        filterItem.setVisible(column.hasFilter());
        return new ContextMenu(
                item("up-" + id, "table.sort.up", () -> by(id, false)),
                item("down-" + id, "table.sort.down", () -> by(id, true)),
                item("also-" + id, "table.sort.then", () -> sort(id, true)),
                new SeparatorMenuItem(),
                filterItem,
                item("hide-" + id, "table.hide", () -> columns.show(id, false)),
                item("left-" + id, "table.left.move", () -> columns.move(id, -1)),
                item("right-" + id, "table.right.move", () -> columns.move(id, 1)),
                reset());
    }

    private void by(String column, boolean descending) {
        Sorting by = new Sorting(List.of(new Sorting.By(column, descending)));
        model.data().sortingProperty().set(by);
    }

    /// Creates an item that shows its shortcut as text. A real accelerator would work in the whole window, but Space must select
    /// only in the table.
    ///
    /// @param key of its text
    MenuItem item(String id, String key, Runnable action) {
        return PanelWidgets.menuItem(model.name() + "-" + id, Messages.text(key), action);
    }
}
