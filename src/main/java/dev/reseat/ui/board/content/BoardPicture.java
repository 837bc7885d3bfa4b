package dev.reseat.ui.board.content;

import dev.reseat.ui.state.RunView;
import dev.reseat.ui.state.SnapshotAge;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.ui.text.Notice;
import dev.reseat.ui.text.UnreadableNamespace;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import dev.reseat.vault.snapshot.Assessment.Assessed;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The content of the board: plugins with their mounts, and nodes.
///
/// @param all the mounts that match the filter, in order, and the unreadable namespaces
/// @param namespaces number of known namespaces, if all are shown
/// @param assessment what it was made from; empty without a connection
/// @param counts number of mounts per facet, regardless of the typed filter, in the order of [MountFilter]
/// @param connectionsBefore when the oldest connection was read, if noticeably before the rest
/// @param parts number of hidden mounts that are part of the server and never reloaded; 0 while a filter is active
public record BoardPicture(
        List<PluginCard> plugins,
        MountIndex all,
        int namespaces,
        Optional<Assessment> assessment,
        List<Integer> counts,
        Optional<Instant> connectionsBefore,
        int parts) {
    public static final BoardPicture NOTHING =
            new BoardPicture(
                    List.of(),
                    MountIndex.NOTHING,
                    0,
                    Optional.empty(),
                    MountFilter.BUTTONS.stream().map(_ -> 0).toList(),
                    Optional.empty(),
                    0);

    /// With more mounts than this, groups collapse.
    public static final int FOLDS_ABOVE = 60;

    /// The user's filter and grouping. A mount must contain all words of the typed filter.
    public record Settings(String filter, MountFilter facet, Grouping by) {}

    /// Filters and groups the assessed mounts in linear time.
    ///
    /// @param run the shown reload; its mounts stay until the user closes it, whatever the facet
    public static BoardPicture of(Assessment assessment, Settings settings, Optional<RunView> run) {
        ClusterSnapshot snapshot = assessment.snapshot();
        CatalogRows catalog = CatalogRows.of(snapshot.catalog());
        BoardConnections connections = BoardConnections.of(assessment, catalog);
        FilterWords words = FilterWords.of(settings.filter());
        Set<MountPath> planned = run.map(r -> r.places().mounts().keySet()).orElse(Set.of());
        List<BoardMount> mounts = mounts(assessment, catalog, connections);
        List<BoardMount> shown =
                mounts.stream()
                        .filter(m -> settings.facet().holds(m.assessed()) || isPlanned(m, planned))
                        .flatMap(m -> m.matching(words).stream())
                        .toList();
        List<PluginCard> plugins =
                new PluginCards(catalog, connections)
                        .of(
                                shown,
                                words,
                                !settings.facet().main() || settings.facet() == MountFilter.ALL);
        List<UnreadableNamespace> unread =
                assessment.all().map(UnreadableNamespace::of).orElse(List.of());
        boolean whole = settings.facet() == MountFilter.ALL && words.nothing();
        return new BoardPicture(
                plugins,
                new MountIndex(
                        Groups.of(settings.by(), plugins, shown, shown.size() > FOLDS_ABOVE),
                        UnreadableGroup.of(shown.size(), unread, words)),
                assessment.all().map(a -> a.namespaces().size()).orElse(0),
                Optional.of(assessment),
                MountFilter.BUTTONS.stream()
                        .map(f -> (int) mounts.stream().filter(m -> f.holds(m.assessed())).count())
                        .toList(),
                SnapshotAge.of(snapshot)
                        .connectionsBefore()
                        .filter(_ -> shown.stream().anyMatch(m -> !m.connections().isEmpty())),
                whole ? assessment.mounts().size() - mounts.size() : 0);
    }

    private static boolean isPlanned(BoardMount mount, Set<MountPath> planned) {
        return planned.contains(mount.path()) && !mount.assessed().elsewhere();
    }

    /// Returns the mounts without those that are part of the server, unless they are down.
    private static List<BoardMount> mounts(
            Assessment assessment, CatalogRows catalog, BoardConnections connections) {
        List<BoardMount> mounts = new ArrayList<>();
        for (Assessed a : assessment.mounts()) {
            if (!a.hidden()) {
                String newest = PluginVersions.newest(catalog.of(PluginName.of(a.mount())));
                BoardMount mount = BoardMount.of(a, newest, assessment.all().isPresent());
                mounts.add(a.elsewhere() ? mount : connections.above(mount));
            }
        }
        return mounts;
    }

    public String emptyText() {
        return assessment.map(a -> Notice.noMounts(a.snapshot())).orElse("");
    }
}
