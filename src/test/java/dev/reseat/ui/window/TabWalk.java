package dev.reseat.ui.window;

import dev.reseat.ui.kit.popup.TabStops;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.robot.Robot;
import org.jspecify.annotations.Nullable;

/// One round of a window by Tab: where the keyboard stops, and what can be seen of each stop.
final class TabWalk {
    private static final int ENDLESS = 150;

    private final Scene scene;

    /// A stop of the keyboard.
    ///
    /// @param name for a person who reads a failed test
    /// @param all where it lay in the window while it had the keyboard
    /// @param seen the part of it that no viewport and no edge of the window cuts off
    /// @param covered whether something else lies on the middle of what is seen
    record Stop(Node node, String name, Bounds all, Bounds seen, boolean covered) {
        boolean whole() {
            return seen.getWidth() >= all.getWidth() - 1 && seen.getHeight() >= all.getHeight() - 1;
        }

        @Override
        public String toString() {
            return "%s at %.1f,%.1f, %.1f x %.1f%s%s"
                    .formatted(
                            name,
                            all.getMinX(),
                            all.getMinY(),
                            all.getWidth(),
                            all.getHeight(),
                            covered ? ", covered" : "",
                            whole() ? "" : ", cut off");
        }
    }

    TabWalk(Scene scene) {
        this.scene = scene;
    }

    static String names(List<Stop> stops) {
        return stops.stream().map(Stop::name).collect(Collectors.joining(" "));
    }

    /// The stops from the one that has the keyboard until it has it again.
    List<Stop> forwards() {
        return round(r -> r.keyType(KeyCode.TAB));
    }

    /// The stops the other way, in the order of [#forwards()].
    List<Stop> backwards() {
        List<Stop> stops =
                round(r -> {
                    r.keyPress(KeyCode.SHIFT);
                    r.keyType(KeyCode.TAB);
                    r.keyRelease(KeyCode.SHIFT);
                });
        Collections.reverse(stops.subList(1, stops.size()));
        return stops;
    }

    private List<Stop> round(Consumer<Robot> step) {
        List<Stop> stops = new ArrayList<>();
        Robot robot = Toolkit.on(Robot::new);
        Node first = Toolkit.on(this::owner);
        Node now = first;
        do {
            Node here = now;
            if (stops.size() > ENDLESS || stops.stream().anyMatch(s -> s.node().equals(here))) {
                throw new AssertionError(
                        "no round: from "
                                + names(stops)
                                + " back to "
                                + name(here)
                                + " and not to where it began");
            }
            stops.add(Toolkit.on(() -> look(here)));
            Toolkit.run(() -> step.accept(robot));
            // what the step has put off has been done by now
            now = Toolkit.on(this::owner);
        } while (!now.equals(first));
        return stops;
    }

    private Node owner() {
        Node owner = scene.getFocusOwner();
        if (owner == null || !owner.isFocused()) {
            throw new AssertionError("the keyboard is nowhere: " + owner);
        }
        return owner;
    }

    private Stop look(Node node) {
        // what is scrolled into view is laid out after that
        scene.getRoot().layout();
        scene.getRoot().layout();
        Bounds all = node.localToScene(node.getLayoutBounds());
        Bounds seen = common(all, new BoundingBox(0, 0, scene.getWidth(), scene.getHeight()));
        for (Node n = node; n != null; n = n.getParent()) {
            Node clip = n.getClip();
            if (clip != null) {
                seen = common(seen, n.localToScene(clip.getBoundsInParent()));
            }
        }
        Point2D middle = new Point2D(seen.getCenterX(), seen.getCenterY());
        Node hit = at(scene.getRoot(), middle);
        boolean covered = hit == null || !TabStops.holds((Parent) node, hit);
        return new Stop(node, name(node), all, seen, covered);
    }

    private static Bounds common(Bounds a, Bounds b) {
        double left = Math.max(a.getMinX(), b.getMinX());
        double top = Math.max(a.getMinY(), b.getMinY());
        double width = Math.min(a.getMaxX(), b.getMaxX()) - left;
        double height = Math.min(a.getMaxY(), b.getMaxY()) - top;
        return new BoundingBox(left, top, Math.max(0, width), Math.max(0, height));
    }

    /// Returns the node that a mouse would hit.
    private static @Nullable Node at(Node node, Point2D inScene) {
        Point2D here = node.sceneToLocal(inScene);
        if (!node.isVisible()
                || node.isMouseTransparent()
                || (node.getClip() != null && !node.getClip().contains(here))) {
            return null;
        }
        if (node instanceof Parent parent) {
            List<Node> children = parent.getChildrenUnmodifiable();
            for (int i = children.size() - 1; i >= 0; i--) {
                Node hit = at(children.get(i), inScene);
                if (hit != null) {
                    return hit;
                }
            }
        }
        return node.contains(here) ? node : null;
    }

    static String name(Node node) {
        return node.getId() != null ? "#" + node.getId() : "." + node.getStyleClass();
    }
}
