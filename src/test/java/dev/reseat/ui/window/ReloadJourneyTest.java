package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.session.Scope;
import dev.reseat.ui.reload.model.ReloadModel;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.ui.window.fixtures.WindowParts;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javafx.scene.input.KeyCode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// From two selected mounts to a verdict, by keyboard.
@Headless
class ReloadJourneyTest {
    private final QuickRobot robot = new QuickRobot();
    private @Nullable MainWindow window;
    private @Nullable ReloadModel reload;
    private final FakeRuns runs = FakeRuns.willing();

    private WindowModel open(Environment environment) {
        return open(environment, 1200);
    }

    private WindowModel open(Environment environment, int width) {
        // The board would show the run itself.
        WindowParts parts =
                WindowParts.signedIn(
                        FakeServices.of(Toolkit.THREADS, Pictures.CLOCK),
                        new FakeCluster(SampleCluster.reachable()),
                        runs,
                        environment,
                        Screen.MOUNTS,
                        width);
        reload = parts.reload();
        window = parts.window();
        robot.interact(() ->
                parts.model()
                        .selection()
                        .set(Set.of(MountPath.auth("corp"), MountPath.auth("corp-partners"))));
        until(() -> reload().stateProperty().get() instanceof ReloadState.Planning);
        return parts.model();
    }

    private ReloadModel reload() {
        return Objects.requireNonNull(reload);
    }

    @Test
    void withTheKeyboardAloneAChoiceBecomesAVerdict() {
        open(Environment.LOCAL);
        assertFalse(robot.shows("#window-run-lamp"));
        robot.push(KeyCode.F6);
        until(() -> robot.focused("#reload-review"));
        robot.push(KeyCode.SPACE);
        until(() -> robot.focused("#reload-confirm-send"));
        robot.push(KeyCode.SPACE);
        until(() -> robot.shows("#reload-evidence-table"));
        assertFalse(robot.shows("#reload-confirm"));
        assertTrue(robot.shows("#window-run-lamp"));
        assertEquals(
                "Results, a reload is running",
                robot.lookup("#window-go-evidence").query().getAccessibleText());
        runs.verified();
        until(() -> robot.text("#reload-run-scope").startsWith("10 of 10 done"));
        assertTrue(robot.shows("#reload-progress"));
        runs.closed();
        until(() -> robot.text("#reload-badge").equals("verified"));
        assertTrue(robot.shows("#reload-progress"), "the nodes stay");
        assertFalse(robot.shows("#window-run-lamp"));
        until(() ->
                robot.lookup("#reload-events .list-cell").queryAll().stream()
                        .anyMatch(c ->
                                String.valueOf(c.getAccessibleText())
                                        .contains("Verdict: verified")));
        robot.push(KeyCode.F6);
        until(() -> robot.focused("#reload-done"));
        robot.push(KeyCode.SPACE);
        until(() -> robot.text("#reload-title").equals("Reload"));
    }

    @Test
    void onProductionTheNameIsTypedAndThenEnterSends() {
        open(Environment.PRODUCTION);
        robot.clickOn("#reload-review");
        until(() -> robot.focused("#reload-confirm-name"));
        assertTrue(robot.lookup("#reload-confirm-send").query().isDisabled());
        robot.push(KeyCode.ENTER);
        assertEquals(List.of(), runs.started(), "without the name Enter sends nothing");
        robot.write("bao.eu.example.com");
        until(() -> !robot.lookup("#reload-confirm-send").query().isDisabled());
        robot.push(KeyCode.ENTER);
        until(() -> runs.started().size() == 1);
    }

    @Test
    void inANarrowWindowThePanelIsThereWhenARunBeginsAndWhenItEnds() {
        open(Environment.LOCAL, 900);
        MainWindow narrow = Objects.requireNonNull(window);
        robot.interact(() -> {
            assertFalse(narrow.workspace().panel().shows());
            reload().review();
            reload().send("");
        });
        until(() -> robot.shows("#reload-evidence-table") && narrow.workspace().panel().shows());
        assertFalse(robot.shows("#reload-evidence-verdict"));
        robot.interact(() -> narrow.workspace().panel().toggle());
        until(() -> !narrow.workspace().panel().shows());
        runs.sent(0)
                .answered(0, new Answer.Refused(403, "permission denied", "by policy"))
                .closed();
        until(() -> robot.text("#reload-badge").equals("refused"));
        assertTrue(narrow.workspace().panel().shows());
        assertFalse(robot.shows("#reload-evidence-verdict"), "the panel names the verdict");
        robot.interact(() -> narrow.workspace().panel().toggle());
        until(() -> robot.shows("#reload-evidence-verdict"));
    }

    private String stage() {
        return robot.text("#board-stage-title");
    }

    @Test
    void whoBeginsAtTheBoardStaysThereUntilTheVerdictIsClosed() {
        WindowModel model = open(Environment.LOCAL);
        robot.interact(() -> reload().setScope(Scope.GLOBAL));
        until(() -> !reload().planning());
        robot.interact(() -> {
            model.go(Screen.BOARD);
            assertFalse(robot.shows("#board-stage"));
            reload().review();
            reload().send("");
        });
        until(() -> robot.shows("#reload-progress"));
        assertFalse(robot.shows("#board-stage"), "the open panel says the same");
        SidePanel panel = Objects.requireNonNull(window).workspace().panel();
        robot.interact(panel::hide);
        until(() -> robot.shows("#board-stage"));
        assertEquals(Screen.BOARD, model.screenProperty().get());
        assertTrue(stage().startsWith("reloading: "), this::stage);
        assertFalse(robot.shows("#board-stage-done"), "a run has to end before it can be closed");
        runs.sent(0).done(0).down(0, 4);
        until(() -> stage().endsWith("1 down right now"));
        runs.closed();
        until(panel::shows);
        robot.interact(panel::hide);
        until(() -> robot.shows("#board-stage") && stage().startsWith("partial: "));
        assertTrue(stage().contains("is down on"), this::stage);
        robot.clickOn("#board-stage-evidence");
        until(() -> robot.shows("#reload-evidence-table"));
        assertTrue(panel.shows(), "the next step is there");
        assertFalse(robot.shows("#reload-to-evidence"), "there already");
        robot.interact(() -> model.go(Screen.BOARD));
        QuickRobot.fire("#run-evidence");
        until(() -> robot.shows("#reload-to-evidence"));
        robot.interact(panel::hide);
        until(() -> robot.shows("#board-stage"));
        assertTrue(stage().startsWith("partial: "), "it stays until it is closed");
        robot.clickOn("#board-stage-done");
        until(() -> !robot.shows("#board-stage"));
        robot.interact(panel::toggle);
        assertEquals("Reload 2 mounts of corp-sso", robot.text("#reload-title"));
    }

    @Test
    void aRunThatHasMoreToSendIsNotLeftWithoutAQuestion() {
        WindowModel model = open(Environment.LOCAL);
        robot.clickOn("#reload-review");
        until(() -> robot.focused("#reload-confirm-send"));
        robot.push(KeyCode.SPACE);
        until(() -> robot.shows("#reload-evidence-table"));
        runs.sent(0);
        robot.push(QuickRobot.SHORTCUT, KeyCode.L);
        until(() -> robot.focused("#reload-leave-finish"));
        assertTrue(model.connectionProperty().get().isPresent());
        robot.push(KeyCode.SPACE);
        until(() -> model.connectionProperty().get().isEmpty());
        assertEquals(List.of("finish"), runs.asked());
        assertTrue(robot.shows("#connect-address"));
    }
}
