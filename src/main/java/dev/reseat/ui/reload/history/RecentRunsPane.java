package dev.reseat.ui.reload.history;

import dev.reseat.reload.RunId;
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.Journal.Summary;
import dev.reseat.ui.kit.Badge;
import dev.reseat.ui.kit.EmptyState;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.LineCell;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.kit.card.Card;
import dev.reseat.ui.kit.card.CardView;
import dev.reseat.ui.kit.card.TextLine;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.state.PastBadges;
import dev.reseat.ui.text.BadgeText;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.address.NodeAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The newest runs on any cluster in this computer's journal.
final class RecentRunsPane extends VBox {
    /// The padding of list and cell, and the scroll bar, in pixels.
    private static final double MARGINS = 36;

    private final ReloadModel model;
    private final HistoryModel history;
    private final Label counts = PanelWidgets.label("", "page-counts");
    private final StackPane body = new StackPane();
    private final ListView<Summary> list = new ListView<>();
    private final EmptyState empty = new EmptyState(Icon.HISTORY);
    private Set<String> contexts = Set.of();
    private PastBadges badges = PastBadges.NONE;

    RecentRunsPane(ReloadModel model, HistoryModel history) {
        this.history = history;
        this.model = model;
        getStyleClass().add("evidence-pane");
        Label title = PanelWidgets.label(Messages.text("past.recent"), "page-title");
        counts.setId("past-counts");
        Button back = PanelWidgets.button("past-to-now", Messages.text("past.toNow"), history::now);
        model.shownProperty().subscribe(s -> Visibility.show(back, s.isPresent()));
        HBox heading = PanelWidgets.row("page-heading", title, counts, PanelWidgets.space(), back);
        VBox.setVgrow(body, Priority.ALWAYS);
        buildList();
        getChildren().setAll(heading, body);
        history.recentProperty().subscribe(this::show);
        history.shownProperty().subscribe(_ -> markShown());
        model.stateProperty().map(s -> s.run().isPresent()).subscribe(_ -> markShown());
        history.connectionProperty()
                .addListener((_, _, _) -> {
                    show(history.recentProperty().get());
                    list.refresh();
                });
    }

    private void buildList() {
        list.setId("past-list");
        list.getStyleClass().add("past-list");
        list.setAccessibleText(Messages.text("past.recent"));
        list.setCellFactory(_ -> {
            LineCell<Summary> cell =
                    new LineCell<>(
                            this::row, run -> history.words().accessible(run, badges), _ -> {});
            cell.setOnMouseClicked(e -> {
                if (e.getButton() != MouseButton.PRIMARY) {
                    return;
                }
                if (e.getClickCount() == 2) {
                    open(cell.getItem());
                } else {
                    showMarked();
                }
            });
            return cell;
        });
        // on release, so that holding an arrow key reads only the last run
        list.setOnKeyReleased(e -> {
            if (e.getCode().isNavigationKey() || e.getCode() == KeyCode.SPACE) {
                showMarked();
            }
        });
        list.setOnKeyPressed(e -> {
            if (e.getCode() == KeyCode.ENTER) {
                open(list.getFocusModel().getFocusedItem());
                e.consume();
            }
        });
    }

    /// Wraps each text instead of cutting it, because any part may tell two runs apart.
    private Node row(Summary run) {
        BadgeText badge = HistoryText.badge(run, badges);
        Badge verdict = new Badge(badge.word(), badge.tone());
        PanelWidgets.explain(verdict, badge.why());
        Label when = PanelWidgets.muted(history.words().when(run.begunAt()));
        Label what = PanelWidgets.words("", "code");
        PanelWidgets.shorten(what, run.what(), model.names());
        Label how = PanelWidgets.muted("");
        PanelWidgets.shorten(how, HistoryText.how(run), model.names());
        Label where = PanelWidgets.words(where(run), "past-where");
        Visibility.show(how, !how.getText().isEmpty());
        VBox first = PanelWidgets.column("past-verdict", verdict, when);
        VBox second = PanelWidgets.column("past-what", what, how);
        HBox.setHgrow(second, Priority.ALWAYS);
        HBox row =
                new HBox(first, second, where) {
                    // A cell asks for the height without telling the width.
                    @Override
                    protected double computePrefHeight(double width) {
                        return super.computePrefHeight(getPrefWidth());
                    }
                };
        row.getStyleClass().add("past-run");
        row.prefWidthProperty().bind(list.widthProperty().subtract(MARGINS));
        return row;
    }

    /// Adds the address for other clusters, because connection names can repeat.
    private String where(Summary run) {
        Journal.Where at = run.where();
        if (at.kubernetes() != null) {
            return HistoryText.place(at, contexts);
        }
        String name = at.connection();
        String host = new NodeAddress(at.address()).host();
        boolean plain = history.here(at) || name.startsWith(host);
        return HistoryText.place(plain ? name : name + " · " + host, at.namespace());
    }

    private void show(HistoryModel.Result all) {
        HistoryModel.Result recent = history.listed(all);
        contexts =
                recent.runs().stream()
                        .map(run -> run.where().context())
                        .collect(Collectors.toSet());
        int n = recent.runs().size();
        counts.setText(
                n == 0
                        ? ""
                        : Messages.text(
                                all.runs().size() < HistoryModel.MOST ? "past.counts" : "past.most",
                                n));
        body.getChildren().setAll(content(recent));
        if (!badges.equals(recent.badges())) {
            badges = recent.badges();
            list.refresh();
        }
        if (!list.getItems().equals(recent.runs())) {
            select(recent.runs());
        }
        // without a list, the message itself gets the focus
        boolean wordsOnly = list.getScene() == null;
        setFocusTraversable(wordsOnly);
        setAccessibleText(wordsOnly ? empty.words() : null);
        if (isFocused()) {
            focusContent();
        }
    }

    /// Replaces the rows and keeps the cursor on its run. If that is gone, it stays at its position.
    private void select(List<Summary> runs) {
        @Nullable Summary before = list.getFocusModel().getFocusedItem();
        int place = Math.max(0, list.getFocusModel().getFocusedIndex());
        list.getItems().setAll(runs);
        int same =
                IntStream.range(0, runs.size())
                        .filter(i -> before != null && runs.get(i).run().equals(before.run()))
                        .findFirst()
                        .orElse(Math.min(place, runs.size() - 1));
        list.getFocusModel().focus(same);
        markShown();
    }

    private void showMarked() {

        Summary marked = list.getSelectionModel().getSelectedItem();
        if (marked != null) {
            history.mark(marked.run());
        }
    }

    /// Marks only the run that the panel shows, because its report must be about the marked row.
    private void markShown() {
        List<RunId> runs = list.getItems().stream().map(Summary::run).toList();
        int place = history.inPanel().map(runs::indexOf).orElse(-1);
        if (place >= 0) {
            list.getSelectionModel().clearAndSelect(place);
        } else {
            int cursor = list.getFocusModel().getFocusedIndex();
            list.getSelectionModel().clearSelection();
            list.getFocusModel().focus(cursor);
        }
    }

    private Node content(HistoryModel.Result recent) {
        if (!recent.trouble().isEmpty()) {
            CardView trouble = new CardView("past-trouble");
            trouble.show(
                    Card.banner("past-trouble", Tone.ATTENTION, recent.trouble())
                            .with(TextLine.plain(Messages.text("past.trouble.advice"))));
            return new VBox(trouble);
        }
        if (!recent.runs().isEmpty()) {
            return list;
        }
        empty.show(
                Messages.text(recent.read() ? "reload.evidence.empty" : "past.reading"),
                recent.read() ? Messages.text("reload.evidence.empty.advice") : "");
        return empty;
    }

    private void open(@Nullable Summary run) {

        if (run != null) {
            history.open(run.run());
        }
    }

    /// Moves the focus to the list as soon as it is there.
    void focusContent() {
        (list.getScene() == null ? this : list).requestFocus();
    }
}
