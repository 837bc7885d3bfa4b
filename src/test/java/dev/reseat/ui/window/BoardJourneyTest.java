package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.window.fixtures.Events;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.ui.window.fixtures.WindowParts;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Set;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Test;

/// Mouse and keyboard on the board, in the real window with real threads.
@Headless
class BoardJourneyTest {
    private final QuickRobot robot = new QuickRobot();
    private final FakeRuns runs = FakeRuns.willing();

    private WindowModel open(ClusterSnapshot snapshot) {
        WindowParts parts =
                WindowParts.signedIn(
                        FakeServices.of(Toolkit.THREADS, Pictures.CLOCK),
                        new FakeCluster(snapshot),
                        runs,
                        Environment.LOCAL,
                        Screen.BOARD,
                        980);
        until(() -> surface().isFocused() && !said().startsWith("Board of"));
        return parts.model();
    }

    private Node surface() {
        return robot.lookup("#board-surface").query();
    }

    /// Returns the text of the focused element for screen readers.
    private String said() {
        return String.valueOf(surface().getAccessibleText());
    }

    /// Clicks with modifiers, which the headless platform's mouse doesn't support.
    private void click(double x, double y, boolean shift, boolean control) {
        robot.interact(() -> {
            for (EventType<MouseEvent> type :
                    List.of(
                            MouseEvent.MOUSE_PRESSED,
                            MouseEvent.MOUSE_RELEASED,
                            MouseEvent.MOUSE_CLICKED)) {
                Events.mouse(surface(), type, x, y, MouseButton.PRIMARY, shift, control);
            }
        });
    }

    private Point2D at(double x, double y) {
        return surface().localToScreen(x, y);
    }

    @Test
    void theMountsThatNeedAReloadAmongThousandsAreReloadedByKeyboardInAFewStrokes() {
        WindowModel model = open(SampleCluster.reachable(LargeCluster.of(14_000)));
        robot.write("needs reload");
        until(() -> model.board().filterProperty().get().equals("needs reload"));
        int strokes = 0;
        robot.push(KeyCode.ENTER);
        strokes++;
        until(() -> surface().isFocused());
        robot.push(QuickRobot.SHORTCUT, KeyCode.A);
        strokes++;
        until(() -> model.selection().mounts().size() == 149);
        robot.push(KeyCode.F6);
        strokes++;
        until(() -> robot.focused("#reload-review"));
        robot.push(KeyCode.SPACE);
        strokes++;
        until(() -> robot.focused("#reload-confirm-send"));
        robot.push(KeyCode.SPACE);
        strokes++;
        until(() -> !runs.started().isEmpty());
        assertTrue(strokes <= 8);
        assertEquals(149, runs.started().getFirst().mounts().size());
    }

    @Test
    void arrowsWalkSpaceChoosesEnterOpensAndEachElementIsSaid() {
        WindowModel model = open(SampleCluster.full());
        assertEquals("Mount auth/corp-ci/ of plugin corp-sso: v0.9.2, not selected.", said());
        robot.push(KeyCode.DOWN);
        until(() -> said().startsWith("Mount auth/corp-partners/"));
        robot.push(KeyCode.SPACE);
        until(() -> model.selection().mounts().equals(Set.of(MountPath.auth("corp-partners"))));
        assertTrue(said().contains(", selected."), this::said);
        robot.push(KeyCode.LEFT);
        until(() -> said().startsWith("Plugin corp-sso"));
        robot.push(KeyCode.RIGHT).push(KeyCode.RIGHT);
        until(() -> said().startsWith("Node bao-0"));
        robot.push(KeyCode.LEFT).push(KeyCode.HOME).push(KeyCode.ENTER);
        until(() -> model.detailsHistory().openedProperty().get().isPresent());
    }

    @Test
    void whatIsTypedOnTheBoardGoesOnInTheFilterAndEscapeComesBack() {
        WindowModel model = open(SampleCluster.full());
        robot.write("kub");
        until(() -> model.board().filterProperty().get().equals("kub"));
        robot.push(KeyCode.ENTER);
        until(() -> surface().isFocused() && said().startsWith("Mount auth/kubernetes/"));
        robot.push(KeyCode.ESCAPE);
        until(() -> model.board().filterProperty().get().isEmpty());
    }

    @Test
    void clicksChooseOneSeveralAndAllFromHereToThere() {
        WindowModel model = open(SampleCluster.full());
        robot.clickOn(at(60, 50));
        until(() -> model.selection().mounts().size() == 3);
        click(60, 50, false, false);
        until(() -> model.selection().mounts().isEmpty());
        robot.clickOn(at(500, 44));
        until(() -> model.selection().mounts().equals(Set.of(MountPath.auth("corp-ci"))));
        click(500, 124, true, false);
        until(() -> model.selection().mounts().size() == 3);
        click(500, 84, false, true);
        until(() ->
                model.selection()
                        .mounts()
                        .equals(Set.of(MountPath.auth("corp-ci"), MountPath.auth("corp"))));
        robot.interact(() -> Events.doubleClick(surface(), 500, 164));
        until(() -> model.detailsHistory().openedProperty().get().isPresent());
        assertEquals(2, model.selection().mounts().size(), "a double click leaves the choice");
    }

    @Test
    void whatIsChosenOnAnotherScreenIsSaidWhenTheBoardIsShownAgain() {
        WindowModel model = open(SampleCluster.full());
        Node board = surface();
        robot.interact(() -> {
            model.go(Screen.MOUNTS);
            model.selection().set(List.of(MountPath.auth("corp-ci")));
        });
        assertFalse(
                String.valueOf(board.getAccessibleText()).contains(", selected."),
                "nobody can hear it, so it must not be worked out");
        robot.interact(() -> model.go(Screen.BOARD));
        until(() -> said().equals("Mount auth/corp-ci/ of plugin corp-sso: v0.9.2, selected."));
    }

    @Test
    void whoLetsGoElsewhereThanThePressWasChoosesNothing() {
        WindowModel model = open(SampleCluster.full());
        robot.drag(at(420, 70)).dropTo(at(420, 130));
        assertEquals(Set.of(), model.selection().mounts());
        robot.clickOn(at(420, 130));
        until(() -> model.selection().mounts().size() == 1);
    }

    @Test
    void f8UnfoldsTheNextProblemAndItsButtonDoesTheSame() {
        open(LargeCluster.of(14_000));
        robot.push(KeyCode.F8);
        until(() -> said().contains("needs reload"));
        String first = said();
        until(() -> robot.shows("#details") && first.contains(robot.text("#details-title")));
        // in this narrow window, the details cover the button
        robot.push(KeyCode.ESCAPE);
        robot.clickOn("#board-next-problem");
        until(() -> !said().equals(first) && said().contains("needs reload"));
        robot.push(KeyCode.SHIFT, KeyCode.F8);
        until(() -> said().equals(first));
        assertFalse(robot.lookup("#board-next-problem").queryButton().isDisabled());
    }
}
