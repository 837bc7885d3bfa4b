package dev.reseat.ui.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Order, width and visibility of a table's columns. Keeps the defaults until the user changes them. FX thread only; needs no
/// toolkit.
public final class ColumnLayouts {
    /// The user can still grab the edge of a column this narrow.
    static final double NARROWEST = 40;

    /// Limits widths from a damaged file.
    static final double WIDEST = 2000;

    private final Map<String, ColumnLayout> usual = new LinkedHashMap<>();
    private final ReadOnlyObjectWrapper<List<ColumnLayout>> columns;
    private final Set<String> withheld = new HashSet<>();
    private List<ColumnLayout> wanted = List.of();
    private String advanced = "";
    private int advancedTo;

    ColumnLayouts(List<Column<?>> all) {
        for (Column<?> c : all) {
            usual.put(c.id(), new ColumnLayout(c.id(), c.look().width(), c.look().shown()));
        }
        this.columns = new ReadOnlyObjectWrapper<>(List.copyOf(usual.values()));
    }

    /// Offers and shows a column while it has content; otherwise hides it, in menus, too.
    public void offer(String id, boolean offered) {
        if (offered) {
            withheld.remove(id);
        } else {
            withheld.add(id);
        }
        usual.computeIfPresent(id, (_, layout) -> new ColumnLayout(id, layout.width(), offered));
        if (offered != columns.get().stream().anyMatch(c -> c.shown() && c.id().equals(id))) {
            show(id, offered);
        }
    }

    /// Returns true if the user has changed the width of a column.
    boolean resized(ColumnLayout layout) {
        ColumnLayout own = usual.get(layout.id());
        return own != null && own.width() != layout.width();
    }

    public boolean offers(String id) {
        return !withheld.contains(id);
    }

    /// Applies layouts. Ignores unknown columns. Missing ones follow with their defaults. An empty list restores all defaults.
    public void want(List<ColumnLayout> layouts) {
        wanted = List.copyOf(layouts);
        show();
    }

    private void show() {
        Map<String, ColumnLayout> next = new LinkedHashMap<>();
        for (ColumnLayout layout : wanted) {
            if (usual.containsKey(layout.id())) {
                double width = Math.clamp(layout.width(), NARROWEST, WIDEST);
                boolean shown = layout.shown() && offers(layout.id());
                next.putIfAbsent(layout.id(), new ColumnLayout(layout.id(), width, shown));
            }
        }
        usual.forEach(next::putIfAbsent);
        if (next.values().stream().noneMatch(ColumnLayout::shown)) {
            columns.set(List.copyOf(usual.values()));
        } else {
            columns.set(List.copyOf(next.values()));
        }
    }

    /// Shows or hides a column. The last visible one stays.
    public void show(String id, boolean shown) {
        if (shown || columns.get().stream().filter(ColumnLayout::shown).count() > 1) {
            change(id, c -> new ColumnLayout(id, c.width(), shown));
        }
    }

    public void resize(String id, double width) {
        change(id, c -> new ColumnLayout(id, width, c.shown()));
    }

    private void change(String id, UnaryOperator<ColumnLayout> change) {
        want(columns.get().stream().map(c -> c.id().equals(id) ? change.apply(c) : c).toList());
    }

    /// Reorders the columns. Missing ids follow at the end.
    public void order(List<String> ids) {
        List<ColumnLayout> next = new ArrayList<>();
        for (String id : ids) {
            columns.get().stream().filter(c -> c.id().equals(id)).forEach(next::add);
        }
        columns.get().stream().filter(c -> !next.contains(c)).forEach(next::add);
        want(next);
    }

    /// Lets a column be drawn at an earlier place. Neither the stored order nor an export follows that.
    ///
    /// @param place among all columns, including hidden ones
    void advance(String id, int place) {
        advanced = id;
        advancedTo = place;
    }

    /// Returns all columns in the order on the screen. An order that the user has chosen stays.
    List<ColumnLayout> drawn() {
        List<ColumnLayout> all = new ArrayList<>(columns.get());
        int place = all.stream().map(ColumnLayout::id).toList().indexOf(advanced);
        if (place > advancedTo && !reordered()) {
            all.add(advancedTo, all.remove(place));
        }
        return all;
    }

    private boolean reordered() {
        List<String> shown = shownIds(columns.get());
        return !shown.equals(usual.keySet().stream().filter(shown::contains).toList());
    }

    private static List<String> shownIds(List<ColumnLayout> layouts) {
        return layouts.stream().filter(ColumnLayout::shown).map(ColumnLayout::id).toList();
    }

    /// Moves a column by one position among the visible ones, as they are drawn.
    ///
    /// @param step -1 or 1
    public void move(String id, int step) {
        List<String> shown = new ArrayList<>(shownIds(drawn()));
        int place = shown.indexOf(id);
        if (place >= 0 && place + step >= 0 && place + step < shown.size()) {
            shown.add(place + step, shown.remove(place));
            order(shown);
        }
    }

    public boolean changed() {
        return !columns.get().equals(List.copyOf(usual.values()));
    }

    /// All columns in order, including hidden ones.
    public ReadOnlyObjectProperty<List<ColumnLayout>> columnsProperty() {
        return columns.getReadOnlyProperty();
    }
}
