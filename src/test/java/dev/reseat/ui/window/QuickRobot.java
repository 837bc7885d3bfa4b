package dev.reseat.ui.window;

import dev.reseat.screen.Eyes;
import dev.reseat.screen.Shown;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.stage.Window;
import org.junit.jupiter.api.condition.OS;
import org.testfx.api.FxRobot;
import org.testfx.robot.KeyboardRobot;
import org.testfx.robot.Motion;
import org.testfx.robot.MouseRobot;
import org.testfx.service.query.PointQuery;

/// A robot that goes on when the window has dealt with an event. TestFX itself sleeps 50 ms or more after each.
public final class QuickRobot extends FxRobot {
    /// The key that shortcuts begin with on this system.
    public static final KeyCode SHORTCUT = OS.MAC.isCurrentOs() ? KeyCode.COMMAND : KeyCode.CONTROL;

    /// The key that presses the focused button. On macOS, Enter presses only the default button.
    public static final KeyCode PRESS = OS.MAC.isCurrentOs() ? KeyCode.SPACE : KeyCode.ENTER;

    private static final int MOST_FRAMES = 20;

    /// Waits until this holds and the window shows it.
    public static void until(BooleanSupplier holds) {
        Eyes.until("what this line of the test waits for", holds);
        Eyes.frame();
    }

    /// Presses a button as soon as a user can see and press it.
    public static void fire(String selector) {
        awaitUse(selector);
        Toolkit.run(() -> ((ButtonBase) Shown.look(selector).orElseThrow()).fire());
        Eyes.frame();
    }

    private static void awaitUse(String selector) {
        Eyes.until(
                selector + " can be pressed",
                () -> !Shown.look(selector).orElseThrow().isDisabled());
    }

    /// Returns true if a user can see such a node.
    public boolean shows(String selector) {
        return Toolkit.on(() -> Shown.look(selector).isPresent());
    }

    public boolean focused(String selector) {
        return Toolkit.on(() -> Shown.look(selector).filter(Node::isFocused).isPresent());
    }

    /// Returns the text of a label or button, or nothing if nobody can see it.
    public String text(String selector) {
        return Toolkit.on(() -> Shown.look(selector).map(n -> ((Labeled) n).getText()).orElse(""));
    }

    private KeyboardRobot keyboard() {
        return robotContext().getKeyboardRobot();
    }

    private QuickRobot settled() {
        Eyes.frame();
        return this;
    }

    @Override
    public QuickRobot interact(Runnable action) {
        interactNoWait(action);
        return settled();
    }

    @Override
    public <T> QuickRobot interact(Callable<T> action) {
        interactNoWait(action);
        return settled();
    }

    @Override
    public QuickRobot press(KeyCode... keys) {
        keyboard().pressNoWait(keys);
        return settled();
    }

    @Override
    public QuickRobot release(KeyCode... keys) {
        keyboard().releaseNoWait(keys);
        return settled();
    }

    @Override
    public QuickRobot type(KeyCode... keys) {
        for (KeyCode key : keys) {
            keyboard().pressNoWait(key);
            release(key);
        }
        return this;
    }

    @Override
    public QuickRobot type(KeyCode key, int times) {
        for (int i = 0; i < times; i++) {
            type(key);
        }
        return this;
    }

    /// Presses the keys one after the other and releases them together.
    @Override
    public QuickRobot push(KeyCode... keys) {
        return press(keys).release(keys);
    }

    @Override
    public QuickRobot write(String text) {
        for (int i = 0; i < text.length(); i++) {
            Scene scene = window(Window::isFocused).getScene();
            robotContext()
                    .getBaseRobot()
                    .typeKeyboard(scene, KeyCode.UNDEFINED, text.substring(i, i + 1));
            Eyes.frame();
        }
        return this;
    }

    @Override
    public QuickRobot clickOn(String query, Motion motion, MouseButton... buttons) {
        awaitUse(query);
        super.clickOn(query, motion, buttons);
        return this;
    }

    @Override
    public QuickRobot clickOn(PointQuery place, Motion motion, MouseButton... buttons) {
        return moved(place).click(buttons);
    }

    @Override
    public QuickRobot doubleClickOn(PointQuery place, Motion motion, MouseButton... buttons) {
        return moved(place).click(buttons).click(buttons);
    }

    /// Moves the mouse there, and follows the place until it stands still. A dialog with wrapping text takes several frames for that.
    private QuickRobot moved(PointQuery place) {
        MouseRobot mouse = robotContext().getMouseRobot();
        Point2D at = place.query();
        for (int frame = 0; frame < MOST_FRAMES; frame++) {
            mouse.moveNoWait(at);
            Eyes.frame();
            Point2D before = at;
            at = place.query();
            if (at.equals(before)) {
                break;
            }
        }
        mouse.moveNoWait(at);
        return this;
    }

    private QuickRobot click(MouseButton... buttons) {
        robotContext().getMouseRobot().pressNoWait(buttons);
        robotContext().getMouseRobot().releaseNoWait(buttons);
        return settled();
    }
}
