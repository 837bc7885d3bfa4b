package dev.reseat.reload.state;

import dev.reseat.reload.state.Cells.Counts;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Counts the cells of a run incrementally. Views read the counts after every event and must not count a million cells each
/// time. Only changed while its table of cells is being created.
final class CellCounts {
    private Counts all = Counts.NONE;
    private final Counts[] byNode;
    private final @Nullable Instant[] latest;

    private CellCounts(Counts[] byNode, @Nullable Instant[] latest) {
        this.byNode = byNode;
        this.latest = latest;
    }

    /// Counts a table in which every mount has the same row.
    static CellCounts of(List<Cell> row, int mounts) {
        CellCounts counts =
                new CellCounts(new Counts[row.size()], new @Nullable Instant[row.size()]);
        for (int n = 0; n < row.size(); n++) {
            counts.all = counts.all.plus(row.get(n).state(), mounts);
            counts.byNode[n] = Counts.NONE.plus(row.get(n).state(), mounts);
        }
        return counts;
    }

    CellCounts copy() {
        CellCounts copy = new CellCounts(byNode.clone(), latest.clone());
        copy.all = all;

        return copy;
    }

    void change(int node, Cell old, Cell now) {
        all = all.changed(old, now);
        byNode[node] = byNode[node].changed(old, now);
        Instant at = now.at();
        Instant newest = latest[node];
        if (at != null && (newest == null || at.isAfter(newest))) {
            latest[node] = at;
        }
    }

    Counts all() {
        return all;
    }

    Counts ofNode(int node) {
        return byNode[node];
    }

    @Nullable Instant latest(int node) {
        return latest[node];
    }
}
