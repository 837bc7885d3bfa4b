package dev.reseat.ui.kit.popup;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/// Finds the tab stops within a part of the window.
public final class TabStops {
    private TabStops() {}

    public static List<Node> in(Parent part) {
        List<Node> stops = new ArrayList<>();
        collect(part, stops);
        return stops;
    }

    private static void collect(Parent part, List<Node> stops) {
        for (Node child : part.getChildrenUnmodifiable()) {
            if (!child.isVisible() || child.isDisabled()) {
                continue;
            }
            if (child.isFocusTraversable()) {
                stops.add(child);
            }
            if (child instanceof Parent inner) {
                collect(inner, stops);
            }
        }
    }

    /// Returns true if a key would move the focus out of a part, past its last stop or before its first.
    public static boolean leaves(Parent part, KeyEvent key) {
        if (key.getCode() != KeyCode.TAB || key.isControlDown() || key.isAltDown()) {
            return false;
        }
        List<Node> stops = in(part);
        return stops.isEmpty()
                || (key.isShiftDown() ? stops.getFirst() : stops.getLast()).isFocused();
    }

    /// Updates a part of the window. If that replaces the control with the focus, the new one with the same id gets it.
    ///
    /// @return false if the focus was inside, and there is no such control
    public static boolean update(Parent part, Runnable change) {
        Scene scene = part.getScene();
        Node before = scene == null ? null : scene.getFocusOwner();
        boolean held = before != null && holds(part, before);
        change.run();
        if (before == null || !held) {
            return true;
        }
        Optional<Node> now =
                holds(part, before)
                        ? Optional.of(before)
                        : in(part).stream()
                                .filter(n -> Objects.equals(n.getId(), before.getId()))
                                .findFirst();
        now.ifPresent(Node::requestFocus);
        return now.isPresent();
    }

    /// Returns true if a node is a part or lies inside it.
    public static boolean holds(Parent part, @Nullable Node node) {
        Node n = node;
        while (n != null && !n.equals(part)) {
            n = n.getParent();
        }
        return n != null;
    }
}
