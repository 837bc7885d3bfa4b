package dev.reseat.ui.board.content;

import dev.reseat.ui.text.MountTrouble;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Mounts that stand together and may collapse into one row.
///
/// @param mounts never empty, by path
/// @param first number of mounts on the board before it
/// @param shares the plugins of its mounts, largest share first
/// @param below the plugins of their database connections, largest share first
public record BoardGroup(
        Key key,
        List<BoardMount> mounts,
        int first,
        List<Share> shares,
        List<Share> below,
        boolean folds)
        implements CollapsibleRows {
    /// Groups up to this size stay expanded, because collapsing them saves too little.
    static final int STAYS_OPEN = 3;

    /// Identifies the group across snapshots.
    ///
    /// @param name the plugin's name or the common start of the paths
    public record Key(Grouping by, PluginType type, String name) {}

    /// The part of a group that belongs to one plugin.
    public record Share(PluginName plugin, int count, MountTrouble trouble) {
        static List<Share> ofPlugins(Stream<PluginName> plugins) {
            return sum(plugins.map(p -> new Share(p, 1, MountTrouble.NONE)));
        }

        static List<Share> sum(Stream<Share> single) {
            Map<PluginName, Share> sums = new LinkedHashMap<>();
            single.forEach(s -> sums.merge(s.plugin, s, Share::plus));
            return sums.values().stream()
                    .sorted(Comparator.comparingInt(Share::count).reversed())
                    .toList();
        }

        private Share plus(Share o) {
            return new Share(plugin, count + o.count, trouble.plus(o.trouble));
        }
    }

    static BoardGroup of(Key key, List<BoardMount> mounts, boolean folds) {
        return new BoardGroup(
                key,
                List.copyOf(mounts),
                0,
                Share.sum(mounts.stream().map(m -> new Share(m.plugin(), 1, m.trouble()))),
                Share.ofPlugins(mounts.stream().flatMap(BoardMount::asked)),
                folds);
    }

    BoardGroup after(int before) {
        return new BoardGroup(key, mounts, before, shares, below, folds);
    }

    @Override
    public Range range() {
        return new Range(first, first + mounts.size());
    }

    @Override
    public String name() {
        return key.name();
    }

    @Override
    public Element row(int place) {
        return new Element.OfMount(this, place);
    }

    @Override
    public MountTrouble trouble() {
        return shares.stream().map(Share::trouble).reduce(MountTrouble.NONE, MountTrouble::plus);
    }

    @Override
    public Optional<PluginName> plugin() {
        return shares.size() == 1 ? Optional.of(shares.getFirst().plugin()) : Optional.empty();
    }

    @Override
    public List<MountPath> paths(Range rows) {
        return BoardMount.paths(mounts.subList(rows.from(), rows.to()));
    }
}
