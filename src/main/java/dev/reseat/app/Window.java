package dev.reseat.app;

import dev.reseat.ui.connect.StartupPlaceholder;
import dev.reseat.ui.kit.Appearance;
import dev.reseat.ui.kit.desktop.OpenLink;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.window.ExternalRequest;
import dev.reseat.ui.window.MainWindow;
import dev.reseat.ui.window.ReloadFeature;
import dev.reseat.ui.window.WindowModel;
import java.util.List;
import java.util.Objects;
import javafx.application.Platform;
import javafx.beans.InvalidationListener;
import javafx.event.EventHandler;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.image.Image;
import javafx.scene.shape.Rectangle;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;
import org.jspecify.annotations.Nullable;

/// The program's window. It can be shown before its content exists. Use it only on the window's thread.
final class Window {
    private static final System.Logger LOG = System.getLogger(Window.class.getName());
    private static final double CASCADE = 32;

    /// JavaFX shows one icon: the first on Windows, the second elsewhere.
    private static final List<Integer> ICONS = List.of(32, 128);

    private final Stage stage = new Stage();
    private final WindowModel model;
    private final Appearance look;
    private final StartupPlaceholder first;
    private final Scene scene;
    private @Nullable MainWindow content;

    Window(WindowModel model, int width, int height) {
        this.model = model;
        look =
                new Appearance(
                        model.themeProperty(),
                        model.textPercentProperty(),
                        model.darkDesktopProperty());
        first = new StartupPlaceholder(look.isDark());
        scene = first.scene(width, height);
        model.connectionProperty()
                .subscribe(c ->
                        stage.setTitle(c.map(now -> now.name() + " · Reseat").orElse("Reseat")));
        limitLeastSize(ScreenBounds.primary());
        stage.setScene(scene);
    }

    /// Lets the window get as small as the screen needs.
    private void limitLeastSize(ScreenBounds room) {
        stage.setMinWidth(room.contentWidth(Settings.LEAST_WIDTH));
        stage.setMinHeight(room.contentHeight(Settings.LEAST_HEIGHT));
    }

    /// Places the window on a screen, and keeps it on one when a screen is unplugged or scaled. Call it before the window is
    /// shown.
    void keepOn(ScreenBounds room) {
        Rectangle2D place = room.centered(scene.getWidth(), scene.getHeight());
        stage.setX(place.getMinX());
        stage.setY(place.getMinY());
        InvalidationListener changed = _ -> Platform.runLater(this::fit);
        stage.addEventHandler(
                WindowEvent.WINDOW_SHOWN,
                _ -> {
                    Screen.getScreens().addListener(changed);
                    fit();
                });
        stage.addEventHandler(
                WindowEvent.WINDOW_HIDDEN, _ -> Screen.getScreens().removeListener(changed));
    }

    /// Centers the window again if it has left its screen. On X11, the first window's frame can arrive late and push the title
    /// bar above the screen. The shortest way back wouldn't do: Openbox ignores a move to where the content already is.
    void centerIfOffScreen() {
        if (fit()) {
            stage.centerOnScreen();
        }
    }

    /// Moves and shrinks the window until all of it is on its screen. Returns true if that was needed.
    private boolean fit() {
        ScreenBounds room = ScreenBounds.of(stage);
        limitLeastSize(room);
        if (stage.isMaximized() || stage.isFullScreen() || stage.isIconified()) {
            return false;
        }
        Rectangle2D now =
                new Rectangle2D(stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight());
        Rectangle2D fitted = room.fit(now);
        if (fitted.equals(now)) {
            return false;
        }
        stage.setX(fitted.getMinX());
        stage.setY(fitted.getMinY());
        stage.setWidth(fitted.getWidth());
        stage.setHeight(fitted.getHeight());
        return true;
    }

    /// Adds the content, then passes on keys that the user typed before it had the focus.
    void addContent(ReloadFeature reloadFeature, ExternalRequest asked) {
        look.applyTo(scene);
        MainWindow made = new MainWindow(model, reloadFeature, asked);
        Threads threads = model.services().threads();
        made.addEventHandler(
                OpenLink.ASKED,
                link ->
                        threads.ask(
                                () -> Reseat.open(link.link()),
                                opened -> {
                                    if (!opened) {
                                        link.fail();
                                    }
                                }));
        // The Connect screen shows no notifications.
        made.addEventHandler(
                OpenLink.MANUAL,
                _ ->
                        threads.ask(
                                () -> Manual.open(Reseat::open), why -> why.ifPresent(asked::say)));
        content = made;
        scene.setRoot(made);
        if (stage.isShowing()) {
            // Only CSS attaches the form to the scene, so that it can get the focus.
            made.applyCss();
            made.focusForm();
        }
        first.replayKeys(scene);
    }

    /// Acts when the current content is on the screen.
    ///
    /// @param phase of the start, for the log, from which `packaging/start-benchmark.sh` has its time
    void whenPainted(String phase, Runnable action) {
        scene.addPostLayoutPulseListener(
                new Runnable() {
                    @Override
                    public void run() {
                        scene.removePostLayoutPulseListener(this);
                        // The render thread gets the layout only at the end of this pulse.
                        Platform.runLater(() -> whenDrawn(phase, action));
                    }
                });
    }

    /// Takes a snapshot of one pixel. The render thread works in order, so everything before it is then drawn. With
    /// software rendering, the frame reaches the screen on the window's thread before the work that is queued here. The pixel
    /// isn't the window's, because JavaFX draws a whole window again after a snapshot of it.
    private static void whenDrawn(String phase, Runnable action) {
        new Rectangle(1, 1).snapshot(null, null);
        Platform.runLater(() -> {
            LOG.log(System.Logger.Level.DEBUG, phase + " at " + System.currentTimeMillis());
            action.run();
        });
    }

    /// Reads the icons. Any thread may do this.
    static List<Image> icons() {
        return ICONS.stream()
                .map(size -> Window.class.getResource("icons/reseat-" + size + ".png"))
                .map(icon -> new Image(Objects.requireNonNull(icon).toExternalForm()))
                .toList();
    }

    /// Places the window beside another one, so that it doesn't cover it. Call it before the window is shown.
    void cascade(Window other) {
        Stage from = other.stage;
        Rectangle2D screen = ScreenBounds.of(from).visible();
        // The frame is as wide as the other window's.
        double width = scene.getWidth() + from.getWidth() - other.scene.getWidth();
        double height = scene.getHeight() + from.getHeight() - other.scene.getHeight();
        stage.setX(step(from.getX(), width, screen.getMinX(), screen.getMaxX()));
        stage.setY(step(from.getY(), height, screen.getMinY(), screen.getMaxY()));
    }

    /// Returns the next place along one side of the screen. Starts again at its edge where the window would leave it.
    static double step(double from, double length, double least, double most) {
        double next = from + CASCADE;
        return next >= least && next + length <= most ? next : least;
    }

    /// Shows the window. The content uses the network only after that.
    void show(EventHandler<WindowEvent> onClose) {
        stage.setOnCloseRequest(onClose);
        stage.show();
        if (content != null) {
            content.shown();
        }
    }

    /// Brings the window to the front, if the desktop allows it.
    void bringToFront() {
        stage.setIconified(false);
        stage.show();
        stage.toFront();
        stage.requestFocus();
    }

    void hide() {
        stage.hide();
    }

    Stage stage() {
        return stage;
    }

    Scene scene() {
        return scene;
    }
}
