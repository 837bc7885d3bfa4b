package dev.reseat.ui.table.view;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.stage.Popup;

/// A small popup below a node. Escape or a click elsewhere closes it.
final class PopupCard {
    private final Popup popup = new Popup();

    /// @param left runs after closing
    PopupCard(Region card, Runnable left) {
        card.getStyleClass().add("hanging");
        popup.getContent().add(card);
        popup.setAutoHide(true);
        // a list would consume Escape
        card.addEventFilter(
                KeyEvent.KEY_PRESSED,
                e -> {
                    if (e.getCode() == KeyCode.ESCAPE) {
                        popup.hide();
                        e.consume();
                    }
                });
        // keep it inside the screen
        popup.setAutoFix(true);
        popup.setOnHidden(_ -> left.run());
    }

    void show(Node at) {
        Bounds there = at.localToScreen(at.getLayoutBounds());
        popup.show(at, there.getMinX(), there.getMaxY() + 4);
    }

    void hide() {
        popup.hide();
    }
}
