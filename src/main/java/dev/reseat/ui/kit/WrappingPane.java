package dev.reseat.ui.kit;

import javafx.geometry.Orientation;
import javafx.scene.layout.Pane;

/// A pane that takes any width, and all the height that its content needs at that width.
public abstract class WrappingPane extends Pane {
    @Override
    public final Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected final double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected final double computeMinHeight(double width) {
        return computePrefHeight(width);
    }
}
