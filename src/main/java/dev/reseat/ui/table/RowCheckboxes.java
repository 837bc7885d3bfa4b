package dev.reseat.ui.table;

import dev.reseat.ui.state.Selection;
import dev.reseat.vault.plugins.MountPath;
import java.util.List;
import javafx.beans.Observable;

/// The check boxes of a table. Each selects the mounts that belong to its row. FX thread only.
public final class RowCheckboxes<R extends Row> {
    private final Selection selection;

    public RowCheckboxes(Selection selection) {
        this.selection = selection;
    }

    /// Returns why this row can't be selected; empty if it can.
    public String refusal(R row) {
        return row.selects().isEmpty() ? row.refusal() : "";
    }

    public boolean any() {
        return !selection.mounts().isEmpty();
    }

    public boolean checked(R row) {
        List<MountPath> own = row.selects();
        return !own.isEmpty() && selection.mounts().containsAll(own);
    }

    /// Selects these rows, or deselects them if all were selected. Ignores rows that can't be selected.
    public void toggle(List<R> rows) {
        selection.toggle(mounts(rows));
    }

    /// Selects these rows, too. Ignores rows that can't be selected.
    public void check(List<R> rows) {
        selection.add(mounts(rows));
    }

    private List<MountPath> mounts(List<R> rows) {
        return rows.stream().flatMap(r -> r.selects().stream()).distinct().toList();
    }

    public void clear() {
        selection.clear();
    }

    public Observable changes() {
        return selection.mountsProperty();
    }
}
