package dev.reseat.ui.table.view;

import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.kit.Visibility;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.table.TableData;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;

/// Shows the active filters below the table, one chip per column, with buttons to remove one or all. Also shows how many rows
/// remain. Hidden while no filter is active.
final class FilterChips extends FlowPane {
    private final String screen;
    private final TableData<?> data;
    private final BiConsumer<String, Node> open;

    FilterChips(TableModel<?> model, BiConsumer<String, Node> open) {
        this.screen = model.name();
        this.data = model.data();
        this.open = open;
        getStyleClass().add("filter-chips");
        data.answers().addListener(_ -> show());
        data.columnFiltersProperty().addListener((_, _, _) -> show());
        data.filterProperty().subscribe(_ -> show());
    }

    private void show() {
        List<Node> parts = new ArrayList<>();
        data.columnFiltersProperty().get().words().keySet().forEach(c -> parts.add(chip(c)));
        if (!parts.isEmpty()) {
            String clear = Messages.text("table.filter.clear");
            Button button =
                    PanelWidgets.button(screen + "-filter-clear", clear, data::clearFilters);
            button.getStyleClass().add("link");
            parts.add(button);
        }
        if (data.filtered() && !data.all().isEmpty()) {
            String text = left(data);
            Label left = PanelWidgets.label(text, "muted");
            left.setId(screen + "-left");
            parts.add(left);
        }
        getChildren().setAll(parts);
        Visibility.show(this, !parts.isEmpty());
    }

    /// Says how many rows remain, with the same total as above the table.
    private static <R extends Row> String left(TableData<R> data) {
        return Messages.text("table.left", data.counted(data.rows()), data.counted(data.all()));
    }

    private Node chip(String column) {
        String id = screen + "-chip-" + column;
        String title = data.column(column).title();
        String ticked = data.columnFiltersProperty().get().text(column);
        Button what = new Button(Messages.text("table.chip", title, ticked));
        what.setId(id);
        what.setMnemonicParsing(false);
        what.setAccessibleText(Messages.text("table.chip.accessible", title, ticked));
        what.setOnAction(_ -> open.accept(column, what));
        Button drop = PanelWidgets.button(id + "-drop", "", () -> data.filter(column, Set.of()));
        drop.setGraphic(Icon.CLOSE.node(10));
        drop.setAccessibleText(Messages.text("table.chip.drop", title));
        drop.setMinWidth(Region.USE_PREF_SIZE);
        return PanelWidgets.row("filter-chip", what, drop);
    }
}
