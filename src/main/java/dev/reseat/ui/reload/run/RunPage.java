package dev.reseat.ui.reload.run;

import dev.reseat.reload.adviser.NextSteps;
import dev.reseat.reload.adviser.Recommendation;
import dev.reseat.reload.execute.CheckAgain;
import dev.reseat.reload.memory.FollowUp;
import dev.reseat.reload.state.StepState;
import dev.reseat.text.Plurals;
import dev.reseat.ui.kit.ClickGuard;
import dev.reseat.ui.kit.Fold;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.CardStack;
import dev.reseat.ui.kit.card.CardView;
import dev.reseat.ui.kit.card.StickyLine;
import dev.reseat.ui.kit.popup.TabStops;
import dev.reseat.ui.reload.model.OpenedRun;
import dev.reseat.ui.reload.model.PanelHost;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.RunSituation;
import dev.reseat.ui.reload.plan.MountList;
import dev.reseat.ui.runstate.NodeFact;
import dev.reseat.ui.state.RunView;
import dev.reseat.ui.text.Messages;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/// The page of a run: headline, nodes, what to do, mounts and details. The same while it runs, after its end and from the history.
public final class RunPage extends VBox {
    /// Limits the mounts and the request IDs under *Details*.
    private static final int LINES = 12;

    /// Limits the lines of nodes. One more node takes no more room than the line that would count it.
    private static final int NODES = 6;

    /// The list of mounts has states in place of versions.
    private static final PseudoClass STATES = PseudoClass.getPseudoClass("states");

    private final ReloadModel model;
    private final OpenedRun opened;
    private final RunActions actions;
    private final ZoneId zone;
    private final CardView headline = new CardView("reload-verdict");
    private final Label facts = PanelWidgets.muted("");
    private final RunHead head = new RunHead(headline, facts);
    private final NodeBars nodes = new NodeBars(this::selectNode);
    private final Label otherNodes = PanelWidgets.muted("");
    private final VBox progress;
    private final CardStack cards = new CardStack("run-cards", headline::requestFocus);
    private final ClickGuard guard = new ClickGuard(cards);
    private final MountList mounts = new MountList("run-mounts");
    private final CardStack offers = new CardStack("run-cards", headline::requestFocus);
    private final CardStack folded = new CardStack("reload-parts", headline::requestFocus);

    private final Fold details;
    private final ScrollPane scroll;
    private final StickyLine stickyButton;
    private final Label stopWords = PanelWidgets.muted("");
    private final Label waiting = PanelWidgets.muted("");
    private final Button stop = new Button(Messages.text("reload.stop"));
    private final Button unwatch = new Button(Messages.text("reload.unwatch"));
    private final Button check;
    private final ReportMenu report;
    private final Button done;
    private final Timeline tick = new Timeline(new KeyFrame(Duration.seconds(1), _ -> showFacts()));
    private @Nullable RunSituation now;
    private int selectedNode = -1;

    /// The recommendation that the buttons showed last; null if the user expects a new one.
    private @Nullable Recommendation offered;

    /// @param opened the past run that may be shown instead of the current one
    /// @param elsewhere true unless that screen is shown
    public RunPage(
            ReloadModel model,
            OpenedRun opened,
            PanelHost host,
            ObservableValue<Boolean> elsewhere) {
        this.model = model;
        this.opened = opened;
        this.actions =
                new RunActions(
                        this::follow, this::checkAgain, host::go, opened::open, host::copying);
        this.zone = model.clock().getZone();
        facts.setId("reload-run-scope");
        Visibility.whileNotEmpty(facts);
        Visibility.whileNotEmpty(otherNodes);
        progress = PanelWidgets.column("run-nodes", nodes, otherNodes);

        progress.setId("reload-progress");
        mounts.setAccessibleText(Messages.text("run.mounts"));
        Hyperlink results =
                PanelWidgets.link(
                        "reload-to-evidence", Messages.text("run.results"), host::showResults);
        elsewhere.subscribe(away -> Visibility.show(results, away));
        details =
                Fold.details(
                        "run-evidence", () -> PanelWidgets.column("reload-parts", folded, results));
        scroll =
                PanelWidgets.scroll(
                        PanelWidgets.column(
                                "reload-body",
                                PanelWidgets.column("run-nodes", head, progress),
                                cards,
                                mounts,
                                offers,
                                details));
        scroll.setId("run-page");
        stickyButton = new StickyLine(scroll, nodes);
        VBox.setVgrow(scroll, Priority.ALWAYS);
        check = PanelWidgets.button("reload-check-again", "", this::checkAgain);
        report =
                new ReportMenu(
                        model.report(), () -> Optional.ofNullable(now).map(RunSituation::view));
        done = PanelWidgets.button("reload-done", Messages.text("reload.done"), this::close);
        getChildren().setAll(scroll, footer());

        tick.setCycleCount(Animation.INDEFINITE);
        model.selectedProperty().subscribe(_ -> showWaiting());
    }

    private VBox footer() {
        stop.setId("reload-stop");
        stop.setOnAction(_ -> asked(Messages.text("reload.stop.asked"), model::stopAfterThisStep));
        PanelWidgets.explain(stop, Messages.text("reload.stop.why"));
        unwatch.setId("reload-unwatch");
        PanelWidgets.explain(unwatch, Messages.text("reload.unwatch.why"));
        unwatch.setOnAction(_ -> asked(Messages.text("reload.unwatch.asked"), model::stopWatching));
        stopWords.setId("reload-stop-words");
        waiting.setId("reload-waiting");
        Visibility.whileNotEmpty(waiting);
        HBox buttons =
                PanelWidgets.row(
                        "reload-buttons", stop, unwatch, check, report, PanelWidgets.space(), done);
        return PanelWidgets.column("reload-footer", stopWords, waiting, buttons);
    }

    private void asked(String label, Runnable action) {
        stopWords.setText(label);
        action.run();
        show();
    }

    public void show(RunSituation shown) {
        RunSituation before = now;
        now = shown;
        if (before == null || !before.view().isSameRun(shown.view())) {
            selectedNode = -1;
            offered = null;
            stopWords.setText("");
            details.open(false);
            scroll.setVvalue(0);
        } else if (shown.view().over() && !before.view().over() && !holdsFocus(details)) {
            scroll.setVvalue(0);
        }
        show();
        guardSteps(shown.next());
    }

    /// A newer snapshot or check can put another step where the user is about to click.
    private void guardSteps(NextSteps next) {
        if (next.offers().isEmpty() && next.best() instanceof Recommendation.Nothing) {
            return;
        }
        if (offered != null && !offered.equals(next.best())) {
            guard.hold(List.copyOf(cards.lookupAll(".button")));
        }
        offered = next.best();
    }

    private boolean holdsFocus(Parent part) {
        return getScene() != null && TabStops.holds(part, getScene().getFocusOwner());
    }

    private void show() {
        RunSituation shown = now;
        if (shown == null) {
            return;
        }
        RunCards page = new RunCards(shown, zone, actions);
        headline.show(WiderDamage.headline(shown).orElseGet(page::headline), shown.names());
        showFacts();
        showWaiting();
        int node = showNodes(shown);
        Node focused = getScene() == null ? null : getScene().getFocusOwner();
        cards.show(page.cards(), shown.names());
        stickyButton.hold(cards.lookup(".primary"));
        if (focused != null && focused.getScene() == null) {
            // the button is gone, and the headline says why
            headline.requestFocus();
        }
        offers.show(page.offers(), shown.names());
        mounts.pseudoClassStateChanged(STATES, !shown.view().reloaded());
        mounts.show(RunRows.of(shown));
        Visibility.show(mounts, !mounts.getItems().isEmpty());
        details.summary(page.summary());
        details.fill(() -> folded.show(page.details(node, LINES)));
        showButtons(shown, cards.lookup("#" + check.getId()) != null);
        if (shown.running()) {
            tick.play();
        } else {
            tick.stop();
        }
    }

    private void showWaiting() {
        int selected = model.selectedProperty().get().size();
        if (now == null || now.past() || selected == 0) {
            waiting.setText("");
        } else {
            waiting.setText(
                    Messages.text(
                            now.running() ? "run.waiting.running" : "run.waiting",
                            Plurals.of(selected, "mount")));
        }
    }

    private void showFacts() {
        if (now != null) {
            PanelWidgets.shorten(
                    facts, RunCards.facts(now, model.clock().instant(), zone), now.names());
        }
    }

    /// Returns the node whose reports are under *Details*: the selected one, or the one that needs attention most. Negative for
    /// a run without mounts.
    private int showNodes(RunSituation shown) {
        RunView view = shown.view();

        List<NodeFact> all = view.mounts().isEmpty() ? List.of() : nodeFacts(shown);
        Visibility.show(progress, !all.isEmpty());
        head.aboveNodes(!all.isEmpty());
        if (all.isEmpty()) {
            return -1;
        }
        List<NodeFact> urgent =
                all.stream().sorted(Comparator.comparingInt(NodeFact::rank)).toList();
        boolean many = all.size() > NODES + 1;
        nodes.show(many ? urgent.subList(0, NODES) : all, selectedNode, shown.names());
        otherNodes.setText(many ? NodeFact.count(urgent.subList(NODES, all.size())) : "");
        return selectedNode >= 0 ? selectedNode : urgent.getFirst().number();
    }

    private static List<NodeFact> nodeFacts(RunSituation shown) {
        RunView view = shown.view();
        if (view.worse()) {
            return NodeFact.checked(view.run(), view.damage(), view.othersRespond());
        }
        return shown.known()
                ? view.nodes()
                : NodeFact.of(view.run(), view.damage(), view.places().mounts(), false);
    }

    private void selectNode(int node) {
        selectedNode = node == selectedNode && details.isOpen() ? -1 : node;
        show();
        details.open(selectedNode >= 0);
        applyCss();
        layout();
        // brings the beginning of the fold into sight
        double available = scroll.getViewportBounds().getHeight();
        double hidden =
                details.getLayoutY() + Math.min(details.getHeight(), available * 2 / 3) - available;
        if (selectedNode >= 0 && hidden > 0) {
            scroll.setVvalue(
                    hidden / (scroll.getContent().getLayoutBounds().getHeight() - available));
        }
    }

    /// @param inCard true if a card already offers to check again
    private void showButtons(RunSituation shown, boolean inCard) {
        boolean running = shown.running();
        // without a record nothing more is sent, and only the report keeps what happened
        boolean recorded = shown.view().progress().notRecorded().isEmpty();
        Visibility.show(stop, running && recorded);
        Visibility.show(unwatch, running);
        Visibility.show(check, shown.open() && !inCard && CheckAgain.finds(shown.run()));
        check.setText(
                Messages.text(shown.checking() ? "reload.checkAgain.busy" : "reload.checkAgain"));
        Visibility.show(report, !running || !recorded);
        Visibility.show(done, !running);
        boolean last =
                shown.run().steps().stream().skip(1).noneMatch(StepState.Pending.class::isInstance);
        boolean ends = last || !stopWords.getText().isEmpty();
        if (running && ends && holdsFocus(stop)) {
            // otherwise the focus would move on, and Enter would press *Stop checking*
            requestFocus();
        }
        stop.setDisable(ends);
        Visibility.show(stopWords, running && !stopWords.getText().isEmpty());
    }

    public void focusButton() {
        Node best = cards.lookup(".primary");
        if (best != null) {
            best.requestFocus();
        } else {
            boolean stops = stop.isVisible() && !stop.isDisabled();
            (done.isVisible() ? done : stops ? stop : unwatch).requestFocus();
        }
    }

    private void close() {
        if (now != null && now.past()) {
            opened.list();
        } else {
            model.done();
        }
    }

    private void follow(FollowUp step) {
        opened.now();
        model.follow(step);
    }

    private void checkAgain() {
        offered = null;
        if (now != null) {
            model.checkAgain().of(now.view(), now.past() ? opened::show : model::showChecked);
        }
    }
}
