package dev.reseat.reload.state;

import dev.reseat.reload.ReloadEvent.CellRef;
import dev.reseat.reload.ReloadPlan;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Immutable table of a run's cells, mounts by nodes, with counts per state. A change copies one row, its block of rows and
/// the list of blocks. This keeps events cheap with a thousand mounts on a thousand nodes, and with tens of thousands on a
/// few.
public final class Cells {
    /// With 14,000 mounts there are about as many blocks as rows in a block.
    private static final int BLOCK = 128;

    private final Row[][] blocks;
    private final CellCounts totals;

    /// The cells of one mount, by node. Runs share the rows that no event between them changed.
    record Row(List<Cell> cells, Counts counts) {}

    /// Number of cells in each state.
    public record Counts(
            int waiting,
            int reloading,
            int verified,
            int unverified,
            int failed,
            int down,
            int unknown) {
        static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0, 0);

        Counts plus(CellState state, int n) {
            return switch (state) {
                case CellState.Waiting _ ->
                        new Counts(
                                waiting + n,
                                reloading,
                                verified,
                                unverified,
                                failed,
                                down,
                                unknown);
                case CellState.Reloading _ ->
                        new Counts(
                                waiting,
                                reloading + n,
                                verified,
                                unverified,
                                failed,
                                down,
                                unknown);
                case CellState.Verified _ ->
                        new Counts(
                                waiting,
                                reloading,
                                verified + n,
                                unverified,
                                failed,
                                down,
                                unknown);
                case CellState.Unverified _ ->
                        new Counts(
                                waiting,
                                reloading,
                                verified,
                                unverified + n,
                                failed,
                                down,
                                unknown);
                case CellState.Failed _ ->
                        new Counts(
                                waiting,
                                reloading,
                                verified,
                                unverified,
                                failed + n,
                                down,
                                unknown);
                case CellState.Down _ ->
                        new Counts(
                                waiting,
                                reloading,
                                verified,
                                unverified,
                                failed,
                                down + n,
                                unknown);
                case CellState.Unknown _ ->
                        new Counts(
                                waiting,
                                reloading,
                                verified,
                                unverified,
                                failed,
                                down,
                                unknown + n);
            };
        }

        Counts changed(Cell old, Cell now) {
            return plus(old.state(), -1).plus(now.state(), 1);
        }

        public int all() {
            return waiting + reloading + verified + unverified + failed + down + unknown;
        }
    }

    private Cells(Row[][] blocks, CellCounts totals) {
        this.blocks = blocks;
        this.totals = totals;
    }

    /// Creates the cells before anything is sent. They are waiting, or unknown if the plan says that the node can't be read.
    static Cells of(ReloadPlan plan) {
        List<Cell> cells =
                plan.nodes().stream()
                        .map(n ->
                                plan.reporting().applies()
                                        ? Cell.WAITING
                                        : n.whyUnreadable().map(Cell::unknown).orElse(Cell.WAITING))
                        .toList();
        int size = plan.mounts().size();
        Counts counts = Counts.NONE;
        for (Cell c : cells) {
            counts = counts.plus(c.state(), 1);
        }
        // All share one row and one block until one of their cells first changes.
        Row[] block = new Row[BLOCK];
        Arrays.fill(block, new Row(cells, counts));
        Row[][] blocks = new Row[size / BLOCK + 1][];
        Arrays.fill(blocks, block);
        return new Cells(blocks, CellCounts.of(cells, size));
    }

    Row row(int mount) {
        return blocks[mount / BLOCK][mount % BLOCK];
    }

    public Cell at(int mount, int node) {
        return row(mount).cells().get(node);
    }

    public Cell at(CellRef place) {
        return at(place.mount(), place.node());
    }

    public Counts counts() {
        return totals.all();
    }

    public Counts countsOf(int node) {
        return totals.ofNode(node);
    }

    public Counts countsOfMount(int mount) {
        return row(mount).counts();
    }

    /// Time of the node's newest evidence, including evidence from before its step began. Null for none.
    public @Nullable Instant latest(int node) {
        return totals.latest(node);
    }

    Cells with(CellRef place, Cell cell) {
        return withAll(List.of(place.mount()), (_, node, old) -> node == place.node() ? cell : old);
    }

    /// Changes every cell of some mounts at once, in linear time. Identity tells what has changed or been copied.
    @SuppressWarnings("ReferenceEquality")
    Cells withAll(Iterable<Integer> mounts, CellChange change) {
        Row[][] next = blocks.clone();
        CellCounts nextTotals = totals.copy();
        for (int m : mounts) {
            Row row = row(m);
            Cell[] cells = row.cells().toArray(Cell[]::new);
            Counts counts = row.counts();
            for (int n = 0; n < cells.length; n++) {
                Cell old = cells[n];
                cells[n] = change.of(m, n, old);
                if (cells[n] != old) {
                    counts = counts.changed(old, cells[n]);
                    nextTotals.change(n, old, cells[n]);
                }
            }

            int block = m / BLOCK;
            if (next[block] == blocks[block]) {
                next[block] = blocks[block].clone();
            }
            next[block][m % BLOCK] = new Row(List.of(cells), counts);
        }
        return new Cells(next, nextTotals);
    }

    @FunctionalInterface
    interface CellChange {
        Cell of(int mount, int node, Cell old);
    }
}
