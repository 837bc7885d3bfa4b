package dev.reseat.screen;

import dev.reseat.servers.Tool;
import dev.reseat.ui.kit.desktop.Png;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.nio.file.Path;
import javafx.geometry.Rectangle2D;
import javafx.scene.robot.Robot;
import javafx.stage.Screen;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/// Switches the one screen on before the first test that needs it, and keeps a picture of it where a test failed.
final class ScreenOn
        implements TestInstancePreConstructCallback, AfterTestExecutionCallback, AfterEachCallback {
    private static @Nullable VirtualScreen screen;

    /// Runs this early, because the fields of a test may need the toolkit.
    @Override
    public void preConstructTestInstance(
            TestInstanceFactoryContext created, ExtensionContext context) {
        Tool.SCREEN.require();
        on();
    }

    /// The toolkit stays on the first screen it sees, so a process has only one.
    private static synchronized void on() {
        if (screen == null) {
            screen = VirtualScreen.start();
            Toolkit.start();
        }
    }

    /// Closes the windows that a failed test or its setup has left open.
    @Override
    public void afterEach(ExtensionContext context) {
        Toolkit.close();
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getExecutionException().isPresent()) {
            String name = context.getRequiredTestMethod().getName();
            Path file = Path.of("target", "pictures", "failed-" + name + ".png");
            Toolkit.on(() -> {
                Rectangle2D all = Screen.getPrimary().getBounds();
                Png.write(new Robot().getScreenCapture(null, all), file);
                return file;
            });
        }
    }
}
