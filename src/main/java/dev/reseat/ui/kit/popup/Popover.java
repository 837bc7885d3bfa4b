package dev.reseat.ui.kit.popup;

import dev.reseat.ui.kit.Visibility;
import java.util.Objects;
import javafx.beans.value.ChangeListener;
import javafx.event.Event;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/// A popup inside the window. It closes on Escape, on a click beside it, or when the focus leaves it.
/// Then the focus returns to where it was. Its content enters the window at the first opening, because JavaFX styles hidden nodes
/// too.
public class Popover extends StackPane {
    private final Pos where;
    private final Runnable elsewhere;
    private Region content = new Region();
    private final ChangeListener<@Nullable Node> moved =
            (_, _, now) -> {
                if (!TabStops.holds(this, now)) {
                    left(now);
                }
            };
    private @Nullable Node before;

    /// @param elsewhere moves the focus on if the earlier owner is gone
    public Popover(Pos where, Runnable elsewhere) {
        this.where = where;
        this.elsewhere = elsewhere;
        Visibility.show(this, false);
        addEventFilter(
                KeyEvent.KEY_PRESSED,
                e -> {
                    if (e.getCode() == KeyCode.ESCAPE) {
                        escape();
                        e.consume();
                    } else if (TabStops.leaves(this, e)) {
                        tabOut(e.isShiftDown());
                        e.consume();
                    }
                });
    }

    void escape() {
        close();
    }

    /// Runs instead of moving the focus to the next tab stop, which is in the window behind the popup.
    void tabOut(boolean backwards) {
        close();
    }

    void left(@Nullable Node now) {
        if (now != null) {
            vanish();
        }
    }

    /// Sets the content; its height never exceeds the window.
    public final void show(Region box) {
        box.getStyleClass().add("popover");
        box.setMaxHeight(USE_PREF_SIZE);
        box.setOnMousePressed(Event::consume);
        setOnMousePressed(_ -> close());
        StackPane.setAlignment(box, where);
        hold(box);
    }

    final void hold(Region box) {
        content = box;
    }

    /// Opens it and moves the focus into it.
    public final void open(Node first) {
        Scene scene = getScene();
        if (!isVisible() && scene != null) {
            before = scene.getFocusOwner();
        }
        if (getChildren().isEmpty()) {
            getChildren().add(content);
        }
        Visibility.show(this, true);
        if (first.getScene() == null) {
            // The content of a scroll pane enters the scene only with its skin.
            applyCss();
        }
        first.requestFocus();
        if (scene != null) {
            scene.focusOwnerProperty().removeListener(moved);
            scene.focusOwnerProperty().addListener(moved);
        }
    }

    /// Closes it and restores the focus.
    public final void close() {
        if (!isVisible()) {
            return;
        }
        Node back = before;
        vanish();
        if (back != null && Objects.equals(back.getScene(), getScene()) && isShown(back)) {
            enabled(back).requestFocus();
        } else {
            elsewhere.run();
        }
    }

    private void vanish() {
        Visibility.show(this, false);
        before = null;
        Scene scene = getScene();
        if (scene != null) {
            scene.focusOwnerProperty().removeListener(moved);
        }
    }

    private static boolean isShown(Node node) {
        for (Node n = node; n != null; n = n.getParent()) {
            if (!n.isVisible()) {
                return false;
            }
        }
        return true;
    }

    /// A disabled button can't take the focus, which would then go to the window's first button.
    private static Node enabled(Node node) {
        Node enabled = node;
        while (enabled.isDisabled() && enabled.getParent() != null) {
            enabled = enabled.getParent();
        }
        return enabled;
    }
}
