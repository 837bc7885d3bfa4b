package dev.reseat.ui.reload.run;

import dev.reseat.ui.kit.PanelWidgets;
import dev.reseat.ui.text.Messages;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// The headline of a run, the gray line below it, and the caption of the nodes. A second line of text takes the caption's place, so
/// that the bars stay where they are.
final class RunHead extends VBox {
    /// The height of a headline of two lines with its gray line, in times of the font size.
    private static final double LINES = 5.2;

    private final Label facts;
    private final Label caption = PanelWidgets.section(Messages.text("reload.nodes"));
    private boolean aboveNodes;

    RunHead(Node headline, Label facts) {
        this.facts = facts;
        getStyleClass().add("run-head");
        caption.setManaged(false);
        getChildren().setAll(headline, facts, caption);
    }

    void aboveNodes(boolean any) {
        aboveNodes = any;
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        caption.autosize();
        caption.relocate(0, getHeight() - caption.getHeight());
        caption.setVisible(
                aboveNodes && facts.getLayoutY() + facts.getHeight() <= caption.getLayoutY());
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        double least = aboveNodes ? snapSizeY(LINES * facts.getFont().getSize()) : 0;
        return Math.max(least, super.computePrefHeight(width));
    }
}
