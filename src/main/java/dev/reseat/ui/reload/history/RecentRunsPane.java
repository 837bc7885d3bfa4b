package dev.reseat.ui.reload.history;

import dev.reseat.reload.Journal.Summary;
import dev.reseat.ui.kit.Card;
import dev.reseat.ui.kit.CardView;
import dev.reseat.ui.kit.EmptyState;
import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.Line;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.reload.ReloadModel;
import dev.reseat.ui.table.Cells;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.Tone;
import dev.reseat.vault.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The newest runs on any cluster in this computer's journal.
final class RecentRunsPane extends VBox {
    private static final double WHAT = 240;
    private static final double SCOPE = 130;
    private static final double WHERE = 290;

    /// Room for a long path in two lines, in pixels.
    private static final double WHAT_LEAST = 180;

    private final PastModel past;
    private final Label counts = PanelWidgets.label("", "page-counts");
    private final StackPane body = new StackPane();
    private final TableView<Summary> table = new TableView<>();
    private final TableColumn<Summary, Summary> versions =
            Cells.column(Messages.text("past.versions"), 150, Cells.code(Summary::versions));
    private final TableColumn<Summary, Summary> ticket =
            Cells.column(Messages.text("past.ticket"), 150, Cells.words(Summary::note));
    private final EmptyState empty = new EmptyState(Icon.HISTORY);
    private Set<String> contexts = Set.of();

    RecentRunsPane(ReloadModel model, PastModel past) {
        this.past = past;
        getStyleClass().add("evidence-pane");
        Label title = PanelWidgets.label(Messages.text("past.recent"), "page-title");
        counts.setId("past-counts");
        Button back = PanelWidgets.button("past-to-now", Messages.text("past.toNow"), past::now);
        model.shownProperty().subscribe(s -> Visibility.show(back, s.isPresent()));
        HBox heading = PanelWidgets.row("page-heading", title, counts, PanelWidgets.space(), back);
        VBox.setVgrow(body, Priority.ALWAYS);
        buildTable();
        getChildren().setAll(heading, body);
        past.toldProperty().subscribe(this::show);
        past.connectionProperty()
                .addListener((_, _, _) -> {
                    show(past.toldProperty().get());
                    table.refresh();
                });
    }

    private void buildTable() {
        table.setId("past-table");
        table.getStyleClass().add("row-table");
        table.setAccessibleText(Messages.text("past.recent"));
        table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        add("past.when", 142, Cells.words(s -> past.words().when(s.begunAt())));
        add("past.verdict", 146, Cells.badge(s -> Optional.of(PastWords.mark(s)))).setMinWidth(146);
        add("past.what", WHAT, Cells.code(Summary::what)).setMinWidth(WHAT_LEAST);
        table.getColumns().add(versions);
        add("past.scope", SCOPE, Cells.words(Summary::scope));
        table.getColumns().add(ticket);
        add("past.where", WHERE, Cells.words(this::where));
        Cells.growWithText(table);
        table.setRowFactory(_ -> new RunRow());
        table.setOnKeyPressed(e -> {
            if (e.getCode() == KeyCode.ENTER) {
                open(table.getSelectionModel().getSelectedItem());
                e.consume();
            }
        });
    }

    private TableColumn<Summary, Summary> add(
            String title, double width, Supplier<TableCell<Summary, Summary>> cells) {
        TableColumn<Summary, Summary> column = Cells.column(Messages.text(title), width, cells);
        table.getColumns().add(column);
        return column;
    }

    /// Adds the address for other clusters, because connection names can repeat. It stands in the middle, where a narrow cell is cut.
    private String where(Summary run) {
        if (run.where().kubernetes() != null) {
            return PastWords.place(run.where(), contexts);
        }
        String name = run.where().connection();
        String host = new NodeAddress(run.where().address()).host();
        boolean plain = past.here(run.where()) || name.startsWith(host);
        return PastWords.place(
                plain ? name : Messages.text("past.elsewhere", name, host),
                run.where().namespace());
    }

    private void show(PastModel.Told all) {
        PastModel.Told told = past.listed(all);
        contexts =
                told.runs().stream().map(run -> run.where().context()).collect(Collectors.toSet());
        int n = told.runs().size();
        counts.setText(
                n == 0
                        ? ""
                        : Messages.text(
                                all.runs().size() < PastModel.MOST ? "past.counts" : "past.most",
                                n));
        body.getChildren().setAll(content(told));
        boolean anew = !List.copyOf(table.getItems()).equals(told.runs());
        if (anew) {
            select(told.runs());
        }
        // without a table, the message itself gets the focus
        boolean wordsOnly = table.getScene() == null;
        setFocusTraversable(wordsOnly);
        setAccessibleText(wordsOnly ? empty.words() : null);
        if (isFocused()) {
            focusContent();
        }
    }

    /// Replaces the rows and keeps the selected run. If that is gone, selects the row at its position.
    private void select(List<Summary> runs) {
        @Nullable Summary before = table.getSelectionModel().getSelectedItem();
        int place = Math.max(0, table.getSelectionModel().getSelectedIndex());
        versions.setVisible(runs.stream().anyMatch(r -> !r.versions().isEmpty()));
        ticket.setVisible(runs.stream().anyMatch(r -> !r.note().isEmpty()));
        // more columns leave each less room
        Cells.makeTall(
                table,
                versions.isVisible()
                        || ticket.isVisible()
                        || runs.stream()
                                .anyMatch(r ->
                                        !Cells.fits(r.what(), WHAT)
                                                || !Cells.fits(r.scope(), SCOPE)
                                                || !Cells.fits(where(r), WHERE)));
        table.getItems().setAll(runs);
        int same =
                IntStream.range(0, runs.size())
                        .filter(i -> before != null && runs.get(i).run().equals(before.run()))
                        .findFirst()
                        .orElse(Math.min(place, runs.size() - 1));
        table.getSelectionModel().clearAndSelect(same);
    }

    private Node content(PastModel.Told told) {
        if (!told.trouble().isEmpty()) {
            CardView trouble = new CardView("past-trouble");
            trouble.show(
                    Card.banner("past-trouble", Tone.ATTENTION, told.trouble())
                            .with(Line.plain(Messages.text("past.trouble.advice"))));
            return new VBox(trouble);
        }
        if (!told.runs().isEmpty()) {
            return table;
        }
        empty.show(
                Messages.text(told.read() ? "reload.evidence.empty" : "past.reading"),
                told.read() ? Messages.text("reload.evidence.empty.advice") : "");
        return empty;
    }

    private void open(@Nullable Summary run) {
        if (run != null) {
            past.open(run.run());
        }
    }

    /// Moves the focus to the list as soon as it is there.
    void focusContent() {
        if (table.getScene() == null) {
            requestFocus();
        } else {
            table.requestFocus();
        }
    }

    private final class RunRow extends TableRow<Summary> {
        RunRow() {
            setOnMouseClicked(e -> {
                if (e.getButton() == MouseButton.PRIMARY && e.getClickCount() == 2) {
                    RecentRunsPane.this.open(getItem());
                }
            });
        }

        @Override
        protected void updateItem(@Nullable Summary run, boolean none) {
            super.updateItem(run, none);
            setAccessibleText(none || run == null ? null : past.words().accessible(run));
        }
    }
}
