package dev.reseat.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.reseat.screen.Shown;
import dev.reseat.ui.state.DetailsTarget;
import dev.reseat.ui.table.TableModel;
import dev.reseat.ui.window.fixtures.Gallery;
import dev.reseat.ui.window.fixtures.Headless;
import dev.reseat.ui.window.fixtures.SampleWindow;
import dev.reseat.ui.window.fixtures.Toolkit;
import java.util.List;
import java.util.Map;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Little room hides neither a heading, a next step nor the card that was clicked.
@Headless
@Tag("layout")
class InSightTest {

    @Test
    void noColumnIsNarrowerThanItsHeading() {
        Toolkit.run(() -> {
            SampleWindow window = SampleWindow.connected();
            window.shown(6000, 300);
            Map<Screen, TableModel<?>> tables =
                    Map.of(
                            Screen.MOUNTS, window.model.mounts().table(),
                            Screen.PLUGINS, window.model.plugins().table(),
                            Screen.NODES, window.model.nodes().table());
            tables.forEach((screen, table) -> {
                table.columns()
                        .columnsProperty()
                        .get()
                        .forEach(c -> table.columns().show(c.id(), true));
                window.go(screen).laidOut();
                List<Label> headings =
                        Gallery.visible(window.laidOut())
                                .filter(n ->
                                        n.getStyleClass().contains("table-column")
                                                && n.getStyleClass().contains("column-header"))
                                .map(header -> (Label) header.lookup(".label"))
                                .toList();
                assertTrue(headings.size() > 5, screen::name);
                assertEquals(List.of(), headings.stream().filter(Label::isTextTruncated).toList());
            });
        });
    }

    private static SampleWindow failed(int width, int height) {
        SampleWindow window = SampleWindow.connected().go(Screen.BOARD);
        window.shown(width, height);
        window.begin(SampleWindow.THREE).runs.sent(0).done(0).down(0, 3).closed();
        window.laidOut();
        return window;
    }

    @ParameterizedTest
    @CsvSource({"900, 640, 100", "1280, 800, 200"})
    void resultsOpensThePanelForANextStep(int width, int height, int percent) {
        Toolkit.run(() -> {
            SampleWindow window = failed(width, height);
            window.model.textPercentProperty().set(percent);
            window.parts.window().workspace().panel().hide();

            window.go(Screen.RESULTS);

            assertTrue(Shown.visible(window.laidOut().lookup("#run-page .primary")));
        });
    }

    @Test
    void theLineBelowTheBoardTakesNoMoreRoomWhenDetailsOpen() {
        Toolkit.run(() -> {
            SampleWindow window = failed(1280, 800);
            Region board = (Region) window.laidOut().lookup("#board-surface");
            double height = board.getHeight();

            window.model
                    .detailsHistory()
                    .open(new DetailsTarget.OfMount(SampleWindow.THREE.getFirst()));

            assertTrue(Shown.visible(window.laidOut().lookup("#board-stage")));
            assertEquals(height, board.getHeight());
        });
    }
}
