package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.BoardMount;
import dev.reseat.ui.board.content.CollapsibleRows;
import dev.reseat.ui.board.content.Range;
import dev.reseat.vault.plugins.MountPath;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The expanded groups and their visible rows. A group first shows ten rows, and more on request.
final class ExpandedGroups {
    private static final int FIRST = 10;

    /// Up to this many hidden rows are shown, because a row that represents them saves too little.
    private static final int REST = 4;

    private static final int STEP = 40;
    private static final int AROUND = 5;

    /// Number of visible connections if an engine has many.
    private static final int SOME = 3;

    private final Map<Object, Range> rows = new HashMap<>();
    private final Set<MountPath> engines = new HashSet<>();

    /// Returns the visible rows of a group; empty while it is collapsed.
    Optional<Range> rows(CollapsibleRows group) {
        if (!group.folds()) {
            return Optional.of(new Range(0, group.size()));
        }
        return Optional.ofNullable(rows.get(group.key())).map(r -> whole(r, group.size()));
    }

    /// Adds the first or last rows if hiding them would save too little.
    private static Range whole(Range shown, int size) {
        int from = shown.from() <= REST ? 0 : Math.min(shown.from(), size);
        int to = size - shown.to() <= REST ? size : shown.to();
        return new Range(from, Math.max(from, to));
    }

    void unfold(CollapsibleRows group) {
        rows.put(group.key(), new Range(0, FIRST));
    }

    /// Collapses a group. Returns true if it was expanded.
    boolean fold(Object key) {
        return rows.remove(key) != null;
    }

    /// Shows more rows before or after the visible ones of a group, each time more than before.
    void more(CollapsibleRows group, boolean before) {
        rows(group)
                .ifPresent(r -> {
                    int step = Math.max(STEP, r.size() * 2);
                    rows.put(
                            group.key(),
                            before
                                    ? new Range(Math.max(0, r.from() - step), r.to())
                                    : new Range(r.from(), Math.min(group.size(), r.to() + step)));
                });
    }

    /// Shows a row and its neighbors, unless it is already visible.
    void reveal(CollapsibleRows group, int row) {
        if (rows(group).filter(r -> r.has(row)).isEmpty()) {
            rows.put(
                    group.key(),
                    row < FIRST
                            ? new Range(0, FIRST)
                            : new Range(row - AROUND, Math.min(group.size(), row + AROUND)));
        }
    }

    int connections(BoardMount engine) {
        int all = engine.connections().size();
        return all <= SOME + 2 || engines.contains(engine.path()) ? all : SOME;
    }

    /// Returns true if an engine shows all of its many connections.
    boolean all(BoardMount engine) {
        return engine.connections().size() > SOME + 2 && engines.contains(engine.path());
    }

    /// Switches between all connections of an engine and the first ones.
    void turn(BoardMount engine) {
        if (!engines.remove(engine.path())) {
            engines.add(engine.path());
        }
    }

    void foldAll() {
        rows.clear();
        engines.clear();
    }
}
