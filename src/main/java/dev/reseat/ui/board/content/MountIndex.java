package dev.reseat.ui.board.content;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// All rows of the mounts column, numbered from 0, including those in collapsed groups: first the mounts, then the unreadable
/// namespaces. Built in the background in linear time. A set of rows is a bit set, so that drawing counts in microseconds.
public final class MountIndex {
    static final MountIndex NOTHING = new MountIndex(List.of(), List.of());

    private final List<BoardGroup> groups = new ArrayList<>();
    private final List<UnreadableGroup> unread;
    private final List<BoardMount> mounts = new ArrayList<>();
    private final Map<Object, Integer> numbers = new HashMap<>();
    private final Map<PluginName, BitSet> ofPlugin = new HashMap<>();
    private final BitSet problems = new BitSet();
    private final BitSet down = new BitSet();
    private final BitSet withFailedConnection = new BitSet();

    MountIndex(List<BoardGroup> unnumbered, List<UnreadableGroup> unread) {
        this.unread = unread;
        for (BoardGroup g : unnumbered) {
            groups.add(g.after(mounts.size()));
            for (BoardMount m : g.mounts()) {
                int number = mounts.size();
                mounts.add(m);
                numbers.put(m.key(), number);
                add(m.plugin(), number);
                m.asked().forEach(p -> add(p, number));
                problems.set(number, m.problem());
                down.set(number, m.assessed().down());
                withFailedConnection.set(number, m.hasFailedConnection());
            }
        }
        // F8 stops at each collapsible group, and at each namespace of the others
        unread.forEach(g -> problems.set(g.first(), g.folds() ? g.first() + 1 : g.range().to()));
    }

    private void add(PluginName plugin, int number) {
        ofPlugin.computeIfAbsent(plugin, _ -> new BitSet()).set(number);
    }

    public List<BoardGroup> groups() {
        return groups;
    }

    /// The unreadable namespaces by reason, most serious first.
    public List<UnreadableGroup> unread() {
        return unread;
    }

    public CollapsibleRows groupOf(int number) {
        return Stream.concat(groups.stream(), unread.stream())
                .filter(g -> g.range().has(number))
                .findFirst()
                .orElseThrow();
    }

    public int rows() {
        return unread.isEmpty() ? size() : unread.getLast().range().to();
    }

    public boolean byNamespace() {
        return !groups.isEmpty() && groups.getFirst().key().by() == Grouping.NAMESPACE;
    }

    public int size() {
        return mounts.size();
    }

    public BoardMount mount(int number) {
        return mounts.get(number);
    }

    /// Returns the number of a mount, if it is on the board.
    ///
    /// @param key its path; for another namespace also that namespace
    public OptionalInt number(Object key) {
        Integer number = numbers.get(key);
        return number == null ? OptionalInt.empty() : OptionalInt.of(number);
    }

    /// The numbers of a plugin's mounts, and of the engines whose connections use it. Don't modify the set.
    public BitSet of(PluginName plugin) {
        return ofPlugin.getOrDefault(plugin, new BitSet());
    }

    public boolean anyDown(BitSet numbers) {
        return down.intersects(numbers);
    }

    public boolean hasFailedConnection(int number) {
        return withFailedConnection.get(number);
    }

    /// Counts the mounts of a plugin, or the engines whose connections use it, in a range.
    public int count(PluginName plugin, Range range) {
        return range.in(of(plugin)).cardinality();
    }

    /// The stops of F8: the mounts with a problem, then the unreadable namespaces. Don't modify the set.
    public BitSet problems() {
        return problems;
    }

    public int problems(Range range) {
        return range.below(size()).in(problems).cardinality();
    }

    public int down(Range range) {
        return range.in(down).cardinality();
    }

    /// Returns the next row with a problem. Continues at the other end.
    ///
    /// @param from the number to start from; -1 for before the first
    /// @param step 1 for forward, -1 for backward
    public OptionalInt nextProblem(int from, int step) {
        if (problems.isEmpty()) {
            return OptionalInt.empty();
        }
        int next =
                step > 0
                        ? problems.nextSetBit(from + 1)
                        : from < 1 ? -1 : problems.previousSetBit(from - 1);
        return OptionalInt.of(
                next >= 0 ? next : step > 0 ? problems.nextSetBit(0) : problems.length() - 1);
    }
}
