package dev.reseat.ui.board;

import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.board.content.BoardGroup;
import dev.reseat.ui.board.content.Element;
import dev.reseat.ui.board.content.Grouping;
import dev.reseat.ui.board.model.BoardColumn;
import dev.reseat.ui.board.model.BoardModel;
import dev.reseat.ui.board.model.BoardState;
import dev.reseat.ui.state.CurrentSnapshot;
import dev.reseat.ui.state.DetailsHistory;
import dev.reseat.ui.state.OtherNamespace;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.state.Threads;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.snapshot.AllNamespaces;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Boards that run everything at once on the calling thread, without a toolkit.
public final class Boards {
    public static final Threads HERE = new Threads(Runnable::run, Runnable::run);

    private Boards() {}

    public static BoardState of(ClusterSnapshot snapshot) {
        return of(snapshot, new DetailsHistory());
    }

    public static BoardState of(ClusterSnapshot snapshot, DetailsHistory opening) {
        return of(snapshot, opening, new CurrentSnapshot(HERE));
    }

    /// Creates a board that also shows later snapshots from `snapshots`.
    public static BoardState of(
            ClusterSnapshot snapshot, DetailsHistory opening, CurrentSnapshot snapshots) {
        BoardModel model =
                new BoardModel(
                        new Selection(),
                        snapshots,
                        FakeServices.of(HERE, Clock.systemUTC()),
                        opening);
        snapshots.publish(snapshot);
        BoardState board = new BoardState(model, () -> {});
        model.shownProperty().addListener((_, _, _) -> board.renew());
        model.settings().denseProperty().addListener((_, _, _) -> board.renew());
        return board;
    }

    /// Creates a board with mounts of other namespaces only.
    ///
    /// @param gone receives the namespaces that it switches to
    public static BoardState ofAll(AllNamespaces read, Consumer<OtherNamespace> gone) {
        ClusterSnapshot full = SampleCluster.full();
        return ofAll(
                full.withSecrets(new Part.Awaited<>()).withAuths(new Part.Awaited<>()), read, gone);
    }

    public static BoardState ofAll(
            ClusterSnapshot here, AllNamespaces read, Consumer<OtherNamespace> gone) {
        CurrentSnapshot snapshots = new CurrentSnapshot(HERE);
        BoardState board = of(here, new DetailsHistory(), snapshots);
        snapshots.mounts().onGo(gone);
        snapshots.mounts().wantAll(true);
        snapshots.mounts().showAll(Optional.of(read));
        return board;
    }

    /// Finds an element by its identity, such as the path of a mount.
    public static Element element(BoardState board, Object key) {
        return board.scrolled().plan().slot(key).orElseThrow().element();
    }

    public static void group(BoardState board, Grouping by) {
        board.model().settings().groupingProperty().set(by.place());
    }

    public static BoardGroup group(BoardState board, String name) {
        return board.model().picture().all().groups().stream()
                .filter(g -> g.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// Lists the names in the mounts column. Group rows are in brackets, rows that represent hidden ones in braces.
    public static List<String> column(BoardState board) {
        BoardColumn lane = board.scrolled().plan().mounts();
        List<String> names = new ArrayList<>();
        for (int i = 0; i < lane.size(); i++) {
            names.add(
                    switch (lane.get(i).element()) {
                        case Element.OfGroup g -> "[" + g.label() + "]";
                        case Element.OfMore r ->
                                "{" + r.rows().size() + " " + r.group().name() + "}";
                        case Element e -> e.label();
                    });
        }
        return names;
    }

    public static String focus(BoardState board) {
        return board.focused().map(Element::label).orElse("nothing");
    }
}
