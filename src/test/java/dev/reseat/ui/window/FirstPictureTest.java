package dev.reseat.ui.window;

import static dev.reseat.ui.window.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeSignIn;
import dev.reseat.fakes.QueuedTasks;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.Threads;
import javafx.application.Platform;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/// The parts of the window that exist before signing in, and those that don't yet.
@Headless
class FirstPictureTest {
    private final QueuedTasks background = new QueuedTasks();

    private KeyboardDesk open() {
        return KeyboardDesk.connect(
                FakeSignIn.to(new FakeCluster(SampleCluster.full())),
                new Threads(Platform::runLater, background));
    }

    private static boolean hasWorkspace(KeyboardDesk desk) {
        return Toolkit.on(() -> desk.desk.window().hasWorkspace());
    }

    @Test
    void untilAPersonSignsInOnlyConnectIsMade() {
        KeyboardDesk desk = open().at("#connect-address").type(KeyCode.MINUS, QuickRobot.SHORTCUT);
        assertEquals(90, Toolkit.on(() -> desk.model.textPercentProperty().get()));
        assertFalse(hasWorkspace(desk));
    }

    @Test
    void theRestIsMadeWhileTheServerIsAsked() {
        KeyboardDesk desk = open().at("#connect-secret").type(KeyCode.ENTER);
        until(() -> hasWorkspace(desk));
        assertTrue(desk.robot.shows("#connect-secret"), "nobody is in yet");
        until(() -> {
            background.runAll();
            return desk.robot.shows("#board-surface");
        });
    }
}
