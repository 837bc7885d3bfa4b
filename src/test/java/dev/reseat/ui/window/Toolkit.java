package dev.reseat.ui.window;

import dev.reseat.servers.Tool;
import dev.reseat.ui.state.Threads;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.application.Platform;
import javafx.beans.InvalidationListener;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.testfx.api.FxToolkit;

/// Starts the toolkit once for all tests, and runs code on its thread. Tests that use it are skipped where it can't draw
/// text.
public final class Toolkit {
    /// The threads of a real window.
    public static final Threads THREADS =
            new Threads(Platform::runLater, Thread::startVirtualThread);

    private static final int MINIMIZED = 2;
    private static final AtomicBoolean WATCHING = new AtomicBoolean();

    /// JavaFX lists a window before it shows it.
    private static final InvalidationListener STOP_PAINTING =
            _ -> Platform.runLater(Toolkit::stopPainting);

    private Toolkit() {}

    /// Starts the toolkit unless it is running. Without a display, it paints windows only for snapshots.
    public static void start() {
        CountDownLatch up = new CountDownLatch(1);
        try {
            Platform.startup(up::countDown);
        } catch (IllegalStateException e) {
            // another test has started it
            up.countDown();
        }
        Platform.setImplicitExit(false);
        Tool.TEXT.require();
        if ("Headless".equals(System.getProperty("glass.platform")) && !WATCHING.getAndSet(true)) {
            Platform.runLater(() -> Window.getWindows().addListener(STOP_PAINTING));
        }
    }

    /// Returns the window that TestFX looks at.
    public static Stage stage() {
        try {
            return FxToolkit.registerPrimaryStage();
        } catch (TimeoutException e) {
            throw new AssertionError("JavaFX doesn't start", e);
        }
    }

    /// Closes all windows of this process.
    static void close() {
        run(() -> List.copyOf(Window.getWindows()).forEach(Window::hide));
    }

    /// Stops painting the open windows, which takes a third of a test's time. Snapshots still work. JavaFX paints no window
    /// that it takes for minimized; the program must not see that, because it refreshes less often then.
    private static void stopPainting() {
        try {
            Class<?> type = Class.forName("com.sun.glass.ui.Window");
            Method setState = type.getDeclaredMethod("setState", int.class);
            setState.setAccessible(true);
            for (Object window : (List<?>) type.getMethod("getWindowsClone").invoke(null)) {
                setState.invoke(window, MINIMIZED);
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("JavaFX has changed inside", e);
        }
    }

    /// Runs work on the FX thread and waits for the result. Runs it directly if called there.
    public static <T> T on(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        if (Platform.isFxApplicationThread()) {
            task.run();
        } else {
            Platform.runLater(task);
        }
        try {
            return task.get(60, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new AssertionError("on the window's thread", e);
        }
    }

    /// A step of a test on the FX thread.
    @FunctionalInterface
    public interface Step {
        void run() throws Exception;
    }

    /// Runs a step on the FX thread and waits for its end.
    public static void run(Step step) {
        on(() -> {
            step.run();
            return step;
        });
    }
}
