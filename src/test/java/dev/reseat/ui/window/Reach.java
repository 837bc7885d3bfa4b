package dev.reseat.ui.window;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Region;

/// Finds controls that the user can't get at, because they lie outside the window or the pane that holds them.
final class Reach {
    /// Height in pixels of a few lines, which something that scrolls must show at least.
    private static final double FEW_LINES = 56;

    private Reach() {}

    /// Returns a sentence for each such control. Whatever scrolls counts as one control.
    static List<String> faults(Parent root) {
        List<String> found = new ArrayList<>();
        look(root, found);
        return found;
    }

    private static void look(Node node, List<String> found) {
        // A notification slides in from outside.
        if (!node.isVisible() || node.getStyleClass().contains("notification-bar")) {
            return;
        }
        switch (node) {
            case ScrollPane pane ->
                    scrolling(pane, pane.getContent().getLayoutBounds().getHeight(), found);
            case ListView<?> list -> scrolling(list, list.prefHeight(-1), found);
            case TableView<?> _, Canvas _ -> scrolling(node, FEW_LINES, found);
            case ButtonBase _, TextInputControl _, ChoiceBox<?> _ -> inside(node, found);
            case Parent parent -> parent.getChildrenUnmodifiable().forEach(c -> look(c, found));
            default -> {}
        }
    }

    private static void scrolling(Node node, double wanted, List<String> found) {
        inside(node, found);
        double height = node.getLayoutBounds().getHeight();
        if (height < Math.min(wanted, FEW_LINES) - 1) {
            found.add(node + " is only " + height + " high");
        }
    }

    private static void inside(Node node, List<String> found) {
        Bounds own = node.localToScene(node.getLayoutBounds());
        if (own.getMinX() < -1 || own.getMaxX() > node.getScene().getWidth() + 1) {
            found.add(node + " is beside the window");
            return;
        }
        for (Parent p = node.getParent(); p != null; p = p.getParent()) {
            Bounds room = p.localToScene(p.getLayoutBounds());
            if (p instanceof Region
                    && (own.getMinY() < room.getMinY() - 4 || own.getMaxY() > room.getMaxY() + 4)) {
                found.add(
                        "%s (%s to %s) leaves %s".formatted(node, own.getMinY(), own.getMaxY(), p));
                return;
            }
        }
    }
}
