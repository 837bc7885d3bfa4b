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
    private final CellCounts tally;

    /// The cells of one mount, by node. Runs share the rows that no event between them changed.
    record Row(List<Cell> cells, Counts counts) {}

    /// Number of cells in each state.
    public record Counts(
            int waiting, int reloading, int proved, int done, int failed, int down, int unseen) {
        static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0, 0);

        Counts plus(CellState state, int n) {
            return switch (state) {
                case CellState.Waiting _ ->
                        new Counts(waiting + n, reloading, proved, done, failed, down, unseen);
                case CellState.Reloading _ ->
                        new Counts(waiting, reloading + n, proved, done, failed, down, unseen);
                case CellState.Verified _ ->
                        new Counts(waiting, reloading, proved + n, done, failed, down, unseen);
                case CellState.Unverified _ ->
                        new Counts(waiting, reloading, proved, done + n, failed, down, unseen);
                case CellState.Failed _ ->
                        new Counts(waiting, reloading, proved, done, failed + n, down, unseen);
                case CellState.Down _ ->
                        new Counts(waiting, reloading, proved, done, failed, down + n, unseen);
                case CellState.Unknown _ ->
                        new Counts(waiting, reloading, proved, done, failed, down, unseen + n);
            };
        }

        Counts changed(Cell old, Cell now) {
            return plus(old.state(), -1).plus(now.state(), 1);
        }

        public int all() {
            return waiting + reloading + proved + done + failed + down + unseen;
        }
    }

    private Cells(Row[][] blocks, CellCounts tally) {
        this.blocks = blocks;
        this.tally = tally;
    }

    /// Creates the cells before anything is sent. They are waiting, or not seen if the plan says that the node can't be
    /// read.
    static Cells of(ReloadPlan plan) {
        List<Cell> cells =
                plan.nodes().stream()
                        .map(n -> n.cannotBeSeen().map(Cell::unseen).orElse(Cell.WAITING))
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
        return tally.all();
    }

    public Counts countsOf(int node) {
        return tally.ofNode(node);
    }

    public Counts countsOfMount(int mount) {
        return row(mount).counts();
    }

    /// Number of mounts that are proved or done without proof at every node.
    public int mountsDone() {
        return tally.mountsDone();
    }

    /// Time of the node's newest evidence, including evidence from before its step began. Null for none.
    public @Nullable Instant latest(int node) {
        return tally.latest(node);
    }

    Cells with(CellRef place, Cell cell) {
        return withAll(List.of(place.mount()), (_, node, old) -> node == place.node() ? cell : old);
    }

    /// Changes every cell of some mounts at once, in linear time. Identity tells what has changed or been copied.
    @SuppressWarnings("ReferenceEquality")
    Cells withAll(Iterable<Integer> mounts, CellChange change) {
        Row[][] next = blocks.clone();
        CellCounts total = tally.copy();
        for (int m : mounts) {
            Row row = row(m);
            Cell[] cells = row.cells().toArray(Cell[]::new);
            Counts counts = row.counts();
            for (int n = 0; n < cells.length; n++) {
                Cell old = cells[n];
                cells[n] = change.of(m, n, old);
                if (cells[n] != old) {
                    counts = counts.changed(old, cells[n]);
                    total.change(n, old, cells[n]);
                }
            }
            total.changeMount(row.counts(), counts);
            int block = m / BLOCK;
            if (next[block] == blocks[block]) {
                next[block] = blocks[block].clone();
            }
            next[block][m % BLOCK] = new Row(List.of(cells), counts);
        }
        return new Cells(next, total);
    }

    @FunctionalInterface
    interface CellChange {
        Cell of(int mount, int node, Cell old);
    }
}
