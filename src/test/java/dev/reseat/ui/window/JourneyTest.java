package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.FakeRuns;
import dev.reseat.fakes.FakeServices;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.ui.window.fixtures.WindowParts;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.signin.Environment;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.TableView;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Using the window by keyboard and mouse, with real threads.
@Headless
class JourneyTest {
    private final QuickRobot robot = new QuickRobot();
    private @Nullable MainWindow window;
    private final FakeCluster cluster = new FakeCluster(SampleCluster.half(), SampleCluster.full());

    private WindowModel openSignedIn() {
        WindowParts parts =
                WindowParts.signedIn(
                        FakeServices.of(Toolkit.THREADS, Pictures.CLOCK),
                        cluster,
                        FakeRuns.willing(),
                        Environment.PRODUCTION,
                        Screen.MOUNTS,
                        1200);
        window = parts.window();
        until(() -> robot.shows("#mounts-table") && rows("#mounts-table") == 28);
        return parts.model();
    }

    private int rows(String table) {
        return robot.lookup(table).queryAs(TableView.class).getItems().size();
    }

    @Test
    void aSlashLeadsToTheFilterAndSpaceChoosesWhatItLeft() {
        WindowModel model = openSignedIn();
        robot.write("/");
        until(() -> robot.focused("#mounts-filter"));
        robot.write("partners");
        until(() -> rows("#mounts-table") == 1);
        robot.type(KeyCode.DOWN).type(KeyCode.SPACE);
        until(() -> model.selection().mounts().equals(Set.of(MountPath.auth("corp-partners"))));
        robot.type(KeyCode.ESCAPE);
        until(() -> rows("#mounts-table") == 28);
        assertEquals(Set.of(MountPath.auth("corp-partners")), model.selection().mounts());
    }

    @Test
    void whatIsSelectedStaysSelectedThroughSortingAndRefreshing() {
        WindowModel model = openSignedIn();
        TableView<?> table = robot.lookup("#mounts-table").queryAs(TableView.class);
        robot.interact(() -> table.getSelectionModel().clearAndSelect(2));
        Object before = selected(table);
        // as the header does; the headless platform doesn't know clicks on it
        robot.interact(() -> sortByDescription(table));
        until(() -> table.getSelectionModel().getSelectedIndex() != 2);
        assertEquals(before, selected(table));
        robot.type(KeyCode.F5);
        until(() -> cluster.readings() == 2 && !model.readingProperty().get());
        assertEquals(before, selected(table));
        assertEquals(1, table.getSelectionModel().getSelectedItems().size());
    }

    private static <R> void sortByDescription(TableView<R> table) {
        table.getSortOrder()
                .addAll(table.getColumns().filtered(c -> "Description".equals(c.getText())));
    }

    private static Object selected(TableView<?> table) {
        return ((dev.reseat.ui.table.Row) table.getSelectionModel().getSelectedItem()).identity();
    }

    @Test
    void everythingFilteredIsChosenAndCopiedByTwoKeys() {
        WindowModel model = openSignedIn();
        robot.write("/");
        robot.write("corp-sso");
        until(() -> rows("#mounts-table") == 3);
        robot.type(KeyCode.ENTER);
        robot.press(QuickRobot.SHORTCUT)
                .type(KeyCode.A)
                .type(KeyCode.C)
                .release(QuickRobot.SHORTCUT);
        until(() -> model.selection().mounts().size() == 3);
        until(() -> !model.services().notifications().textProperty().get().isEmpty());
        String[] copied = new String[1];
        robot.interact(() -> copied[0] = Clipboard.getSystemClipboard().getString());
        assertTrue(copied[0].startsWith("Path\tPlugin\tRunning\tAfter reload\tState\n"), copied[0]);
        assertTrue(
                copied[0].contains("auth/corp/\tcorp-sso\tv0.9.1\tv0.9.2\tneeds reload\n"),
                copied[0]);
        assertEquals(4, copied[0].lines().count());
    }

    @Test
    void aClickOnACheckBoxChoosesAndSpaceGoesOnFromThere() {
        WindowModel model = openSignedIn();
        robot.write("/");
        robot.write("partners");
        until(() -> rows("#mounts-table") == 1);
        robot.clickOn(".tick");
        until(() -> model.selection().mounts().equals(Set.of(MountPath.auth("corp-partners"))));
        robot.type(KeyCode.SPACE);
        until(() -> model.selection().mounts().isEmpty());
    }

    @Test
    void spaceOutsideTheTableChoosesNothing() {
        WindowModel model = openSignedIn();
        TableView<?> table = robot.lookup("#mounts-table").queryAs(TableView.class);
        robot.interact(() -> table.getSelectionModel().clearAndSelect(2));
        Node elsewhere = robot.lookup("#window-snapshot").query();
        robot.interact(() -> {
            elsewhere.setFocusTraversable(true);
            elsewhere.requestFocus();
        });
        robot.type(KeyCode.SPACE).type(KeyCode.ENTER);
        assertEquals(Set.of(), model.selection().mounts());
        assertTrue(model.detailsHistory().openedProperty().get().isEmpty());
    }

    @Test
    void choosingAPluginChoosesItsMountsAndTheMountsScreenShowsIt() {
        WindowModel model = openSignedIn();
        robot.clickOn("#window-go-plugins");
        robot.write("/");
        robot.write("acme");
        until(() -> rows("#plugins-table") == 2);
        robot.type(KeyCode.ENTER).type(KeyCode.SPACE);
        until(() ->
                model.selection()
                        .mounts()
                        .equals(Set.of(MountPath.secret("acme"), MountPath.secret("acme-edge"))));
    }

    @Test
    void enterOpensTheDetailsAndEscapeClosesThem() {
        WindowModel model = openSignedIn();
        robot.write("/");
        robot.write("okta");
        until(() -> rows("#mounts-table") == 1);
        robot.type(KeyCode.DOWN).type(KeyCode.ENTER);
        until(() -> robot.shows("#details-close"));
        assertEquals(
                new DetailsTarget.OfMount(MountPath.auth("okta-legacy")),
                model.detailsHistory().openedProperty().get().orElseThrow());
        robot.type(KeyCode.ESCAPE);
        until(() -> rows("#mounts-table") == 28);
        assertTrue(
                model.detailsHistory().openedProperty().get().isPresent(),
                "the first Escape is the filter's");
        robot.type(KeyCode.ESCAPE);
        until(() -> model.detailsHistory().openedProperty().get().isEmpty());
    }

    @Test
    void detailsFollowTheArrowKeysAndEscapeGivesTheKeyboardBack() {
        WindowModel model = openSignedIn();
        robot.write("/");
        robot.write("corp");
        until(() -> rows("#mounts-table") == 3);
        robot.type(KeyCode.ENTER).type(KeyCode.ENTER);
        until(() -> opened(model).equals("auth/corp-ci/"));
        robot.type(KeyCode.DOWN);
        until(() -> opened(model).equals("auth/corp-partners/"));
        robot.type(KeyCode.F5);
        until(() -> cluster.readings() == 2 && !model.readingProperty().get());
        assertEquals("auth/corp-partners/", opened(model), "it stays open over a refresh");
        robot.type(KeyCode.ENTER);
        until(() -> robot.focused("#details-reload"));
        robot.type(KeyCode.ESCAPE);
        until(() -> model.detailsHistory().openedProperty().get().isEmpty());
        until(() -> robot.focused("#mounts-table"));
        assertEquals(
                "corp",
                robot.lookup("#mounts-filter")
                        .queryAs(javafx.scene.control.TextField.class)
                        .getText());
    }

    private static String opened(WindowModel model) {
        return model.detailsHistory().openedProperty().get().map(DetailsTarget::name).orElse("");
    }

    @Test
    void aWindowThatIsHiddenNoLongerTicks() {
        openSignedIn();
        MainWindow shown = java.util.Objects.requireNonNull(window);
        boolean[] ticks = new boolean[1];
        robot.interact(() -> ticks[0] = shown.ticks());
        assertTrue(ticks[0]);
        Toolkit.close();
        robot.interact(() -> ticks[0] = shown.ticks());
        assertFalse(ticks[0]);
    }
}
