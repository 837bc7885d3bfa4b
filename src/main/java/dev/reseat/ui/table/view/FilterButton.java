package dev.reseat.ui.table.view;

import dev.reseat.ui.kit.Icon;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.text.Messages;
import javafx.beans.binding.DoubleExpression;
import javafx.scene.control.Button;
import javafx.scene.control.TableColumn;
import javafx.scene.layout.Region;

/// The button in a column's header that opens its filter. The stylesheet shows it while the mouse is there or the filter is used.
final class FilterButton extends Button {
    <R extends Row> FilterButton(
            TableModel<R> model, TableColumn<R, R> column, String id, Runnable action) {
        super("", Icon.FILTER.node(12));
        setId(model.name() + "-filter-by-" + id);
        getStyleClass().addAll("icon-button", "funnel");
        setAccessibleText(Messages.text("table.filter.by", column.getText()));
        setFocusTraversable(false);
        setMinWidth(USE_PREF_SIZE);
        setOnAction(_ -> action.run());
        // at the right end of the header, so that a click in the middle sorts
        DoubleExpression header =
                DoubleExpression.doubleExpression(
                        parentProperty().map(Region.class::cast).flatMap(Region::widthProperty));
        translateXProperty().bind(header.subtract(layoutXProperty()).subtract(widthProperty()));
        model.data()
                .columnFiltersProperty()
                .subscribe(t -> {
                    column.getStyleClass().remove("filtered");
                    if (!t.of(id).isEmpty()) {
                        column.getStyleClass().add("filtered");
                    }
                });
    }
}
