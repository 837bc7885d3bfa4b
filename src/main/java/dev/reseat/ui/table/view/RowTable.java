package dev.reseat.ui.table.view;

import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.table.Column;
import dev.reseat.ui.table.ColumnLayout;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.table.RowCheckboxes;
import dev.reseat.ui.table.TableCells;
import dev.reseat.ui.table.TableColumns;
import dev.reseat.ui.table.TableData;
import dev.reseat.ui.table.TableModel;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.collections.ListChangeListener;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/// A table view of a [TableModel]. The model sorts and filters. The table keeps its selection by row identity when the rows are
/// replaced.
public final class RowTable<R extends Row> extends TableView<R> {
    private static final PseudoClass TICKED = PseudoClass.getPseudoClass("ticked");
    private static final PseudoClass CHANGED = PseudoClass.getPseudoClass("changed");
    private static final int NOWHERE = -1;

    private final TableModel<R> model;
    private final TableData<R> data;
    private final TableColumns<R> columns;
    private final HeaderSorting<R> sorting;
    private final TableKeys keys = new TableKeys();
    private final FilterPopup filter;
    private final Optional<RowCheckboxes<R>> checkboxes;
    private final DetailsHistory details;
    private final CurrentSnapshot snapshots;

    private Set<Object> selected = Set.of();
    private int at = NOWHERE;
    private int gone = NOWHERE;
    private boolean swapping;
    private Optional<DetailsTarget> sought = Optional.empty();

    public RowTable(
            TableModel<R> model,
            Optional<RowCheckboxes<R>> checkboxes,
            DetailsHistory details,
            CurrentSnapshot snapshots) {
        this.model = model;
        this.checkboxes = checkboxes;
        this.details = details;
        this.snapshots = snapshots;
        this.data = model.data();
        this.columns = new TableColumns<>(this, model.columns(), data.lettersProperty());
        this.sorting = new HeaderSorting<>(this, data.sortingProperty());
        this.filter = new FilterPopup(model.name(), data, this::requestFocus);
        setId(model.name() + "-table");
        getStyleClass().add("row-table");
        getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        // added before the table's own listener, so that it runs first
        data.rows().addListener((ListChangeListener<R>) _ -> swapping = true);
        setItems(data.rows());
        data.rows().addListener((ListChangeListener<R>) _ -> restore());
        getSelectionModel().getSelectedItems().addListener((ListChangeListener<R>) _ -> remember());
        addEventFilter(KeyEvent.KEY_PRESSED, keys::pressed);
        // on release, so that holding an arrow key opens only the last row
        addEventHandler(KeyEvent.KEY_RELEASED, this::released);
        setRowFactory(_ -> new HighlightedRow());
        keys.on("Enter", this::openFirst);
        keys.onWhile("Esc", data::filtered, data::clearFilters);
        keys.onWhile("Down", () -> gone != NOWHERE, () -> goOn(gone));
        keys.onWhile("Up", () -> gone != NOWHERE, () -> goOn(gone - 1));
        TableMenu<R> menu = new TableMenu<>(this, model);
        menu.bind(keys);
        setContextMenu(menu.menu(checkboxes.isPresent()));
        data.columns().forEach(this::add);
        checkboxes.ifPresent(this::addCheckboxes);
        columns.apply();
        sorting.apply();
    }

    private void addCheckboxes(RowCheckboxes<R> given) {
        TableColumn<R, R> column = TableCells.column("", 36, TableCells.tick(given));
        column.setId(model.name() + "-column-tick");
        column.setResizable(false);
        column.setMinWidth(36);
        column.setMaxWidth(36);
        columns.addFixed(column);
        keys.on("Space", this::toggle);
        keys.on("Shortcut+A", this::tickAll);
        keys.on("Shortcut+Shift+A", given::clear);
    }

    private void released(KeyEvent e) {
        R row = getFocusModel().getFocusedItem();
        if (row != null && e.getCode().isNavigationKey()) {
            follow(row);
        }
    }

    private void add(Column<R> shown) {
        TableColumn<R, R> column =
                TableCells.column(shown.title(), shown.look().width(), shown.look().cells());
        column.setId(model.name() + "-sort-" + shown.id());
        column.setUserData(shown);
        column.setSortable(true);
        column.setReorderable(true);
        // below the header, because the button and its popup disappear when the mouse leaves
        Runnable openFilter = () -> openFilter(shown.id(), column.getStyleableNode());
        if (shown.hasFilter()) {
            column.setGraphic(new FilterButton(model, column, shown.id(), openFilter));
        }
        column.setContextMenu(new ColumnMenus(model, this::openFilter).ofColumn(shown, openFilter));
        columns.add(shown.id(), column);
    }

    /// Opens the details of a row, or switches to its namespace.
    private void open(R row) {
        row.elsewhere().ifPresentOrElse(snapshots.mounts()::go, () -> details.open(row.target()));
    }

    private void clicked(R row, MouseEvent e) {
        boolean twice = e.getClickCount() == 2;
        if (row.elsewhere().isPresent()) {
            if (twice) {
                open(row);
            }
        } else if (twice) {
            details.inspect(row.target());
        } else if (e.isShiftDown()
                || e.isShortcutDown()
                || checkboxes.filter(RowCheckboxes::any).isPresent()) {
            follow(row);
        } else {
            details.offer(row.target());
        }
    }

    /// Takes the focus, and moves the cursor to the row of an item, as soon as the filters show it.
    void moveCursorTo(DetailsTarget item) {
        requestFocus();
        sought = Optional.of(item);
        seek();
    }

    private void seek() {
        int place = -1;
        if (sought.equals(details.openedProperty().get())) {
            place = sought.map(data::placeOf).orElse(-1);
        }
        if (place >= 0) {
            sought = Optional.empty();
            goOn(place);
        }
    }

    /// Shows the details of another row if they are open.
    private void follow(R row) {
        if (row.elsewhere().isEmpty()) {
            details.follow(row.target());
        }
    }

    void openFilter(String column, Node at) {
        filter.open(column, at);
    }

    private void remember() {
        if (!swapping) {
            Set<Object> now = new HashSet<>();
            getSelectionModel().getSelectedItems().forEach(r -> now.add(r.identity()));
            selected = now;
            at = getSelectionModel().getSelectedIndex();
            gone = NOWHERE;
        }
    }

    /// Moves on from where a selected row has disappeared. The table doesn't select a neighbor itself, because the user might act
    /// on it by mistake.
    private void goOn(int place) {
        int next = Math.clamp(place, 0, Math.max(0, data.rows().size() - 1));
        getSelectionModel().clearAndSelect(next);
        getFocusModel().focus(next);
        scrollTo(Math.max(0, next - 1));
    }

    private void restore() {
        List<R> rows = data.rows();
        int[] places =
                IntStream.range(0, selected.isEmpty() ? 0 : rows.size())
                        .filter(i -> selected.contains(rows.get(i).identity()))
                        .toArray();
        getSelectionModel().clearSelection();
        if (places.length > 0) {
            getSelectionModel().selectIndices(places[0], places);
            at = places[0];
        } else if (!selected.isEmpty()) {
            gone = at;
        }
        swapping = false;
        seek();
    }

    void openFirst() {
        getSelectionModel().getSelectedItems().stream().findFirst().ifPresent(this::open);
    }

    void toggle() {
        checkboxes.ifPresent(c -> c.toggle(List.copyOf(getSelectionModel().getSelectedItems())));
    }

    /// Selects all visible rows and checks those that can be checked.
    void tickAll() {
        getSelectionModel().selectAll();
        checkboxes.ifPresent(c -> c.check(List.copyOf(data.rows())));
    }

    /// The selected rows; otherwise the checked ones among those shown; otherwise all shown.
    List<R> rowsToCopy() {
        List<R> rows = List.copyOf(getSelectionModel().getSelectedItems());
        if (rows.isEmpty() && checkboxes.isPresent()) {
            rows = data.rows().stream().filter(checkboxes.get()::checked).toList();
        }
        return rows.isEmpty() ? List.copyOf(data.rows()) : rows;
    }

    /// Returns the columns for copies and files.
    List<Column<R>> copiedColumns() {
        return model.columns().columnsProperty().get().stream()
                .filter(ColumnLayout::shown)
                .map(layout -> data.column(layout.id()))
                .toList();
    }

    @Override
    protected void layoutChildren() {
        columns.beforeLayout();
        super.layoutChildren();
    }

    /// Shows what is selected or has changed recently, and opens on a click.
    private final class HighlightedRow extends TableRow<R> {
        HighlightedRow() {
            setOnMouseClicked(e -> {
                R row = getItem();
                if (row != null && e.getButton() == MouseButton.PRIMARY) {
                    clicked(row, e);
                }
            });
            checkboxes.ifPresent(c -> c.changes().addListener(_ -> highlight()));
            snapshots.changed().identitiesProperty().addListener(_ -> highlight());
        }

        @Override
        protected void updateItem(@Nullable R row, boolean empty) {
            super.updateItem(row, empty);
            highlight();
        }

        private void highlight() {
            Optional<R> row = isEmpty() ? Optional.empty() : Optional.ofNullable(getItem());
            pseudoClassStateChanged(
                    TICKED,
                    row.filter(r -> checkboxes.filter(c -> c.checked(r)).isPresent()).isPresent());
            pseudoClassStateChanged(
                    CHANGED, row.filter(r -> snapshots.changed().has(r.changedAs())).isPresent());
        }
    }
}
