package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.FakeCluster;
import dev.reseat.fakes.LargeCluster;
import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.SpreadCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.ui.kit.EmptyState;
import dev.reseat.ui.text.MountFilter;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.answer.Part;
import dev.reseat.vault.plugins.Mount;
import dev.reseat.vault.signin.Environment;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Pane;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The controls above a board with groups. They fit on one line without truncated texts, in the smallest window and with very
/// large text.
@Tag("pictures")
@Headless
class BoardToolsTest {
    private record Shown(MainWindow window, Pane tools) {
        Node part(String id) {
            return tools.lookup(id);
        }

        MenuItem item(String id) {
            MenuButton view = (MenuButton) window.lookup("#board-view");
            return view.getItems().stream()
                    .filter(i -> id.equals(i.getId()))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static Shown show(WindowModel model, boolean all, int width) {
        MainWindow window = Pictures.window(model);
        Pictures.shown(model, window, width, 640);
        model.go(Screen.BOARD);
        if (all) {
            model.toggleAllNamespaces();
        }
        window.applyCss();
        window.layout();
        Pane tools = (Pane) window.lookup(".board-tools");
        return new Shown(window, tools);
    }

    private static WindowModel model(boolean all) {
        return all
                ? Pictures.connected(
                        new FakeCluster(SampleCluster.full()).spread(SpreadCluster.torn(10_000)),
                        Environment.PRODUCTION)
                : Pictures.connected(LargeCluster.of(14_000));
    }

    @ParameterizedTest
    @CsvSource({
        "false, 900, 100",
        "true, 900, 100",
        "false, 1280, 100",
        "true, 1280, 100",
        "false, 1600, 100",
        "true, 1600, 100",
        "false, 900, 150",
        "true, 900, 150",
        "false, 1280, 150",
        "true, 1280, 150",
        "false, 900, 200",
        "true, 900, 200",
        "false, 1280, 200",
        "true, 1280, 200"
    })
    void theyStandInOneLineAndNoWordIsCut(boolean all, int width, int percent) {

        Toolkit.run(() -> {
            WindowModel model = model(all);
            model.textPercentProperty().set(percent);
            Shown shown = show(model, all, width);
            List<Node> managed =
                    shown.tools().getChildren().stream().filter(Node::isManaged).toList();
            double top = managed.getFirst().getBoundsInParent().getCenterY();
            for (Node n : managed) {
                assertEquals(top, n.getBoundsInParent().getCenterY(), 2, n::toString);
                assertTrue(n.getBoundsInParent().getMinX() >= 0, n::toString);
                assertTrue(
                        n.getBoundsInParent().getMaxX() <= shown.tools().getWidth() + 1,
                        n::toString);
            }
            for (Node n : shown.tools().lookupAll(".button, .segment")) {
                if (n instanceof Labeled l
                        && l.isVisible()
                        && l.lookup(".text") instanceof Text t) {
                    assertEquals(l.getText(), t.getText());
                }
            }
            double field = shown.part("#board-filter").getLayoutBounds().getWidth();
            assertTrue(field >= 7 * 0.13 * percent, () -> "a field of " + field);
        });
    }

    @Test
    void whatHasNoRoomIsInTheMenuAndChangesTheSame() {
        Toolkit.run(() -> {
            WindowModel model = model(false);
            Shown narrow = show(model, false, 900);
            assertFalse(narrow.window().lookup("#board-by-plugin").getParent().isVisible());
            RadioMenuItem byPath = (RadioMenuItem) narrow.item("board-menu-by-path");
            assertTrue(byPath.isVisible());
            byPath.fire();
            assertTrue(((ToggleButton) narrow.window().lookup("#board-by-path")).isSelected());
            Shown wide = show(model(false), false, 1600);
            assertTrue(wide.window().lookup("#board-by-plugin").getParent().isVisible());
        });
    }

    @Test
    void inVeryLargeTextAFacetIsChosenInTheMenuAndStaysInSightWhileItHolds() {
        Toolkit.run(() -> {
            WindowModel model = model(false);
            model.textPercentProperty().set(200);
            Shown large = show(model, false, 900);
            assertFalse(large.part("#board-facet-due").getParent().isVisible());
            assertFalse(large.part(".filter-chip").isVisible(), "all are shown");
            RadioMenuItem due = (RadioMenuItem) large.item("board-menu-facet-due");
            assertEquals("Needs reload 149", due.getText());
            due.fire();
            large.window().applyCss();
            large.window().layout();
            assertEquals(MountFilter.DUE, model.board().facet());
            assertTrue(large.part(".filter-chip").isVisible());
            Button drop = (Button) large.part("#board-facet-drop");
            assertEquals("Needs reload", drop.getText());
            assertFalse(large.part("#board-next-problem").isVisible(), "the chip takes its room");
            MenuItem next = large.item("board-menu-next-problem");
            assertTrue(next.isVisible() && !next.isDisable());
            next.fire();
            String said = large.window().lookup("#board-surface").getAccessibleText();
            assertTrue(said.contains("needs reload"), said);
            drop.fire();
            assertEquals(0, model.board().facetProperty().get());
        });
    }

    /// Something that is down must not be out of sight because the text is large.
    @Test
    void inVeryLargeTextAButtonStillLeadsToWhatIsDown() {
        Toolkit.run(() -> {
            WindowModel model = Pictures.connected(TroubledCluster.snapshot());
            model.textPercentProperty().set(200);
            Shown large = show(model, false, 900);
            assertFalse(large.part("#board-facet-down").getParent().isVisible());
            Button down = (Button) large.part("#board-facet-drop");
            assertTrue(down.getParent().isVisible());
            assertEquals("Down 1", down.getText());
            down.fire();
            assertEquals(MountFilter.DOWN, model.board().facet());
            down.fire();
            assertEquals(MountFilter.ALL, model.board().facet());
        });
    }

    /// Other tools give way first.
    @Test
    void inTheSmallestWindowTheFiltersStay() {
        Toolkit.run(() -> {
            Shown small = show(Pictures.connected(TroubledCluster.snapshot()), false, 900);
            assertTrue(small.part("#board-facet-down").getParent().isVisible());
            assertEquals("Down 1", ((ToggleButton) small.part("#board-facet-down")).getText());
            assertTrue(small.item("board-menu-facet-external").isVisible(), "the rest is there");
        });
    }

    @Test
    void aTokenThatCannotReadMountsIsToldSoBesideTheNodes() {
        Toolkit.run(() -> {
            Part<List<Mount>> none =
                    new Part.Partial<>(List.of(), SampleCluster.READ, SampleCluster.GONE);
            ClusterSnapshot seen =
                    SampleCluster.full()
                            .withCatalog(new Part.Unreadable<>(SampleCluster.GONE))
                            .withSecrets(none)
                            .withAuths(none);
            Shown shown = show(Pictures.connected(seen), false, 1280);
            assertTrue(
                    shown.window().lookupAll(".empty-state").stream()
                            .filter(Node::isVisible)
                            .anyMatch(e ->
                                    ((EmptyState) e)
                                            .words()
                                            .equals("This token can’t read any mounts.")));
        });
    }
}
