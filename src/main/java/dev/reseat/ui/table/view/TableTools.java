package dev.reseat.ui.table.view;

import dev.reseat.ui.kit.WrappingPane;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.Region;

/// The controls above a table, at the right. Only the width decides whether the facets get a line of their own, so that no new facet
/// moves the table. The filter gives way instead.
final class TableTools extends WrappingPane {
    private static final double GAP = 8;

    /// The least widths of a single line and of the filter, in times of the font size.
    private static final double ONE_LINE = 42;

    private static final double FILTER = 4;

    private final Region filter;
    private final MenuButton views;
    private final MenuButton columns;
    private final Region facets;

    TableTools(Region filter, MenuButton views, MenuButton columns, Region facets) {
        this.filter = filter;
        this.views = views;
        this.columns = columns;
        this.facets = facets;
        getChildren().setAll(filter, views, columns, facets);
    }

    private boolean oneLine(double width) {
        return width < 0 || width >= ONE_LINE * views.getFont().getSize();
    }

    private double lineHeight() {
        return snapSizeY(getChildren().stream().mapToDouble(n -> n.prefHeight(-1)).max().orElse(0));
    }

    /// Takes any width, because an HBox asks for the height at no more than the preferred one.
    @Override
    protected double computePrefWidth(double height) {
        return Short.MAX_VALUE;
    }

    @Override
    protected double computePrefHeight(double width) {
        return oneLine(width) ? lineHeight() : 2 * lineHeight() + GAP;
    }

    @Override
    protected void layoutChildren() {
        double width = getWidth();
        double least = FILTER * views.getFont().getSize();
        double right = width;
        if (oneLine(width)) {
            double others = least + views.prefWidth(-1) + columns.prefWidth(-1) + 3 * GAP;
            right = place(facets, width, width - others, 0);
        } else {
            place(facets, width, width, lineHeight() + GAP);
        }
        right = place(columns, right, right, 0);
        right = place(views, right, right, 0);
        place(filter, right, Math.max(least, right), 0);
    }

    /// Returns the right edge of the next control.
    private double place(Region control, double right, double most, double top) {
        double width = snapSizeX(Math.min(control.prefWidth(-1), most));
        double height = snapSizeY(control.prefHeight(-1));
        control.resizeRelocate(
                right - width, snapPositionY(top + (lineHeight() - height) / 2), width, height);
        return right - width - GAP;
    }
}
