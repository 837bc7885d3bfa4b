package dev.reseat.ui.reload.history;

import dev.reseat.ui.kit.Page;
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.RunSummary;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.NodeNames;
import java.time.ZoneId;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The Results screen. Shows the current run, a past one, or the list of recent runs.
public final class ResultsView extends VBox implements Page {
    private final ReloadModel model;
    private final HistoryModel history;
    private final ObservableValue<NodeNames> names;
    private final ResultsPane results;
    private final RecentRunsPane recent;
    private final ObservableValue<Boolean> panelInSight;

    /// @param panelInSight true while the side panel shows the verdict
    public ResultsView(
            ReloadModel model,
            HistoryModel history,
            ZoneId zone,
            ObservableValue<Boolean> panelInSight) {
        this.panelInSight = panelInSight;
        this.model = model;
        this.names = model.assessmentProperty().map(NodeNames::of);
        this.history = history;
        this.results = new ResultsPane(zone, history::list);
        this.recent = new RecentRunsPane(model, history);
        setId("reload-evidence");
        getStyleClass().add("page");
        VBox.setVgrow(results, Priority.ALWAYS);
        VBox.setVgrow(recent, Priority.ALWAYS);
        model.shownProperty().subscribe(_ -> show());
        model.stateProperty().map(s -> s.run().isPresent()).subscribe(_ -> show());
        history.shownProperty().subscribe(_ -> show());
        panelInSight.subscribe(_ -> show());
        names.subscribe(_ -> show());
        addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
    }

    private void show() {
        switch (history.shownProperty().get()) {
            case ShownRun.AtNow _ ->
                    model.shownProperty()
                            .get()
                            .ifPresentOrElse(run -> show(run, false), this::showRecent);
            case ShownRun.AtList _ -> showRecent();
            case ShownRun.AtPast(var run) -> show(run.view(), true);
            case ShownRun.Message(String heading, String why) -> {
                results.showMessage(heading, why);
                show(results);
            }
        }
    }

    private void show(RunView run, boolean past) {
        // after Done, the panel has gone on to the next plan
        boolean inPanel =
                panelInSight.getValue()
                        && (past
                                ? !model.stateProperty().get().underWay()
                                : model.stateProperty().get().run().isPresent());
        String when = history.words().when(RunSummary.begun(run));
        results.show(run, when, past, names.getValue(), inPanel);
        show(results);
    }

    private void showRecent() {
        results.clear();
        show(recent);
    }

    private void show(Node pane) {
        if (getChildren().contains(pane)) {
            return;
        }
        boolean held = getScene() != null && TabStops.holds(this, getScene().getFocusOwner());
        getChildren().setAll(pane);
        if (held) {
            focusContent();
        }
    }

    private void pressed(KeyEvent e) {
        boolean old = !(history.shownProperty().get() instanceof ShownRun.AtNow);
        if (e.getCode() == KeyCode.ESCAPE && old && getChildren().contains(results)) {
            history.list();
            e.consume();
        }
    }

    @Override
    public Region node() {
        return this;
    }

    @Override
    public void focusFilter() {
        focusContent();
    }

    @Override
    public void focusContent() {
        if (getChildren().contains(results)) {
            results.focusContent();
        } else {
            recent.focusContent();
        }
    }
}
