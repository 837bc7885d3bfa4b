package dev.reseat.ui.kit;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.Pane;

/// Replaces the children of a pane only if they differ, because a node that leaves the window loses the focus.
public final class Children {
    private Children() {}

    public static void set(Pane pane, List<? extends Node> children) {
        if (!pane.getChildren().equals(children)) {
            pane.getChildren().setAll(children);
        }
    }

    /// Gives a node exactly these style classes.
    public static void style(Node node, String... classes) {
        if (!node.getStyleClass().equals(List.of(classes))) {
            node.getStyleClass().setAll(classes);
        }
    }
}
