package dev.reseat.ui.kit;

import javafx.geometry.Orientation;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;

/// A choice that gives a long value more lines. The toolkit would cut its end, which can tell two nodes apart.
final class WrappingChoice<T> extends ChoiceBox<T> {
    private final Label whole = PanelWidgets.words("");

    WrappingChoice() {
        whole.setMouseTransparent(true);
        skinProperty()
                .subscribe(() -> {
                    if (lookup(".label") instanceof Label cut && !getChildren().contains(whole)) {
                        cut.setVisible(false);
                        whole.textProperty().bind(cut.textProperty());
                        getChildren().add(whole);
                    }
                });
    }

    /// Returns the width for the value, beside the arrow.
    private double valueWidth(double width) {
        return width - snappedLeftInset() - snappedRightInset() - whole.getFont().getSize();
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefHeight(double width) {
        double available = valueWidth(width);
        return snappedTopInset()
                + whole.prefHeight(available > 0 ? available : -1)
                + snappedBottomInset();
    }

    @Override
    protected double computeMaxHeight(double width) {
        return prefHeight(width);
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        whole.resizeRelocate(snappedLeftInset(), 0, valueWidth(getWidth()), getHeight());
    }
}
