package dev.reseat.ui.kit;

import java.util.List;
import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.MouseEvent;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/// Keeps a click that was meant for one button from reaching the button that replaces it. The new one is dimmed and ignores the
/// mouse until the pointer has moved, for a second at most. The keyboard still reaches it.
public final class ClickGuard {
    /// A hand moves less than this during a double click, in pixels.
    private static final double MOVED = 12;

    private @Nullable Point2D pointer;
    private Point2D heldAt = Point2D.ZERO;
    private List<Node> held = List.of();

    private final Animation limit;

    /// @param area contains the buttons
    public ClickGuard(Node area) {
        this(area, new PauseTransition(Duration.seconds(1)));
    }

    /// @param limit releases the buttons when it finishes
    ClickGuard(Node area, Animation limit) {
        this.limit = limit;
        limit.setOnFinished(_ -> release());
        area.addEventFilter(MouseEvent.MOUSE_MOVED, this::follow);
        area.addEventFilter(MouseEvent.MOUSE_PRESSED, this::follow);
        area.addEventHandler(
                MouseEvent.MOUSE_EXITED,
                _ -> {
                    pointer = null;
                    release();
                });
    }

    /// Holds these buttons instead of earlier ones, if the pointer is in the area.
    public void hold(List<Node> buttons) {
        release();
        if (pointer != null) {
            heldAt = pointer;
            held = buttons;
            held.forEach(button -> ignoreMouse(button, true));
            limit.playFromStart();
        }
    }

    private void follow(MouseEvent e) {
        pointer = new Point2D(e.getSceneX(), e.getSceneY());
        if (pointer.distance(heldAt) > MOVED) {
            release();
        }
    }

    private void release() {
        limit.stop();
        held.forEach(button -> ignoreMouse(button, false));
        held = List.of();
    }

    private static void ignoreMouse(Node button, boolean ignore) {
        button.setMouseTransparent(ignore);
        button.setOpacity(ignore ? 0.5 : 1);
    }
}
