package dev.reseat.ui.changes;

import dev.reseat.ui.kit.LineCell;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.popup.Popover;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.text.Messages;
import dev.reseat.ui.text.NodeNames;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// A popup with the list of changes. Enter opens the changed item.
public final class ChangesView extends Popover {
    /// Taller lists scroll.
    private static final int MOST_ROWS = 10;

    private final ListView<ChangeLine> list = new ListView<>();
    private final Consumer<DetailsTarget> jump;

    /// @param jump opens an item
    /// @param elsewhere moves the focus on if the earlier owner is gone
    public ChangesView(ChangesModel model, Consumer<DetailsTarget> jump, Runnable elsewhere) {
        super(Pos.BOTTOM_LEFT, elsewhere);
        this.jump = jump;
        setId("changes");
        getStyleClass().add("changes-ground");
        list.setCellFactory(_ ->
                new LineCell<>(
                        item -> line(item, model.names()), ChangesView::accessibleText, this::go));
        list.setOnKeyPressed(e -> {
            if (e.getCode() == KeyCode.ENTER) {
                go(list.getSelectionModel().getSelectedItem());
                e.consume();
            }
        });
        model.linesProperty().subscribe(this::list);
        show(box(model));
    }

    private VBox box(ChangesModel model) {
        Label title = PanelWidgets.label("", "strong");
        title.textProperty().bind(model.titleProperty());
        Button seen = new Button(Messages.text("changes.seen"));
        seen.setId("changes-seen");
        PanelWidgets.explain(seen, Messages.text("changes.seen.why"));
        seen.setOnAction(_ -> {
            model.dismiss();
            close();
        });
        seen.visibleProperty().bind(Bindings.isNotEmpty(list.getItems()));
        Label nothing = PanelWidgets.words(Messages.text("changes.nothing"), "muted");
        list.setPlaceholder(nothing);
        HBox heading = new HBox(title, PanelWidgets.space(), seen);
        heading.setAlignment(Pos.CENTER_LEFT);
        heading.setSpacing(12);
        list.setId("changes-list");
        list.setAccessibleText(Messages.text("changes.title"));
        list.getStyleClass().add("quiet-list");
        list.prefHeightProperty()
                .bind(
                        Bindings.createDoubleBinding(
                                this::listHeight, list.fixedCellSizeProperty(), list.getItems()));
        return PanelWidgets.column("changes", heading, list);
    }

    private double listHeight() {
        return list.getFixedCellSize() * Math.clamp(list.getItems().size(), 2, MOST_ROWS);
    }

    private void list(List<ChangeLine> lines) {
        int at = list.getSelectionModel().getSelectedIndex();
        list.getItems().setAll(lines);
        list.getSelectionModel().select(Math.clamp(at, 0, Math.max(0, lines.size() - 1)));
    }

    public void open() {
        list.getSelectionModel().selectFirst();
        list.scrollTo(0);
        open(list);
    }

    private void go(@Nullable ChangeLine line) {
        if (line != null) {
            close();
            jump.accept(line.of().opened());
        }
    }

    private static Node line(ChangeLine item, NodeNames names) {
        Label title = PanelWidgets.label("", "code");
        PanelWidgets.shorten(title, item.title(), names);
        title.setMinWidth(150);
        title.setMaxWidth(300);
        Label what = PanelWidgets.label("", "muted");
        PanelWidgets.shorten(what, item.what(), names);
        what.setMinWidth(80);
        Label time = PanelWidgets.label(item.time(), "subtle");
        time.setMinWidth(USE_PREF_SIZE);
        return PanelWidgets.row(
                "list-line", item.icon().node(), title, what, PanelWidgets.space(), time);
    }

    private static String accessibleText(ChangeLine item) {
        return Messages.text("changes.say", item.title(), item.what(), item.time());
    }
}
