package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.LedgerSample.DOMAIN;
import static dev.reseat.ui.window.fixtures.LedgerSample.settled;
import static dev.reseat.ui.window.fixtures.LedgerSample.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.fakes.Trials;
import dev.reseat.reload.rehearsal.RehearsalResult;
import dev.reseat.ui.window.fixtures.Clicks;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.LedgerSample;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The window drops the domain that all nodes share.
@Headless
class ShortNamesTest {
    private static Bounds place(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }

    private static void assertShort(SampleWindow window) {
        assertEquals(
                List.of(),
                texts(window, ".main-window").stream()
                        .filter(t -> t.contains("compute") && !t.startsWith("ssh"))
                        .toList());
    }

    @Test
    @Tag("layout")
    void aMoveOfFiveMountsOnVaultShowsItsRiskWithoutScrolling() {
        Toolkit.run(() -> {
            SampleWindow window = LedgerSample.shown(Example.VAULT_1_20);
            LedgerSample.planMove(window);
            assertRiskInSight(window);
            window.runs.rehearsing(Trials.of(window.plan(), _ -> new RehearsalResult.Starts()));
            window.press("#reload-rehearse");
            assertTrue(
                    texts(window, "#reload-panel").contains("v1.1.0 starts on ip-10-42-17-203."));
            assertRiskInSight(window);
        });
    }

    private static void assertRiskInSight(SampleWindow window) {
        Node page = settled(window).lookup("#reload-scroll");
        Node risk = page.lookup("#reload-risks");
        assertTrue(
                risk.getAccessibleText().contains("ip-10-42-33-118, ip-10-42-49-76"),
                risk.getAccessibleText());
        assertTrue(
                place(page).contains(place(risk)),
                place(risk).getMaxY() + " is below " + place(page).getMaxY());
    }

    @Test
    @Tag("layout")
    void resultsShowsThreeNodesWithoutScrolling() {
        Toolkit.run(() -> {
            SampleWindow window = LedgerSample.shown(Example.BAO_2_7).go(Screen.RESULTS);
            LedgerSample.reload(window);
            Node table = settled(window).lookup("#reload-evidence-table");
            List<Text> titles =
                    table.lookupAll(".column-header .text").stream()
                            .map(Text.class::cast)
                            .filter(t -> t.getText().startsWith("ip-"))
                            .toList();
            assertEquals(
                    Set.of("ip-10-42-17-203 active", "ip-10-42-33-118", "ip-10-42-49-76"),
                    titles.stream().map(Text::getText).collect(Collectors.toSet()));
            titles.forEach(t -> assertTrue(place(table).contains(place(t)), t.getText()));
            assertTrue(table.lookupAll(".scroll-bar").stream().noneMatch(Node::isVisible));
        });
    }

    @Test
    void noScreenShowsTheDomain() {
        Toolkit.run(() -> {
            SampleWindow window = LedgerSample.shown(Example.VAULT_1_20);
            LedgerSample.planMove(window);
            assertShort(window);
            window.parts.reload().review();
            assertShort(window);
            window.parts.reload().cancel();
            window.parts.reload().clear();
            LedgerSample.reload(window);
            LedgerSample.downLater(window, 5);
            for (Screen screen : Screen.values()) {
                assertShort(window.go(screen));
            }
        });
    }

    @Test
    void theTooltipAndTheCopyHaveTheWholeName() {
        Toolkit.run(() -> {
            SampleWindow window = LedgerSample.shown(Example.BAO_2_7);
            LedgerSample.reload(window);
            LedgerSample.downLater(window, 5);
            Button cure = (Button) settled(window).lookup("#run-page .primary");
            assertEquals("Reload 5 mounts on ip-10-42-33-118…", cure.getText());
            assertEquals("ip-10-42-33-118" + DOMAIN, cure.getTooltip().getText());
            Node headline = settled(window).lookup("#reload-verdict");
            Stage stage = new Stage();
            stage.setScene(headline.getScene());
            stage.show();
            headline.fireEvent(
                    new ContextMenuEvent(
                            ContextMenuEvent.CONTEXT_MENU_REQUESTED, 0, 0, 0, 0, true, null));
            ContextMenu menu = (ContextMenu) Window.getWindows().getLast();
            menu.getItems().getFirst().fire();
            assertTrue(
                    Clipboard.getSystemClipboard()
                            .getString()
                            .startsWith("5 mounts are down on ip-10-42-33-118" + DOMAIN));
        });
    }

    @Test
    @Tag("layout")
    void aListThatWasScrolledShowsAllItsMountsOnceThereIsRoom() {
        Toolkit.run(() -> {
            SampleWindow window = LedgerSample.shown(Example.BAO_2_7);
            LedgerSample.planMove(window);
            Region list = (Region) settled(window).lookup("#reload-mounts");
            list.maxHeightProperty().unbind();
            list.setMaxHeight(100);
            settled(window);
            list.setMaxHeight(400);
            settled(window);
            assertTrue(list.lookupAll(".scroll-bar").stream().noneMatch(Node::isVisible));
        });
    }

    @Tag("layout")
    @Test
    void theNodesTableKeepsEachNameInOneLine() {
        Toolkit.run(() -> {
            SampleWindow window = LedgerSample.window(Example.BAO_2_7).go(Screen.NODES);
            window.shown(1120, 800);
            Node table = settled(window).lookup("#nodes-table");
            Text name = (Text) Clicks.rows(table).getFirst().lookup(".text");
            assertEquals("ip-10-42-17-203", name.getText());
            assertTrue(name.getLayoutBounds().getHeight() < 2 * name.getFont().getSize());
        });
    }
}
