package dev.reseat.ui.table;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.collections.ListChangeListener;
import javafx.css.PseudoClass;
import javafx.scene.control.ConstrainedColumnResizeBase;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableColumnBase;
import javafx.scene.control.TableView;
import javafx.util.Callback;
import org.jspecify.annotations.Nullable;

/// Synchronizes a table's columns with their model. Dragging a header moves a column, and dragging its edge resizes it.
///
/// The last column takes the remaining space. If that is less than its own width, the table scrolls horizontally.
public final class TableColumns<R extends Row> {
    /// Height of a row at the default text size, in pixels. The stylesheet makes rows grow with the text.
    private static final double USUAL_ROW = 30.16;

    /// The same with two lines.
    private static final double TALL_ROW = 46.8;

    static final PseudoClass TALL = PseudoClass.getPseudoClass("tall");

    private static final double SCROLL_BAR = 12;

    /// A column counts as in sight with this part of its width, because the rest is mostly padding.
    private static final double READABLE = 0.85;

    /// A name with more letters would push most other columns out of sight.
    private static final int LONG_NAME = 32;

    /// A long text in the regular font needs this many letters less than [ColumnWidth] reckons.
    private static final int SPARE_LETTERS = 2;

    private final TableView<R> table;
    private final ColumnLayouts layouts;
    private final Map<String, TableColumn<R, R>> columns = new LinkedHashMap<>();
    private final List<TableColumn<R, R>> fixed = new ArrayList<>();

    @SuppressWarnings("rawtypes")
    private final Callback<TableView.ResizeFeatures, Boolean> wider = this::resize;

    private final Fitting fitting = new Fitting();
    private final ObservableValue<Map<String, DistinctLetters>> letters;
    private boolean tall;
    private double scale = 1;
    private boolean applying;
    private boolean outdated;

    /// @param letters see [TableQuery]
    public TableColumns(
            TableView<R> table,
            ColumnLayouts layouts,
            ObservableValue<Map<String, DistinctLetters>> letters) {
        this.table = table;
        this.layouts = layouts;
        this.letters = letters;
        letters.addListener((_, _, _) -> apply());
        table.setColumnResizePolicy(fitting);
        layouts.columnsProperty().addListener((_, _, _) -> apply());
        table.getColumns().addListener((ListChangeListener<TableColumn<R, ?>>) _ -> moved());
        table.pressedProperty()
                .addListener((_, _, pressed) -> {
                    if (!pressed) {
                        fit();
                        applyAtNextLayout();
                    }
                });
        // a wider table may have room for whole texts in one line
        table.widthProperty().addListener((_, _, _) -> outdated = true);
        table.fixedCellSizeProperty()
                .addListener((_, _, height) -> {
                    scale = height.doubleValue() / rowHeight(table);
                    applyAtNextLayout();
                });
    }

    /// Returns the height of a table's rows at the default text size.
    static double rowHeight(TableView<?> table) {
        return table.getPseudoClassStates().contains(TALL) ? TALL_ROW : USUAL_ROW;
    }

    /// Adds a column that always stays first and can't be changed.
    public void addFixed(TableColumn<R, R> column) {
        fixed.add(column);
    }

    /// Adds a column that can be moved, resized and hidden.
    public void add(String id, TableColumn<R, R> column) {
        columns.put(id, column);
        // a double click on the edge resizes a column without calling the resize policy
        column.widthProperty()
                .addListener((_, _, width) -> {
                    if (!applying) {
                        resized(column, width.doubleValue());
                    }
                });
    }

    private void applyAtNextLayout() {
        outdated = true;
        table.requestLayout();
    }

    /// Applies a new text size, table width or drag. This waits for the next layout, because columns must not change while styles are
    /// applied. A theme change also sets the toolkit's own font for a moment.
    public void beforeLayout() {
        if (outdated) {
            outdated = false;
            apply();
        }
    }

    /// Updates the table's columns. Call this once after adding them.
    public void apply() {
        if (applying) {
            return;
        }
        applying = true;
        List<TableColumn<R, ?>> order = new ArrayList<>(fixed);
        // all rows get a second line only if many of them need it
        boolean narrow = tooNarrow(DistinctLetters::all);
        boolean second = narrow && tooNarrow(DistinctLetters::most);
        ToIntFunction<DistinctLetters> seen =
                (narrow && !second) || almostFits() ? asMuchAsFits() : DistinctLetters::all;
        // a new order would end the user's drag of an edge
        if (!table.isPressed()) {
            keepInSight(layout -> width(layout, seen, second) * scale);
        }
        for (ColumnLayout layout : layouts.drawn()) {
            TableColumn<R, R> column = columns.get(layout.id());
            if (column != null) {
                column.setMinWidth(ColumnLayouts.NARROWEST * scale);
                column.setPrefWidth(width(layout, seen, second) * scale);
                column.setVisible(layout.shown());
                order.add(column);
            }
        }
        if (!order.equals(table.getColumns())) {
            table.getColumns().setAll(order);
        }
        applying = false;
        if (second != tall) {
            tall = second;
            table.pseudoClassStateChanged(TALL, tall);
            table.refresh();
        }
        fit();
    }

    /// Advances the column that has to stay in sight to the last place where it can be read.
    private void keepInSight(ToDoubleFunction<ColumnLayout> width) {
        List<ColumnLayout> all = layouts.columnsProperty().get();
        for (ColumnLayout layout : shown().filter(this::staysInSight).toList()) {
            int place = all.indexOf(layout);
            boolean empty =
                    letters.getValue().getOrDefault(layout.id(), DistinctLetters.NONE).all() == 0;
            if (!empty && table.getWidth() > 0) {
                double room =
                        table.getWidth() - reserved() - READABLE * width.applyAsDouble(layout);
                while (place > 0
                        && all.stream()
                                        .limit(place)
                                        .filter(ColumnLayout::shown)
                                        .mapToDouble(width)
                                        .sum()
                                > room) {
                    place--;
                }
            }
            layouts.advance(layout.id(), place);
        }
    }

    private boolean staysInSight(ColumnLayout layout) {
        TableColumn<R, R> column = columns.get(layout.id());
        return column != null && column.getUserData() instanceof Column<?> c && c.look().inSight();
    }

    /// Returns the width with room for a column's texts. One that the user has chosen stays.
    private double width(
            ColumnLayout layout, ToIntFunction<DistinctLetters> seen, boolean twoLines) {
        DistinctLetters texts = letters.getValue().get(layout.id());
        return texts == null || layouts.resized(layout)
                ? layout.width()
                : ColumnWidth.width(
                        layout.width(), seen.applyAsInt(texts), twoLines && mayBreak(layout));
    }

    /// Names get their width first, because they tell the rows apart.
    private boolean mayBreak(ColumnLayout layout) {
        DistinctLetters texts = letters.getValue().get(layout.id());
        return !layout.id().equals("name") || texts == null || texts.all() > LONG_NAME;
    }

    /// Shows as much of a few long texts as there is room for.
    private ToIntFunction<DistinctLetters> asMuchAsFits() {
        int letters = DistinctLetters.LONG;
        while (letters > 0 && needed(within(letters)) > table.getWidth()) {
            letters--;
        }
        return within(letters);
    }

    private static ToIntFunction<DistinctLetters> within(int letters) {
        return texts -> Math.clamp(letters, texts.most(), texts.all());
    }

    /// Returns true if long texts make the columns too wide for the table.
    private boolean tooNarrow(ToIntFunction<DistinctLetters> seen) {
        return table.getWidth() > 0
                && needed(seen) > table.getWidth()
                && shown().filter(this::mayBreak)
                        .anyMatch(l -> ColumnWidth.needsTwoLines(l.width(), width(l, seen, false)));
    }

    /// Returns true if only the last letters of a few long texts make the table scroll.
    private boolean almostFits() {
        return needed(DistinctLetters::all) > table.getWidth()
                && needed(texts -> Math.max(texts.most(), texts.all() - SPARE_LETTERS))
                        <= table.getWidth();
    }

    private double needed(ToIntFunction<DistinctLetters> seen) {
        return reserved() + shown().mapToDouble(l -> width(l, seen, false) * scale).sum();
    }

    private double reserved() {
        return SCROLL_BAR + fixed.stream().mapToDouble(TableColumn::getPrefWidth).sum();
    }

    private Stream<ColumnLayout> shown() {
        return layouts.columnsProperty().get().stream().filter(ColumnLayout::shown);
    }

    /// Stores the new order after the user has dragged a column.
    private void moved() {
        if (!applying) {
            // the list must not change again while it notifies its listeners
            applying = true;
            layouts.order(
                    table.getColumns().stream()
                            .map(TableColumns::id)
                            .filter(Objects::nonNull)
                            .toList());
            applying = false;
            applyAtNextLayout();
        }
    }

    public static @Nullable String id(TableColumn<?, ?> column) {
        return column.getUserData() instanceof Column<?> c ? c.id() : null;
    }

    /// Handles the table's resize callback: its own width has changed, or the user drags the edge of a column.
    @SuppressWarnings("rawtypes")
    private Boolean resize(TableView.ResizeFeatures features) {
        TableColumnBase<?, ?> dragged = features.getColumn();
        if (dragged == null) {
            fit(features);
            return true;
        }
        return resized(dragged, dragged.getWidth() + features.getDelta());
    }

    private boolean resized(TableColumnBase<?, ?> column, double width) {
        if (!column.isResizable() || !(column.getUserData() instanceof Column<?> c)) {
            return false;
        }
        layouts.resize(c.id(), width / scale);
        return true;
    }

    private void fit() {
        fit(new TableView.ResizeFeatures<>(table, null, 0.0));
    }

    @SuppressWarnings({"rawtypes", "unchecked"})
    private void fit(TableView.ResizeFeatures features) {
        List<TableColumn<R, ?>> shown = table.getVisibleLeafColumns();
        if (applying || shown.isEmpty() || features.getContentWidth() <= 0) {
            return;
        }
        applying = true;
        double left = Math.floor(features.getContentWidth());
        for (TableColumn<R, ?> column : shown.subList(0, shown.size() - 1)) {
            double width = Math.max(column.getMinWidth(), column.getPrefWidth());
            features.setColumnWidth(column, width);
            left -= width;
        }
        TableColumn<R, ?> last = shown.getLast();
        double own = Math.max(last.getMinWidth(), last.getPrefWidth());
        boolean fits = left >= own;
        features.setColumnWidth(last, fits ? left : own);
        applying = false;
        // a new policy recreates the header edges, including one that the user is dragging
        if (!table.isPressed()) {
            table.setColumnResizePolicy(fits ? fitting : wider);
        }
    }

    /// The resize policy while all columns fit. The table recognizes its base class and then hides the horizontal scroll bar.
    @SuppressWarnings("rawtypes")
    private final class Fitting extends ConstrainedColumnResizeBase
            implements Callback<TableView.ResizeFeatures, Boolean> {
        @Override
        public Boolean call(TableView.ResizeFeatures features) {
            return resize(features);
        }
    }
}
