package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.HandClock;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.refresh.LiveState;
import dev.reseat.ui.search.PaletteRow.Entry;
import dev.reseat.ui.search.Rows;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.ui.window.fixtures.WindowParts;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/// Searching, pausing and reading changes by keyboard, in the real window with real threads.
@Headless
class WindowKeysJourneyTest {
    private final QuickRobot robot = new QuickRobot();
    private final HandClock clock = new HandClock(SampleCluster.READ);
    private final FakeCluster cluster = new FakeCluster(SampleCluster.full());

    private WindowModel open() {
        return WindowParts.signedIn(
                        FakeServices.of(Toolkit.THREADS, clock),
                        cluster,
                        FakeRuns.willing(),
                        Environment.PRODUCTION,
                        Screen.MOUNTS,
                        1200)
                .model();
    }

    private static String first(WindowModel model) {
        return Rows.found(model.palette()).stream()
                .filter(Entry.class::isInstance)
                .map(r -> ((Entry) r).title())
                .findFirst()
                .orElse("");
    }

    @Test
    void oneKeyPausesAndTheSameGoesOn() {
        WindowModel model = open();
        robot.type(KeyCode.F9);
        until(() -> model.live().stateProperty().get() instanceof LiveState.Paused);
        Button pill = robot.lookup("#window-live").queryAs(Button.class);
        until(() -> pill.getText().startsWith("paused"));
        assertTrue(pill.getAccessibleText().startsWith("paused"), pill.getAccessibleText());
        robot.clickOn(pill);
        until(() -> model.live().stateProperty().get() instanceof LiveState.Live);
    }

    @Test
    void aFewLettersAndEnterDoACommand() {
        WindowModel model = open();
        robot.press(QuickRobot.SHORTCUT).type(KeyCode.K).release(QuickRobot.SHORTCUT);
        until(() -> robot.shows("#palette-query"));
        robot.write("sanr");
        until(() -> first(model).equals("Select all mounts that need a reload"));
        robot.type(KeyCode.ENTER);
        until(() -> model.selection().mounts().size() == 3);
        assertFalse(robot.shows("#palette-query"));
        robot.press(QuickRobot.SHORTCUT).type(KeyCode.K).release(QuickRobot.SHORTCUT);
        until(() -> first(model).equals("Select all mounts that need a reload"));
        robot.type(KeyCode.ESCAPE);
        until(() -> !robot.shows("#palette-query"));
        until(() -> robot.focused("#mounts-table"));
    }

    @Test
    void arrowsPassOverHeadings() {
        WindowModel model = open();
        robot.press(QuickRobot.SHORTCUT).type(KeyCode.K).release(QuickRobot.SHORTCUT);
        robot.write("corp/");
        until(() -> first(model).equals("auth/corp/"));
        robot.type(KeyCode.UP).type(KeyCode.DOWN, 20).type(KeyCode.UP, 20).type(KeyCode.ENTER);
        until(() -> model.detailsHistory().openedProperty().get().isPresent());
        assertEquals(
                "auth/corp/", model.detailsHistory().openedProperty().get().orElseThrow().name());
    }

    @Test
    void aQuestionMarkShowsAllKeysButNotWhereOneTypes() {
        open();
        robot.write("?");
        until(() -> robot.shows("#shortcuts"));
        robot.type(KeyCode.ESCAPE);
        until(() -> !robot.shows("#shortcuts"));
        robot.write("/");
        until(() -> robot.focused("#mounts-filter"));
        robot.write("?");
        assertFalse(robot.shows("#shortcuts"));
    }

    @Test
    void newsComeByThemselvesAndTheChoiceStays() {
        WindowModel model = open();
        robot.interact(() -> model.selection().set(List.of(MountPath.secret("kv"))));
        cluster.become(SampleCluster.fourNodes());
        clock.pass(Duration.ofSeconds(60));
        robot.interact(model::tick);
        until(() -> robot.lookup("#window-changes").queryAs(Button.class).isVisible());
        assertEquals(Set.of(MountPath.secret("kv")), model.selection().mounts());
        robot.type(KeyCode.F7);
        until(() -> robot.shows("#changes-list"));
        robot.type(KeyCode.ESCAPE);
        until(() -> !robot.shows("#changes-list"));
        robot.type(KeyCode.F7);
        until(() -> robot.shows("#changes-list"));
        robot.type(KeyCode.ENTER);
        until(() -> model.screenProperty().get() == Screen.NODES);
        assertFalse(robot.shows("#changes-list"));
    }

    @Test
    void controlWithADigitConnectsToTheSavedConnectionWithThisNumber() {
        WindowModel model = open();
        SavedConnection first = model.services().connections().all().getFirst();
        robot.interact(() -> model.services().connections().add(first.named("second")));
        robot.interact(model::disconnect);
        robot.push(QuickRobot.SHORTCUT, KeyCode.DIGIT2);
        until(() ->
                model.connectionProperty()
                        .get()
                        .filter(c -> c.name().equals("second"))
                        .isPresent());
    }
}
