package dev.reseat.ui.board.model;

import dev.reseat.ui.board.content.MountIndex;
import dev.reseat.ui.board.content.PluginName;
import dev.reseat.ui.board.content.Range;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.runstate.StatusCounts;
import dev.reseat.ui.state.PlanPlaces;
import dev.reseat.ui.state.RunView;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The mounts on the board by their state in a reload. Computed once for each event, so that drawing only counts bits.
final class RunRows {
    private final MountIndex all;
    private final Map<CellStatus, BitSet> rows = new EnumMap<>(CellStatus.class);

    /// The mounts that a stopped run has reloaded on only some of their nodes.
    private final BitSet unfinished = new BitSet();

    /// The engines that an ended run has reloaded without ending the failure of one of their connections.
    private final BitSet unmended = new BitSet();

    /// The number on the board of each mount in a plan; negative if it isn't there.
    record Numbers(MountIndex all, List<Integer> ofMounts) {
        static Numbers of(MountIndex all, PlanPlaces places) {
            Integer[] numbers = new Integer[places.mounts().size()];
            places.mounts().forEach((path, m) -> numbers[m] = all.number(path).orElse(-1));
            return new Numbers(all, List.of(numbers));
        }
    }

    RunRows(Numbers numbers, RunView view) {
        this.all = numbers.all();
        for (int m = 0; m < view.mounts().size(); m++) {
            int number = numbers.ofMounts().get(m);
            CellStatus status = view.mounts().get(m);
            if (number >= 0) {
                rows.computeIfAbsent(status, _ -> new BitSet()).set(number);
                if (status == CellStatus.NOT_RELOADED && view.run().touched(m)) {
                    unfinished.set(number);
                }
                if (status.done() && view.over() && all.hasFailedConnection(number)) {
                    unmended.set(number);
                }
            }
        }
    }

    /// The numbers of the mounts in a state. Don't modify the set.
    BitSet in(CellStatus status) {
        return rows.getOrDefault(status, new BitSet());
    }

    /// Returns true if a mount has gone down since its reload.
    boolean anyDoneIsDown() {
        return rows.entrySet().stream()
                .anyMatch(e -> e.getKey().done() && all.anyDown(e.getValue()));
    }

    /// Counts the mounts in a range, or only those of one plugin.
    StatusCounts count(Range range, Optional<PluginName> plugin) {
        StatusCounts counts = new StatusCounts();
        rows.forEach((status, numbers) ->
                counts.add(status, some(numbers, range, plugin).cardinality()));
        return counts;
    }

    boolean anyUnfinished(Range range, Optional<PluginName> plugin) {
        return !unfinished.isEmpty() && !some(unfinished, range, plugin).isEmpty();
    }

    boolean anyUnmended(Range range, Optional<PluginName> plugin) {
        return !unmended.isEmpty() && !some(unmended, range, plugin).isEmpty();
    }

    private BitSet some(BitSet numbers, Range range, Optional<PluginName> plugin) {
        BitSet some = range.in(numbers);
        plugin.ifPresent(p -> some.and(range.in(all.of(p))));
        return some;
    }
}
