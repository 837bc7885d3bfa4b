package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.SampleCluster;
import dev.reseat.fakes.TroubledCluster;
import dev.reseat.profile.SavedConnection;
import dev.reseat.ui.kit.Theme;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.Pictures;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import dev.reseat.vault.plugins.MountPath;
import dev.reseat.vault.snapshot.ClusterSnapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The header fits its content at every text size and window width.
@Tag("pictures")
@Headless
class HeaderRoomTest {
    private static HeaderView header(int width, int percent) {
        return header(SampleCluster.full(), width, percent);
    }

    private static HeaderView header(ClusterSnapshot snapshot, int width, int percent) {
        WindowModel model = Pictures.connected(snapshot);
        model.selection().set(List.of(MountPath.auth("corp")));
        model.textPercentProperty().set(percent);
        return drawn(Pictures.shown(model, Pictures.window(model), width, 640));
    }

    private static HeaderView drawn(Scene scene) {
        // two passes, because the first one decides what to hide
        Pictures.pulse(scene);
        Pictures.pulse(scene);
        return (HeaderView) scene.lookup(".header");
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    900, 100
                    900, 150
                    900, 200
                    1280, 100
                    1280, 200
                    """)
    void nothingLiesOverAnotherOrOutside(int width, int percent) {
        Toolkit.run(() -> {
            HeaderView header = header(width, percent);
            List<Bounds> places =
                    header.getChildrenUnmodifiable().stream()
                            .filter(n -> n.isVisible() && n.getLayoutBounds().getWidth() > 0)
                            .map(Node::getBoundsInParent)
                            .sorted(Comparator.comparingDouble(Bounds::getMinX))
                            .toList();
            for (int i = 1; i < places.size(); i++) {
                assertTrue(
                        places.get(i - 1).getMaxX() <= places.get(i).getMinX(),
                        places.get(i - 1) + " and " + places.get(i));
            }
            assertTrue(places.getLast().getMaxX() <= width, places.getLast().toString());
            assertTrue(
                    name(header).length() >= 4, "the name is read, not guessed: " + name(header));
            assertEquals("PRODUCTION", text(header, ".environment"));
        });
    }

    /// With the largest text in the smallest window, only the status line says it.
    @ParameterizedTest
    @CsvSource({"900, 100", "900, 150", "1280, 200"})
    void whatIsDownStaysVisible(int width, int percent) {
        Toolkit.run(() -> {
            HeaderView header = header(TroubledCluster.snapshot(), width, percent);
            Button down = (Button) header.lookup("#window-down");
            assertTrue(down.isVisible());
            assertEquals("1 mount is down", ((Text) down.lookup(".text")).getText());
        });
    }

    @Test
    void whatHasGoneIsSaidByTheTooltipOfTheName() {
        Toolkit.run(() -> {
            assertTrue(shows(header(1280, 100), "OpenBao 2.7.2"));
            assertTrue(shows(header(1050, 100), "token 47 min left"));
            HeaderView crowded = header(900, 200);
            assertFalse(shows(crowded, "token 47 min left"));
            Label name = (Label) crowded.lookup(".strong");
            assertEquals(
                    "bao.eu.example.com\nOpenBao 2.7.2\n5 nodes · 1 unhealthy\ntoken 47 min left",
                    name.getTooltip().getText());
        });
    }

    @Test
    void whatHasGoneComesBackOnceTextIsSmallerAgain() {
        Toolkit.run(() -> {
            WindowModel model = Pictures.connected(SampleCluster.full());
            Scene scene = Pictures.shown(model, Pictures.window(model), 1280, 640);
            for (int percent : List.of(100, 200, 100, 200)) {
                model.textPercentProperty().set(percent);
                HeaderView header = drawn(scene);
                assertEquals(percent == 100, shows(header, "OpenBao 2.7.2"), percent + " percent");
                assertFalse(header.isNeedsLayout(), "it comes to rest");
            }
        });
    }

    @Test
    void wordsThatWereEmptyAreThereOnceTheySaySomething() {
        Toolkit.run(() -> {
            WindowModel model = Pictures.connected(SampleCluster.full());
            Scene scene = Pictures.shown(model, Pictures.window(model), 900, 640);
            HeaderView header = drawn(scene);
            assertFalse(says(header, "Reload 1 mount…"));
            model.selection().set(List.of(MountPath.auth("corp")));
            drawn(scene);
            assertTrue(says(header, "Reload 1 mount…"));
            Node button = header.lookup("#window-panel");
            assertEquals("Reload 1 mount…", button.getAccessibleText());
            Node plan = header.lookup("#window-plan");
            assertTrue(plan.getStyleClass().contains("primary"));
            assertFalse(button.getStyleClass().contains("primary"), "one button is blue");
            model.selection().set(List.of(MountPath.secret("sys")));
            assertEquals("Reload…", button.getAccessibleText());
            assertFalse(plan.getStyleClass().contains("primary"), "it can't be reloaded");
        });
    }

    @ParameterizedTest
    @CsvSource({"900, 100", "900, 200", "1280, 150"})
    void aSelectionMovesNothingAndOneButtonLeadsToItsPlan(int width, int percent) {
        Toolkit.run(() -> {
            WindowModel model = Pictures.connected(TroubledCluster.snapshot());
            model.textPercentProperty().set(percent);
            Scene scene = Pictures.shown(model, Pictures.window(model), width, 640);
            List<Double> before = leftEdges(drawn(scene));

            model.selection().set(List.of(MountPath.auth("corp-ci")));

            assertEquals(before, leftEdges(drawn(scene)));
            List<Node> blue =
                    Gallery.visible(drawn(scene))
                            .filter(n -> n.getStyleClass().contains("primary"))
                            .toList();
            assertEquals(1, blue.size());
            ((Button) blue.getFirst()).fire();
            assertNotNull(scene.lookup(".panel.floating"));
        });
    }

    private static List<Double> leftEdges(HeaderView header) {
        return Stream.of("#window-live", "#window-search", "#window-refresh", "#window-panel")
                .map(id -> header.lookup(id).getLayoutX())
                .toList();
    }

    @Test
    void theTokenGivesWayToAPlanBeforeTheNameIsCutUnlessItEndsSoon() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected();
            window.model.selection().set(List.of(MountPath.auth("corp")));
            Scene scene = window.shown(900, 640);
            assertTrue(says(drawn(scene), "Reload 1 mount…"));
            assertEquals("bao.eu.example.com", name(drawn(scene)));

            window.pass(44 * 60);

            assertTrue(shows(drawn(scene), "token 3 min left"));
        });
    }

    @Test
    void theNoteOfAConnectionIsSaidWhereThereIsRoomAndElseByTheTooltip() {
        Toolkit.run(() -> {
            String note = "Ask the platform team first.";
            WindowModel model = Pictures.connected(SampleCluster.full());
            model.disconnect();
            model.connectTo(
                    SavedConnection.of(
                            Map.of("address", SampleCluster.ADDRESS.value(), "note", note)));
            for (int width : List.of(1700, 900)) {
                MainWindow window = Pictures.window(model);
                Scene scene = Pictures.scene(window, Theme.LIGHT, width, 640);
                window.shown();
                HeaderView header = drawn(scene);
                assertEquals(width == 1700, says(header, note), width + " pixels");
                Label name = (Label) header.lookup(".strong");
                assertTrue(name.getTooltip().getText().contains(note));
                if (width == 1700) {
                    Pictures.write("header-note", scene);
                }
            }
        });
    }

    private static boolean says(HeaderView header, String word) {
        return Gallery.visible(header)
                .anyMatch(n -> n instanceof Labeled l && l.getText().equals(word));
    }

    private static String name(HeaderView header) {
        return text(header, ".strong");
    }

    /// Returns the text of a label as drawn, which may be truncated.
    private static String text(HeaderView header, String selector) {
        return ((Text) header.lookup(selector).lookup(".text")).getText();
    }

    private static boolean shows(HeaderView header, String word) {
        return header.lookupAll(".badge").stream()
                .anyMatch(n -> n.isVisible() && n instanceof Label l && l.getText().equals(word));
    }
}
