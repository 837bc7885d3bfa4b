package dev.reseat.app;

import dev.reseat.app.system.Browser;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.stage.Stage;

/// On X11 this class's name becomes the window class, which desktops match to our menu entry.
public final class Reseat extends Application {
    // Static, because JavaFX creates the instance itself, once per process.
    private static final CompletableFuture<Void> UP = new CompletableFuture<>();
    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    /// Starts JavaFX, unless it has been started before.
    ///
    /// @return completes when it is up; fails if it can't start, for example without a display
    static CompletableFuture<Void> start() {
        if (BEGUN.compareAndSet(false, true)) {
            Platform.setImplicitExit(false);
            Thread.ofPlatform().daemon().name("toolkit").start(Reseat::begin);
        }
        return UP;
    }

    private static void begin() {
        try {
            launch(Reseat.class);
        } catch (RuntimeException | Error e) {
            // The waiting thread needs every error.
            UP.completeExceptionally(e);
        }
    }

    @Override
    public void start(Stage unused) {
        UP.complete(null);
    }

    /// Opens a web page in the user's browser. Does nothing in tests, which start the toolkit without this class. Blocks.
    ///
    /// @return false if there is no browser
    static boolean open(String link) {
        return !UP.isDone() || Browser.of(System.getProperty("os.name", "")).open(link);
    }
}
