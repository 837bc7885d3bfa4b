package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakePast;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.PastRun;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.reload.model.ReloadState;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.ui.window.fixtures.WindowParts;
import dev.reseat.vault.answer.Answer;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/// Looking up yesterday's reload by keyboard.
@Headless
class PastJourneyTest {
    private static final String ID = PastRun.partial().plan().id().value();

    private final QuickRobot robot = new QuickRobot();
    private final FakeRuns runs = FakeRuns.willing();
    private final FakePast past = new FakePast();

    private WindowParts open(int width) {
        past.run(0, "kv/", "verified", "It runs v0.17.0.").whole(PastRun.partial());
        return WindowParts.signedIn(
                FakeServices.of(Toolkit.THREADS, Pictures.CLOCK, past),
                new FakeCluster(SampleCluster.reachable()),
                runs,
                Environment.LOCAL,
                Screen.BOARD,
                width);
    }

    private void reload(WindowParts made) {
        robot.interact(() -> made.model().selection().set(List.of(MountPath.auth("corp"))));
        until(() -> made.reload().stateProperty().get() instanceof ReloadState.Planning);
        robot.interact(() -> {
            made.reload().review();
            made.reload().send("");
        });
    }

    @Test
    void theSearchFindsARunOfYesterdayAndEnterOpensIt() {
        open(1200);
        robot.push(QuickRobot.SHORTCUT, KeyCode.K);
        robot.write("partial yesterday");
        until(() -> robot.lookup("corp-sso v0.9.2: 3 mounts").tryQuery().isPresent());
        robot.push(KeyCode.ENTER);
        until(() -> robot.focused("#reload-evidence-table"));
        assertFalse(robot.shows("#reload-evidence-verdict"));
        assertEquals("partial", robot.text("#reload-badge"), "its answer is in the panel");
        assertEquals(List.of(), runs.started());
    }

    @Test
    void theSearchFindsARunByItsTicketNumber() {
        open(1200);
        robot.push(QuickRobot.SHORTCUT, KeyCode.K);
        robot.write("4711");
        until(() -> robot.lookup("corp-sso v0.9.2: 3 mounts").tryQuery().isPresent());
        robot.push(KeyCode.ENTER);
        until(() -> robot.focused("#reload-evidence-table"));
        assertEquals("partial", robot.text("#reload-badge"));
    }

    @Test
    void recentRunsAreAKeyAwayAndLeadThereAndBack() {
        open(1200);
        robot.push(QuickRobot.SHORTCUT, KeyCode.Y);
        until(() -> robot.focused("#past-list"));
        until(() -> robot.lookup("#past-list").queryAs(ListView.class).getItems().size() == 2);
        robot.push(KeyCode.DOWN);
        robot.push(KeyCode.ENTER);
        until(() -> robot.focused("#reload-evidence-table"));
        assertTrue(robot.shows("#reload-events"));
        robot.interact(() ->
                robot.lookup("#reload-report")
                        .queryAs(MenuButton.class)
                        .getItems()
                        .getFirst()
                        .fire());
        until(() -> robot.text("#notification").startsWith("Report copied"));
        String[] copied = {""};
        robot.interact(() -> copied[0] = Clipboard.getSystemClipboard().getString());
        assertEquals("MARKDOWN of " + PastRun.partial().events().size() + " events", copied[0]);
        robot.push(KeyCode.ESCAPE);
        until(() -> robot.focused("#past-list"));
    }

    @Test
    void theHistoryShowsAndSpeaksTheNamespaceOfARun() {
        past.whole(PastRun.elsewhere());
        open(1400);
        robot.push(QuickRobot.SHORTCUT, KeyCode.Y);

        until(() ->
                robot.lookup((Node n) ->
                                n instanceof Labeled l
                                        && String.valueOf(l.getText()).matches("staging.*team-a"))
                        .tryQuery()
                        .isPresent());
        assertTrue(
                robot.lookup(".list-cell").queryAll().stream()
                        .anyMatch(row ->
                                String.valueOf(row.getAccessibleText())
                                        .contains("staging / team-a")));
    }

    @Test
    void inANarrowWindowThePanelComesWithAPastReloadAndLeavesWithIt() {
        WindowParts made = open(900);
        SidePanel panel = made.window().workspace().panel();
        assertFalse(panel.shows());
        robot.interact(() -> made.past().open(PastRun.partial().plan().id()));
        until(() -> panel.shows() && robot.text("#reload-badge").equals("partial"));
        robot.push(KeyCode.ESCAPE);
        until(() -> robot.focused("#past-list"));
        assertFalse(panel.shows());
    }

    @Test
    void aReloadThatTouchedAMountLeadsFromItsDetailsToItsResults() {
        WindowParts made = open(1000);
        robot.interact(() ->
                made.model()
                        .detailsHistory()
                        .open(new DetailsTarget.OfMount(MountPath.auth("corp"))));
        String link = "#details-run-" + ID;
        until(() -> robot.shows(link));
        robot.interact(() -> robot.lookup(link).query().requestFocus());
        robot.push(KeyCode.SPACE);
        until(() -> robot.focused("#reload-evidence-table"));
        // in a narrow window, the details would cover the run
        assertTrue(made.model().detailsHistory().openedProperty().get().isEmpty());
    }

    @Test
    void aRunThatBeginsIsShownInPlaceOfThePast() {
        WindowParts made = open(1200);
        robot.interact(() -> made.past().open(PastRun.partial().plan().id()));
        until(() -> robot.shows("#reload-evidence-table"));
        reload(made);
        until(() -> robot.text("#reload-badge").equals("reloading"));
        assertFalse(robot.shows("#reload-evidence-verdict"));
        robot.interact(() -> made.past().open(PastRun.partial().plan().id()));
        until(() -> robot.shows("#reload-evidence-verdict"));
        assertEquals("reloading", robot.text("#reload-badge"), "its buttons stay in sight");
        Answer refused = new Answer.Refused(403, "permission denied", "by policy");
        robot.interact(() -> runs.sent(0).answered(0, refused).closed());
        until(() -> robot.text("#reload-badge").equals("refused"));
    }

    @Test
    void aRunThatHasEndedIsToldInTheDetails() {
        WindowParts made = open(1200);
        DetailsTarget corp = new DetailsTarget.OfMount(MountPath.auth("corp"));
        reload(made);
        until(() -> made.reload().stateProperty().get() instanceof ReloadState.Running);
        robot.interact(() -> made.model().detailsHistory().open(corp));
        until(() -> robot.shows("#details-run-" + ID));
        past.run(0, "auth/corp/ alone", "verified", "It now runs v0.9.2.");
        robot.interact(runs::closed);
        // the end of a run closes the details to show its verdict
        until(() -> made.model().detailsHistory().openedProperty().get().isEmpty());
        robot.interact(() -> made.model().detailsHistory().open(corp));
        until(() -> robot.lookup("verified").tryQuery().isPresent());
    }

    @Test
    void aRunOfAnotherReseatComesIntoTheListBesideTheOneThatIsChosen() {
        WindowParts made = open(1200);
        robot.push(QuickRobot.SHORTCUT, KeyCode.Y);
        until(() -> list().getItems().size() == 2);
        robot.push(KeyCode.DOWN);
        Object chosen = list().getSelectionModel().getSelectedItem();
        past.run(-1, "of another", "verified", "It runs.");
        robot.interact(() -> made.model().refresh());
        until(() -> list().getItems().size() == 3);
        assertEquals(2, list().getSelectionModel().getSelectedIndex());
        assertEquals(chosen, list().getSelectionModel().getSelectedItem());
    }

    private ListView<?> list() {
        return robot.lookup("#past-list").queryAs(ListView.class);
    }

    @Test
    void aRunOfAnotherReseatComesIntoTheDetailsAndTakesNotTheKeyboard() {
        WindowParts made = open(1200);
        robot.interact(() ->
                made.model()
                        .detailsHistory()
                        .open(new DetailsTarget.OfMount(MountPath.auth("corp"))));
        until(() -> robot.shows("#details-run-" + ID));
        robot.interact(() -> robot.lookup("#details-run-" + ID).query().requestFocus());
        past.run(0, "of another", "verified", "It runs.");
        robot.interact(() -> made.model().refresh());
        until(() -> robot.lookup("verified").tryQuery().isPresent());
        assertTrue(robot.focused("#details-run-" + ID));
    }
}
