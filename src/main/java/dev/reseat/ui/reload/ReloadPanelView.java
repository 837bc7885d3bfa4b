package dev.reseat.ui.reload;

import dev.reseat.reload.ReloadPlan;
import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.ui.kit.Badge;
import dev.reseat.ui.kit.EmptyState;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.reload.model.OpenedRun;
import dev.reseat.ui.reload.model.PanelHost;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.reload.model.RunSituation;
import dev.reseat.ui.reload.plan.PlanSummary;
import dev.reseat.ui.reload.plan.PlanView;
import dev.reseat.ui.reload.run.RunPage;
import dev.reseat.ui.runstate.CellStatus;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The Reload panel: the plan for the selected mounts, the current run, or once that has ended, a past one that is open on the
/// Results screen.
public final class ReloadPanelView extends VBox {
    private final Label title = PanelWidgets.words("");
    private final Badge badge = new Badge();

    private final StackPane body = new StackPane();
    private final EmptyState empty = new EmptyState(Icon.RELOAD);
    private final ReloadModel model;
    private final ObservableValue<Optional<OpenedRun.Shown>> past;
    private final Hyperlink clear;
    private final PlanView plan;
    private final RunPage page;
    private Node shown = empty;
    private boolean focusesPlan;

    /// @param opened the past run that the user has opened
    /// @param elsewhere true unless that screen is shown
    public ReloadPanelView(
            ReloadModel model,
            OpenedRun opened,
            PanelHost host,
            ObservableValue<Boolean> elsewhere) {
        this.model = model;
        this.past =
                opened.openedProperty()
                        .flatMap(run -> elsewhere.map(away -> away ? Optional.empty() : run));
        this.clear = PanelWidgets.link("reload-clear", Messages.text("reload.clear"), model::clear);
        this.plan = new PlanView(model, host);
        this.page = new RunPage(model, opened, host, elsewhere);
        setId("reload-panel");
        title.setId("reload-title");
        title.getStyleClass().add("page-title");
        title.setMinWidth(0);
        badge.setId("reload-badge");

        empty.show(Messages.text("panel.empty"), Messages.text("panel.empty.advice"));
        HBox heading = PanelWidgets.row("panel-heading", title, PanelWidgets.space(), badge, clear);
        body.getChildren().setAll(empty);
        Visibility.show(clear, false);
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().setAll(heading, body);
        model.stateProperty().subscribe(_ -> show());
        past.subscribe(_ -> show());
        model.connectionProperty().addListener((_, _, _) -> showRun());
        model.checkAgain().busyProperty().addListener((_, _, _) -> showRun());
        // the way back depends on what the mounts are set to since the run
        model.assessmentProperty().subscribe(_ -> showRun());
        model.nextSteps().listedProperty().subscribe(this::showRun);
        model.nextSteps().readingProperty().subscribe(_ -> showRun());
    }

    private Optional<RunSituation> run() {
        ReloadState state = model.stateProperty().get();
        return past.getValue()
                .filter(_ -> !state.underWay())
                .map(p -> situation(p.view(), true, p.checked()))
                .or(() -> state.run().map(r -> situation(r, false, true)));
    }

    private RunSituation situation(RunView run, boolean past, boolean known) {
        boolean here = model.reaches(run.run().plan());
        return new RunSituation(
                run,
                past,
                known,
                here,
                model.checkAgain().busyProperty().get(),
                model.assessmentProperty().get(),
                here && run.over() ? model.nextSteps().of(run.run(), known) : NextSteps.NONE,
                model.nextSteps().nodesLeft());
    }

    private void showRun() {
        if (shown.equals(page)) {
            show();
        }
    }

    private void show() {
        Optional<RunSituation> run = run();
        if (run.isPresent()) {
            show(run.get());
            return;
        }
        switch (model.stateProperty().get()) {
            case ReloadState.Planning p -> show(p.plan(), p.trouble(), false);
            case ReloadState.Confirming c -> show(c.plan(), "", false);
            case ReloadState.Starting s -> show(s.plan(), "", true);
            case ReloadState.Nothing _, ReloadState.Running _, ReloadState.Ended _ -> {
                PanelWidgets.shorten(title, Messages.text("reload.title"), NodeNames.WHOLE);
                Visibility.show(badge, false);
                show(empty);
            }
        }
    }

    private void show(RunSituation run) {
        PanelWidgets.shorten(title, PlanSummary.run(run.run().plan()), run.names());
        BadgeText text = run.past() || run.view().over() ? run.view().badge() : running(run);
        badge.show(text.word(), text.tone());
        Visibility.show(badge, !run.view().worse());
        page.show(run);
        show(page);
    }

    /// A step-down, and a change of the catalog or of connections, reloads no mount.
    private static BadgeText running(RunSituation run) {
        CellStatus status = CellStatus.RELOADING;
        boolean reloads = !run.run().plan().mounts().isEmpty();
        return new BadgeText(
                reloads ? status.word() : Messages.text("reload.inProgress"), status.tone(), "");
    }

    private void show(ReloadPlan shown, String trouble, boolean busy) {
        PanelWidgets.shorten(title, PlanSummary.title(shown), model.names());
        Visibility.show(badge, false);
        if (busy && holdsFocus()) {
            // the button will be disabled, and a second Enter must do nothing
            requestFocus();
        }
        plan.show(shown, trouble, busy);
        show(plan);
        if (focusesPlan) {
            focusButton();
        }
    }

    /// Hides what was shown instead of removing it, because the toolkit would style all of it anew at the next selection.
    private void show(Node node) {
        if (!node.equals(shown)) {
            boolean begins = node.equals(page) && model.stateProperty().get().underWay();
            if (begins || holdsFocus()) {
                // otherwise the focus would move to the first button in the window
                requestFocus();
            }
            Visibility.show(shown, false);
            Visibility.show(node, true);
            if (!body.getChildren().contains(node)) {
                body.getChildren().add(node);
            }
            shown = node;
            Visibility.show(clear, node.equals(plan));

            plan.toTop();
        }
    }

    /// `isFocusWithin` would also count the cursor of a list that lacks the focus.
    private boolean holdsFocus() {
        return getScene() != null && TabStops.holds(this, getScene().getFocusOwner());
    }

    /// Focuses the button of the plan or run. Waits for a plan that is still being made.
    public void focusButton() {
        focusesPlan = false;
        if (shown.equals(plan)) {
            plan.focusButton();
        } else if (shown.equals(page)) {
            page.focusButton();
        } else {
            focusesPlan = model.planning();
        }
    }
}
