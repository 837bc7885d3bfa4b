package dev.reseat.ui.window;

import static dev.reseat.ui.window.fixtures.LedgerSample.settled;
import static dev.reseat.ui.window.fixtures.LedgerSample.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.fakes.Example;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.LedgerSample;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Test;

/// A result says what was seen, and shows one moment.
@Headless
class OneMomentTest {
    private static long count(List<String> texts, String words) {
        return texts.stream().filter(t -> t.contains(words)).count();
    }

    @Test
    void aGoodReloadOfTheSameBinaryNamesItsVerdictAndItsLimitOnce() {
        Toolkit.run(() -> {
            SampleWindow window = LedgerSample.shown(Example.BAO_2_7);
            LedgerSample.reload(window);
            List<String> board = texts(window, ".main-window");
            assertEquals(1, count(board, "unverified"), board::toString);
            // five mounts and two standbys
            assertEquals(5 + 2, count(board, "responds"), board::toString);
            assertEquals(1, count(board, "restart"), board::toString);
            assertEquals(1, count(board, "only with Node by node"), board::toString);
            assertEquals(0, count(board, "fail"), board::toString);
        });
    }

    @Test
    void withoutStandbysThatRunPluginsOnlyTheLogsAreNamed() {
        Toolkit.run(() -> {
            SampleWindow window = LedgerSample.shown(Example.VAULT_1_20);
            LedgerSample.reload(window);
            assertEquals(
                    1,
                    count(
                            texts(window, "#reload-panel"),
                            "logs could verify a restart of the same binary."));
        });
    }

    @Test
    void afterAFailoverThePageShowsTheNodeThatIsBrokenNow() {
        Toolkit.run(() -> {
            SampleWindow window = LedgerSample.shown(Example.VAULT_1_20);
            LedgerSample.reload(window);
            assertTrue(green(window) > 0);
            LedgerSample.downLater(window, 5);
            assertEquals(
                    List.of("ip-10-42-33-118", "5 down"),
                    texts(window, "#reload-nodes").stream().filter(t -> !t.isEmpty()).toList());
            List<String> page = texts(window, "#reload-panel");
            assertTrue(page.contains("5 mounts are down on ip-10-42-33-118"), page::toString);
            assertEquals(
                    List.of("At 14:02, the verdict was “done”."),
                    page.stream().filter(t -> t.contains("done")).toList());
            assertEquals(0, green(window));
        });
    }

    @Test
    void whatStillRespondsIsGrayOnceSomethingIsDown() {
        Toolkit.run(() -> {
            SampleWindow window = LedgerSample.shown(Example.BAO_2_7);
            LedgerSample.reload(window);
            LedgerSample.downLater(window, 1);
            assertEquals(2 + 4, count(texts(window, "#reload-panel"), "responds"));
            assertEquals(0, green(window));
        });
    }

    /// Counts the green words and bars in the panel.
    private static long green(SampleWindow window) {
        return Gallery.visible(settled(window).lookup("#reload-panel"))
                .filter(n ->
                        n.getLayoutBounds().getWidth() > 0
                                && n.getStyleClass().stream()
                                        .anyMatch(s -> s.startsWith("tone-success")))
                .filter(n ->
                        !n.getParent()
                                .getPseudoClassStates()
                                .contains(PseudoClass.getPseudoClass("gray")))
                .count();
    }

    @Test
    void aStepThatReplacesAnotherIgnoresTheClickThatWasOnItsWay() {
        Toolkit.run(() -> {
            SampleWindow window = LedgerSample.shown(Example.BAO_2_7);
            LedgerSample.reload(window);
            LedgerSample.downLater(window, 1);
            Node first = settled(window).lookup("#run-page .primary");
            assertFalse(first.isMouseTransparent());
            first.fireEvent(
                    new MouseEvent(
                            MouseEvent.MOUSE_MOVED,
                            0,
                            0,
                            0,
                            0,
                            MouseButton.NONE,
                            0,
                            false,
                            false,
                            false,
                            false,
                            false,
                            false,
                            false,
                            false,
                            false,
                            false,
                            null));

            LedgerSample.downLater(window, 5);

            assertTrue(settled(window).lookup("#run-page .primary").isMouseTransparent());
        });
    }
}
