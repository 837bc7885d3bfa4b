package dev.reseat.screen;

import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.Arrays;
import javafx.event.EventHandler;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.robot.Robot;
import javafx.stage.Stage;

/// A person's mouse and keyboard, as the screen's server sees them. What they cause comes later: wait for it by [Eyes].
public final class Hands {
    /// A hand draws in so many strokes.
    private static final int STROKES = 6;

    private final Robot robot = Toolkit.on(Robot::new);

    /// The middle of a node, on the screen.
    public static Point2D middle(Node node) {
        return Toolkit.on(() -> {
            Bounds there = node.localToScreen(node.getLayoutBounds());
            return new Point2D(there.getCenterX(), there.getCenterY());
        });
    }

    /// A place of a node, on the screen.
    public static Point2D in(Node node, double x, double y) {
        return Toolkit.on(() -> node.localToScreen(x, y));
    }

    /// Moves the mouse somewhere, past a place beside it, so that things notice.
    public Hands moveTo(Point2D to) {
        Toolkit.run(() -> robot.mouseMove(to.add(-2, -1)));
        Eyes.frame();
        Toolkit.run(() -> robot.mouseMove(to));
        Eyes.frame();
        return this;
    }

    /// Moves the mouse onto a node, and follows it while a layout still moves it.
    public Hands moveTo(Node node) {
        for (int tries = 0; tries < 5; tries++) {
            Point2D at = middle(node);
            moveTo(at);
            if (at.equals(middle(node))) {
                break;
            }
        }
        return this;
    }

    /// Clicks a place while keys are held down.
    public Hands click(Point2D at, KeyCode... held) {
        return moveTo(at).press(MouseButton.PRIMARY, held);
    }

    /// Clicks a node while keys are held down.
    public Hands click(Node node, KeyCode... held) {
        return moveTo(node).press(MouseButton.PRIMARY, held);
    }

    /// Asks for the menu of a place.
    public Hands menu(Point2D at) {
        return moveTo(at).press(MouseButton.SECONDARY);
    }

    private Hands press(MouseButton button, KeyCode... held) {
        Toolkit.run(() -> Arrays.stream(held).forEach(robot::keyPress));
        Toolkit.run(() -> {
            robot.mousePress(button);
            robot.mouseRelease(button);
        });
        Toolkit.run(() -> Arrays.stream(held).forEach(robot::keyRelease));
        Eyes.frame();
        return this;
    }

    /// Clicks a place twice, at once.
    public Hands doubleClick(Point2D at) {
        moveTo(at);
        Toolkit.run(() -> {
            for (int i = 0; i < 2; i++) {
                robot.mousePress(MouseButton.PRIMARY);
                robot.mouseRelease(MouseButton.PRIMARY);
            }
        });
        Eyes.frame();
        return this;
    }

    /// Draws from one place to another with the button held down, and lets go.
    public Hands drag(Point2D from, Point2D to, KeyCode... held) {
        moveTo(from);
        Toolkit.run(() -> Arrays.stream(held).forEach(robot::keyPress));
        Toolkit.run(() -> robot.mousePress(MouseButton.PRIMARY));
        for (int i = 1; i <= STROKES; i++) {
            Point2D next = from.interpolate(to, i / (double) STROKES);
            Toolkit.run(() -> robot.mouseMove(next));
            Eyes.frame();
        }
        Toolkit.run(() -> robot.mouseRelease(MouseButton.PRIMARY));
        Toolkit.run(() -> Arrays.stream(held).forEach(robot::keyRelease));
        Eyes.frame();
        return this;
    }

    /// Turns the wheel where the mouse is.
    ///
    /// @param notches downwards; negative upwards
    public Hands wheel(int notches, KeyCode... held) {
        Toolkit.run(() -> Arrays.stream(held).forEach(robot::keyPress));
        Toolkit.run(() -> robot.mouseWheel(notches));
        Toolkit.run(() -> Arrays.stream(held).forEach(robot::keyRelease));
        Eyes.frame();
        return this;
    }

    /// Types keys together: all are pressed in order, then let go.
    public Hands keys(KeyCode... together) {
        Toolkit.run(() -> Arrays.stream(together).forEach(robot::keyPress));
        Toolkit.run(() -> {
            for (int i = together.length - 1; i >= 0; i--) {
                robot.keyRelease(together[i]);
            }
        });
        Eyes.frame();
        return this;
    }

    /// Waits until everything done so far has reached the window: a key that means nothing by itself is the last of it.
    public void settled(Stage window) {
        boolean[] come = {false};
        EventHandler<KeyEvent> last = e -> come[0] |= e.getCode() == KeyCode.CONTROL;
        Toolkit.run(() -> window.addEventFilter(KeyEvent.KEY_RELEASED, last));
        keys(KeyCode.CONTROL);
        Eyes.until("the last key", () -> come[0]);
        Toolkit.run(() -> window.removeEventFilter(KeyEvent.KEY_RELEASED, last));
    }
}
