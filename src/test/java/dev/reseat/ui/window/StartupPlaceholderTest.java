package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.QueuedTasks;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.Threads;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.KeyboardWindow;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import javafx.application.Platform;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/// The parts of the window that exist before signing in, and those that don't yet.
@Headless
class StartupPlaceholderTest {
    private final QueuedTasks background = new QueuedTasks();

    private KeyboardWindow open() {
        return KeyboardWindow.connect(
                FakeSignIn.to(new FakeCluster(SampleCluster.full())),
                new Threads(Platform::runLater, background));
    }

    private static boolean hasWorkspace(KeyboardWindow window) {
        return Toolkit.on(() -> window.parts.window().hasWorkspace());
    }

    @Test
    void untilAPersonSignsInOnlyConnectIsMade() {
        KeyboardWindow window =
                open().at("#connect-address").type(KeyCode.MINUS, QuickRobot.SHORTCUT);
        assertEquals(90, Toolkit.on(() -> window.model.textPercentProperty().get()));
        assertFalse(hasWorkspace(window));
    }

    @Test
    void theRestIsMadeWhileTheServerIsAsked() {
        KeyboardWindow window = open().at("#connect-secret").type(KeyCode.ENTER);
        until(() -> hasWorkspace(window));
        assertTrue(window.robot.shows("#connect-secret"), "nobody is in yet");
        until(() -> {
            background.runAll();
            return window.robot.shows("#board-surface");
        });
    }
}
