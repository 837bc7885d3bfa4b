package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.QuickRobot.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.ui.table.Row;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.KeyboardWindow;
import dev.reseat.ui.window.fixtures.QuickRobot;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Using a table by keyboard only.
@Headless
class TableJourneyTest {
    private final QuickRobot robot = new QuickRobot();

    @SuppressWarnings("NullAway.Init")
    private WindowModel model;

    @BeforeEach
    void open() {
        model = KeyboardWindow.at(Screen.MOUNTS, Environment.PRODUCTION, 1200).model;
        until(() -> rows().size() == 28);
    }

    private TableView<?> table() {
        return robot.lookup("#mounts-table").queryAs(TableView.class);
    }

    private List<String> rows() {
        return table().getItems().stream().map(r -> ((Row) r).target().name()).toList();
    }

    @Test
    @Tag("layout")
    void namesOfNodesAreNotCut() {
        Toolkit.run(() -> {
            ClusterSnapshot sample = SampleCluster.full();
            var nodes = sample.nodes().known().orElseThrow().stream();
            var named = nodes.map(n -> n.named("vm-" + n.name() + "-vault-301")).toList();
            SampleWindow window = SampleWindow.staging(sample.withNodes(Example.known(named)));
            window.shown(900, 640);
            window.go(Screen.NODES).arrange();
            assertTrue(
                    window.laidOut().lookupAll("#nodes-table .text").stream()
                            .map(t -> ((Text) t).getText().replace("\n", ""))
                            .anyMatch("vm-bao-0-vault-301"::equals));
        });
    }

    /// Opens a menu of the toolbar and presses keys in it.
    private void menu(String id, KeyCode... keys) {
        MenuButton button = robot.lookup("#" + id).queryAs(MenuButton.class);
        robot.interact(() -> {
            button.requestFocus();
            button.show();
        });
        until(button::isShowing);
        robot.type(keys);
    }

    @Test
    void aFilterIsOpenedSearchedAndTickedByKeysAndEscapeDropsIt() {
        menu("mounts-columns", KeyCode.UP, KeyCode.UP, KeyCode.UP, KeyCode.UP);
        robot.type(KeyCode.RIGHT);
        until(() ->
                Window.getWindows().stream().filter(ContextMenu.class::isInstance).count() == 2);
        robot.type(KeyCode.ENTER);
        until(() -> Window.getWindows().stream().anyMatch(TableJourneyTest::isFilter));
        robot.write("k");
        robot.type(KeyCode.DOWN);
        robot.type(KeyCode.DOWN);
        robot.type(KeyCode.SPACE);
        until(() -> rows().size() == 6);
        robot.type(KeyCode.ESCAPE);
        until(() -> Window.getWindows().stream().noneMatch(TableJourneyTest::isFilter));
        assertEquals(6, rows().size(), "the first Escape closes the filter only");
        assertTrue(table().isFocused());
        assertTrue(robot.shows("#mounts-chip-plugin"));
        robot.type(KeyCode.ESCAPE);
        until(() -> rows().size() == 28);
        assertFalse(robot.shows("#mounts-chip-plugin"));
    }

    private static boolean isFilter(Window window) {
        return window.isShowing() && window.getScene().lookup("#mounts-filter-lines") != null;
    }

    @Test
    void theChipsButtonDropsItsFilter() {
        robot.write("/");
        robot.write("plugin:kv");
        until(() -> rows().size() == 6);
        robot.interact(() ->
                model.mounts().table().choose(model.mounts().table().views().builtIn().get(2)));
        until(() -> rows().equals(List.of("auth/okta-legacy/")));
        Node drop = robot.lookup("#mounts-chip-state-drop").query();
        robot.interact(drop::requestFocus);
        robot.type(KeyCode.SPACE);
        until(() -> rows().size() == 28);
    }

    @Test
    void aViewIsSavedByNameAndChosenAgain() {
        robot.interact(() -> model.mounts().table().data().filterProperty().set("corp"));
        until(() -> rows().size() == 3);
        menu("mounts-views", KeyCode.DOWN, KeyCode.DOWN, KeyCode.DOWN, KeyCode.DOWN, KeyCode.ENTER);
        until(() ->
                Window.getWindows().stream()
                        .anyMatch(w -> w.getScene().lookup("#mounts-views-name") != null));
        robot.write("Corporate");
        robot.type(KeyCode.ENTER);
        until(() -> model.mounts().table().views().savedProperty().get().size() == 1);
        robot.interact(() -> model.mounts().table().data().clearFilters());
        until(() -> rows().size() == 28);
        menu("mounts-views", KeyCode.DOWN, KeyCode.DOWN, KeyCode.DOWN, KeyCode.DOWN, KeyCode.ENTER);
        until(() -> rows().size() == 3);
    }

    @Test
    void columnsAreHiddenAndPutBackByTheirMenu() {
        menu("mounts-columns", KeyCode.DOWN, KeyCode.DOWN, KeyCode.ENTER);
        until(() -> shownColumns().equals(List.of("", "Path", "Running", "After reload", "State")));
        robot.interact(() -> model.mounts().table().columns().order(List.of("state", "path")));
        until(() -> shownColumns().equals(List.of("", "State", "Path", "Running", "After reload")));
        menu("mounts-columns", KeyCode.UP, KeyCode.ENTER);
        // In this window, State would be out of sight in the last place.
        until(() ->
                shownColumns()
                        .equals(List.of("", "Path", "Plugin", "Running", "State", "After reload")));
    }

    private List<String> shownColumns() {
        return table().getVisibleLeafColumns().stream().map(TableColumn::getText).toList();
    }
}
