package dev.reseat.app;

import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.verdict.AttentionNeeded;
import dev.reseat.screen.Shown;
import dev.reseat.ui.board.BoardClicks;
import dev.reseat.ui.reload.ListedSteps;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.window.Screen;
import dev.reseat.ui.window.fixtures.Clicks;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.Assessment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.IndexedCell;
import javafx.scene.control.Labeled;
import javafx.scene.text.Text;

/// Reads what the window of a [RandomWalk] shows. FX thread only.
record WalkedWindow(App app, Scene scene) {
    private static final Pattern DOWN = Pattern.compile("(?:(\\d+) mounts are|.* is) down.*");

    private static final List<String> HEADER =
            List.of("#window-live", "#window-token-left", "#window-search", "#window-refresh");
    private static final List<String> PLAN =
            List.of("#reload-target", "#reload-scope", "#reload-version", "#reload-pace");

    enum Page {
        DETAILS,
        PLAN,
        RUN,
        NOTHING
    }

    Stream<Node> all(String selector) {
        return scene.getRoot().lookupAll(selector).stream().filter(Shown::visible);
    }

    Optional<Node> find(String selector) {
        return all(selector).findFirst();
    }

    String text(String selector) {
        return find(selector).map(n -> ((Labeled) n).getText()).orElse("");
    }

    /// Returns true if there was such a button to press.
    boolean press(String selector) {
        Optional<Node> button = all(selector).filter(n -> !n.isDisabled()).findFirst();
        button.ifPresent(b -> ((ButtonBase) b).fire());
        return button.isPresent();
    }

    /// Returns where the controls and the cards or rows of the screen are in the window, by their identities.
    Map<Object, Bounds> places() {
        Map<Object, Bounds> places = controls();
        if (find("#board-surface").isPresent()) {
            places.putAll(new BoardClicks(scene.getRoot()).places());
        }
        for (IndexedCell<?> row : find(".row-table").map(Clicks::rows).orElse(List.of())) {
            if (row.getItem() instanceof Row item) {
                Bounds at = row.localToScene(row.getLayoutBounds());
                // a scroll bar may take some of the width
                places.put(
                        item.identity(),
                        new BoundingBox(at.getMinX(), at.getMinY(), 1, at.getHeight()));
            }
        }
        return places;
    }

    /// Returns where the controls of the header and of a plan are, by their IDs. Another selection is another plan.
    private Map<Object, Bounds> controls() {
        Map<Object, Bounds> places = new HashMap<>();
        for (String id : HEADER) {
            // the text of a pill may grow to the left
            find(id).map(WalkedWindow::place)
                    .ifPresent(at ->
                            places.put(
                                    id,
                                    new BoundingBox(
                                            at.getMaxX(), at.getMinY(), 0, at.getHeight())));
        }
        if (state() instanceof ReloadState.Planning(var plan, _)) {
            for (String id : PLAN) {
                // a scroll bar may take some of the width
                find(id).map(WalkedWindow::place)
                        .ifPresent(at ->
                                places.put(
                                        List.of(id, plan.choice().target()),
                                        new BoundingBox(
                                                at.getMinX(), at.getMinY(), 1, at.getHeight())));
            }
        }
        return places;
    }

    private static Bounds place(Node control) {
        return control.localToScene(control.getLayoutBounds());
    }

    Screen screen() {
        return app.model().screenProperty().get();
    }

    Page page() {
        if (find("#details").isPresent()) {
            return Page.DETAILS;
        }
        if (find("#run-page").isPresent()) {
            return Page.RUN;
        }
        return find("#reload-scroll").isPresent() ? Page.PLAN : Page.NOTHING;
    }

    ReloadState state() {
        return app.reload().stateProperty().get();
    }

    Set<MountPath> selected() {
        return app.model().selection().mounts();
    }

    Assessment cluster() {
        return app.model().snapshots().shownProperty().get().orElseThrow();
    }

    /// Returns true once the window has answered the last action. A reload may go on.
    boolean calm() {
        ReloadModel reload = app.reload();
        return state() instanceof ReloadState.Running
                || (!state().underWay()
                        && !app.model().readingProperty().get()
                        && app.model().snapshots().shownProperty().get().isPresent()
                        && (state().run().isPresent() || !reload.planning())
                        && !reload.checkAgain().busyProperty().get()
                        && (ListedSteps.areCurrent(reload) || page() != Page.RUN));
    }

    boolean runStays() {
        return state().underWay()
                || state().run()
                        .filter(view ->
                                AttentionNeeded.after(view.run())
                                        || view.worse()
                                        || !view.damage().none()
                                        || !(app.reload().nextSteps().listedProperty().get().best()
                                                instanceof Recommendation.Nothing))
                        .isPresent();
    }

    boolean showsDetails(DetailsTarget item) {
        return page() == Page.DETAILS
                && app.model().detailsHistory().openedProperty().get().equals(Optional.of(item));
    }

    boolean showsPlan(Set<MountPath> mounts) {
        return page() == Page.PLAN
                && state() instanceof ReloadState.Planning(var plan, _)
                && plan.choice().target() instanceof ReloadTarget.OfMounts(var planned)
                && mounts.equals(Set.copyOf(planned));
    }

    /// Collects how many mounts are down by the cluster's data, the header and the page of a run.
    Set<Integer> countsOfDown() {
        Set<Integer> counts = new TreeSet<>(Set.of(cluster().downEverywhere()));
        for (String words : List.of(text("#window-down"), text("#reload-verdict-title"))) {
            Matcher down = DOWN.matcher(words);
            if (down.matches()) {
                counts.add(down.group(1) == null ? 1 : Integer.parseInt(down.group(1)));
            }
        }
        return counts;
    }

    String describe() {
        return page()
                + " "
                + state().getClass().getSimpleName()
                + ", selected "
                + selected()
                + ", down "
                + countsOfDown()
                + ": "
                + find(".panel").stream()
                        .flatMap(Gallery::visible)
                        .filter(Text.class::isInstance)
                        .map(n -> ((Text) n).getText())
                        .toList();
    }
}
