package dev.reseat.ui.board.content;

import dev.reseat.vault.address.Namespace;
import dev.reseat.vault.plugins.PluginType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Groups mounts in linear time, plus the time to sort the groups.
final class Groups {
    private Groups() {}

    /// @param cards the plugins in column order, each with its mounts
    /// @param folds true if groups collapse because there are many mounts; otherwise they are grouped by plugin
    static List<BoardGroup> of(
            Grouping by, List<PluginCard> cards, List<BoardMount> mounts, boolean folds) {
        return switch (by) {
            case NAMESPACE -> byNamespace(mounts, folds);
            case PATH -> folds ? byPath(cards, mounts) : byPlugin(cards, false);
            case PLUGIN -> byPlugin(cards, folds);
        };
    }

    /// Groups in tree order, each namespace before those below it.
    private static List<BoardGroup> byNamespace(List<BoardMount> mounts, boolean folds) {
        Map<Namespace, List<BoardMount>> found =
                mounts.stream()
                        .collect(
                                Collectors.groupingBy(
                                        m -> m.assessed().namespace(),
                                        TreeMap::new,
                                        Collectors.toList()));
        List<BoardGroup> groups = new ArrayList<>();
        found.forEach((namespace, own) ->
                groups.add(
                        BoardGroup.of(
                                new BoardGroup.Key(
                                        Grouping.NAMESPACE, PluginType.SECRET, namespace.label()),
                                own,
                                folds)));
        return groups;
    }

    /// Groups in the order of the plugins, so that no cables cross.
    private static List<BoardGroup> byPlugin(List<PluginCard> cards, boolean folds) {
        List<BoardGroup> groups = new ArrayList<>();
        for (PluginCard card : cards) {
            if (!card.mounts().isEmpty()) {
                PluginName name = card.name();
                groups.add(
                        BoardGroup.of(
                                new BoardGroup.Key(Grouping.PLUGIN, name.type(), name.name()),
                                card.mounts(),
                                folds && card.mounts().size() > BoardGroup.STAYS_OPEN));
            }
        }
        return groups;
    }

    /// Returns the mounts of a type by name. Fast for a single namespace, because those are already sorted.
    private static List<BoardMount> sorted(List<BoardMount> mounts, PluginType type) {
        return mounts.stream()
                .filter(m -> m.path().type() == type)
                .sorted(Comparator.comparing(BoardMount::name))
                .toList();
    }

    /// Groups by path, auth methods before secrets engines. Sorts the groups by their main plugin, so that few cables cross, then
    /// by path.
    private static List<BoardGroup> byPath(List<PluginCard> cards, List<BoardMount> mounts) {
        Map<PluginName, Integer> places = new HashMap<>();
        cards.forEach(c -> places.put(c.name(), places.size()));
        List<BoardGroup> groups = new ArrayList<>();
        for (PluginType type : List.of(PluginType.AUTH, PluginType.SECRET)) {
            List<BoardMount> some = sorted(mounts, type);
            List<String> paths = some.stream().map(BoardMount::name).toList();
            List<BoardGroup> ofType = new ArrayList<>();
            for (PathTree.Range r : PathTree.split(paths, PathTree.useful(mounts.size()))) {
                ofType.add(
                        BoardGroup.of(
                                new BoardGroup.Key(Grouping.PATH, type, r.name()),
                                some.subList(r.from(), r.to()),
                                r.to() - r.from() > BoardGroup.STAYS_OPEN));
            }
            // the sort is stable, so groups with the same plugin stay sorted by path
            ofType.sort(
                    Comparator.comparingInt(
                            g -> places.getOrDefault(g.shares().getFirst().plugin(), 0)));
            groups.addAll(ofType);
        }
        return groups;
    }
}
