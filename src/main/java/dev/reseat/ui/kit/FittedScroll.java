package dev.reseat.ui.kit;

import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;

/// A pane that is as high as its content, and scrolls up and down if the window is too low for that.
public final class FittedScroll extends ScrollPane {
    public FittedScroll(Region content) {
        super(content);
        getStyleClass().add("bar-outside");
        PanelWidgets.upAndDown(this, content);
    }

    /// Scrolls so that a part of the content begins at the top, as far as possible.
    public void scrollTo(Node part) {
        getScene().getRoot().applyCss();
        getScene().getRoot().layout();
        double hidden =
                getContent().getLayoutBounds().getHeight() - getViewportBounds().getHeight();
        double top = getContent().sceneToLocal(part.localToScene(0, 0)).getY();
        setVvalue(hidden > 0 ? Math.clamp(top / hidden, 0, 1) : 0);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    /// The toolkit would measure wrapping text as one line.
    @Override
    protected double computePrefHeight(double width) {
        double inner = width < 0 ? width : width - snappedLeftInset() - snappedRightInset();
        return snappedTopInset() + Math.ceil(getContent().prefHeight(inner)) + snappedBottomInset();
    }

    @Override
    protected double computeMinHeight(double width) {
        return 0;
    }
}
