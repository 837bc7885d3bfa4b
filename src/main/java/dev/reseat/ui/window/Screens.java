package dev.reseat.ui.window;

import dev.reseat.ui.board.BoardView;
import dev.reseat.ui.kit.Lazy;
import dev.reseat.ui.kit.Page;
import dev.reseat.ui.namespaces.AllNamespacesBar;
import dev.reseat.ui.state.Selection;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.table.view.TablePage;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/// Shows one screen at a time. Creates each on first use.
final class Screens extends StackPane {
    private final WindowModel model;
    private final ReloadFeature reload;
    private final Lazy<BoardView> board;
    private final Lazy<Page> mounts;
    private final Lazy<Page> plugins;
    private final Lazy<Page> nodes;
    private final AllNamespacesBar allNamespaces;

    Screens(WindowModel model, ReloadFeature reload) {
        this.model = model;
        this.reload = reload;
        this.board = new Lazy<>(this::board);
        Optional<Selection> selection = Optional.of(model.selection());
        this.mounts = new Lazy<>(() -> table(Screen.MOUNTS, model.mounts().table(), selection));
        this.plugins = new Lazy<>(() -> table(Screen.PLUGINS, model.plugins().table(), selection));
        this.nodes = new Lazy<>(() -> table(Screen.NODES, model.nodes().table(), Optional.empty()));
        this.allNamespaces = new AllNamespacesBar(model.navigation().all());
        setMinSize(0, 0);
        setAlignment(Pos.TOP_LEFT);
        model.screenProperty().subscribe(this::show);
        model.whenFound(item -> page().moveCursorTo(item));
        // The split pane adds the screens to the window only in its first layout.
        sceneProperty()
                .subscribe(scene -> {
                    if (scene != null) {
                        page().focusContent();
                    }
                });
    }

    private BoardView board() {
        Runnable openResults = () -> model.go(Screen.RESULTS);
        return new BoardView(
                model.board(), reload.reload()::done, openResults, reload.panelInSight());
    }

    /// @param selection the selected mounts; empty if the rows have none
    private <R extends Row> Page table(
            Screen screen, TableModel<R> table, Optional<Selection> selection) {
        return new TablePage<>(
                screen.label(),
                screen.icon(),
                table,
                selection,
                model.detailsHistory(),
                model.snapshots());
    }

    private void show(Screen place) {
        Page page = page(place);
        Region shown = page.node();
        shown.setMinWidth(0);
        boolean ofMounts = place == Screen.BOARD || place == Screen.MOUNTS;
        if (ofMounts && shown instanceof Pane pane && !pane.equals(allNamespaces.getParent())) {
            // at the bottom, where it moves nothing
            pane.getChildren().add(allNamespaces);
        }
        getChildren().setAll(shown);
        page.focusContent();
    }

    Page page() {
        return page(model.screenProperty().get());
    }

    private Page page(Screen place) {
        return switch (place) {
            case BOARD -> board.get();
            case MOUNTS -> mounts.get();
            case PLUGINS -> plugins.get();
            case NODES -> nodes.get();
            case RESULTS -> reload.results();
        };
    }

    /// Shows the next mount with a problem on the board.
    ///
    /// @param step 1 for forward, -1 for backward
    void nextProblem(int step) {
        model.go(Screen.BOARD);
        board.get().nextProblem(step);
    }

    void tick() {
        board.ifMade().ifPresent(BoardView::tick);
    }
}
