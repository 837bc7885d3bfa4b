package dev.reseat.app;

import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;

/// Keeps windows on a screen. At 200 %, one of 1920 x 1080 pixels has room for only 960 x 540, less its task bar.
///
/// @param visible the part of the screen that windows may use
record ScreenBounds(Rectangle2D visible) {
    /// The most that a desktop usually adds to a window's content. It tells the real size only after showing the window.
    static final double FRAME_WIDTH = 16;

    static final double FRAME_HEIGHT = 40;

    static ScreenBounds primary() {
        return new ScreenBounds(Screen.getPrimary().getVisualBounds());
    }

    /// Finds the screen that shows the middle of a window, or else the primary one.
    static ScreenBounds of(Stage stage) {
        double x = stage.getX() + stage.getWidth() / 2;
        double y = stage.getY() + stage.getHeight() / 2;
        return Screen.getScreens().stream()
                .filter(screen -> screen.getBounds().contains(x, y))
                .findFirst()
                .map(screen -> new ScreenBounds(screen.getVisualBounds()))
                .orElseGet(ScreenBounds::primary);
    }

    /// Limits the width of a window's content, so that its frame fits too.
    int contentWidth(int wanted) {
        return (int) Math.min(wanted, visible.getWidth() - FRAME_WIDTH);
    }

    int contentHeight(int wanted) {
        return (int) Math.min(wanted, visible.getHeight() - FRAME_HEIGHT);
    }

    /// Returns the bounds of a new window with this content, a little above the middle.
    Rectangle2D centered(double contentWidth, double contentHeight) {
        double width = contentWidth + FRAME_WIDTH;
        double height = contentHeight + FRAME_HEIGHT;
        return fit(
                new Rectangle2D(
                        visible.getMinX() + (visible.getWidth() - width) / 2,
                        visible.getMinY() + (visible.getHeight() - height) / 3,
                        width,
                        height));
    }

    /// Shrinks and moves a window's bounds as little as needed, so that all of it is visible.
    Rectangle2D fit(Rectangle2D window) {
        double width = Math.min(window.getWidth(), visible.getWidth());
        double height = Math.min(window.getHeight(), visible.getHeight());
        return new Rectangle2D(
                Math.max(visible.getMinX(), Math.min(window.getMinX(), visible.getMaxX() - width)),
                Math.max(visible.getMinY(), Math.min(window.getMinY(), visible.getMaxY() - height)),
                width,
                height);
    }
}
