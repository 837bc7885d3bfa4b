package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.QuickRobot.fire;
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
import dev.reseat.reload.journal.Journal;
import dev.reseat.reload.journal.ReportFormat;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.ui.window.fixtures.WindowParts;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.answer.RawJson;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.plugins.PluginType;
import dev.reseat.vault.signin.Environment;
import java.util.List;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.TextArea;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Using the details, in the real window with real threads.
@Headless
class DetailsJourneyTest {
    private final QuickRobot robot = new QuickRobot();
    private final FakeCluster cluster =
            new FakeCluster(SampleCluster.full())
                    .rawJson(_ ->
                            List.of(
                                    new RawJson(
                                            "GET /v1/sys/mounts/auth/corp",
                                            new Part.Known<>(
                                                    "{\n  \"type\" : \"corp-sso\",\n  \"uuid\" : \"u\"\n}",
                                                    SampleCluster.READ),
                                            List.of())));

    private WindowModel open(int width) {
        FakePast past = new FakePast().whole(PastRun.partial());
        WindowModel model =
                WindowParts.signedIn(
                                FakeServices.of(Toolkit.THREADS, Pictures.CLOCK, past),
                                cluster,
                                FakeRuns.willing(),
                                Environment.PRODUCTION,
                                Screen.BOARD,
                                width)
                        .model();
        robot.interact(() ->
                model.detailsHistory().open(new DetailsTarget.OfMount(MountPath.auth("corp"))));
        until(() -> robot.shows("#details-why-title"));
        return model;
    }

    /// Returns a card's text for screen readers.
    private String said(String id) {
        return robot.lookup(id).query().getAccessibleText();
    }

    private String clipboard() {
        return Toolkit.on(() -> String.valueOf(Clipboard.getSystemClipboard().getString()));
    }

    @Test
    void theReasoningIsReadAndAFieldIsCopied() {
        open(1200);
        until(() -> robot.shows("#details-node-bao-4"));
        assertEquals("Why is it still v0.9.1?", robot.text("#details-why-title"));
        assertTrue(
                said("#details-why")
                        .endsWith("A reload of this mount would start v0.9.2 (sha256 c3d41f0a…)."),
                () -> said("#details-why"));
        fire("#details-copy-sha256");
        assertEquals(SampleCluster.CORP_OLD.sha256(), clipboard());
        robot.clickOn("#details-copy-all");
        assertTrue(clipboard().contains("Accessor: auth_corp-sso_"), clipboard());
        assertTrue(clipboard().contains("As expected: The mount is set to v0.9.2.\n"), clipboard());
        until(() -> robot.text("#notification").equals("Details copied."));
    }

    @Test
    void ofAPluginOnlyThoseThatNeedItCanBeReloaded() {
        WindowModel model = open(1200);
        robot.interact(() ->
                model.detailsHistory()
                        .open(new DetailsTarget.OfPlugin(PluginType.AUTH, "corp-sso")));
        until(() -> robot.shows("#details-reload-due"));
        assertEquals(
                "Reload 2 mounts…", robot.lookup("#details-reload-due").queryButton().getText());
        robot.clickOn("#details-reload-due");
        assertEquals(
                Set.of(MountPath.auth("corp"), MountPath.auth("corp-partners")),
                model.selection().mounts());
    }

    @Test
    void reloadThisMountChoosesItAndLeadsToThePanel() {
        WindowModel model = open(1200);
        robot.clickOn("#details-reload");
        until(() -> model.selection().mounts().equals(Set.of(MountPath.auth("corp"))));
        until(() -> model.detailsHistory().openedProperty().get().isEmpty());
        until(() -> robot.shows("#reload-panel"));
    }

    @Test
    void oneGoesFromTheMountToANodeAndBack() {
        WindowModel model = open(1200);
        until(() -> said("#details-nodes").contains("4 nodes: v0.9.1"));
        robot.clickOn("#details-nodes-0");
        until(() -> robot.shows("#details-node-bao-1"));
        robot.clickOn("#details-node-bao-1");
        until(() -> robot.text("#details-title").equals("bao-1"));
        until(() -> robot.focused("#details-copy-all"));
        robot.clickOn("#details-back");
        until(() -> robot.text("#details-title").equals("auth/corp/"));
        assertEquals("board", model.screenProperty().get().id());
    }

    @Test
    void theServersOwnWordsAreLookedThroughByKeyboard() {
        open(1200);
        fire("#details-raw-fold");
        until(() -> robot.lookup("#details-raw-search").query().isVisible());
        robot.interact(() -> robot.lookup("#details-raw-search").query().requestFocus());
        robot.write("CORP");
        until(() -> robot.text("#details-raw-places").equals("1 of 1"));
        assertEquals(
                "corp",
                robot.lookup("#details-raw-text").queryAs(TextArea.class).getSelectedText());
        robot.type(KeyCode.ESCAPE);
        until(() -> robot.text("#details-raw-places").isEmpty());
        assertTrue(robot.shows("#details"), "the first Escape is the search field's");
    }

    @Test
    @Tag("layout")
    void inANarrowWindowTheDetailsLieOverTheTableAndLeaveWithEscape() {
        WindowModel model = open(900);
        Node details = robot.lookup("#details").query();
        assertTrue(details.localToScene(details.getBoundsInLocal()).getMinX() > 400);
        robot.type(KeyCode.ESCAPE);
        until(() -> model.detailsHistory().openedProperty().get().isEmpty());
        until(() -> !robot.shows("#details"));
        assertFalse(robot.shows("#reload-panel"), "nothing covers the table");
    }

    @Test
    void aReportOfAReloadThatTouchedItIsCopied() {
        open(1200);
        Journal.Stored run = PastRun.partial();
        String link = "#details-report-" + run.plan().id().value();
        until(() -> robot.shows(link));
        fire(link);
        String report = ReportFormat.MARKDOWN + " of " + run.events().size() + " events";
        until(() -> report.equals(clipboard()));
    }
}
