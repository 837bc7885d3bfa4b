package dev.reseat.ui.reload;

import dev.reseat.reload.CheckAgain;
import dev.reseat.reload.NextStep;
import dev.reseat.reload.PlannedMount;
import dev.reseat.reload.ReloadRun;
import dev.reseat.reload.ReloadTarget;
import dev.reseat.reload.StepState;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.CardStack;
import dev.reseat.ui.kit.Fold;
import dev.reseat.ui.kit.PairPane;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.TabStops;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.text.CellBadge;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeFact;
import dev.reseat.ui.text.RunCount;
import dev.reseat.ui.text.StatusCounts;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.value.ObservableValue;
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

/// The page of a run: what is true now, what to do, and the evidence. The same while it runs, after its end and from the history.
final class RunPage extends VBox {
    private static final int READINGS = 12;

    private final ReloadModel model;
    private final OpenedRun opened;
    private final RunActions actions;
    private final ZoneId zone;
    private final Label big = new Label();
    private final Label beside = PanelWidgets.label("", "muted");
    private final NodeLines.CellBar bar = new NodeLines.CellBar();
    private final VBox progress;
    private final Label scope = PanelWidgets.muted("");
    private final CardStack cards = new CardStack("reload-parts", this::focusButton);
    private final NodeLines nodes = new NodeLines(this::choose);
    private final VBox readings = PanelWidgets.column("reload-part");
    private final Label record = PanelWidgets.words("", "muted");
    private final VBox perNode;
    private final RequestIds ids = new RequestIds(READINGS);
    private final Fold evidence;
    private final Label stopWords = PanelWidgets.words("", "muted");
    private final Button stop = new Button(Messages.text("reload.stop"));
    private final Button unwatch = new Button(Messages.text("reload.unwatch"));
    private final Button check;
    private final ReportMenu report;
    private final Button done;
    private final Timeline tick = new Timeline(new KeyFrame(Duration.seconds(1), _ -> showTime()));
    private @Nullable RunSituation now;
    private int chosen = -1;
    private boolean allDown;
    private String stopped = "";

    /// @param opened the past run that may be shown instead of the current one
    /// @param elsewhere true unless that screen is shown
    RunPage(
            ReloadModel model,
            OpenedRun opened,
            PanelHost host,
            ObservableValue<Boolean> elsewhere) {
        this.model = model;
        this.opened = opened;
        this.actions =
                new RunActions(
                        this::follow,
                        this::checkAgain,
                        host::go,
                        host::copying,
                        this::showAllDown,
                        this::change);
        this.zone = model.clock().getZone();
        big.setId("reload-count");
        big.getStyleClass().add("strong");
        progress =
                PanelWidgets.column(
                        "reload-part", PanelWidgets.row("reload-counts", big, beside), bar);
        progress.setId("reload-progress");
        scope.setId("reload-run-scope");
        Hyperlink results =
                PanelWidgets.link(
                        "reload-to-evidence", Messages.text("reload.evidence"), host::showResults);
        results.visibleProperty().bind(elsewhere);
        results.managedProperty().bind(elsewhere);
        perNode =
                PanelWidgets.column(
                        "reload-parts",
                        PanelWidgets.column(
                                "reload-part",
                                PanelWidgets.section(Messages.text("reload.nodes"), results),
                                nodes),
                        readings);
        evidence =
                new Fold("run-evidence", PanelWidgets.column("reload-parts", record, perNode, ids));
        ScrollPane scroll =
                PanelWidgets.scroll(
                        PanelWidgets.column("reload-body", cards, progress, scope, evidence));
        VBox.setVgrow(scroll, Priority.ALWAYS);
        check = PanelWidgets.button("reload-check-again", "", this::checkAgain);
        report =
                new ReportMenu(
                        model.report(), () -> Optional.ofNullable(now).map(RunSituation::view));
        done = PanelWidgets.button("reload-done", Messages.text("reload.done"), this::close);
        getChildren().setAll(scroll, footer());
        model.logsProperty().subscribe(() -> show());
        tick.setCycleCount(Animation.INDEFINITE);
    }

    private VBox footer() {
        stop.setId("reload-stop");
        stop.setOnAction(_ -> asked(Messages.text("reload.stop.asked"), model::stopAfterThisStep));
        PanelWidgets.explain(stop, Messages.text("reload.stop.why"));
        unwatch.setId("reload-unwatch");
        PanelWidgets.explain(unwatch, Messages.text("reload.unwatch.why"));
        unwatch.setOnAction(_ -> asked(Messages.text("reload.unwatch.asked"), model::stopWatching));
        stopWords.setId("reload-stop-words");
        HBox buttons =
                PanelWidgets.row(
                        "reload-buttons", stop, unwatch, check, report, PanelWidgets.space(), done);
        return PanelWidgets.column("reload-footer", stopWords, buttons);
    }

    private void asked(String says, Runnable action) {
        stopped = says;
        stopWords.setText(says);
        Visibility.show(stopWords, true);
        action.run();
    }

    void show(RunSituation shown) {
        RunSituation before = now;
        if (before == null || !before.view().isSameRun(shown.view())) {
            chosen = -1;
            allDown = false;
            stopped = "";
            evidence.open(shown.running());
        } else if (shown.view().over() && !before.view().over() && !holdsFocus(evidence)) {
            evidence.open(false);
        }
        now = shown;
        show();
    }

    private boolean holdsFocus(Parent part) {
        return getScene() != null && TabStops.holds(part, getScene().getFocusOwner());
    }

    private void show() {
        RunSituation shown = now;
        if (shown == null) {
            return;
        }
        ReloadRun run = shown.run();
        Visibility.show(progress, shown.running() && !run.plan().mounts().isEmpty());
        scope.setText(PlanWords.scope(run.plan()));
        Visibility.show(scope, !run.plan().mounts().isEmpty());
        big.setText(RunCount.of(run).number());
        bar.show(StatusCounts.of(run, run.cells().counts()));
        showTime();
        Card logs = LogCards.afterRun(shown, model.logsProperty().get(), model::readLogs);
        cards.show(
                Stream.concat(RunCards.of(shown, allDown, zone, actions).stream(), Stream.of(logs))
                        .filter(c -> !c.empty())
                        .toList());
        showEvidence(shown);
        showButtons(shown, cards.lookup("#" + check.getId()) != null);
        if (shown.running()) {
            tick.play();
        } else {
            tick.stop();
        }
    }

    private void showTime() {
        Optional.ofNullable(now)
                .map(RunSituation::view)
                .ifPresent(v -> {
                    String time = NodeFact.seconds(v.elapsed(model.clock().instant()));
                    beside.setText(RunCount.of(v.run()).words() + " · " + time);
                });
    }

    private void showEvidence(RunSituation shown) {
        ReloadRun run = shown.run();
        boolean cells = !run.plan().mounts().isEmpty();
        evidence.title(Messages.text(cells ? "run.evidence" : "run.evidence.requests"), "");
        Visibility.show(perNode, cells);
        record.setText(
                String.join(
                        "\n",
                        RunFacts.verdict(run),
                        RunFacts.when(shown.view(), zone),
                        RunFacts.where(run.plan())));
        Visibility.show(record, !shown.running());
        if (cells) {
            int node = chosen >= 0 ? chosen : NodeLines.first(run);
            nodes.show(
                    IntStream.range(0, run.plan().nodes().size())
                            .mapToObj(n ->
                                    NodeFact.of(
                                            run, n, shown.view().since(), shown.view().damage()))
                            .toList(),
                    node);
            showReadings(run, node);
        }
        ids.show(shown.view());
    }

    private void choose(int node) {
        chosen = node;
        show();
    }

    private void showReadings(ReloadRun run, int node) {
        String name = run.nodes().get(node).name();
        List<PlannedMount> mounts = run.plan().mounts();
        List<Node> lines =
                PanelWidgets.some(
                        mounts,
                        READINGS,
                        "reload.more",
                        m -> reading(run, mounts.indexOf(m), node));
        lines.addFirst(PanelWidgets.section(Messages.text("reload.readings", name)));
        readings.getChildren().setAll(lines);
    }

    private static Node reading(ReloadRun run, int mount, int node) {
        PairPane words =
                new PairPane(
                        PanelWidgets.words(run.plan().mounts().get(mount).path().value(), "code"),
                        PanelWidgets.words(RunFacts.reading(run, mount, node), "muted"));
        HBox.setHgrow(words, Priority.ALWAYS);
        Node dot = PanelWidgets.dot(CellBadge.of(run, mount, node).tone());
        return PanelWidgets.row("reload-line", dot, words);
    }

    /// @param offered true if a card already offers to check again
    private void showButtons(RunSituation shown, boolean offered) {
        boolean running = shown.running();
        // without a record nothing more is sent, and only the report keeps what happened
        boolean recorded = shown.view().progress().notRecorded().isEmpty();
        Visibility.show(stop, running && recorded);
        Visibility.show(unwatch, running);
        Visibility.show(check, shown.open() && !offered && CheckAgain.finds(shown.run()));
        check.setText(
                Messages.text(shown.checking() ? "reload.checkAgain.busy" : "reload.checkAgain"));
        Visibility.show(report, !running || !recorded);
        Visibility.show(done, !running);
        boolean last =
                shown.run().steps().stream().skip(1).noneMatch(StepState.Pending.class::isInstance);
        boolean ends = last || !stopped.isEmpty();
        if (running && ends && holdsFocus(stop)) {
            // otherwise the focus would move on, and Enter would press *Stop checking*
            requestFocus();
        }
        stop.setDisable(ends);
        stopWords.setText(stopped.isEmpty() && last ? Messages.text("reload.stop.last") : stopped);
        Visibility.show(stopWords, running && !stopWords.getText().isEmpty());
    }

    void focusButton() {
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

    private void follow(NextStep step) {
        opened.now();
        model.follow(step);
    }

    private void change(ReloadTarget target) {
        opened.now();
        model.change(target);
    }

    private void checkAgain() {
        if (now != null) {
            model.later().of(now.view(), now.past() ? opened::show : model::showChecked);
        }
    }

    private void showAllDown() {
        allDown = true;
        show();
    }
}
